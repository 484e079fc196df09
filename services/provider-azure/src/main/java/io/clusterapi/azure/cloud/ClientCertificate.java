package io.clusterapi.azure.cloud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.model.Mapper;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.UUID;

/**
 * The certificate and key of a service principal. It uses them to sign an assertion in place of a
 * password (RFC 7523). Azure identifies the certificate by its SHA-1 thumbprint.
 */
final class ClientCertificate {
  /** Long enough for a request, and too short for a thief. */
  private static final Duration VALID = Duration.ofMinutes(10);

  private final X509Certificate certificate;
  private final PrivateKey key;

  private ClientCertificate(X509Certificate certificate, PrivateKey key) {
    this.certificate = certificate;
    this.key = key;
  }

  /**
   * Reads PEM text with a private key and the certificate, in any order; the first certificate of a
   * chain is used.
   *
   * @throws IllegalArgumentException naming what is missing or unreadable, without quoting the text
   */
  static ClientCertificate read(String pem) {
    try {
      X509Certificate certificate = Pem.certificate(pem);
      PrivateKey key = Pem.privateKey(pem, certificate.getPublicKey());
      if (!key.getAlgorithm().equals("RSA")) {
        throw new IllegalArgumentException("expected an RSA key, found " + key.getAlgorithm());
      }
      return new ClientCertificate(certificate, key);
    } catch (PemException e) {
      throw new IllegalArgumentException(
          "expected PEM text with a certificate and its RSA key, but " + e.getMessage(), e);
    }
  }

  /**
   * A signed assertion of the client's identity.
   *
   * @param audience address of the token endpoint
   */
  String assertion(String client, String audience, Instant now) {
    ObjectNode header = Mapper.json().createObjectNode();
    header.put("alg", "RS256").put("typ", "JWT").put("x5t", thumbprint());
    ObjectNode claims = Mapper.json().createObjectNode();
    claims.put("aud", audience).put("iss", client).put("sub", client);
    claims.put("jti", UUID.randomUUID().toString());
    claims.put("nbf", now.getEpochSecond());
    claims.put("exp", now.plus(VALID).getEpochSecond());
    String signed = encoded(bytes(header)) + "." + encoded(bytes(claims));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(signed.getBytes(StandardCharsets.US_ASCII));
      return signed + "." + encoded(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "expected an RSA key that can sign, but signing failed", e);
    }
  }

  private String thumbprint() {
    try {
      return encoded(MessageDigest.getInstance("SHA-1").digest(certificate.getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot compute the thumbprint of the client certificate", e);
    }
  }

  private static byte[] bytes(ObjectNode json) {
    return json.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}

package io.clusterapi.loop.credential;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Tells credentials apart without holding them. Equal passwords of one account are one credential,
 * whichever Secret they come from.
 *
 * @param service what a message calls the server, such as {@code vCenter}
 * @param account digest of the endpoint and the account's name
 * @param digest digest of the account and its password or key
 * @param locks whether the server locks an account after a few refused logins
 */
public record Credential(
    String service, String account, String digest, Origin origin, boolean locks) {

  /** A password of an account that the server may lock. */
  public static Credential password(
      String service, String endpoint, String user, String password, Origin origin) {
    String account = digest(endpoint, user);
    return new Credential(service, account, digest(account, password), origin, true);
  }

  /** A key that the server refuses without locking its account. */
  public static Credential key(
      String service, String endpoint, String id, String secret, Origin origin) {
    String account = digest(endpoint, id);
    return new Credential(service, account, digest(account, secret), origin, false);
  }

  static String digest(String first, String second) {
    try {
      byte[] both = (first.length() + " " + first + second).getBytes(UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(both), 0, 16);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Without the digest, against which somebody could test guesses. */
  @Override
  public String toString() {
    return "credentials of " + origin.words();
  }
}

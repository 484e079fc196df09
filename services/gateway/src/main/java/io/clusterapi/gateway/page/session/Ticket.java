package io.clusterapi.gateway.page.session;

import io.clusterapi.gateway.access.Profile;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwe.ContentEncryptionAlgorithmIdentifiers;
import org.jose4j.jwe.JsonWebEncryption;
import org.jose4j.jwe.KeyManagementAlgorithmIdentifiers;
import org.jose4j.keys.AesKey;
import org.jose4j.lang.JoseException;

/**
 * The content of a link or a session.
 *
 * @param token the bearer token that identified the user; empty if none did. Each request checks it
 *     again, so that a session does not outlive it.
 * @param renewal present if the issuer gave a refresh token
 * @param limit the latest end of a session that nothing renews. A link hands it to its session.
 */
record Ticket(
    User user, String token, Instant expires, Optional<Renewal> renewal, Optional<Instant> limit) {
  /** Release 0.7 writes neither a profile nor a renewal, and ignores both. */
  private record Stored(
      String name,
      String uid,
      List<String> groups,
      Map<String, List<String>> extra,
      User.Origin origin,
      String token,
      long expires,
      Profile profile,
      Renewal renewal,
      Long limit) {}

  Identity identity() {
    return new Identity(user, renewal, limit);
  }

  Ticket with(User current) {
    return new Ticket(current, token, expires, renewal, limit);
  }

  Ticket with(Renewal next) {
    return new Ticket(user, token, expires, Optional.of(next), limit);
  }

  Ticket expiringBy(Instant end) {
    return end.isBefore(expires) ? new Ticket(user, token, end, renewal, limit) : this;
  }

  /** Encrypts the ticket, so that only the holder of the secret can have it read. */
  String seal(Secret secret) {
    Stored stored =
        new Stored(
            user.name(),
            user.uid(),
            user.groups(),
            user.extra(),
            user.origin(),
            token,
            expires.getEpochSecond(),
            user.profile(),
            renewal.orElse(null),
            limit.map(Instant::getEpochSecond).orElse(null));
    JsonWebEncryption encryption = newEncryption(secret);
    encryption.setAlgorithmHeaderValue(KeyManagementAlgorithmIdentifiers.DIRECT);
    encryption.setEncryptionMethodHeaderParameter(
        ContentEncryptionAlgorithmIdentifiers.AES_256_GCM);
    try {
      encryption.setPlaintext(Mapper.json().writeValueAsBytes(stored));
      return encryption.getCompactSerialization();
    } catch (JoseException | IOException e) {
      throw new IllegalStateException("cannot encrypt a ticket", e);
    }
  }

  /** Empty if the text was not sealed with this secret. */
  static Optional<Ticket> open(String sealed, Secret secret) {
    JsonWebEncryption encryption = newEncryption(secret);
    try {
      encryption.setCompactSerialization(sealed);
      Stored stored = Mapper.json().readValue(encryption.getPlaintextBytes(), Stored.class);
      User user =
          new User(
              stored.name(),
              stored.uid() == null ? "" : stored.uid(),
              stored.groups() == null ? List.of() : stored.groups(),
              stored.extra() == null ? Map.of() : stored.extra(),
              Optional.empty(),
              stored.origin(),
              stored.profile() == null ? Profile.NONE : stored.profile());
      return Optional.of(
          new Ticket(
              user,
              stored.token() == null ? "" : stored.token(),
              Instant.ofEpochSecond(stored.expires()),
              Optional.ofNullable(stored.renewal()),
              Optional.ofNullable(stored.limit()).map(Instant::ofEpochSecond)));
    } catch (JoseException | IOException _) {
      return Optional.empty();
    }
  }

  private static JsonWebEncryption newEncryption(Secret secret) {
    JsonWebEncryption encryption = new JsonWebEncryption();
    encryption.setAlgorithmConstraints(
        new AlgorithmConstraints(ConstraintType.PERMIT, KeyManagementAlgorithmIdentifiers.DIRECT));
    encryption.setKey(new AesKey(secret.deriveBytes("encryption")));
    return encryption;
  }

  @Override
  public String toString() {
    return "Ticket of " + user.name();
  }
}

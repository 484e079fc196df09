package io.clusterapi.controlplane.pki;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The old and the new credentials of a rotation. A Secret of their own keeps them, so each phase
 * can be written again.
 */
public record RotationKeys(Map<CertificatePurpose, Pair> byPurpose) {
  /**
   * On a Secret that was rotated for release 0.4: the signers that it has had, the newest first.
   * {@link KeyGenerations} takes them over.
   */
  public static final String SIGNERS = Groups.OPERATIONS + "/known-signers";

  /** On a rotated Secret: the user supplied its credentials, whatever its type says. */
  public static final String SUPPLIED = Groups.OPERATIONS + "/supplied";

  /** The start of the name of each Secret that keeps a rotation's keys. */
  public static final String PREFIX = "rotation-";

  /** The contents of a cluster's Secrets in a phase. */
  public enum Mix {
    OLD,
    /** Trusts both, and signs with the old key. */
    OLD_FIRST,
    /** Trusts both, and signs with the new key. */
    NEW_FIRST,
    NEW
  }

  /**
   * @param supplied the new credentials are the user's
   */
  public record Pair(Credentials old, Credentials next, boolean supplied) {
    public Credentials mix(Mix mix) {
      return switch (mix) {
        case OLD -> old;
        case OLD_FIRST -> old.alsoTrusting(next);
        case NEW_FIRST -> next.alsoTrusting(old);
        case NEW -> next;
      };
    }
  }

  public RotationKeys {
    byPurpose = Map.copyOf(byPurpose);
  }

  public static String secretName(String rotationUid) {
    return PREFIX + rotationUid;
  }

  /** Whether the user supplied the credentials in a certificate Secret. */
  public static boolean isSupplied(Secret secret) {
    return !ClusterSecrets.generated(secret) || annotations(secret).containsKey(SUPPLIED);
  }

  public static List<String> knownSigners(Secret secret) {
    return Stream.of(annotations(secret).getOrDefault(SIGNERS, "").split(","))
        .filter(id -> !id.isEmpty())
        .toList();
  }

  /**
   * @throws PkiException naming the entry that cannot replace the old credentials
   */
  public static void checkReplacement(
      CertificatePurpose purpose, Credentials old, Credentials next, Instant now) {
    if (purpose == CertificatePurpose.SERVICE_ACCOUNT) {
      ServiceAccountKeys.check(next);
    } else {
      X509Certificate certificate = CertificateAuthority.from(next).certificate();
      if (certificate.getNotBefore().toInstant().isAfter(now)
          || certificate.getNotAfter().toInstant().isBefore(now)) {
        throw new PkiException(
            "tls.crt: the certificate is expired or not yet valid; it is valid only from %s to %s"
                .formatted(
                    certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant()));
      }
    }
    if (Pem.privateKey(next.key()).equals(Pem.privateKey(old.key()))) {
      throw new PkiException(
          "tls.key: the Cluster already uses this private key; supply a new key");
    }
  }

  public static RotationKeys read(Secret secret) {
    Map<CertificatePurpose, Pair> pairs = new EnumMap<>(CertificatePurpose.class);
    for (CertificatePurpose purpose : CertificatePurpose.values()) {
      Function<String, String> entry =
          name -> ClusterSecrets.value(secret, purpose.suffix() + "." + name).orElse("");
      if (!entry.apply("new.crt").isEmpty()) {
        pairs.put(
            purpose,
            new Pair(
                new Credentials(entry.apply("old.crt"), entry.apply("old.key")),
                new Credentials(entry.apply("new.crt"), entry.apply("new.key")),
                Boolean.parseBoolean(entry.apply("supplied"))));
      }
    }
    return new RotationKeys(pairs);
  }

  /** The Secret to keep in a phase. The last phase needs no old key, so it has none. */
  public Secret toSecret(ClusterSecrets.Scope scope, Mix mix) {
    Map<String, String> data = new TreeMap<>();
    byPurpose.forEach((purpose, pair) -> {
      data.put(purpose.suffix() + ".old.crt", pair.old().certificate());
      if (mix != Mix.NEW) {
        data.put(purpose.suffix() + ".old.key", pair.old().key());
      }
      data.put(purpose.suffix() + ".new.crt", pair.next().certificate());
      data.put(purpose.suffix() + ".new.key", pair.next().key());
      data.put(purpose.suffix() + ".supplied", Boolean.toString(pair.supplied()));
    });
    return ClusterSecrets.secret(scope, secretName(scope.owner().getUid()), data);
  }

  /** The cluster's Secret of a purpose, as it is in a phase. */
  public Secret apply(CertificatePurpose purpose, Secret live, Mix mix) {
    Pair pair = byPurpose.get(purpose);
    SecretBuilder next = new SecretBuilder(ClusterSecrets.withCredentials(live, pair.mix(mix)));
    if (pair.supplied() && mix == Mix.NEW) {
      next.editMetadata().addToAnnotations(SUPPLIED, "").endMetadata();
    }
    return next.build();
  }

  private static Map<String, String> annotations(Secret secret) {
    Map<String, String> annotations = secret.getMetadata().getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }

  @Override
  public String toString() {
    return "RotationKeys" + new TreeSet<>(byPurpose.keySet());
  }
}

package io.clusterapi.clusterctl.setup;

import io.clusterapi.certificates.CertificateAuthority;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The entries of an installation's Secrets in each phase of a rotation. Pure. */
public final class InstallationKeys {
  static final String TOKEN = "internal-token";
  static final String SEAL = "secrets-key";
  static final String OTHER_CERTIFICATE = "other.crt";

  /** The entry with the last phase, so that a phase can be run again. */
  static final String PHASE = "rotation-phase";

  /** The phases of a rotation. */
  public enum Phase {
    /** All services accept new keys too. */
    Trust,
    /** All services use the new keys. */
    Switch,
    /** The old token and the old authority are gone. */
    Retire;

    Phase before() {
      return values()[(ordinal() + values().length - 1) % values().length];
    }
  }

  private InstallationKeys() {}

  /** The old keys of stored Secrets stay: they open old backups, and seal nothing. */
  static Map<String, String> advanceTokens(
      Phase phase, UnaryOperator<String> stored, String newToken, String newSeal) {
    List<String> tokens = lines(stored.apply(TOKEN));
    List<String> seals = lines(stored.apply(SEAL));
    switch (phase) {
      case Trust -> {
        tokens.add(newToken);
        seals.add(newSeal);
      }
      case Switch -> {
        Collections.rotate(tokens, 1);
        Collections.rotate(seals, 1);
      }
      case Retire -> tokens.subList(1, tokens.size()).clear();
    }
    return Map.of(
        PHASE, phase.name(), TOKEN, String.join("\n", tokens), SEAL, String.join("\n", seals));
  }

  static Map<String, String> advanceAuthority(
      Phase phase, UnaryOperator<String> stored, Supplier<CertificateAuthority> fresh) {
    Map<String, String> next =
        new TreeMap<>(Map.of(PHASE, phase.name(), OTHER_CERTIFICATE, "", "other.key", ""));
    if (phase == Phase.Trust) {
      CertificateAuthority made = fresh.get();
      next.putAll(Map.of(OTHER_CERTIFICATE, made.certificatePem(), "other.key", made.keyPem()));
    } else if (phase == Phase.Switch) {
      next.putAll(
          Map.of(
              "tls.crt",
              stored.apply(OTHER_CERTIFICATE),
              "tls.key",
              stored.apply("other.key"),
              OTHER_CERTIFICATE,
              stored.apply("tls.crt")));
    }
    return next;
  }

  private static List<String> lines(String text) {
    return new ArrayList<>(List.of(text.strip().split("\\s+")));
  }
}

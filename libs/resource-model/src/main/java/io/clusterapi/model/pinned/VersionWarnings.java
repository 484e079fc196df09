package io.clusterapi.model.pinned;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.Optional;
import org.semver4j.Semver;

/** Warns of a Kubernetes minor version that is newer than all pinned releases. */
public final class VersionWarnings {
  private static final Comparator<Semver> BY_MINOR =
      Comparator.comparingInt(Semver::getMajor).thenComparingInt(Semver::getMinor);
  private static final Semver NEWEST =
      PinnedFacts.values("kubernetes.releases").stream()
          .map(Semver::coerce)
          .max(BY_MINOR)
          .orElseThrow();

  private VersionWarnings() {}

  public static Optional<String> forVersion(String version) {
    // EKS versions have no patch number.
    return Optional.ofNullable(Semver.coerce(version))
        .filter(parsed -> BY_MINOR.compare(parsed, NEWEST) > 0)
        .map(_ ->
            ("Kubernetes %s is newer than v%d.%d, the newest version known to this release; its"
                    + " kubeadm and add-ons may not work, so try it on a test cluster first")
                .formatted(version, NEWEST.getMajor(), NEWEST.getMinor()));
  }

  /** The warning for the version that an object declares, unless it was declared before. */
  public static Optional<String> forObject(JsonNode object, Optional<? extends JsonNode> existing) {
    return findField(object.path("kind").asText())
        .flatMap(field -> {
          String pointer = "/" + field.replace('.', '/');
          JsonNode version = object.at(pointer);
          return version.isTextual()
                  && existing.filter(old -> old.at(pointer).equals(version)).isEmpty()
              ? forVersion(version.asText()).map(warning -> field + ": " + warning)
              : Optional.empty();
        });
  }

  private static Optional<String> findField(String kind) {
    return switch (kind) {
      case "Cluster" -> Optional.of("spec.topology.version");
      case "MachineDeployment", "MachinePool" -> Optional.of("spec.template.spec.version");
      default -> kind.endsWith("ControlPlane") ? Optional.of("spec.version") : Optional.empty();
    };
  }
}

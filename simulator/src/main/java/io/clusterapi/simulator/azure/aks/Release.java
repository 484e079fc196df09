package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.cloud.Documents.array;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Kubernetes version that AKS offers, with the rules of upgrades. */
record Release(int minor, int patch) {
  static final String DEFAULT = "1.35";
  private static final int OLDEST = 22;
  private static final int NEWEST = 37;
  private static final int LAST_PATCH = 23;

  /** How many minor versions a pool may lag. The specification still says two. */
  private static final int SKEW = 3;

  private static final Pattern FORM = Pattern.compile("1\\.(\\d\\d)(?:\\.(\\d\\d?))?");

  /** A version without a patch means the newest patch. */
  static Release parse(String text) {
    Matcher parts = FORM.matcher(text);
    Release release =
        parts.matches()
            ? new Release(
                Integer.parseInt(parts.group(1)),
                parts.group(2) == null ? LAST_PATCH : Integer.parseInt(parts.group(2)))
            : new Release(0, 0);
    require(
        release.minor >= OLDEST && release.minor <= NEWEST && release.patch <= LAST_PATCH,
        "K8sVersionNotSupported",
        "Version " + text + " is not supported in this region.");
    return release;
  }

  /** The name of the running minor version keeps the running patch. */
  static Release resolve(String wanted, String running) {
    return parse(running.startsWith(wanted + ".") ? running : wanted);
  }

  static Release ofCluster(JsonNode properties) {
    return parse(properties.path("currentKubernetesVersion").asText());
  }

  static Release ofPool(JsonNode properties) {
    return parse(properties.path("currentOrchestratorVersion").asText());
  }

  boolean isAfter(Release other) {
    return minor == other.minor ? patch > other.patch : minor > other.minor;
  }

  private static Stream<Release> between(int firstMinor, int lastMinor) {
    return IntStream.rangeClosed(firstMinor, Math.min(lastMinor, NEWEST))
        .boxed()
        .flatMap(
            one -> IntStream.rangeClosed(0, LAST_PATCH).mapToObj(patch -> new Release(one, patch)));
  }

  List<Release> upgrades() {
    return between(minor, minor + 1).filter(other -> other.isAfter(this)).toList();
  }

  /** A pool may skip minor versions on its way to the control plane's. */
  List<Release> upgradesUpTo(Release plane) {
    return between(minor, plane.minor)
        .filter(other -> other.isAfter(this) && !other.isAfter(plane))
        .toList();
  }

  void checkUpgrade(Release next, List<Release> offered) {
    require(
        equals(next) || offered.contains(next),
        Refusals.NOT_ALLOWED,
        "Upgrading Kubernetes version %s to %s is not allowed.".formatted(this, next));
  }

  void checkPool(Release pool) {
    require(
        !pool.isAfter(this) && minor - pool.minor <= SKEW,
        "NodePoolMcVersionIncompatible",
        "Node pool version %s and control plane version %s are incompatible."
            .formatted(pool, this));
  }

  /** The versions of a region. */
  static ObjectNode list() {
    ArrayNode values = array();
    for (int minor = NEWEST; minor >= OLDEST; minor--) {
      ObjectNode entry = values.addObject().put("version", "1." + minor);
      if (DEFAULT.equals("1." + minor)) {
        entry.put("isDefault", true);
      }
      entry.set(
          "capabilities", object("supportPlan", array("KubernetesOfficial", "AKSLongTermSupport")));
      ObjectNode patches = entry.putObject("patchVersions");
      between(minor, minor)
          .forEach(one ->
              patches.set(
                  one.toString(),
                  object("upgrades", one.upgrades().stream().map(Release::toString).toList())));
    }
    return object("values", values);
  }

  @Override
  public String toString() {
    return "1." + minor + "." + patch;
  }
}

package io.clusterapi.topology.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.ProviderCatalog;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.semver4j.Semver;

/**
 * A machine image that a template names, and that so does not follow the Machine's version. The
 * image holds kubeadm and the kubelet: with the old one, new Machines would run the old version.
 *
 * @param path its place in the template's machine spec, as a JSON pointer
 */
public record PinnedImage(String path, String value) {
  private static final String SPEC = "/spec/template/spec";
  private static final Pattern BUILTIN_VERSION = Pattern.compile("builtin\\.[\\w.]+\\.version");

  /** Empty when the provider looks the image up by the version. */
  public static Optional<PinnedImage> of(JsonNode template) {
    return ProviderCatalog.findPinnedImage(template)
        .map(
            path -> new PinnedImage(path, ProviderCatalog.machineSpec(template).at(path).asText()));
  }

  /** The patch that gives the spec of an infrastructure pool this image. */
  public ObjectNode asPatch() {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    int last = path.lastIndexOf('/');
    (last == 0 ? spec : spec.withObject(path.substring(0, last)))
        .put(path.substring(last + 1), value);
    return spec;
  }

  /** The field as users write it. */
  String field(MachineGroup group) {
    return ((group.isPool() ? "/spec" : SPEC) + path).substring(1).replace('/', '.');
  }

  /** The same name with another version; empty when the name does not hold the first. */
  Optional<String> renamed(String from, String to) {
    for (String separator : List.of(".", "-", "_")) {
      Matcher version =
          Pattern.compile(
                  "(?<!\\d)" + Pattern.quote(from.substring(1).replace(".", separator)) + "(?!\\d)")
              .matcher(value);
      if (version.find()) {
        return Optional.of(version.replaceAll(to.substring(1).replace(".", separator)));
      }
    }
    return Optional.empty();
  }

  /** Whether a patch of the class writes this field and reads a version. */
  boolean followsVersionIn(JsonNode clusterClass) {
    for (JsonNode patch : clusterClass.at("/spec/patches")) {
      for (JsonNode operation : patch.findParents("op")) {
        if ((SPEC + path + "/").startsWith(operation.path("path").asText() + "/")
            && BUILTIN_VERSION.matcher(patch.path("enabledIf").asText() + operation).find()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A copy of the template with this image, since templates cannot change. Its name follows from
   * its content, so a second try finds the copy of the first.
   */
  ObjectNode copyOf(ObjectNode template, String version) {
    ObjectNode copy = template.deepCopy().retain("apiVersion", "kind", "metadata", "spec");
    int last = path.lastIndexOf('/');
    copy.withObject(SPEC + path.substring(0, last)).put(path.substring(last + 1), value);
    String stem = MachineGroup.nameOf(template).replaceFirst("-v\\d+-\\d+-[0-9a-f]{8}$", "");
    Semver parsed = UpgradeRequest.parse(version);
    copy.withObjectProperty("metadata")
        .retain("namespace", "labels", "ownerReferences")
        .put(
            "name",
            "%s-v%d-%d-%08x"
                .formatted(
                    stem,
                    parsed.getMajor(),
                    parsed.getMinor(),
                    copy.path("spec").toString().hashCode()));
    return copy;
  }
}

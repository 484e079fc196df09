package io.clusterapi.model.upstream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists the kinds and fields of upstream's CRDs that this project lacks, rejects or ignores. */
public final class CrdComparison {
  private static final String DEFINITION = "CustomResourceDefinition";

  /** One line of the report. */
  record Gap(String type, String kind, String detail) {
    boolean isExplained() {
      return !type.startsWith("missing") && !type.equals("other type");
    }

    @Override
    public String toString() {
      return "%-15s %s %s".formatted(type, kind, detail);
    }
  }

  private final DocumentedLimits limits;
  private final List<Gap> gaps = new ArrayList<>();

  private CrdComparison(DocumentedLimits limits) {
    this.limits = limits;
  }

  /** The arguments are the root of this repository, and a directory with upstream's CRDs. */
  public static void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[0]);
    List<Gap> gaps = compare(root, root.resolve(arguments[1]));
    gaps.forEach(System.out::println);
    Map<String, Integer> counts = new TreeMap<>();
    gaps.forEach(gap -> counts.merge(gap.type(), 1, Integer::sum));
    counts.forEach((type, count) -> System.out.println("Total of " + type + ": " + count));
    System.out.println("Unexplained: " + gaps.stream().filter(gap -> !gap.isExplained()).count());
  }

  static List<Gap> compare(Path root, Path upstream) throws IOException {
    Map<String, JsonNode> ours = read(root.resolve("deploy/kubernetes/crds"));
    CrdComparison comparison =
        new CrdComparison(
            new DocumentedLimits(Files.readString(root.resolve("docs/reference/fields.md"))));
    read(upstream).forEach((name, theirs) -> comparison.compareKind(theirs, ours.get(name)));
    return comparison.gaps;
  }

  /** The specs of the CRDs, by their names. Patches of CRDs have no schema, and are left out. */
  private static Map<String, JsonNode> read(Path directory) throws IOException {
    Map<String, JsonNode> specs = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file :
          files.filter(any -> any.toString().matches(".*\\.ya?ml")).sorted().toList()) {
        String text = Files.readString(file);
        if (text.contains(DEFINITION) && text.contains("openAPIV3Schema")) {
          readDefinitions(file, text)
              .forEach(crd -> specs.put(crd.at("/metadata/name").asText(), crd.path("spec")));
        }
      }
    }
    if (specs.isEmpty()) {
      throw new IOException("Expected YAML files with CRDs in " + directory + ", found none");
    }
    return specs;
  }

  private static List<JsonNode> readDefinitions(Path file, String text) throws IOException {
    try (MappingIterator<JsonNode> documents =
        new YAMLMapper().readerFor(JsonNode.class).readValues(text)) {
      return documents.readAll().stream()
          .filter(document -> document.path("kind").asText().equals(DEFINITION))
          .toList();
    } catch (IOException e) {
      throw new IOException(file + " is not valid YAML", e);
    }
  }

  /**
   * @param ours null if this project lacks the kind
   */
  private void compareKind(JsonNode theirs, JsonNode ours) {
    String kind = theirs.at("/names/kind").asText();
    if (ours == null) {
      addMissing("missing kind", kind, "", theirs.path("group").asText());
      return;
    }
    for (JsonNode version : theirs.path("versions")) {
      String name = version.path("name").asText();
      Optional<JsonNode> own =
          ours.path("versions")
              .valueStream()
              .filter(one -> one.path("name").asText().equals(name))
              .findFirst();
      if (own.isPresent()) {
        String schema = "/schema/openAPIV3Schema";
        compareField(kind, "", version.at(schema), own.get().at(schema));
      } else if (version.path("served").asBoolean()) {
        addMissing("missing version", kind, name, name);
      }
    }
  }

  /** That a field has no effect does not explain why the API lacks it. */
  private void addMissing(String type, String kind, String path, String detail) {
    String explained =
        Stream.of(DocumentedLimits.REJECTED, DocumentedLimits.OMITTED)
            .filter(limits.find(kind, path)::contains)
            .findFirst()
            .orElse(type);
    gaps.add(new Gap(explained, kind, detail));
  }

  /** Our older API versions have no schema, since the API converts them before it validates. */
  private void compareField(String kind, String path, JsonNode theirs, JsonNode ours) {
    if (ours.isMissingNode()) {
      addMissing(path.startsWith("status") ? "missing status" : "missing field", kind, path, path);
      return;
    }
    limits.find(kind, path).forEach(type -> gaps.add(new Gap(type, kind, path)));
    if (ours.path("x-kubernetes-preserve-unknown-fields").asBoolean() && !ours.has("properties")) {
      return;
    }
    if (theirs.has("type") && ours.has("type") && !theirs.get("type").equals(ours.get("type"))) {
      gaps.add(new Gap("other type", kind, path + " is " + theirs.get("type").asText()));
      return;
    }
    for (Map.Entry<String, JsonNode> field : theirs.path("properties").properties()) {
      String name = field.getKey();
      if (!path.isEmpty() || !List.of("apiVersion", "kind", "metadata").contains(name)) {
        JsonNode own =
            ours.has("properties")
                ? ours.path("properties").path(name)
                : ours.path("additionalProperties");
        compareField(kind, path.isEmpty() ? name : path + "." + name, field.getValue(), own);
      }
    }
    if (theirs.has("items")) {
      compareField(kind, path + "[]", theirs.get("items"), ours.path("items"));
    }
    if (theirs.path("additionalProperties").isObject()) {
      compareField(
          kind, path + ".*", theirs.get("additionalProperties"), ours.path("additionalProperties"));
    }
  }
}

package io.clusterapi.clusterctl.kustomize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.zjsonpatch.JsonPatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Renders a kustomization, since Java has no library that does. It knows the fields that {@code
 * deploy/kubernetes} uses and refuses others. A test there compares the result with Kustomize's.
 */
public final class Kustomization {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Set<String> FIELDS =
      Set.of(
          "apiVersion",
          "kind",
          "resources",
          "components",
          "configMapGenerator",
          "patches",
          "labels");

  private final UnaryOperator<String> files;
  private final Set<String> hashed = new HashSet<>();

  private Kustomization(UnaryOperator<String> files) {
    this.files = files;
  }

  /**
   * @param files gives the text of a file by its path from the overlay's folder
   */
  public static List<ObjectNode> render(JsonNode overlay, UnaryOperator<String> files) {
    Kustomization kustomization = new Kustomization(files);
    List<ObjectNode> objects = new ArrayList<>();
    kustomization.add(URI.create(""), overlay, objects);
    kustomization.hashed.forEach(name -> appendHash(name, objects));
    return objects;
  }

  private void addFolder(URI parent, JsonNode name, List<ObjectNode> objects) {
    URI folder = parent.resolve(name.asText() + "/");
    add(folder, documents(read(folder, "kustomization.yaml")).getFirst(), objects);
  }

  private void add(URI folder, JsonNode kustomization, List<ObjectNode> objects) {
    for (var field : kustomization.properties()) {
      if (!FIELDS.contains(field.getKey())) {
        throw new IllegalArgumentException(
            folder + "kustomization.yaml has the unsupported field " + field.getKey());
      }
    }
    for (JsonNode resource : kustomization.path("resources")) {
      List<ObjectNode> own = new ArrayList<>();
      if (resource.asText().endsWith(".yaml")) {
        documents(read(folder, resource.asText())).forEach(object -> own.add((ObjectNode) object));
      } else {
        addFolder(folder, resource, own);
      }
      objects.addAll(own);
    }
    kustomization
        .path("configMapGenerator")
        .forEach(generator -> generate(folder, generator, objects));
    // A component changes the objects that came before it.
    kustomization.path("components").forEach(component -> addFolder(folder, component, objects));
    kustomization.path("patches").forEach(patch -> patch(folder, patch, objects));
    kustomization
        .path("labels")
        .forEach(labels -> objects.forEach(object -> label(object, labels)));
  }

  private void generate(URI folder, JsonNode generator, List<ObjectNode> objects) {
    String name = generator.path("name").asText();
    if (!generator.path("behavior").asText().equals("merge")) {
      ObjectNode made = YAML.createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
      ObjectNode metadata =
          made.putObject("metadata")
              .put("name", name)
              .put("namespace", generator.path("namespace").asText());
      if (generator.at("/options/labels") instanceof ObjectNode labels) {
        metadata.set("labels", labels);
      }
      if (!generator.at("/options/disableNameSuffixHash").asBoolean()) {
        hashed.add(name);
      }
      objects.add(made);
    }
    ObjectNode data = configMap(name, objects).withObjectProperty("data");
    Stream.concat(
            generator
                .path("envs")
                .valueStream()
                .flatMap(file -> read(folder, file.asText()).lines()),
            generator.path("literals").valueStream().map(JsonNode::asText))
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split("=", 2))
        .forEach(pair -> data.put(pair[0], pair[1]));
    generator.path("files").forEach(file -> data.put(file.asText(), read(folder, file.asText())));
  }

  private void patch(URI folder, JsonNode entry, List<ObjectNode> objects) {
    String text =
        entry.has("path")
            ? read(folder, entry.path("path").asText())
            : entry.path("patch").asText();
    JsonNode patch = documents(text).getFirst();
    boolean targeted = entry.has("target");
    String kind = (targeted ? entry.at("/target/kind") : patch.path("kind")).asText();
    String names = (targeted ? entry.at("/target/name") : patch.at("/metadata/name")).asText(".*");
    if (patch.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove("name");
    }
    for (ObjectNode object : matching(kind, names, objects)) {
      if (patch.isArray()) {
        JsonNode patched = JsonPatch.apply(patch, object);
        object.removeAll().setAll((ObjectNode) patched);
      } else {
        StrategicMerge.apply(object, patch);
      }
    }
  }

  private static void label(ObjectNode object, JsonNode labels) {
    List<String> places =
        labels.path("includeTemplates").asBoolean()
            ? List.of("", "/spec/template", "/spec/jobTemplate", "/spec/jobTemplate/spec/template")
            : List.of("");
    for (String place : places) {
      if (object.at(place) instanceof ObjectNode labelled) {
        labelled.withObject("/metadata/labels").setAll((ObjectNode) labels.path("pairs"));
      }
    }
  }

  /** Other contents get another name, so that the Pods that read them are replaced. */
  private static void appendHash(String name, List<ObjectNode> objects) {
    ObjectNode map = configMap(name, objects);
    String unique = name + "-" + Digest.of(map.path("data").toString());
    map.withObjectProperty("metadata").put("name", unique);
    objects.stream()
        .flatMap(object -> object.findValues("configMapRef").stream())
        .filter(reference -> reference.path("name").asText().equals(name))
        .forEach(reference -> ((ObjectNode) reference).put("name", unique));
  }

  private static ObjectNode configMap(String name, List<ObjectNode> objects) {
    return matching("ConfigMap", Pattern.quote(name), objects).getFirst();
  }

  private static List<ObjectNode> matching(String kind, String names, List<ObjectNode> objects) {
    return objects.stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .filter(object -> object.at("/metadata/name").asText().matches(names))
        .toList();
  }

  private String read(URI folder, String file) {
    return files.apply(folder.resolve(file).getPath());
  }

  private static List<JsonNode> documents(String text) {
    try (var parser = YAML.createParser(text)) {
      return YAML.readValues(parser, JsonNode.class).readAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

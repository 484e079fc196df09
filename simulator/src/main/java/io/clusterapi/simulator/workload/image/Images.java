package io.clusterapi.simulator.workload.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.WildcardPattern;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The images whose containers run as processes, by name without registry and tag. Without any,
 * every Pod pretends to run.
 */
public record Images(Map<String, Image> byName) {
  public static final Images NONE = new Images(Map.of());

  public Images {
    byName = Map.copyOf(byName);
  }

  /**
   * Reads a YAML file of names, in which {@code *} stands for anything.
   *
   * @throws IllegalArgumentException saying what is wrong with the file
   */
  public static Images read(Path file) {
    try {
      Map<String, Image> images = new LinkedHashMap<>();
      for (var entry : Json.read(Files.readAllBytes(file), true).properties()) {
        images.put(entry.getKey(), Json.convert(entry.getValue(), Image.class));
      }
      return new Images(images);
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "The images in " + file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * How the image of a container is run, by the longest name that fits; empty when nobody said so.
   */
  public Optional<Image> find(String reference) {
    String name = name(reference);
    Image exact = byName.get(name);
    return exact != null
        ? Optional.of(exact)
        : byName.entrySet().stream()
            .filter(entry -> new WildcardPattern(entry.getKey()).matches(name))
            .max(Comparator.comparingInt(entry -> entry.getKey().length()))
            .map(Map.Entry::getValue);
  }

  /** {@code docker.io/library/postgres:18.1} is {@code postgres}. */
  static String name(String reference) {
    String name = reference.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
    int slash = name.indexOf('/');
    String first = slash < 0 ? "" : name.substring(0, slash);
    boolean registry = first.contains(".") || first.contains(":") || first.equals("localhost");
    return (registry ? name.substring(slash + 1) : name).replaceFirst("^library/", "");
  }

  /**
   * Whether the Pod runs as processes, or waits for images nobody has. Others pretend: all where no
   * image is known, those of the cluster itself in kube-system, and those of images that shall.
   */
  public boolean run(JsonNode pod) {
    if (byName.isEmpty() || pod.at("/metadata/annotations").has("kubernetes.io/config.mirror")) {
      return false;
    }
    boolean system = pod.at("/metadata/namespace").asText().equals("kube-system");
    return Json.stream(pod.at("/spec/containers"))
        .map(container -> find(container.path("image").asText()))
        .anyMatch(image -> image.map(known -> !known.pretend()).orElse(!system));
  }
}

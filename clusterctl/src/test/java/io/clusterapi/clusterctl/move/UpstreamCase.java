package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.FakeApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.move.MovingObjects;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** The cluster team/web of one cloud, as upstream stores it. */
final class UpstreamCase {
  private static final Map<String, List<String>> CLOUDS =
      Map.of(
          "aws", List.of("AWS", "aws:///eu-central-1a/i-0"),
          "maas", List.of("Maas", "maas:///default/abcde"),
          "vsphere", List.of("VSphere", "vsphere://42000000-0000-0000-0000-00000000000"),
          "azure",
              List.of(
                  "Azure",
                  "azure:///subscriptions/1/resourceGroups/web/providers/Microsoft.Compute/virtualMachines/m"));

  final List<ObjectNode> objects;

  UpstreamCase(String cloud) {
    String text =
        (resource("core") + "---\n" + resource(cloud))
            .replace("INFRA", CLOUDS.get(cloud).get(0))
            .replace("HOST", CLOUDS.get(cloud).get(1));
    objects =
        new ArrayList<>(
            Manifests.read(text, Limits.DEFAULT).stream().map(ManifestObject::tree).toList());
    for (ObjectNode object : objects) {
      ObjectNode metadata = object.withObject("/metadata");
      metadata.put("namespace", metadata.path("namespace").asText("team"));
      metadata
          .put("uid", UUID.randomUUID().toString())
          .put("creationTimestamp", "2026-01-01T00:00:00Z")
          .put("generation", 1);
      if (metadata.path("namespace").asText().isEmpty()) {
        metadata.remove("namespace");
      }
    }
    for (ObjectNode object : objects) {
      JsonNode owner = object.withObject("/metadata").remove("owner");
      if (owner != null) {
        String[] path = owner.asText().split("/");
        MovingObjects.setOwner(object, get(path[0], path[1])).put("controller", true);
      }
    }
  }

  ObjectNode get(String kind, String name) {
    return objects.stream()
        .filter(object ->
            MovingObjects.kind(object).equals(kind) && MovingObjects.name(object).equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Writes one file for each object, as upstream's move --to-directory does. */
  Upstream writeTo(Path folder) throws IOException {
    Files.createDirectories(folder);
    get("Cluster", "web").withObject("/spec").put("paused", true);
    for (ObjectNode object : objects) {
      Files.write(
          folder.resolve(MovingObjects.key(object).replaceAll("[ /]", "_") + ".yaml"),
          Mapper.toBytes(object));
    }
    return Upstream.in(folder);
  }

  /** Lets an API serve the case's kinds and these objects. It gives new objects a UID. */
  void serve(FakeApi api, List<ObjectNode> stored) {
    Map<String, Set<String>> kinds =
        new HashMap<>(Map.of("v1", new TreeSet<>(Set.of("Namespace:namespaces:false"))));
    for (ObjectNode object : objects) {
      String kind = MovingObjects.kind(object);
      kinds
          .computeIfAbsent(object.path("apiVersion").asText(), _ -> new TreeSet<>())
          .add(
              String.join(
                  ":",
                  kind,
                  Imported.typeOf(object).map(Kind::plural).orElse("resourcegroups"),
                  Boolean.toString(!MovingObjects.namespace(object).isEmpty())));
    }
    api.served.clear();
    kinds.forEach((apiVersion, served) -> api.served.put(apiVersion, List.copyOf(served)));
    api.aggregated = true;
    api.deletesAtOnce = true;
    api.controller =
        object ->
            object
                .withObject("/metadata")
                .putIfAbsent("uid", object.textNode(UUID.randomUUID().toString()));
    api.all().keySet().forEach(api::remove);
    stored.forEach(object -> api.put(object.deepCopy()));
  }

  private static String resource(String name) {
    try (InputStream in = UpstreamCase.class.getResourceAsStream("/upstream/" + name + ".yaml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

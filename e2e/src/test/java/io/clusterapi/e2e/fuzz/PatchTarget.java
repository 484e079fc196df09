package io.clusterapi.e2e.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.apply.StrategicMergePatch;
import io.clusterapi.http.apply.TypeShape;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.Patches;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import io.fabric8.zjsonpatch.JsonDiff;
import io.fabric8.zjsonpatch.JsonPatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The first line of the input is an object, and the rest is a patch. An array is applied as a JSON
 * patch, and anything else as a merge patch and as a strategic merge patch.
 */
final class PatchTarget implements FuzzTarget {
  private static final List<String> SPECIAL_PATCHES =
      List.of(
          """
          [{"op":"copy","from":"/metadata","path":"/metadata/a"},\
          {"op":"move","from":"/metadata/a","path":"/b"},{"op":"test","path":"/c","value":null}]\
          """,
          """
          {"metadata":{"$retainKeys":["name"],"$deleteFromPrimitiveList/finalizers":["a"],\
          "$setElementOrder/finalizers":["b"],"finalizers":["b"],\
          "ownerReferences":[{"uid":"1","$patch":"delete"}]},"spec":{"$patch":"replace"}}\
          """);

  private final Map<Kind, TypeShape> shapes = new HashMap<>();

  @Override
  public boolean accepts(byte[] input) {
    String[] lines = new String(input, UTF_8).split("\n", 2);
    try {
      if (lines.length < 2 || !(json(lines[0]) instanceof ObjectNode object)) {
        return false;
      }
      JsonNode patch = json(lines[1]);
      try {
        apply(object, patch);
      } finally {
        assertThat((Object) object).as("the stored object").isEqualTo(json(lines[0]));
      }
      return true;
    } catch (ApiFailure e) {
      assertThat(e.code()).isIn(400, 413, 422);
      return false;
    }
  }

  private void apply(ObjectNode object, JsonNode patch) {
    if (patch.isArray()) {
      JsonNode patched = Patches.json(object, patch);
      Mapper.toBytes(patched);
      assertThat((Object) patched)
          .as("the result of the library without our limits")
          .isEqualTo(JsonPatch.apply(patch.deepCopy(), object));
      return;
    }
    JsonNode merged = Patches.merge(object, patch);
    assertThat((Object) Patches.merge(merged, patch)).as("applied twice").isEqualTo(merged);
    Mapper.toBytes(StrategicMergePatch.apply(object, patch, shapeOf(object)));
  }

  private TypeShape shapeOf(ObjectNode object) {
    return Kinds.findByApiVersion(object.path("apiVersion").asText(), object.path("kind").asText())
        .map(kind ->
            shapes.computeIfAbsent(kind, any -> TypeShape.ofObject(Schemas.of(any).document())))
        .orElse(TypeShape.UNTYPED);
  }

  private static JsonNode json(String text) {
    return Bodies.json(text.getBytes(UTF_8));
  }

  @Override
  public Stream<byte[]> seeds() {
    Map<String, ObjectNode> lastOfKind = new HashMap<>();
    return ProjectFiles.objects()
        .flatMap(object -> {
          ObjectNode last = lastOfKind.put(object.path("kind").asText(), object);
          Stream<String> patches =
              last == null
                  ? SPECIAL_PATCHES.stream()
                  : Stream.of(last.toString(), JsonDiff.asJson(object, last).toString());
          return patches.map(patch -> (object + "\n" + patch).getBytes(UTF_8));
        });
  }
}

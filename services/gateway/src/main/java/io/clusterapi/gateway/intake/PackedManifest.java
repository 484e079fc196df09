package io.clusterapi.gateway.intake;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.manifest.TreeSize;
import java.util.List;

/** The objects of a submission. They wait as text, which takes far less memory than their trees. */
final class PackedManifest {
  /** People's manifests have about 25 bytes for each value. */
  private static final int MOST_VALUES = 200_000;

  private static final int FEWEST_BYTES_PER_VALUE = 11;

  private record Packed(int documentIndex, String json) {
    ManifestObject unpack() {
      try {
        return new ManifestObject(documentIndex, (ObjectNode) Mapper.json().readTree(json));
      } catch (JsonProcessingException e) {
        throw ApiFailure.growsTooLarge(
            "document %d exceeds a limit: %s".formatted(documentIndex + 1, e.getOriginalMessage()));
      }
    }
  }

  private final List<Packed> objects;

  private PackedManifest(List<Packed> objects) {
    this.objects = objects;
  }

  /** Takes up to seconds, so it must not run on an event loop. */
  static PackedManifest read(byte[] manifest, int maxBytes) {
    Limits limits =
        new Limits(
            maxBytes,
            Limits.OBJECT.maxDepth(),
            Math.max(MOST_VALUES, maxBytes / FEWEST_BYTES_PER_VALUE),
            Limits.OBJECT.maxAliasNodes());
    List<Packed> objects =
        Manifests.read(manifest, limits).stream().map(PackedManifest::pack).toList();
    if (objects.isEmpty()) {
      throw ApiFailure.badRequest("the manifest contains no objects");
    }
    // YAML permits longer keys than JSON, and no object may fail after others were applied.
    objects.forEach(Packed::unpack);
    return new PackedManifest(objects);
  }

  private static Packed pack(ManifestObject object) {
    long values = TreeSize.of(object.tree()).values();
    if (values > Limits.OBJECT.maxNodes()) {
      throw ApiFailure.growsTooLarge(
          ("document %d: %s %s has %d values (fields and list items), but the limit is %d: make the"
                  + " object smaller")
              .formatted(
                  object.documentIndex() + 1,
                  Results.cut(object.kind()),
                  Results.cut(object.name()),
                  values,
                  Limits.OBJECT.maxNodes()));
    }
    return new Packed(object.documentIndex(), object.tree().toString());
  }

  int size() {
    return objects.size();
  }

  ManifestObject get(int index) {
    return objects.get(index).unpack();
  }
}

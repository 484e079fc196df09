package io.clusterapi.simulator.azure;

import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.PublishedImage;
import io.clusterapi.simulator.cloud.View;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The versions that were published in a gallery or the Marketplace while the simulator runs. */
final class PublishedVersions {
  private static final String VERSIONS = "/versions";

  private final List<PublishedImage> all;

  PublishedVersions(View view) {
    this.all = PublishedImage.list(view, AzureCloud.CLOUD);
  }

  /** The path that an imageReference names, in lower case and with its version. */
  static String pathOf(JsonNode reference) {
    String id = reference.path("communityGalleryImageId").asText(reference.path("id").asText());
    String path =
        (id.isEmpty()
                ? "/publishers/%s/artifacttypes/vmimage/offers/%s/skus/%s/versions/%s"
                    .formatted(
                        reference.path("publisher").asText(),
                        reference.path("offer").asText(),
                        reference.path("sku").asText(),
                        reference.path("version").asText())
                : id)
            .toLowerCase(Locale.ROOT);
    String exact = reference.path("exactVersion").asText("latest");
    return path.contains(VERSIONS + "/")
        ? path.replaceFirst("/latest$", "/" + exact)
        : path + VERSIONS + "/" + exact;
  }

  /** Whether the built-in images do not decide about this reference. */
  boolean covers(JsonNode reference) {
    String path = pathOf(reference);
    return all.stream()
        .anyMatch(one ->
            one.name().equals(path)
                || (path.endsWith("/latest") && parent(one.name()).equals(parent(path))));
  }

  /** "latest" is the highest version that is not excluded. */
  Optional<PublishedImage> resolve(JsonNode reference, String location) {
    String path = pathOf(reference);
    return versions(parent(path)).stream()
        .filter(one -> one.isIn(location))
        .filter(one -> path.endsWith("/latest") ? !one.isDeprecated() : one.name().equals(path))
        .max(Comparator.comparing(PublishedVersions::numbers, Arrays::compare));
  }

  /**
   * The answer to a read of a definition, a version or the list of them; a missing node if there is
   * no such thing. Empty if the built-in images decide.
   */
  Optional<JsonNode> read(String asked) {
    String lower = asked.toLowerCase(Locale.ROOT);
    String path = lower.replaceFirst("^.*/microsoft\\.compute/locations/[^/]+", "");
    String location = lower.replaceFirst("^.*/locations/([^/]+)/.*", "$1");
    boolean own = path.equals(lower);
    Optional<PublishedImage> named = all.stream().filter(one -> one.name().equals(path)).findAny();
    if (named.isPresent()) {
      return Optional.of(
          named
              .filter(one -> own ? !one.isDeleted() : one.isIn(location))
              .<JsonNode>map(one -> document(one, location))
              .orElse(object().missingNode()));
    }
    if (Images.isPublished(asked).orElse(false)) {
      return Optional.empty();
    }
    if (!versions(path + VERSIONS).isEmpty()) {
      return Optional.of(Images.describe(asked));
    }
    if (versions(path).isEmpty()) {
      boolean ofGallery = path.matches("/subscriptions/.*/microsoft\\.compute/galleries/.*");
      return Optional.<JsonNode>of(object().missingNode()).filter(_ -> ofGallery);
    }
    ArrayNode list =
        Documents.arrayOf(
            versions(path).stream()
                .filter(one -> own ? !one.isDeleted() : one.isIn(location))
                .map(one -> document(one, location))
                .toList());
    return Optional.of(path.startsWith("/publishers/") ? list : object("value", list));
  }

  private static ObjectNode document(PublishedImage image, String location) {
    ObjectNode document = object("name", version(image));
    if (image.name().startsWith("/publishers/")) {
      return document.put("location", location);
    }
    ObjectNode profile =
        object(
            "publishedDate", image.created().toString().replace("Z", ".0000000+00:00"),
            "excludeFromLatest", image.isDeprecated());
    if (image.name().startsWith("/communitygalleries/")) {
      return document.put("location", location).set("properties", profile);
    }
    image
        .regions()
        .forEach(region -> profile.withArray("targetRegions").add(object("name", region)));
    return document
        .put("id", image.name())
        .set("properties", object("provisioningState", "Succeeded", "publishingProfile", profile));
  }

  private List<PublishedImage> versions(String list) {
    return all.stream().filter(one -> parent(one.name()).equals(list)).toList();
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  static String version(PublishedImage image) {
    return image.name().substring(image.name().lastIndexOf('/') + 1);
  }

  private static long[] numbers(PublishedImage image) {
    return Arrays.stream(version(image).split("\\D+"))
        .filter(part -> !part.isEmpty())
        .mapToLong(Long::parseLong)
        .toArray();
  }
}

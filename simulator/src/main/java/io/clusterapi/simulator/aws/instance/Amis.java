package io.clusterapi.simulator.aws.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.aws.call.Inventory;
import io.clusterapi.simulator.cloud.PublishedImage;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The images that a caller sees: the built-in ones, and those that were published later. */
final class Amis {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  private final Call call;
  private final Map<String, PublishedImage> published = new LinkedHashMap<>();

  Amis(Call call) {
    this.call = call;
    PublishedImage.list(call.view(), Call.CLOUD).forEach(one -> published.put(one.name(), one));
  }

  Stream<Inventory.Image> all() {
    return Stream.concat(
        Inventory.images(call.region()).stream().filter(one -> !published.containsKey(one.name())),
        published.values().stream()
            .filter(one -> one.isIn(call.region()))
            .filter(one -> !isHidden(one) || owner(one).equals(call.account()))
            .map(one ->
                new Inventory.Image(
                    Inventory.id(call.region(), one.name()),
                    owner(one),
                    one.name(),
                    one.name().contains("arm64") ? "arm64" : "x86_64",
                    one.kubernetesVersion())));
  }

  Optional<Inventory.Image> find(String id) {
    return all().filter(image -> image.id().equals(id)).findFirst();
  }

  /** Empty for a built-in image. */
  Optional<PublishedImage> findPublished(Inventory.Image image) {
    return Optional.ofNullable(published.get(image.name()));
  }

  /** A search shows a deprecated image only to its owner, unless it asks for such images. */
  boolean isSearchable(Inventory.Image image) {
    return findPublished(image).filter(PublishedImage::isDeprecated).isEmpty()
        || image.owner().equals(call.account())
        || call.parameters().flag("IncludeDeprecated", false);
  }

  ObjectNode document(Inventory.Image image) {
    ObjectNode document = Inventory.document(image);
    findPublished(image)
        .ifPresent(one -> {
          document.put("creationDate", TIME.format(one.created()));
          document.put("isPublic", !isHidden(one));
          if (one.isDeprecated()) {
            document.put("deprecationTime", TIME.format(one.created()));
          }
        });
    return document;
  }

  private static boolean isHidden(PublishedImage image) {
    return image.fields().path("hidden").asBoolean();
  }

  private static String owner(PublishedImage image) {
    return image.fields().path("owner").asText(Inventory.IMAGE_OWNER);
  }
}

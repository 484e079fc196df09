package io.clusterapi.azure.cloud.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.cloud.ArmCalls;
import io.clusterapi.azure.planning.ImageName;
import io.clusterapi.azure.planning.ImageName.Source;
import io.clusterapi.provider.image.CloudImage;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import io.smallrye.mutiny.Uni;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists the versions of an image in a gallery or the Marketplace, or reads one image. */
public final class AzureImageSource implements ImageSource {
  /** Azure's "latest" is the highest version, whenever that was published. */
  private static final Comparator<JsonNode> HIGHEST_FIRST =
      Comparator.comparing(AzureImageSource::numbers, (one, other) -> Arrays.compare(other, one));

  private final ArmCalls calls;

  public AzureImageSource(ArmCalls calls) {
    this.calls = calls;
  }

  @Override
  public Uni<Found> list(ImageQuery query) {
    ImageName.Lookup lookup = query.parameters(ImageName.Lookup.class);
    ImageName image = lookup.image();
    String region =
        image.source() == Source.COMMUNITY || image.source() == Source.MARKETPLACE
            ? "/subscriptions/%s/providers/Microsoft.Compute/locations/%s"
                .formatted(lookup.subscription(), lookup.location())
            : "";
    String path = query.pinnable() ? image.definition() + "/versions" : image.path();
    return calls
        .images(query.account(), region + path, query.pinnable())
        .map(all ->
            query.pinnable()
                ? ofVersions(all, lookup)
                : all.stream()
                    .flatMap(one -> describe(image, one, lookup.location()).stream())
                    .toList())
        .map(found -> new Found(image.key(), found));
  }

  private static List<CloudImage> ofVersions(List<ObjectNode> versions, ImageName.Lookup lookup) {
    return versions.stream()
        .filter(version -> version.path("name").asText().matches("\\d+(\\.\\d+)*"))
        .sorted(HIGHEST_FIRST)
        .flatMap(version ->
            describe(lookup.image().at(version.path("name").asText()), version, lookup.location())
                .stream())
        .toList();
  }

  private static BigInteger[] numbers(JsonNode version) {
    return Arrays.stream(version.path("name").asText().split("\\."))
        .map(BigInteger::new)
        .toArray(BigInteger[]::new);
  }

  /** Empty if no virtual machine in the region can boot it. The Marketplace tells no date. */
  private static Optional<CloudImage> describe(ImageName name, JsonNode image, String location) {
    JsonNode properties = image.path("properties");
    JsonNode profile =
        name.source() == Source.GALLERY ? properties.path("publishingProfile") : properties;
    Optional<JsonNode> region =
        profile
            .path("targetRegions")
            .valueStream()
            .filter(one -> one.path("name").asText().replace(" ", "").equalsIgnoreCase(location))
            .findFirst();
    String state = properties.path("provisioningState").asText("Succeeded");
    if ((region.isEmpty() && !profile.path("targetRegions").isEmpty())
        || Set.of("Creating", "Deleting").contains(state)) {
      return Optional.empty();
    }
    boolean excluded =
        region
            .map(one -> one.get("excludeFromLatest"))
            .filter(JsonNode::isBoolean)
            .orElse(profile.path("excludeFromLatest"))
            .asBoolean();
    String date = profile.path("publishedDate").asText("");
    Instant created = date.isEmpty() ? null : OffsetDateTime.parse(date).toInstant();
    return Optional.of(
        new CloudImage(name.id(), name.shortName(), created, !excluded && !state.equals("Failed")));
  }
}

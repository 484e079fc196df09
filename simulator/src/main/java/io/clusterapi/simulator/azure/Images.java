package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Images with Kubernetes, as upstream publishes them: in a community gallery, and for releases up
 * to the summer of 2024 in the Marketplace instead.
 */
final class Images {
  private static final Pattern COMMUNITY =
      Pattern.compile(
          "/CommunityGalleries/ClusterAPI-f72ceb4f-5159-4c26-a0fe-2ea738f0d019/Images/"
              + "capi-(?:win-20(?:19|22|25)-containerd|(?!win)[a-z0-9-]+)/Versions/1\\.(\\d{2})\\.(\\d{1,2})",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern MARKETPLACE =
      Pattern.compile(
          "cncf-upstream/(?:capi/ubuntu-2204|capi-windows/windows-2019-containerd)-gen1/1(\\d{2})\\.(\\d{1,2})\\.2\\d{7}");

  private static final Pattern FLATCAR =
      Pattern.compile(
          "/CommunityGalleries/flatcar4capi-742ef0cb-dcaa-4ecb-9cb0-bfd2e43dccc0/Images/"
              + "flatcar-stable-amd64-capi-(v1\\.\\d{2}\\.\\d{1,2})/Versions/[\\w.]+",
          Pattern.CASE_INSENSITIVE);

  /** Plain Flatcar has no Kubernetes: its Ignition config fetches a system extension. */
  private static final Pattern EXTENSION =
      Pattern.compile("/kubernetes-(v1\\.\\d{2}\\.\\d{1,2})-x86-64\\.raw");

  /** The first patch release of a minor release whose image is in the community gallery. */
  private static final Map<Integer, Integer> FIRST_IN_GALLERY = Map.of(28, 13, 29, 8, 30, 4);

  private static final Pattern WINDOWS = Pattern.compile("win(?:dows)?-(\\d{4})-containerd");

  private static final int NEWEST = 37;

  /** How many patch releases of each minor release there are images of. */
  private static final int PATCHES = 24;

  private Images() {}

  /** The Kubernetes version in the image; empty when there is no such image. */
  static Optional<String> kubernetesVersion(JsonNode reference, String customData) {
    Matcher flatcar = FLATCAR.matcher(reference.path("communityGalleryImageId").asText());
    if (flatcar.matches()) {
      return Optional.of(flatcar.group(1));
    }
    if (reference.path("publisher").asText().equals("kinvolk")
        && reference.path("offer").asText().startsWith("flatcar-container-linux")) {
      String config =
          new String(Base64.getMimeDecoder().decode(customData), StandardCharsets.UTF_8);
      return EXTENSION.matcher(config).results().map(found -> found.group(1)).findFirst();
    }
    Matcher community = COMMUNITY.matcher(reference.path("communityGalleryImageId").asText());
    if (community.matches()) {
      return version(community, true);
    }
    String offer =
        "%s/%s/%s/%s"
            .formatted(
                reference.path("publisher").asText(),
                reference.path("offer").asText(),
                reference.path("sku").asText(),
                reference.path("version").asText());
    Matcher market = MARKETPLACE.matcher(offer);
    return market.matches() ? version(market, false) : Optional.empty();
  }

  /** The year of the image's Windows Server; empty for Linux. */
  static Optional<String> windowsServer(JsonNode reference) {
    return WINDOWS.matcher(reference.toString()).results().map(found -> found.group(1)).findFirst();
  }

  private static Optional<String> version(Matcher image, boolean gallery) {
    int minor = Integer.parseInt(image.group(1));
    int patch = Integer.parseInt(image.group(2));
    boolean inGallery =
        minor >= 28 && minor <= NEWEST && patch >= FIRST_IN_GALLERY.getOrDefault(minor, 0);
    return patch < PATCHES && inGallery == gallery
        ? Optional.of("v1." + minor + "." + patch)
        : Optional.empty();
  }

  static String generation(String image) {
    return image.contains("gen2") ? "V2" : "V1";
  }

  /** The document at a published path: an image, one of its versions, or the list of them. */
  static ObjectNode describe(String path) {
    ObjectNode document = Documents.object("id", path);
    if (path.matches("(?i).*/versions")) {
      ArrayNode versions = document.removeAll().putArray("value");
      for (int minor = 28; minor <= NEWEST; minor++) {
        for (int patch = FIRST_IN_GALLERY.getOrDefault(minor, 0); patch < PATCHES; patch++) {
          versions.addObject().put("name", "1." + minor + "." + patch);
        }
      }
    } else if (!path.matches("(?i).*/communityGalleries/.*/versions/.*")) {
      document
          .putObject("properties")
          .put("hyperVGeneration", generation(path))
          .put("architecture", path.contains("arm64") ? "Arm64" : "x64");
    }
    return document;
  }

  /** Whether a gallery or the Marketplace has the image at a path; empty for any other path. */
  static Optional<Boolean> isPublished(String path) {
    String image = path.replaceFirst("(?i)^.*/Microsoft\\.Compute/locations/[^/]+", "");
    if (image.regionMatches(true, 0, "/communityGalleries/", 0, 20)) {
      String version =
          image.replaceFirst("(?i)(/images/[^/]+)(/versions)?$", "$1/Versions/1." + NEWEST + ".0");
      return Optional.of(
          kubernetesVersion(Documents.object("communityGalleryImageId", version), "").isPresent());
    }
    if (!image.startsWith("/publishers/")) {
      return Optional.empty();
    }
    Matcher offer =
        MARKETPLACE.matcher(
            image.replaceAll("^/publishers/|/artifacttypes/vmimage/offers|/skus|/versions", ""));
    return Optional.of(
        image.startsWith("/publishers/kinvolk/")
            || (offer.matches() && version(offer, false).isPresent()));
  }
}

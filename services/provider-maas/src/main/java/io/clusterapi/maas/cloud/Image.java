package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.check.Diagnosis;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** An image as a template names it: {@code system/series}, or the name of a custom image. */
record Image(String system, String series) {
  private static final String CUSTOM = "custom";

  static Image parse(String text) {
    String[] parts = text.split("/", 2);
    return parts.length == 2 ? new Image(parts[0], parts[1]) : new Image(CUSTOM, text);
  }

  static List<Image> parseAll(JsonNode images) {
    return images.valueStream().map(one -> parse(one.path("name").asText())).distinct().toList();
  }

  /**
   * Why MAAS might deploy another image. The provider sends only the series, because MAAS ignores
   * the system before 3.6. MAAS takes the first image of any system with that series. Without one,
   * it completes the series, except Ubuntu's: {@code v1.35.1} to {@code v1.35.10}. It also takes
   * the name of a system for its last series.
   *
   * @param all the images of MAAS
   */
  Optional<Diagnosis> findMixUp(List<Image> all) {
    Optional<Image> namesake =
        all.stream().filter(one -> one.series.equals(series) && !one.equals(this)).findFirst();
    if (all.contains(this)) {
      return namesake.map(other ->
          Diagnosis.of(
                  ("The provider can request an image only by its series (the part of its name after the"
                          + " slash), so MAAS may deploy %s in place of %s")
                      .formatted(other, this))
              .fix(
                  "remove one of the two images from MAAS, or upload the image under a unique name"));
    }
    return namesake
        .or(() -> all.stream().filter(this::isCompletedTo).max(Comparator.comparing(Image::series)))
        .map(other ->
            Diagnosis.of(
                    "MAAS has no image %s and would deploy %s in its place".formatted(this, other))
                .fixInTemplate("upload the missing image, or specify another image"));
  }

  /** The length of the prefix that the name shares with a different one. */
  int similarity(Image other) {
    return Arrays.mismatch(toString().toCharArray(), other.toString().toCharArray());
  }

  /** MAAS lists its boot loaders among the images. */
  boolean isBootLoader() {
    return system.startsWith("grub-") || system.equals("pxelinux");
  }

  private boolean isCompletedTo(Image other) {
    return other.system.equals(series)
        || (!other.system.equals("ubuntu") && other.series.startsWith(series));
  }

  /** As MAAS lists it. */
  @Override
  public String toString() {
    return system.equals(CUSTOM) ? series : system + "/" + series;
  }
}

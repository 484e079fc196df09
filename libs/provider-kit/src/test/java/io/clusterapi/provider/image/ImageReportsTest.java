package io.clusterapi.provider.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.part.Account;
import io.clusterapi.rollout.BootedImage;
import io.clusterapi.rollout.ImagePin;
import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Image;
import io.clusterapi.rollout.ImageReport.Lookup;
import io.clusterapi.rollout.ImageReport.Presence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ImageReportsTest {
  private static final ImageReport NONE = new ImageReport(List.of());
  private static final ImageQuery QUERY = ImageQuery.of(new Account("r", "i"), true, "search", "");

  /** The images from {@code newest} down to {@code oldest}. */
  private static ImageListing listing(int newest, int oldest, String... absent) {
    return new ImageListing(
        "key",
        IntStream.iterate(newest, i -> i >= oldest, i -> i - 1)
            .mapToObj(i -> new CloudImage("id" + i, "image" + i, Instant.ofEpochSecond(i), true))
            .toList(),
        Set.of(absent),
        null);
  }

  private static ImageUse use(ImageListing listing, int booted, Map<String, String> pin) {
    return new ImageUse(
        QUERY,
        Optional.ofNullable(listing),
        Optional.ofNullable(pin).map(images -> ImagePin.first(images, Instant.EPOCH)),
        Map.of("id" + booted, new BootedImage("key", "image" + booted)),
        Optional.empty(),
        "Template t",
        true);
  }

  private static ImageUse unbooted(ImageListing listing, Map<String, String> pin) {
    ImageUse use = use(listing, 1, pin);
    return new ImageUse(QUERY, use.listing(), use.pin(), Map.of(), use.launch(), use.user(), true);
  }

  private static Lookup lookup(ImageUse use, ImageReport before) {
    return ImageReports.of(List.of(use), before).find("key").orElseThrow();
  }

  @Test
  void aDeletedImageKeepsItsDateAndHarmsOnlyAPinnedCluster() {
    ImageReport before = ImageReports.of(List.of(use(listing(2, 1), 1, null)), NONE);

    Lookup free = lookup(use(listing(2, 2, "image1"), 1, null), before);
    Lookup pinned = lookup(use(listing(2, 2, "image1"), 1, Map.of("key", "image1")), before);

    assertThat(free.find("image1"))
        .contains(new Image("image1", Instant.ofEpochSecond(1), Presence.Missing, true));
    assertThat(free.repair()).isEqualTo(Presence.Exists);
    assertThat(pinned.repair()).isEqualTo(Presence.Missing);
    assertThat(free.usedBy()).isEmpty();
    assertThat(pinned.usedBy()).containsExactly("Template t");
  }

  @Test
  void aMachineWithoutAnInstanceMattersOnlyWithAPinOrAProblem() {
    assertThat(unbooted(listing(2, 1), null).canWaitForBoot()).isTrue();

    assertThat(
            List.of(
                use(listing(2, 1), 1, null),
                unbooted(listing(2, 1), Map.of()),
                unbooted(listing(0, 1), null),
                unbooted(null, null),
                unbooted(listing(2, 1), null).unreadable("denied"),
                unbooted(listing(2, 1), null).unidentified()))
        .noneMatch(ImageUse::canWaitForBoot);
  }

  @Test
  void aRestartKeepsTheReportAndAFailureThenMakesItUnknown() {
    ImageReport before = ImageReports.of(List.of(use(listing(2, 1), 1, null)), NONE);
    ImageUse restarted = use(null, 1, null);

    assertThat(ImageReports.of(List.of(restarted), before)).isEqualTo(before);
    Lookup denied = lookup(restarted.unreadable("denied"), before);
    assertThat(denied.repair()).isEqualTo(Presence.Unknown);
    assertThat(denied.images())
        .containsExactly(new Image("image1", Instant.ofEpochSecond(1), Presence.Unknown, true));
  }

  @Test
  void theFirstReportWaitsUntilTheImagesInUseAreKnown() {
    assertThat(ImageReports.of(List.of(use(listing(2, 1), 1, null).unidentified()), NONE))
        .isEqualTo(NONE);
  }

  @Test
  void aLongHistoryIsCutButKeepsTheNewestThePinnedAndTheOldestInUse() {
    List<ImageUse> uses =
        IntStream.rangeClosed(1, 30)
            .mapToObj(i -> use(listing(50, 1), i, Map.of("key", "image5")))
            .toList();

    assertThat(ImageReports.of(uses, NONE).lookups().getFirst().images())
        .hasSize(20)
        .map(Image::name)
        .startsWith("image50")
        .endsWith("image5", "image1");
  }

  @Test
  void aPinnedInstanceNeverGetsAnotherImage() {
    assertThat(use(listing(2, 1), 1, null).choose()).isEqualTo(ImageChoice.FREE);
    assertThat(use(listing(2, 1), 1, Map.of("key", "image1")).choose().id()).isEqualTo("id1");
    assertThat(use(listing(2, 1), 1, Map.of()).choose().obstacle()).contains("RolloutPolicy");
    assertThat(use(null, 1, Map.of("key", "image1")).choose().waits()).isTrue();
    assertThat(use(listing(2, 2, "image1"), 1, Map.of("key", "image1")).choose().obstacle())
        .contains("The pinned image image1 does not exist");
  }
}

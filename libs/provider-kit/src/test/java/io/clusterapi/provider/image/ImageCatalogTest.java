package io.clusterapi.provider.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.part.Account;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ImageCatalogTest {
  private static final Account OURS = new Account("region", "ours");
  private static final Account THEIRS = new Account("region", "theirs");

  private final PretendTime time = new PretendTime();
  private final Map<Account, List<String>> cloud =
      new HashMap<>(Map.of(OURS, List.of("one"), THEIRS, List.of("secret")));
  private final List<Account> reads = new ArrayList<>();
  private final Map<String, ImageListing> heard = new HashMap<>();
  private final ImageCatalog catalog =
      new ImageCatalog(
          this::list,
          (cluster, _, listing) -> heard.put(cluster.cluster(), (ImageListing) listing),
          time,
          time.clock());

  private Uni<ImageSource.Found> list(ImageQuery query) {
    reads.add(query.account());
    List<String> names = cloud.get(query.account());
    return names == null
        ? Uni.createFrom().failure(new IllegalStateException("denied"))
        : Uni.createFrom()
            .item(
                new ImageSource.Found(
                    "key",
                    names.stream().map(name -> new CloudImage(name, name, null, true)).toList()));
  }

  private void watch(String cluster, Account account, boolean waiting, String... expected) {
    ImageQuery query = ImageQuery.of(account, true, "images", "");
    catalog.observe(
        new ClusterKey("default", cluster),
        cluster,
        Map.of(
            ImageWatchRequest.NAME,
            new ImageWatchRequest(query, Set.of(expected), waiting, !heard.containsKey(cluster))));
    time.runFor(Duration.ofMillis(1));
  }

  private List<String> names(String cluster) {
    return heard.get(cluster).images().stream().map(CloudImage::name).toList();
  }

  @Test
  void aThousandClustersShareOneReadAndEachAccountHasItsOwn() {
    IntStream.range(0, 1000).forEach(i -> watch("c" + i, OURS, false, "one"));
    watch("stranger", THEIRS, false);
    time.runFor(Duration.ofHours(23));

    assertThat(reads).hasSize(8).filteredOn(OURS::equals).hasSize(4);
    assertThat(names("c999")).containsExactly("one");
    assertThat(names("stranger")).containsExactly("secret");
  }

  @Test
  void anImageThatIsNewerThanTheListingIsNotAbsent() {
    watch("a", OURS, false);
    cloud.put(OURS, List.of("two", "one"));

    watch("a", OURS, false, "two", "gone");
    assertThat(heard.get("a").absent()).isEmpty();
    time.runFor(Duration.ofHours(1));

    assertThat(names("a")).containsExactly("two", "one");
    assertThat(heard.get("a").absent()).containsExactly("gone");
    assertThat(reads).hasSize(2);
  }

  @Test
  void failedReadsAreShownFromTheThirdOnAndMakeNoImageAbsent() {
    watch("a", OURS, false, "one");
    cloud.remove(OURS);

    time.runFor(ImageCatalog.REFRESH.plusSeconds(15));
    assertThat(heard.get("a").failure()).isNull();
    time.runFor(Duration.ofDays(1));

    assertThat(heard.get("a").failure()).isNotNull();
    assertThat(heard.get("a").absent()).isEmpty();
    assertThat(names("a")).containsExactly("one");
    assertThat(reads).hasSizeLessThan(40);
  }

  @Test
  void changedCredentialsAreUsedAtOnce() {
    watch("a", OURS, false);
    watch("b", THEIRS, false);
    cloud.put(OURS, List.of("other"));

    catalog.readNow(Set.of(OURS));
    time.runFor(Duration.ofSeconds(1));

    assertThat(names("a")).containsExactly("other");
    assertThat(reads).containsExactly(OURS, THEIRS, OURS);
  }

  @Test
  void aWaitingInstanceSeesItsImageWithinHalfAMinute() {
    watch("a", OURS, true, "two");
    cloud.put(OURS, List.of("two"));

    time.runFor(ImageCatalog.WHILE_WAITING);

    assertThat(names("a")).containsExactly("two");
  }

  @Test
  void aClusterThatHasLostItsListingGetsItAgainWithoutARead() {
    watch("a", OURS, false);
    heard.clear();

    watch("a", OURS, false);

    assertThat(names("a")).containsExactly("one");
    assertThat(reads).hasSize(1);
  }

  @Test
  void nothingIsKeptOrReadForNobody() {
    watch("a", OURS, false);

    catalog.observe(new ClusterKey("default", "a"), "a", Map.of());
    time.runFor(Duration.ofDays(1));

    assertThat(catalog.size()).isZero();
    assertThat(reads).hasSize(1);
  }
}

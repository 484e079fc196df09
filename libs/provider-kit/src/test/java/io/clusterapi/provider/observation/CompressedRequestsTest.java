package io.clusterapi.provider.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartPhase;
import io.clusterapi.provider.part.PartWatchRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompressedRequestsTest {
  private static final Account ACCOUNT = new Account("here", "default");

  private final CompressedRequests requests = new CompressedRequests();
  private final Random random = new Random(1);

  @Test
  void everyRequestUnpacksAsItWas() {
    // More keys than samples, and texts that are longer than a sample.
    for (int i = 0; i < 2_000; i++) {
      PartWatchRequest part =
          new PartWatchRequest(
              ACCOUNT,
              "thing",
              "owner",
              "key-" + random.nextInt(700),
              text(),
              PartPhase.READY,
              texts(),
              random.nextBoolean() ? null : text(),
              texts(),
              random.nextLong(),
              random.nextBoolean() ? "owner" : text());

      assertThat(requests.pack(part).unpack(ACCOUNT, "thing", "owner", part.key(), part.phase()))
          .isEqualTo(part);
    }
  }

  @Test
  void aRequestKeepsOnlyWhatDiffersFromThatOfAnotherCluster() {
    String rules = texts().toString() + random.ints(100).boxed().toList();
    requests.pack(subnet("one", rules));

    assertThat(requests.pack(subnet("two", rules)).size()).isLessThan(rules.length() / 10);
  }

  private static PartWatchRequest subnet(String cluster, String rules) {
    return new PartWatchRequest(
        ACCOUNT,
        "subnet",
        "uid-" + cluster,
        "subnet/a",
        "subnet-" + cluster,
        PartPhase.READY,
        Map.of("state", "available"),
        cluster + rules,
        Map.of("vpc", "vpc-" + cluster),
        7);
  }

  private Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      texts.put(text(), text());
    }
    return texts;
  }

  private String text() {
    int length = random.nextInt(random.nextInt(50) == 0 ? 6_000 : 20);
    return new String(random.ints(length, 0, 0x900).toArray(), 0, length);
  }
}

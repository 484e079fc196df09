package io.clusterapi.workload.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstListingTest {
  private final FirstListing listing = new FirstListing();

  @Test
  void itIsWholeWhenTheLastListedWasHeardOf() {
    listing.markHandled(node("early"));
    var whole =
        listing.awaitHandled(List.of(node("early"), node("a"), node("b"))).toCompletableFuture();
    assertThat(whole).isNotDone();
    listing.markHandled(node("a"));
    listing.markHandled(node("a"));
    listing.markHandled(node("of no listing"));
    assertThat(whole).isNotDone();
    listing.markHandled(node("b"));
    assertThat(whole).isCompleted();
  }

  @Test
  void anEmptyOneIsWhole() {
    assertThat(listing.awaitHandled(List.of())).isCompleted();
  }

  private static Node node(String name) {
    return new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
  }
}

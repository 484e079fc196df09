package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.failure.Contact;
import io.clusterapi.model.Owner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ServiceContactTest {
  private static final String PEER = "the service cluster";

  private final AtomicLong nanos = new AtomicLong();
  private String address;
  private final ServiceContact contact =
      new ServiceContact(_ -> Optional.ofNullable(address), nanos::get);

  @Test
  void aServiceIsInDoubtWhenNoCallWasAnsweredForAWhile() {
    contact.note(Owner.CLUSTER, false);
    assertThat(contact.doubts()).isEmpty();

    pass(Contact.SILENCE);
    contact.note(Owner.CLUSTER, false);
    assertThat(contact.doubts()).containsExactly(PEER);

    contact.note(Owner.CLUSTER, true);
    assertThat(contact.doubts()).isEmpty();
  }

  @Test
  void aServiceThatNoWorkNeedsIsForgotten() {
    contact.note(Owner.CLUSTER, false);

    pass(ServiceContact.NEEDED);

    assertThat(contact.doubts()).isEmpty();
  }

  @Test
  void aServiceThatIsTooBusyToAnswerIsStillReached() throws IOException {
    contact.note(Owner.CLUSTER, false);
    pass(Contact.SILENCE);
    assertThat(contact.reaches(PEER)).as("without an address").isFalse();

    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      address = "http://127.0.0.1:" + silent.getLocalPort();
      assertThat(contact.reaches(PEER)).isTrue();
    }

    assertThat(contact.doubts()).isEmpty();
  }

  @Test
  void onlyACutIsATrouble() {
    assertThat(contact.trouble(PEER, false)).isEmpty();
    assertThat(contact.trouble(PEER, true).orElseThrow().text()).contains("not reach " + PEER);
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.plusSeconds(1).toNanos());
  }
}

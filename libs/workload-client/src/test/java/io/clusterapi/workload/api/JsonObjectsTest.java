package io.clusterapi.workload.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonObjectsTest {
  @Test
  void objectsArriveWholeWhereverThePiecesEnd() {
    List<String> sent =
        List.of("{\"a\":\"Zürich 😀 }\"}", "{\n  \"b\": {\"c\": \"\\\"{\\\\\"}\n}", "{}");
    byte[] stream = (sent.get(0) + "\r\n" + sent.get(1) + sent.get(2)).getBytes(UTF_8);
    for (int size = 1; size <= stream.length; size++) {
      JsonObjects objects = new JsonObjects(100);
      List<String> received = new ArrayList<>();
      for (int from = 0; from < stream.length; from += size) {
        objects.take(
            Arrays.copyOfRange(stream, from, Math.min(from + size, stream.length)),
            object -> received.add(new String(object, UTF_8)));
      }
      assertThat(received).as("pieces of %d bytes", size).isEqualTo(sent);
      assertThat(objects.isInsideObject()).isFalse();
    }
  }

  @Test
  void anObjectWithoutAnEndDoesNotFillTheHeap() {
    JsonObjects objects = new JsonObjects(1 << 20);
    objects.take("{\"a\":\"".getBytes(UTF_8), _ -> {});

    assertThatThrownBy(() -> objects.take(new byte[1 << 20], _ -> {}))
        .hasMessage("the answer exceeds 1 MiB");
  }
}

package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.StoredObject;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Optional;

/** The log subresource: what the processes of a container wrote, and with {@code follow} write. */
final class PodLogs {
  private static final int MOST_BYTES = 4 * 1024 * 1024;
  private static final long LOOK_MILLIS = 200;

  private final Vertx vertx;
  private final ServedCluster cluster;

  PodLogs(Vertx vertx, ServedCluster cluster) {
    this.vertx = vertx;
    this.cluster = cluster;
  }

  void serve(Call call, ObjectNode pod) {
    String container = call.parameter("container");
    cluster
        .podLog(pod, container, call.flag("previous"))
        .onSuccess(log -> answer(call, pod, log))
        .onFailure(failed ->
            call.answer(500, ApiException.storage("the log cannot be read: " + failed).status()));
  }

  private void answer(Call call, ObjectNode pod, Optional<Path> log) {
    if (log.isEmpty()) {
      String message =
          "container in pod \"%s\" has no log: it has not started, or only pretends to run"
              .formatted(call.name());
      call.answer(400, ApiException.badRequest(message).status());
      return;
    }
    HttpServerResponse response = call.http().response();
    response.setChunked(true).putHeader("Content-Type", "text/plain");
    String lines = call.parameter("tailLines");
    Tail tail = new Tail(log.get());
    vertx
        .executeBlocking(() -> tail.last(lines.isEmpty() ? -1 : Integer.parseInt(lines)), false)
        .onSuccess(text -> {
          response.write(text);
          if (call.flag("follow")) {
            follow(pod, tail, response);
          } else {
            response.end();
          }
        })
        .onFailure(_ -> response.reset());
  }

  private void follow(JsonNode pod, Tail tail, HttpServerResponse response) {
    vertx.setTimer(
        LOOK_MILLIS,
        _ -> {
          if (response.closed() || response.ended()) {
            return;
          }
          boolean runs = runs(pod);
          vertx
              .executeBlocking(tail::more, false)
              .onFailure(_ -> response.end())
              .onSuccess(text -> {
                if (text.length() > 0) {
                  response.write(text);
                }
                if (runs) {
                  follow(pod, tail, response);
                } else {
                  response.end();
                }
              });
        });
  }

  private boolean runs(JsonNode pod) {
    JsonNode metadata = pod.path("metadata");
    return cluster
        .store()
        .get(
            ObjectKey.core(
                "pods", metadata.path("namespace").asText(), metadata.path("name").asText()))
        .map(StoredObject::node)
        .filter(now -> now.at("/status/phase").asText().equals("Running"))
        .isPresent();
  }

  /** A file that is read from some line near its end on. */
  private static final class Tail {
    private final Path file;
    private long position;

    Tail(Path file) {
      this.file = file;
    }

    /** The last lines, all when the number is negative. */
    Buffer last(int lines) throws IOException {
      Buffer all = more();
      int begin = all.length();
      for (int left = lines; begin > 0 && (lines < 0 || left >= 0); begin--) {
        if (all.getByte(begin - 1) == '\n' && begin < all.length() && --left == 0 && lines >= 0) {
          break;
        }
      }
      return lines == 0 ? Buffer.buffer() : all.getBuffer(begin, all.length());
    }

    Buffer more() throws IOException {
      try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
        position = Math.max(position, open.length() - MOST_BYTES);
        byte[] bytes = new byte[(int) (open.length() - position)];
        open.seek(position);
        open.readFully(bytes);
        position += bytes.length;
        return Buffer.buffer(bytes);
      }
    }
  }
}

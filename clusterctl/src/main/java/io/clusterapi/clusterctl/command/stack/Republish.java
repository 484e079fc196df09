package io.clusterapi.clusterctl.command.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.options.ExitCodes;
import io.clusterapi.clusterctl.command.options.PlaneOptions;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.model.recovery.RecoveryState;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts and follows the rebuilding of Kafka. */
@Command(
    name = "republish",
    abbreviateSynopsis = true,
    description = {
      "Rebuilds Kafka's topics from the database.",
      "Every service publishes its objects, recent deletions and recent commands again. No cluster is reconciled until that has finished."
    })
public final class Republish implements Callable<Integer> {
  private static final Duration POLL = Duration.ofSeconds(1);

  private final Terminal terminal;

  @Mixin private PlaneOptions plane;

  @Option(
      names = "--status",
      description =
          "Shows each service's republishing progress, and starts nothing."
              + " Exits with 3 unless all services have finished.")
  private boolean status;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "1800",
      description =
          "How long to wait for all services to finish republishing. Default: 1800 seconds.")
  private long timeoutSeconds;

  Republish(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws InterruptedException {
    ApiClient api = plane.connect(terminal);
    long began = System.nanoTime();
    JsonNode state = ask(api, !status);
    print(state, MissingNode.getInstance());
    if (status) {
      return state.path("finished").asBoolean() ? 0 : ExitCodes.NOT_AVAILABLE;
    }
    while (!state.path("finished").asBoolean()) {
      if (Duration.ofNanos(System.nanoTime() - began).toSeconds() >= timeoutSeconds) {
        throw new Failure(
            "The services have not finished after %d s, and are still republishing."
                .formatted(timeoutSeconds),
            "Check the progress with clusterctl republish --status.");
      }
      Thread.sleep(POLL.toMillis());
      JsonNode before = state;
      state = ask(api, false);
      print(state, before);
    }
    terminal.out().println("Kafka has the current state of all objects.");
    return 0;
  }

  private void print(JsonNode state, JsonNode before) {
    state
        .path("services")
        .forEachEntry((name, service) -> {
          if (!service.equals(before.path("services").path(name))) {
            terminal.out().printf("%s: %s%n", name, service.path("phase").asText());
          }
        });
  }

  private static JsonNode ask(ApiClient api, boolean start) {
    try {
      return api.post(
          RecoveryState.PATH,
          JsonNodeFactory.instance.objectNode().put("start", start),
          start ? "start republishing" : "read the progress of republishing");
    } catch (ApiFailure failure) {
      throw switch (failure.code()) {
        // The usual advice for this code is about manifests.
        case 409 -> new Failure(failure.getMessage(), "");
        default -> failure;
      };
    }
  }
}

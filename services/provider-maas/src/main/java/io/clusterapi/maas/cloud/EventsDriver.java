package io.clusterapi.maas.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.provider.boot.BootFailure;
import io.clusterapi.provider.boot.BootLog;
import io.clusterapi.provider.boot.BootLogDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a machine's events. MAAS keeps no console, but the installer and cloud-init report each
 * failed step to it.
 */
final class EventsDriver extends BootLogDriver {
  private static final Pattern MODULE =
      Pattern.compile("'cloudinit' running config-([\\w-]{1,40})");

  private final MaasClient maas;

  EventsDriver(MaasClient maas) {
    this.maas = maas;
  }

  @Override
  protected Uni<Optional<BootFailure>> read(PartTry attempt, String machine) {
    Form query =
        Form.of("op", "query").with("id", machine).with("level", "INFO").with("limit", 100);
    return maas.get(attempt.account(), "Reading the events of machine " + machine, "events/", query)
        .map(answer -> failure(answer.path("events")));
  }

  /**
   * The errors of the latest deployment. Earlier events belong to the machine's earlier users.
   *
   * @param events the newest first
   */
  static Optional<BootFailure> failure(JsonNode events) {
    Deque<String> errors = new ArrayDeque<>();
    for (JsonNode event : events) {
      if (event.path("type").asText().equals("Deploying")) {
        break;
      }
      if (event.path("level").asText().matches("ERROR|CRITICAL")) {
        errors.addFirst(event.path("type").asText() + ": " + event.path("description").asText());
      }
    }
    if (errors.isEmpty()) {
      return Optional.empty();
    }
    Matcher module = MODULE.matcher(errors.getFirst());
    String step = module.find() ? BootLog.stepOfModule(module.group(1)) : "The deployment";
    return Optional.of(new BootFailure(step, BootLog.lastLines(String.join("\n", errors))));
  }
}

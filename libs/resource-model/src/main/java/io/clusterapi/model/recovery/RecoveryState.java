package io.clusterapi.model.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;

/**
 * How far a service is with rebuilding Kafka. The gateway's orders have the same form.
 *
 * @param round rises with each loss and each request; all services work in the highest one
 * @param awaited the names of the services that keep the others from the next phase
 */
public record RecoveryState(long round, Phase phase, String awaited) {
  /** The route for operators. */
  public static final String PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/kafkarecoveries";

  /** The services' call. It takes an {@code order} or {@code watch}, and answers the state. */
  public static final String CALL = "kafka-recovery";

  /** The longest time for which a service holds back its answer to a {@code watch}. */
  public static final Duration WATCH = Duration.ofSeconds(45);

  /** The phases in their order. The tables and the API have these names. */
  public enum Phase {
    /** The service repairs the topics and resets its consumers' offsets. */
    Preparing,
    Prepared,
    Republishing,
    Republished,
    /** The service reads what the others have republished. */
    CatchingUp,
    Finished;

    public boolean isBefore(Phase other) {
      return compareTo(other) < 0;
    }
  }

  public boolean underWay() {
    return phase != Phase.Finished;
  }

  public static RecoveryState of(JsonNode json) {
    return new RecoveryState(
        json.path("round").asLong(),
        Phase.valueOf(json.path("phase").asText()),
        json.path("awaited").asText());
  }

  public ObjectNode toJson() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("round", round)
        .put("phase", phase.name())
        .put("awaited", awaited);
  }
}

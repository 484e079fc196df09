package io.clusterapi.loop.messaging;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kind;
import io.clusterapi.schemas.EventCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;

/** Finds records that are too large for Kafka, by encoding them as the relay does. Pure. */
public final class RecordSizes {
  /** Kafka takes 1 MiB by default. The rest is for the key, the headers and the acts. */
  public static final int LIMIT = 1_000_000;

  /** No record is this many times as large as the text of its object. */
  private static final int MAX_EXPANSION = 8;

  private static final EventCodec CODEC = new EventCodec();

  private final ServiceDefinition definition;

  /**
   * A record above the limit.
   *
   * @param field the path of the object's field that contributes most; empty if none stands out
   */
  public record Excess(String topic, int bytes, String field) {
    public String describe() {
      return "the object's Kafka record on %s has %d bytes, and the limit is %d"
          .formatted(topic, bytes, LIMIT);
    }

    public String advise() {
      return field.isEmpty() ? "make the object smaller" : "shorten " + field;
    }
  }

  public RecordSizes(ServiceDefinition definition) {
    this.definition = definition;
  }

  /** Whether an object's records are worth measuring. This check encodes nothing. */
  public static boolean isLarge(JsonNode object) {
    return LargeFields.weigh(object) > LIMIT / MAX_EXPANSION;
  }

  /** A record of this object that exceeds the limit. */
  public Optional<Excess> findExcess(Kind kind, ObjectNode object) {
    return findGrowth(kind, object, Optional.empty());
  }

  /** A record of this object that exceeds the limit, and is larger than it was before. */
  public Optional<Excess> findGrowth(Kind kind, ObjectNode object, Optional<ObjectNode> before) {
    if (!isLarge(object)) {
      return Optional.empty();
    }
    Map<String, Integer> former = before.map(old -> measure(kind, old)).orElse(Map.of());
    return measure(kind, object).entrySet().stream()
        .filter(size -> size.getValue() > Math.max(LIMIT, former.getOrDefault(size.getKey(), 0)))
        .findFirst()
        .map(size ->
            new Excess(
                size.getKey(),
                size.getValue(),
                LargeFields.findCause(object, rest -> measure(kind, rest).get(size.getKey()))));
  }

  /** A command or a state of these effects that exceeds the limit. */
  public static Optional<Excess> findExcess(List<Effect> effects) {
    for (Effect effect : effects) {
      Optional<Excess> excess =
          switch (effect) {
            case Effect.Send(String topic, SpecificRecord command) -> findExcess(topic, command);
            case Effect.Publish(String topic, SpecificRecord state) -> findExcess(topic, state);
            case Effect.Create _,
                Effect.Update _,
                Effect.Delete _,
                Effect.Retract _,
                Effect.Begin _,
                Effect.Forget _,
                Effect.Remember _,
                Effect.DropRemains _,
                Effect.Observe _ ->
                Optional.empty();
          };
      if (excess.isPresent()) {
        return excess;
      }
    }
    return Optional.empty();
  }

  private static Optional<Excess> findExcess(String topic, SpecificRecord record) {
    if (RecordShortening.weigh(record) <= LIMIT / MAX_EXPANSION) {
      return Optional.empty();
    }
    int bytes = CODEC.encode(record).length;
    return bytes > LIMIT ? Optional.of(new Excess(topic, bytes, "")) : Optional.empty();
  }

  private Map<String, Integer> measure(Kind kind, ObjectNode object) {
    JsonNode metadata = object.path("metadata");
    return new RecordFactory(definition, CODEC)
        .measure(
            new StoredResource(
                kind,
                metadata.path("uid").asText(),
                metadata.path("namespace").asText(),
                metadata.path("name").asText(),
                ObjectShape.cluster(kind, object),
                0,
                object));
  }
}

package io.clusterapi.schemas;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;

/**
 * The text before every topic, consumer group and transactional ID of one management plane.
 *
 * <p>The code and the database use the names of {@link Topics}, without the prefix. It travels in
 * the properties of Kafka's clients, and only the clients apply it (ADR 0101).
 *
 * @param value empty by default
 */
public record KafkaPrefix(String value) {
  /** The setting, and its key in the properties of a client. */
  public static final String SETTING = "capi.kafka.prefix";

  private static final Pattern VALID = Pattern.compile("([a-zA-Z0-9][a-zA-Z0-9._-]{0,99})?");

  public static final KafkaPrefix NONE = new KafkaPrefix("");

  /**
   * @throws WrongSetting if Kafka would reject the names
   */
  public KafkaPrefix {
    Optional<String> problem = findProblem(value);
    if (problem.isPresent()) {
      throw new WrongSetting(problem.get());
    }
  }

  /** Says why a text is no valid prefix, and what to do. */
  public static Optional<String> findProblem(String value) {
    return VALID.matcher(value).matches()
        ? Optional.empty()
        : Optional.of(
            ("%s is \"%s\". Use at most 100 letters, digits, dots, hyphens and underscores, and"
                    + " begin with a letter or digit, as in \"staging.\".")
                .formatted(SETTING, value));
  }

  /**
   * @param settings returns the value of a key; empty when it is not set
   */
  public static KafkaPrefix read(Function<String, Optional<String>> settings) {
    return new KafkaPrefix(settings.apply(SETTING).orElse(""));
  }

  /**
   * @param client properties of Kafka clients
   */
  public static KafkaPrefix of(Map<String, ?> client) {
    return new KafkaPrefix(Objects.toString(client.get(SETTING), ""));
  }

  public boolean isEmpty() {
    return value.isEmpty();
  }

  /** The name in Kafka of a topic, a consumer group or a transactional ID. */
  public String add(String name) {
    return value + name;
  }

  public TopicPartition add(TopicPartition partition) {
    return new TopicPartition(add(partition.topic()), partition.partition());
  }

  /** Whether a name in Kafka has this prefix. */
  public boolean begins(String nameInKafka) {
    return nameInKafka.startsWith(value);
  }

  /** The name without the prefix. A name that lacks it stays as it is. */
  public String remove(String nameInKafka) {
    return begins(nameInKafka) ? nameInKafka.substring(value.length()) : nameInKafka;
  }

  public TopicPartition remove(TopicPartition partition) {
    return new TopicPartition(remove(partition.topic()), partition.partition());
  }
}

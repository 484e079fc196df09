package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.KafkaPrefix;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.WrongSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;

/** Raises the size of the records that existing topics take. Kafka's default is 1 MiB. */
public final class RecordLimits {
  private static final String LIMIT = "max.message.bytes";

  /** Room for a record's key and headers. */
  private static final long ROOM = 1 << 20;

  private RecordLimits() {}

  static void allowManifests(Admin admin, KafkaPrefix prefix, int bytes, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    for (Map.Entry<String, Long> limit : forManifests(bytes).entrySet()) {
      raise(admin, prefix.add(limit.getKey()), limit.getValue(), timeout);
    }
  }

  /** The least {@code max.message.bytes} of the topics that carry manifests of this size. */
  public static Map<String, Long> forManifests(int bytes) {
    return new TreeMap<>(
        Map.of(
            Topics.MANIFESTS.name(),
            bytes + ROOM,
            Topics.MANIFESTS.deadLetters(),
            bytes + 2 * ROOM));
  }

  private static void raise(Admin admin, String name, long bytes, Duration timeout)
      throws ExecutionException, InterruptedException, TimeoutException {
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
    String found =
        admin
            .describeConfigs(List.of(topic))
            .all()
            .get(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .get(topic)
            .get(LIMIT)
            .value();
    if (Long.parseLong(found) >= bytes) {
      return;
    }
    AlterConfigOp set =
        new AlterConfigOp(new ConfigEntry(LIMIT, Long.toString(bytes)), AlterConfigOp.OpType.SET);
    try {
      admin
          .incrementalAlterConfigs(Map.of(topic, List.of(set)))
          .all()
          .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RetriableException) {
        throw e;
      }
      throw new WrongSetting(
          ("Topic %s has %s=%s, and Kafka does not let the gateway raise it."
                  + " The broker therefore rejects larger manifests."
                  + " Grant the gateway's user AlterConfigs on the topic, or run: kafka-configs.sh --alter"
                  + " --topic %s --add-config %s=%d")
              .formatted(name, LIMIT, found, name, LIMIT, bytes),
          e);
    }
  }
}

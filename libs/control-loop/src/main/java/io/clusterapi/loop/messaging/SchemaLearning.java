package io.clusterapi.loop.messaging;

import io.clusterapi.loop.persistence.SchemaTable;
import io.clusterapi.schemas.KnownSchemas;
import io.clusterapi.schemas.kafka.SchemaTopic;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.unchecked.Unchecked;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jboss.logging.Logger;

/** Learns the schemas of records that a newer build wrote, before a consumer reads them. */
@ApplicationScoped
public class SchemaLearning {

  private static final Logger LOG = Logger.getLogger(SchemaLearning.class);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final SchemaTopic topic;
  private final SchemaTable table;

  SchemaLearning(@Identifier("default-kafka-broker") Map<String, Object> client, Pool pool) {
    this.topic = new SchemaTopic(client);
    this.table = new SchemaTable(pool);
  }

  /**
   * Completes at once when all schemas are known. Otherwise it waits while Kafka or the database is
   * away. A schema that nobody has published stays unknown, and its record is unreadable.
   */
  public Uni<Void> learn(ConsumerRecords<?, byte[]> records) {
    List<byte[]> values = new ArrayList<>(records.count());
    records.forEach(record -> values.add(record.value()));
    Set<Long> missing = KnownSchemas.OF_PROCESS.findMissing(values);
    if (missing.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    return table
        .learn(missing)
        .chain(() -> fetch(KnownSchemas.OF_PROCESS.findMissing(values)))
        .chain(table::keep)
        .onFailure()
        .invoke(failure ->
            LOG.warnf("waiting for the schemas of Kafka records: %s", failure.getMessage()))
        .onFailure()
        .retry()
        .withBackOff(Duration.ofMillis(200), Duration.ofSeconds(5))
        .indefinitely();
  }

  private Uni<Map<Long, Schema>> fetch(Set<Long> missing) {
    if (missing.isEmpty()) {
      return Uni.createFrom().item(Map.of());
    }
    return Uni.createFrom()
        .item(Unchecked.supplier(() -> topic.find(missing, PATIENCE)))
        .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
        .invoke(found ->
            found.forEach((fingerprint, schema) ->
                LOG.infof(
                    "loaded Avro schema %016x for record type %s", fingerprint, schema.getName())));
  }
}

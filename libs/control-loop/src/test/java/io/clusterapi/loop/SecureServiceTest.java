package io.clusterapi.loop;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Act;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.model.Kinds;
import io.clusterapi.schemas.EventCodec;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.common.annotation.Identifier;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A whole service whose broker and database take nobody without TLS and a certificate. */
@QuarkusTest
@QuarkusTestResource(value = SecureServers.class, restrictToAnnotatedClass = true)
@Tag("ci")
class SecureServiceTest {

  @Inject ResourceStore store;
  @Inject Pool pool;

  @Inject
  @Identifier("default-kafka-broker")
  Map<String, Object> kafka;

  @Test
  void aCommandGoesByKafkaIntoTheDatabase() throws Exception {
    String cluster = "s-" + UUID.randomUUID();
    DiscardBootstrap command =
        DiscardBootstrap.newBuilder()
            .setId("discard-" + cluster)
            .setAct(Act.newBuilder().setReason("Test").setMessage("test").build())
            .setNamespace("default")
            .setCluster(cluster)
            .setName("made." + cluster)
            .build();
    try (KafkaProducer<String, byte[]> producer =
        new KafkaProducer<>(kafka, new StringSerializer(), new ByteArraySerializer())) {
      producer
          .send(
              new ProducerRecord<>(
                  "capi.bootstrap.commands.v1",
                  "default/" + cluster + "/KubeadmConfig/made",
                  new EventCodec().encode(command)))
          .get();
    }

    await()
        .until(() ->
            store
                .find(Kinds.of(ConfigMap.class), "default", "made." + cluster)
                .await()
                .atMost(PATIENCE)
                .isPresent());
    assertThat(
            pool.query("select count(*) from pg_stat_ssl where pid = pg_backend_pid() and ssl")
                .execute()
                .await()
                .atMost(PATIENCE)
                .iterator()
                .next()
                .getLong(0))
        .as("connections of the pool that are encrypted")
        .isEqualTo(1);
  }
}

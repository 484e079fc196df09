package io.clusterapi.provider.contract;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Act;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.events.ProvisionMachine;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.persistence.ResourceQuery;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.schema.FieldValidation;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Reason;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.schemas.ClusterPartitioner;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The life of a cluster and a control-plane machine in a provider's running service, with a real
 * broker and a real database.
 */
public final class ServiceLife {
  private enum TestReason implements Reason {
    Test
  }

  private static final List<Note> BECAUSE = List.of(new Note(TestReason.Test, "test"));

  private final ResourceStore store;
  private final String provider;
  private final Class<? extends HasMetadata> clusterType;
  private final Class<? extends HasMetadata> machineType;
  private final Class<? extends HasMetadata> templateType;
  private final String ready;
  private final String failureDomain;

  /**
   * @param provider its name in topics
   * @param ready the status field that reports a provisioned object
   * @param failureDomain the machine's failure domain
   */
  public ServiceLife(
      ResourceStore store,
      String provider,
      Class<? extends HasMetadata> clusterType,
      Class<? extends HasMetadata> machineType,
      Class<? extends HasMetadata> templateType,
      String ready,
      String failureDomain) {
    this.store = store;
    this.provider = provider;
    this.clusterType = clusterType;
    this.machineType = machineType;
    this.templateType = templateType;
    this.ready = ready;
    this.failureDomain = failureDomain;
  }

  /** Stores an object as the gateway does: admitted, with its defaults. */
  public void declare(Class<? extends HasMetadata> type, String json) throws Exception {
    ObjectNode given = (ObjectNode) Mapper.json().readTree(json);
    ObjectNode admitted =
        Admission.admit(Kinds.of(type), given, Optional.empty(), FieldValidation.STRICT).object();
    store.create(Kinds.of(type), admitted, BECAUSE).await().atMost(PATIENCE);
  }

  /**
   * Creates the cluster and its machine, and deletes them.
   *
   * @param host type of hosts in the ledger of the simulated cloud
   * @param providerId pattern of the host's identifier
   */
  public void comesAndGoes(String host, String providerId) throws Exception {
    clusterComes();
    machineComes(host, providerId);
    machineGoes(host);
    clusterGoes();
  }

  public void clusterComes() throws Exception {
    publish("capi.cluster.desired.v1", "Cluster", desired());
    await().until(() -> is(clusterType, "demo", ready));
  }

  public void machineComes(String host, String providerId) throws Exception {
    publish("capi.machine.desired.v1", "Machine", "cp-0", machine());
    publish(commands(), Kinds.of(machineType).kind(), provision());
    await().until(() -> is(machineType, "cp-0", ready));
    assertThat(live(host)).isEqualTo(1);
    ObjectNode machine = all(machineType).getFirst().object();
    assertThat(machine.at("/spec/providerID").asText()).matches(providerId);
  }

  /**
   * Removes the cluster and its machine by force, and declares both again.
   *
   * @param inBetween runs while both are gone
   */
  public void bothAreDeclaredAgain(String host, Runnable inBetween) throws Exception {
    try (KafkaProducer<String, byte[]> producer = producer()) {
      byte[] namespace = new EventCodec().encode(Declaring.namespace(Instant.EPOCH));
      String key = new RecordKey("", "", "Namespace", "default").toString();
      producer
          .send(new ProducerRecord<>(Topics.RESOURCE_CHANGED.name(), key, namespace))
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
    List<ObjectNode> backup = List.of(removeByForce(machineType), removeByForce(clusterType));
    int resources = SimulatedSurroundings.simulator().ledger().live().size();
    inBetween.run();
    for (ObjectNode object : backup) {
      Kind kind = Kinds.findByArgument(object.path("kind").asText()).orElseThrow();
      store.create(kind, object, BECAUSE).await().atMost(PATIENCE);
    }
    await().until(() -> is(machineType, "cp-0", ready));
    assertThat(live(host)).isEqualTo(1);
    assertThat(SimulatedSurroundings.simulator().ledger().live()).hasSize(resources);
  }

  /**
   * Pauses the only object of a type, removes it in spite of its finalizer, and returns a backup.
   */
  private ObjectNode removeByForce(Class<? extends HasMetadata> type) {
    StoredResource stored = all(type).getFirst();
    ObjectNode backup =
        Mapper.toTree(RedeclarationCases.restored(Mapper.fromTree(stored.object(), type)));
    await()
        .ignoreExceptionsInstanceOf(ResourceStore.Conflict.class)
        .until(() -> {
          StoredResource now = all(type).getFirst();
          ObjectNode next = now.object().deepCopy();
          ObjectNode metadata = next.withObjectProperty("metadata");
          metadata.remove("finalizers");
          metadata.withObjectProperty("annotations").put(Marks.PAUSED, "");
          store
              .replace(now, next, BECAUSE)
              .chain(paused -> store.delete(paused, BECAUSE))
              .await()
              .atMost(PATIENCE);
          return all(type).isEmpty();
        });
    return backup;
  }

  /** Waits until the machine template reports this many CPUs. */
  public void awaitCapacity(String cpus) {
    await()
        .until(() ->
            all(templateType).stream()
                .anyMatch(template ->
                    template.name().equals("demo")
                        && template.object().at("/status/capacity/cpu").asText().equals(cpus)));
  }

  public void machineGoes(String host) throws Exception {
    publish(commands(), Kinds.of(machineType).kind(), deprovision());
    await().until(() -> all(machineType).isEmpty());
    assertThat(live(host)).isZero();
  }

  public void clusterGoes() throws Exception {
    publish("capi.cluster.observed.v1", "Cluster", infrastructureStage());
    await().until(() -> all(clusterType).isEmpty());
    assertThat(SimulatedSurroundings.simulator().ledger().live()).isEmpty();
    await().until(() -> all(templateType).isEmpty());
  }

  private String commands() {
    return "capi.provisioning." + provider + ".commands.v1";
  }

  private static long live(String type) {
    return SimulatedSurroundings.simulator().ledger().live().stream()
        .filter(entry -> entry.type().equals(type))
        .count();
  }

  /** Whether a field of an object's status is true. */
  public boolean is(Class<? extends HasMetadata> type, String name, String field) {
    return all(type).stream()
        .filter(object -> object.name().equals(name))
        .anyMatch(object -> object.object().at("/status/" + field).asBoolean());
  }

  /** Requests the deletion of an object, once. */
  public void delete(Class<? extends HasMetadata> type, String name) {
    StoredResource found =
        all(type).stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    store.delete(found, BECAUSE).await().atMost(PATIENCE);
  }

  /** All stored objects of a type, namespaced or not. */
  public List<StoredResource> all(Class<? extends HasMetadata> type) {
    return store
        .list(new ResourceQuery(Kinds.of(type), Optional.empty(), 0, Optional.empty()))
        .await()
        .atMost(PATIENCE)
        .items();
  }

  private ClusterDesired desired() {
    return ClusterDesired.newBuilder()
        .setMeta(meta(1))
        .setInfrastructureRef(reference(clusterType))
        .build();
  }

  private static ClusterObserved infrastructureStage() {
    return ClusterObserved.newBuilder()
        .setMeta(meta(2))
        .setDeletionStage(DeletionStage.INFRASTRUCTURE)
        .build();
  }

  private ProvisionMachine provision() {
    return ProvisionMachine.newBuilder()
        .setId("provision-cp-0")
        .setAct(Act.newBuilder().setReason("Test").setMessage("a test").build())
        .setNamespace("default")
        .setCluster("demo")
        .setName("cp-0")
        .setOwner(
            Owner.newBuilder()
                .setApiVersion("cluster.x-k8s.io/v1beta2")
                .setKind("Machine")
                .setName("cp-0")
                .setUid("uid-of-cp-0")
                .build())
        .setTemplate(reference(templateType))
        .setDataSecretName("data")
        .setControlPlane(true)
        .setVersion("v1.35.3")
        .setFailureDomain(failureDomain)
        .build();
  }

  private MachineDesired machine() {
    Meta meta =
        Meta.newBuilder(meta(1)).setKind("Machine").setName("cp-0").setUid("uid-of-cp-0").build();
    return MachineDesired.newBuilder()
        .setMeta(meta)
        .setInfrastructureRef(Reference.newBuilder(reference(machineType)).setName("cp-0").build())
        .build();
  }

  private static DeprovisionMachine deprovision() {
    return DeprovisionMachine.newBuilder()
        .setId("deprovision-cp-0")
        .setAct(Act.newBuilder().setReason("Test").setMessage("a test").build())
        .setNamespace("default")
        .setCluster("demo")
        .setName("cp-0")
        .setMachineUid("uid-of-cp-0")
        .build();
  }

  private static Reference reference(Class<? extends HasMetadata> type) {
    return Reference.newBuilder()
        .setApiGroup("infrastructure.cluster.x-k8s.io")
        .setKind(Kinds.of(type).kind())
        .setName("demo")
        .build();
  }

  private static Meta meta(long revision) {
    return Meta.newBuilder()
        .setApiVersion("cluster.x-k8s.io/v1beta2")
        .setKind("Cluster")
        .setNamespace("default")
        .setName("demo")
        .setUid("uid-of-demo")
        .setCluster("demo")
        .setResourceVersion(revision)
        .setCreatedAt(Instant.EPOCH)
        .build();
  }

  private static void publish(String topic, String kind, SpecificRecord record) throws Exception {
    publish(topic, kind, "demo", record);
  }

  private static void publish(String topic, String kind, String name, SpecificRecord record)
      throws Exception {
    String key = "default/demo/" + kind + "/" + name;
    try (KafkaProducer<String, byte[]> producer = producer()) {
      producer
          .send(new ProducerRecord<>(topic, key, new EventCodec().encode(record)))
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private static KafkaProducer<String, byte[]> producer() {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers",
            ConfigProvider.getConfig().getValue("kafka.bootstrap.servers", String.class),
            "partitioner.class",
            ClusterPartitioner.class.getName()),
        new StringSerializer(),
        new ByteArraySerializer());
  }
}

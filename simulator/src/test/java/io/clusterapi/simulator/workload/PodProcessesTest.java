package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.simulator.workload.image.Image;
import io.clusterapi.simulator.workload.image.Images;
import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.pki.TlsIdentity;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pods of known images, as processes of this machine. */
@Tag("ci")
class PodProcessesTest {
  private static final String GREETING = "/apis/greetings.example.org/v1/greeting";

  @TempDir Path folder;
  private HostCluster cluster;
  private KubernetesClient client;

  @BeforeEach
  void start() throws IOException {
    Image server =
        Image.of(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                Path.of("target/test-classes").toAbsolutePath().toString(),
                GreetingServer.class.getName()));
    Images images =
        new Images(Map.of("test/greeting", server, "test/shell", Image.of(List.of("/bin/sh"))));
    cluster = HostCluster.start(folder, WorkloadSettings.defaults().withImages(images));
    Config config = Config.fromKubeconfig(Files.readString(cluster.kubeconfig()));
    config.setClientKeyAlgo("EC");
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private void apply(String yaml) {
    client
        .load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
        .items()
        .forEach(item -> client.resource(item).create());
  }

  private String greeting() {
    try {
      return client.raw(GREETING);
    } catch (KubernetesClientException unavailable) {
      return String.valueOf(unavailable.getMessage());
    }
  }

  private void awaitGreeting(String text) {
    await().untilAsserted(() -> assertThat(greeting()).contains(text));
  }

  private Pod onlyPod(String label) {
    await()
        .until(() ->
            client.pods().inNamespace("default").withLabel(label).list().getItems().size() == 1);
    return client.pods().inNamespace("default").withLabel(label).list().getItems().getFirst();
  }

  private static ProcessHandle process(Pod pod) {
    ContainerStatus status = pod.getStatus().getContainerStatuses().getFirst();
    long pid = Long.parseLong(status.getContainerID().substring("process://".length()));
    return ProcessHandle.of(pid).orElseThrow();
  }

  @Test
  void aDeploymentBehindAServiceIsRolledKilledAndReachedByTheAggregator() {
    Authority authority = Authority.create("greetings");
    TlsIdentity tls = authority.server("greeting", List.of("greeting.default.svc"));
    apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: greeting-tls, namespace: default}
        data: {tls.crt: %s, tls.key: %s}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: greeting, namespace: default}
        data: {text: Hello}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: greeting, namespace: default}
        spec:
          selector: {matchLabels: {app: greeting}}
          strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
          template:
            metadata: {labels: {app: greeting}}
            spec:
              containers:
              - name: server
                image: registry.example.org/test/greeting:1.0
                args: [/etc/greeting/tls]
                env:
                - {name: GREETING_FILE, value: /etc/greeting/text/text}
                - {name: GREETING_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: greeting.version, value: one}
                ports: [{name: api, containerPort: 8443}]
                readinessProbe: {httpGet: {path: /, port: api, scheme: HTTPS}, periodSeconds: 1, timeoutSeconds: 5}
                volumeMounts:
                - {name: tls, mountPath: /etc/greeting/tls}
                - {name: text, mountPath: /etc/greeting/text}
              volumes:
              - {name: tls, secret: {secretName: greeting-tls}}
              - {name: text, configMap: {name: greeting}}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: greeting, namespace: default}
        spec: {selector: {app: greeting}, ports: [{port: 8443, targetPort: api}]}
        ---
        apiVersion: apiregistration.k8s.io/v1
        kind: APIService
        metadata: {name: v1.greetings.example.org}
        spec:
          group: greetings.example.org
          version: v1
          groupPriorityMinimum: 1000
          versionPriority: 10
          caBundle: %s
          service: {name: greeting, namespace: default, port: 8443}
        """
            .formatted(
                TestCloud.base64(tls.certificate()),
                TestCloud.base64(tls.key()),
                TestCloud.base64(authority.certificatePem())));
    awaitGreeting("Hello one from greeting-");
    assertThat(greeting()).contains("to kubernetes-admin");

    client
        .configMaps()
        .inNamespace("default")
        .withName("greeting")
        .edit(map -> new ConfigMapBuilder(map).addToData("text", "Good morning").build());
    awaitGreeting("Good morning one");

    Pod first = onlyPod("app=greeting");
    assertThat(client.pods().resource(first).getLog()).contains("listening on");
    process(first).destroyForcibly();
    await()
        .untilAsserted(() -> {
          Pod again = client.pods().resource(first).get();
          assertThat(again.getStatus().getContainerStatuses().getFirst().getRestartCount())
              .isEqualTo(1);
          assertThat(again.getStatus().getContainerStatuses().getFirst().getReady()).isTrue();
        });

    ProcessHandle old = process(client.pods().resource(first).get());
    client
        .apps()
        .deployments()
        .inNamespace("default")
        .withName("greeting")
        .edit(deployment -> {
          deployment
              .getSpec()
              .getTemplate()
              .getSpec()
              .getContainers()
              .getFirst()
              .getEnv()
              .get(2)
              .setValue("two");
          return deployment;
        });
    await()
        .until(() -> {
          // The old Pod serves until the new one does.
          assertThat(greeting()).contains("Good morning");
          return greeting().contains("two") && !old.isAlive();
        });

    ProcessHandle last = process(onlyPod("app=greeting"));
    client.apps().deployments().inNamespace("default").withName("greeting").delete();
    await().until(() -> !last.isAlive());
  }

  @Test
  void aJobIsTriedAgainAndAStatefulSetKeepsItsVolume() {
    apply(
        """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: second-time-lucky, namespace: default}
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
              - name: main
                image: test/shell
                args: [-c, "test -e /data/tried || { touch /data/tried; exit 1; }"]
                volumeMounts: [{name: data, mountPath: /data}]
              volumes: [{name: data, emptyDir: {}}]
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: memory, namespace: default}
        spec:
          serviceName: memory
          selector: {matchLabels: {app: memory}}
          template:
            metadata: {labels: {app: memory}}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
              - name: main
                image: test/shell
                args: [-c, "echo $(POD) >> /data/starts; cat /data/starts; exec sleep 1000"]
                env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                volumeMounts: [{name: data, mountPath: /data}]
          volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """);
    Job job =
        client
            .batch()
            .v1()
            .jobs()
            .inNamespace("default")
            .withName("second-time-lucky")
            .waitUntilCondition(
                one -> one.getStatus() != null && one.getStatus().getCompletionTime() != null,
                PATIENCE.toSeconds(),
                TimeUnit.SECONDS);
    assertThat(job.getStatus().getSucceeded()).isEqualTo(1);

    var memory = client.pods().inNamespace("default").withName("memory-0");
    memory.waitUntilReady(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    String uid = memory.get().getMetadata().getUid();
    memory.delete();
    memory.waitUntilCondition(
        pod ->
            pod != null
                && !pod.getMetadata().getUid().equals(uid)
                && pod.getStatus().getPhase().equals("Running"),
        PATIENCE.toSeconds(),
        TimeUnit.SECONDS);
    await().untilAsserted(() -> assertThat(memory.getLog()).isEqualTo("memory-0\nmemory-0\n"));

    ProcessHandle process = process(memory.get());
    cluster.close();
    assertThat(process.isAlive()).isFalse();
  }

  @Test
  void aDaemonSetRunsOnTheNodeAndTellsItsPodWhereItIs() {
    apply(
        """
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: watcher, namespace: default}
        spec:
          selector: {matchLabels: {app: watcher}}
          template:
            metadata: {labels: {app: watcher}, annotations: {note: "a b"}}
            spec:
              containers:
              - name: main
                image: test/shell
                args: [-c, "echo $NODE $ADDRESS $MEMORY; cat /etc/pod/note; exec sleep 1000"]
                resources: {limits: {memory: 64Mi}}
                env:
                - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
                - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
                volumeMounts: [{name: pod, mountPath: /etc/pod}]
              volumes:
              - name: pod
                downwardAPI: {items: [{path: note, fieldRef: {fieldPath: "metadata.annotations['note']"}}]}
        """);
    Pod pod = onlyPod("app=watcher");
    var running = client.pods().resource(pod);
    running.waitUntilReady(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    String address = running.get().getStatus().getPodIP();
    assertThat(address).startsWith("127.");
    await()
        .untilAsserted(
            () -> assertThat(running.getLog()).isEqualTo("host-1 " + address + " 64\na b"));
  }

  @Test
  void aNamespaceEndsAfterItsPodsHaveEndedInOrder() {
    apply(
        """
        apiVersion: v1
        kind: Namespace
        metadata: {name: brief}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: tidy, namespace: brief}
        spec:
          containers:
          - name: main
            image: test/shell
            args: [-c, "trap 'while [ ! -e /data/go ]; do sleep 0.05; done; exit 0' TERM; while :; do sleep 0.05; done"]
            volumeMounts: [{name: data, mountPath: /data}]
          volumes: [{name: data, emptyDir: {}}]
        """);
    var tidy = client.pods().inNamespace("brief").withName("tidy");
    tidy.waitUntilReady(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    ProcessHandle process = process(tidy.get());
    var namespace = client.namespaces().withName("brief");
    namespace.delete();
    await().until(() -> tidy.get().isMarkedForDeletion());
    assertThat(namespace.get().getStatus().getPhase()).isEqualTo("Terminating");
    assertThat(process.isAlive()).isTrue();
    letGo(tidy.get());
    await().until(() -> namespace.get() == null && !process.isAlive());
  }

  private void letGo(Pod pod) {
    try (Stream<Path> files = Files.walk(folder)) {
      Path volumes =
          files
              .filter(file -> file.endsWith(Path.of(pod.getMetadata().getUid(), "volumes")))
              .findFirst()
              .orElseThrow();
      Files.createFile(volumes.resolve("data/go"));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aNamespaceThatWantsRestrictedPodsRefusesOthers() {
    client
        .namespaces()
        .withName("default")
        .edit(namespace ->
            new NamespaceBuilder(namespace)
                .editMetadata()
                .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                .endMetadata()
                .build());
    assertThatThrownBy(() ->
            apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: careless, namespace: default}
                spec: {containers: [{name: main, image: test/shell}]}
                """))
        .hasMessageContaining("violates PodSecurity \"restricted:latest\"")
        .hasMessageContaining("runAsNonRoot != true");
  }

  @Test
  void aPodOfAnImageThatNobodyHasSaysSo() {
    apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: stranger, namespace: default}
        spec: {containers: [{name: main, image: "example.org/stranger:1"}]}
        """);
    Pod pod =
        client
            .pods()
            .inNamespace("default")
            .withName("stranger")
            .waitUntilCondition(
                one -> !one.getStatus().getContainerStatuses().isEmpty(),
                PATIENCE.toSeconds(),
                TimeUnit.SECONDS);
    assertThat(pod.getStatus().getPhase()).isEqualTo("Pending");
    assertThat(
            pod.getStatus().getContainerStatuses().getFirst().getState().getWaiting().getReason())
        .isEqualTo("ErrImagePull");
  }
}

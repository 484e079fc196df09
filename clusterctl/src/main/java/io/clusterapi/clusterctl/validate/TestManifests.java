package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import java.time.Duration;
import java.util.List;

/**
 * The objects of a validation. All Pods meet the restricted Pod Security Standard. Pure.
 *
 * @param namespace is unique, so it is also the marker that the Pods serve and write
 */
record TestManifests(String namespace, String image) {
  static final String LABEL = "capi.clusterapi.io/validation";
  static final String OWNER = "expiry";
  static final String CLAIM = "data";

  private static final String POD =
      """
      restartPolicy: Never
      serviceAccountName: test
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/os: linux}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      volumes: [{name: data, emptyDir: {}}]
      containers:
      - name: test
        imagePullPolicy: IfNotPresent
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts: [{name: data, mountPath: /data}]
        resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 128Mi}}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
      """;

  private static final String SERVE =
      "echo $MARKER >/data/small && head -c 262144 /dev/urandom >/data/large && exec httpd -f -p 8080 -h /data";

  ObjectNode namespaceObject() {
    ObjectNode object = object("v1", "Namespace", namespace);
    object.withObject("/metadata").remove("namespace");
    object
        .withObject("/metadata/labels")
        .put(LABEL, "true")
        .put("pod-security.kubernetes.io/enforce", "restricted");
    return object;
  }

  ObjectNode serviceAccount() {
    return object("v1", "ServiceAccount", "test");
  }

  /** A Job without Pods. At its deadline, Kubernetes deletes it with all the objects it owns. */
  ObjectNode expiringOwner(Duration lifetime) {
    ObjectNode job = object("batch/v1", "Job", OWNER);
    job.putObject("spec")
        .put("parallelism", 0)
        .put("completions", 1)
        .put("activeDeadlineSeconds", lifetime.toSeconds())
        .put("ttlSecondsAfterFinished", 0)
        .putObject("template")
        .set("spec", pod(OWNER, "true", false).get("spec"));
    return job;
  }

  ObjectNode server(int number, String node) {
    ObjectNode pod = pod("server-" + number, SERVE, true);
    pod.withObject("/metadata/labels").put("app", "server");
    pod.withObject("/spec").put("nodeName", node);
    pod.withObject("/spec/containers/0")
        .set(
            "readinessProbe",
            yaml("{httpGet: {path: /small, port: 8080}, periodSeconds: 2, timeoutSeconds: 5}"));
    return pod;
  }

  ObjectNode client(int number, String node, String script, List<String> arguments) {
    ObjectNode pod = pod("client-" + number, script, true);
    pod.withObject("/spec").put("nodeName", node);
    arguments.forEach(pod.withArray("/spec/containers/0/args").add("probe")::add);
    return pod;
  }

  ObjectNode service(String name, String type) {
    return object("v1", "Service", name)
        .set(
            "spec",
            yaml("{selector: {app: server}, ports: [{port: 80, targetPort: 8080}]}")
                .put("type", type));
  }

  ObjectNode claim(String storageClass) {
    return object("v1", "PersistentVolumeClaim", CLAIM)
        .set(
            "spec",
            yaml("{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")
                .put("storageClassName", storageClass));
  }

  ObjectNode volumeUser(String name, String script, boolean tolerant) {
    ObjectNode pod = pod(name, script, tolerant);
    pod.withObject("/spec/volumes/0")
        .retain("name")
        .putObject("persistentVolumeClaim")
        .put("claimName", CLAIM);
    return pod;
  }

  private ObjectNode pod(String name, String script, boolean tolerant) {
    ObjectNode spec = yaml(POD);
    ObjectNode container = spec.withObject("/containers/0").put("image", image);
    container.putArray("command").add("sh").add("-c").add(script);
    container.putArray("env").addObject().put("name", "MARKER").put("value", namespace);
    if (tolerant) {
      NodeHealth.TOLERATED.forEach(key ->
          spec.withArray("/tolerations").addObject().put("key", key).put("operator", "Exists"));
    }
    return object("v1", "Pod", name).set("spec", spec);
  }

  private ObjectNode object(String apiVersion, String kind, String name) {
    ObjectNode object =
        Mapper.json().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
    object.putObject("metadata").put("name", name).put("namespace", namespace);
    return object;
  }

  private static ObjectNode yaml(String text) {
    return (ObjectNode) Manifests.value(text, Limits.DEFAULT);
  }
}

package io.clusterapi.model.conversion;

import static io.clusterapi.model.conversion.Arguments.list;
import static io.clusterapi.model.conversion.Durations.seconds;
import static io.clusterapi.model.conversion.Steps.discarded;
import static io.clusterapi.model.conversion.Steps.dropIfEmpty;
import static io.clusterapi.model.conversion.Steps.each;
import static io.clusterapi.model.conversion.Steps.move;
import static io.clusterapi.model.conversion.Steps.onlyInStorage;
import static io.clusterapi.model.conversion.Steps.special;
import static io.clusterapi.model.conversion.Steps.within;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** KubeadmConfig, its template, and the specification they share with KubeadmControlPlane. */
final class KubeadmConfigConversion {
  private static final String GROUP = "bootstrap.cluster.x-k8s.io";
  private static final String CONTROL_PLANE_TIMEOUT =
      "clusterConfiguration.apiServer.timeoutForControlPlane";
  private static final String INIT_TIMEOUT =
      "initConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds";
  private static final String JOIN_TIMEOUT =
      "joinConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds";

  static final List<VersionPair> PAIRS =
      List.of(
          VersionPair.of(
              GROUP,
              "KubeadmConfig",
              within("spec", kubeadmConfigSpec()),
              within(
                  "status",
                  StatusSteps.versioned(
                      List.of("conditions", "failureReason", "failureMessage"),
                      List.of("conditions")),
                  move("ready", "initialization.dataSecretCreated")),
              dropIfEmpty("spec")),
          VersionPair.of(
              GROUP,
              "KubeadmConfigTemplate",
              within("spec.template.spec", kubeadmConfigSpec()),
              dropIfEmpty(
                  "spec.template.metadata", "spec.template.spec", "spec.template", "spec")));

  private KubeadmConfigConversion() {}

  static Step kubeadmConfigSpec() {
    return Step.all(
        onlyInStorage("initConfiguration.timeouts", "joinConfiguration.timeouts"),
        discarded(JsonNode::isBoolean, "true or false", "useExperimentalRetryJoin"),
        // upstream's template for Azure contains them
        dropIfEmpty(
            "files",
            "mounts",
            "users",
            "bootCommands",
            "preKubeadmCommands",
            "postKubeadmCommands"),
        special(KubeadmConfigConversion::timeoutUp, KubeadmConfigConversion::timeoutDown),
        seconds(
            "joinConfiguration.discovery.timeout",
            "joinConfiguration.timeouts.tlsBootstrapSeconds"),
        within(
            "clusterConfiguration",
            // kubeadm's own type, and values that the controllers take from Cluster and Machine
            discarded("apiVersion", "kind", "kubernetesVersion", "clusterName"),
            discarded(
                KubeadmConfigConversion::hasOnlyStrings, "an object of strings", "networking"),
            component("apiServer"),
            component("controllerManager"),
            component("scheduler"),
            component("etcd.local"),
            dropIfEmpty(
                "apiServer.certSANs",
                "etcd.local.serverCertSANs",
                "etcd.local.peerCertSANs",
                "apiServer",
                "controllerManager",
                "scheduler",
                "etcd.local",
                "etcd.external",
                "etcd",
                "dns")),
        within(
            "initConfiguration",
            discarded("apiVersion", "kind"),
            nodeRegistration(),
            each("bootstrapTokens", seconds("ttl", "ttlSeconds"), dropIfEmpty("groups", "usages")),
            dropIfEmpty("bootstrapTokens", "localAPIEndpoint", "patches")),
        within(
            "joinConfiguration",
            discarded("apiVersion", "kind"),
            nodeRegistration(),
            // an empty controlPlane has a meaning: the machine joins the control plane
            within("controlPlane", dropIfEmpty("localAPIEndpoint")),
            dropIfEmpty(
                "discovery.bootstrapToken.caCertHashes",
                "discovery.bootstrapToken",
                "discovery.file.kubeConfig.cluster",
                "discovery.file.kubeConfig.user",
                "discovery.file.kubeConfig",
                "discovery.file",
                "discovery",
                "patches")),
        each("diskSetup.partitions", special(KubeadmConfigConversion::layoutOrPartitions, _ -> {})),
        dropIfEmpty(
            "clusterConfiguration",
            "initConfiguration",
            "joinConfiguration",
            "diskSetup",
            "ntp",
            "ignition.containerLinuxConfig",
            "ignition"));
  }

  private static boolean hasOnlyStrings(JsonNode value) {
    return value.isObject() && value.valueStream().allMatch(one -> one.isTextual() || one.isNull());
  }

  private static Step component(String name) {
    return Step.all(
        list(name + ".extraArgs"),
        dropIfEmpty(name + ".extraArgs", name + ".extraEnvs", name + ".extraVolumes"));
  }

  /** Empty taints are kept, since they let a control plane run workloads. */
  private static Step nodeRegistration() {
    return Step.all(
        list("nodeRegistration.kubeletExtraArgs"),
        dropIfEmpty(
            "nodeRegistration.kubeletExtraArgs",
            "nodeRegistration.ignorePreflightErrors",
            "nodeRegistration",
            "skipPhases"));
  }

  /**
   * v1beta1 requires layout even beside diskLayout, which then takes precedence; v1beta2 allows
   * only one of them.
   */
  private static void layoutOrPartitions(Scope scope) {
    if (scope.node().path("diskLayout").isEmpty()) {
      scope.node().remove("diskLayout");
    } else {
      scope.node().remove("layout");
    }
  }

  /** The API server's single timeout became two: for init and for join. */
  private static void timeoutUp(Scope scope) {
    JsonNode value = scope.get(CONTROL_PLANE_TIMEOUT);
    if (value != null) {
      JsonNode seconds = Durations.toSeconds(scope, CONTROL_PLANE_TIMEOUT, value);
      Trees.take(scope.node(), CONTROL_PLANE_TIMEOUT);
      scope.set(INIT_TIMEOUT, seconds);
      scope.set(JOIN_TIMEOUT, seconds);
    }
  }

  private static void timeoutDown(Scope scope) {
    JsonNode join = Trees.take(scope.node(), JOIN_TIMEOUT);
    JsonNode init = Trees.take(scope.node(), INIT_TIMEOUT);
    JsonNode seconds = init == null ? join : init;
    if (seconds != null) {
      scope.set(CONTROL_PLANE_TIMEOUT, Durations.toText(seconds));
    }
  }
}

package io.clusterapi.clusterctl.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.topology.upgrade.MachineGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Writes to a new volume in one Pod, and reads the data in another. */
record VolumeProbe(ApiClient api, Sandbox sandbox) {
  private static final String IS_DEFAULT =
      "/metadata/annotations/storageclass.kubernetes.io~1is-default-class";

  /**
   * @param wanted empty for the default StorageClass
   * @param tolerant whether the Pods may run on tainted Nodes, which a CSI driver need not serve
   */
  TestResult run(String wanted, boolean tolerant) {
    Optional<ObjectNode> found =
        api.list("storage.k8s.io/v1", "StorageClass", "").items().stream()
            .filter(one ->
                wanted.isEmpty()
                    ? one.at(IS_DEFAULT).asBoolean()
                    : MachineGroup.nameOf(one).equals(wanted))
            .max(Comparator.comparing(one -> one.at("/metadata/creationTimestamp").asText()));
    if (found.isEmpty()) {
      return wanted.isEmpty()
          ? Aspect.VOLUME.failed(
              "The cluster has no default StorageClass",
              "No CSI driver is installed. Install one, specify a class with --storage-class, or use"
                  + " --skip-volume if the cluster needs no volumes.")
          : Aspect.VOLUME.failed(
              "The cluster has no StorageClass " + wanted,
              "--storage-class may be misspelled. Specify one of the cluster's StorageClasses.");
    }
    String name = MachineGroup.nameOf(found.get());
    String driver = found.get().path("provisioner").asText();
    if (driver.equals("kubernetes.io/no-provisioner")
        || found.get().path("reclaimPolicy").asText().equals("Retain")) {
      return Aspect.VOLUME.notTested(
          ("StorageClass %s would leave the volume behind after the test."
                  + " Specify another StorageClass with --storage-class")
              .formatted(name));
    }
    JsonNode claim = sandbox.create(sandbox.manifests().claim(name));
    PodStatus writer = runPod("writer", "echo $MARKER | dd of=/data/marker conv=fsync", tolerant);
    if (!writer.succeeded()) {
      return explain(writer, sandbox.read(claim), driver);
    }
    PodStatus reader = runPod("reader", "grep -x $MARKER /data/marker", tolerant);
    return reader.succeeded()
        ? Aspect.VOLUME.passed(
            "One Pod wrote to a volume of StorageClass %s, and another read the data"
                .formatted(name))
        : explain(reader, sandbox.read(claim), driver);
  }

  private PodStatus runPod(String name, String script, boolean tolerant) {
    return sandbox
        .run(List.of(sandbox.manifests().volumeUser(name, script, tolerant)), PodStatus::succeeded)
        .getFirst();
  }

  private TestResult explain(PodStatus pod, JsonNode claim, String driver) {
    boolean requested =
        claim.at("/metadata/annotations").has("volume.kubernetes.io/storage-provisioner");
    if (requested && !claim.at("/status/phase").asText().equals("Bound")) {
      String warning = sandbox.lastWarning(TestManifests.CLAIM);
      return Aspect.VOLUME.failed(
          "No volume of StorageClass "
              + claim.at("/spec/storageClassName").asText()
              + " was provisioned"
              + warning,
          "The CSI driver "
              + driver
              + (warning.isEmpty()
                  ? " is missing or not running. Install it, or check its controller's Pods."
                  : " cannot create volumes. Check its cloud permissions, the quota and the class's parameters."));
    }
    return Aspect.VOLUME.failed(
        pod.describe() + sandbox.lastWarning(pod.name()),
        pod.likelyCause()
            .filter(_ -> pod.lacksImage() || pod.node().isEmpty())
            .orElse(
                pod.isFinal()
                    ? "Either the volume did not keep the test data, or only root can write to the volume."
                        + " Check the fsGroupPolicy and the log of the CSI driver "
                        + driver
                        + "."
                    : "The CSI driver "
                        + driver
                        + " cannot attach or mount the volume. Check its Pod on that Node, and its cloud permissions."));
  }
}

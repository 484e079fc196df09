package io.clusterapi.waiting;

import java.time.Duration;

/**
 * How long a wait that needs only time may last without progress, and who must then be asked. The
 * limits allow for slow clouds and bare metal.
 */
enum Promise {
  DELETION(
      120,
      "the provider, which deletes the cloud resources",
      "Check that the provider is running, and that nothing else uses the cluster's cloud resources"),
  RESTORE(
      120,
      "controlplane-svc and the new control-plane Machine",
      "Read the state of the restore, and the boot log of its Machine"),
  AVAILABILITY(
      30,
      "the control plane, the workers or the controller of an availability gate",
      "Find the condition that keeps the Cluster unavailable"),
  CLOUD(
      120,
      "the provider and its cloud",
      "Check that the provider is running, and look up the resource in the cloud"),
  BOOTSTRAP_DATA(
      30,
      "the bootstrap provider",
      "Check that controlplane-svc is running, and read the Machine's bootstrap configuration"),
  INSTANCE(
      90,
      "the provider and its cloud",
      "Check that the provider is running, and look up the instance in the cloud"),
  // Not every cloud reports a failed boot, and kubeadm gives up sooner than this.
  JOIN(
      30,
      "the kubelet on the instance",
      "The Node should have joined by now. Read the instance's boot log, and check its image and"
          + " its network"),
  NODE(30, "the kubelet and the CNI plugin", "Read the Node's conditions and its kubelet's log"),
  READINESS(
      60,
      "the extension that updates the Machine, or the controller of a readiness gate",
      "Find the condition that keeps the Machine from being ready"),
  COMPONENTS(
      60,
      "etcd and the control-plane Pods on the Machine",
      "Find the component that is not healthy, and read its log"),
  REPLACEMENT(
      30,
      "the new Machines that replace unhealthy Machines",
      "The replacement Machines are not becoming healthy either."
          + " Read the boot log of a new instance, check its image and its network, and compare the"
          + " health check's timeouts with the time to boot"),
  SUCCESSOR(
      120,
      "controlplane-svc, which creates the replacement",
      "Fix what keeps the control plane from creating a Machine"),
  DRAIN(
      60,
      "the Pods on the Node and their disruption budgets",
      "Find the Pods that cannot be evicted"),
  VOLUMES(30, "the cluster's CSI driver", "Find the volumes that are still attached"),
  // Overwriting a hard disk of 16 TB takes most of a day.
  ERASURE(
      24 * 60,
      "the cloud, which erases the server's disks",
      "Check in the cloud that the server is running and still erasing its disks"),
  MACHINE_DELETION(
      90,
      "machine-svc and the provider",
      "Check that machine-svc and the provider are running, and look for a finalizer or a hook that remains"),
  WORKERS(
      60,
      "machine-svc, which creates and deletes Machines",
      "Check that machine-svc and the provider are running, and read the object's conditions"),
  CONTROL_PLANE(
      60,
      "the control plane's controller",
      "Check that controlplane-svc or the control plane's provider is running, and read the"
          + " object's conditions"),
  TOPOLOGY(
      60,
      "cluster-svc, which applies the topology",
      "Check that cluster-svc is running, and read the TopologyReconciled condition"),
  SNAPSHOT(60, "controlplane-svc and the SnapshotStore", "Read the state of the snapshot"),
  ROTATION(
      120,
      "controlplane-svc and the owners of the Machines",
      "Check what the current step of the rotation is waiting for"),
  PREFLIGHT(30, "cluster-svc, which runs the checks", "Check that cluster-svc is running"),
  STATUS(
      15,
      "the services that report the status",
      "Check that all services are running and can reach Kafka, and read the object's conditions");

  private final Duration limit;
  private final String responsible;
  private final String advice;

  Promise(int minutes, String responsible, String advice) {
    this.limit = Duration.ofMinutes(minutes);
    this.responsible = responsible;
    this.advice = advice;
  }

  Duration limit() {
    return limit;
  }

  String responsible() {
    return responsible;
  }

  /** What to do once the wait is overdue. */
  String advice() {
    return advice;
  }
}

# Generated from the topic catalogue and the Avro contracts. Do not edit; run:
#   mvn -q -pl schemas -am compile -Pasyncapi
asyncapi: 3.0.0
info:
  title: Cluster API on Kafka
  version: "1"
  description: "Desired and observed state of clusters and their machines, the commands between services, and the intake of manifests. A value is Avro single-object encoding: the bytes C3 01, the CRC-64-AVRO fingerprint of the writer's schema (little endian), the binary body. Delivery is at least once: ignore records that are not newer by meta.resourceVersion (states) or repeat an id (commands, results). Records of one cluster are in one partition, chosen by the first two parts of the key. Records that cannot be read or applied go to the topic's dead letters with the reason in the header dead-letter-reason."
  x-topic-prefix: "The setting capi.kafka.prefix goes before every address, and is empty by default. To print this document with your prefix, run capi topics -o asyncapi. To list all topics with their settings and ACLs, run capi topics."
  license:
    name: Apache-2.0
defaultContentType: application/avro
servers:
  local:
    host: 127.0.0.1:19092
    protocol: kafka
    description: The broker of the local stack (./capi up)
channels:
  capi.cluster.desired.v1:
    address: capi.cluster.desired.v1
    title: Desired state of Clusters
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      ClusterDesired:
        $ref: "#/components/messages/ClusterDesired"
    bindings:
      kafka:
        topic: capi.cluster.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.cluster.desired.v1.dlq
  capi.cluster.observed.v1:
    address: capi.cluster.observed.v1
    title: Observed state of Clusters
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      ClusterObserved:
        $ref: "#/components/messages/ClusterObserved"
    bindings:
      kafka:
        topic: capi.cluster.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.cluster.observed.v1.dlq
  capi.workload.observed.v1:
    address: capi.workload.observed.v1
    title: Connections to workload clusters
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      WorkloadObserved:
        $ref: "#/components/messages/WorkloadObserved"
    bindings:
      kafka:
        topic: capi.workload.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.workload.observed.v1.dlq
  capi.node.observed.v1:
    address: capi.node.observed.v1
    title: Nodes of workload clusters
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      NodeObserved:
        $ref: "#/components/messages/NodeObserved"
    bindings:
      kafka:
        topic: capi.node.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.node.observed.v1.dlq
  capi.machine.desired.v1:
    address: capi.machine.desired.v1
    title: Desired state of Machines
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachineDesired:
        $ref: "#/components/messages/MachineDesired"
    bindings:
      kafka:
        topic: capi.machine.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machine.desired.v1.dlq
  capi.machine.observed.v1:
    address: capi.machine.observed.v1
    title: Observed state of Machines
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachineObserved:
        $ref: "#/components/messages/MachineObserved"
    bindings:
      kafka:
        topic: capi.machine.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machine.observed.v1.dlq
  capi.machineset.desired.v1:
    address: capi.machineset.desired.v1
    title: Desired state of MachineSets
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachineSetDesired:
        $ref: "#/components/messages/MachineSetDesired"
    bindings:
      kafka:
        topic: capi.machineset.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machineset.desired.v1.dlq
  capi.machineset.observed.v1:
    address: capi.machineset.observed.v1
    title: Observed state of MachineSets
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachineSetObserved:
        $ref: "#/components/messages/MachineSetObserved"
    bindings:
      kafka:
        topic: capi.machineset.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machineset.observed.v1.dlq
  capi.machinedeployment.desired.v1:
    address: capi.machinedeployment.desired.v1
    title: Desired state of MachineDeployments
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachineDeploymentDesired:
        $ref: "#/components/messages/MachineDeploymentDesired"
    bindings:
      kafka:
        topic: capi.machinedeployment.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machinedeployment.desired.v1.dlq
  capi.machinedeployment.observed.v1:
    address: capi.machinedeployment.observed.v1
    title: Observed state of MachineDeployments
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachineDeploymentObserved:
        $ref: "#/components/messages/MachineDeploymentObserved"
    bindings:
      kafka:
        topic: capi.machinedeployment.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machinedeployment.observed.v1.dlq
  capi.machinepool.desired.v1:
    address: capi.machinepool.desired.v1
    title: Desired state of MachinePools
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachinePoolDesired:
        $ref: "#/components/messages/MachinePoolDesired"
    bindings:
      kafka:
        topic: capi.machinepool.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machinepool.desired.v1.dlq
  capi.machinepool.observed.v1:
    address: capi.machinepool.observed.v1
    title: Observed state of MachinePools
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      MachinePoolObserved:
        $ref: "#/components/messages/MachinePoolObserved"
    bindings:
      kafka:
        topic: capi.machinepool.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machinepool.observed.v1.dlq
  capi.poolinstances.desired.v1:
    address: capi.poolinstances.desired.v1
    title: The instances that MachinePools request
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      PoolInstancesDesired:
        $ref: "#/components/messages/PoolInstancesDesired"
    bindings:
      kafka:
        topic: capi.poolinstances.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.poolinstances.desired.v1.dlq
  capi.poolinstances.observed.v1:
    address: capi.poolinstances.observed.v1
    title: Observed state of the cloud instances of MachinePools
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      PoolInstancesObserved:
        $ref: "#/components/messages/PoolInstancesObserved"
    bindings:
      kafka:
        topic: capi.poolinstances.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.poolinstances.observed.v1.dlq
  capi.workers.observed.v1:
    address: capi.workers.observed.v1
    title: Summary of all machines of a Cluster
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      WorkersObserved:
        $ref: "#/components/messages/WorkersObserved"
    bindings:
      kafka:
        topic: capi.workers.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.workers.observed.v1.dlq
  capi.controlplane.desired.v1:
    address: capi.controlplane.desired.v1
    title: Desired state of control planes
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      ControlPlaneDesired:
        $ref: "#/components/messages/ControlPlaneDesired"
    bindings:
      kafka:
        topic: capi.controlplane.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.controlplane.desired.v1.dlq
  capi.controlplane.observed.v1:
    address: capi.controlplane.observed.v1
    title: Observed state of control planes
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      ControlPlaneObserved:
        $ref: "#/components/messages/ControlPlaneObserved"
    bindings:
      kafka:
        topic: capi.controlplane.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.controlplane.observed.v1.dlq
  capi.controlplanemachines.observed.v1:
    address: capi.controlplanemachines.observed.v1
    title: "State of control plane Machines, as observed by their control plane"
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      ControlPlaneMachinesObserved:
        $ref: "#/components/messages/ControlPlaneMachinesObserved"
    bindings:
      kafka:
        topic: capi.controlplanemachines.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.controlplanemachines.observed.v1.dlq
  capi.bootstrap.desired.v1:
    address: capi.bootstrap.desired.v1
    title: Desired state of bootstrap configurations
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      BootstrapDesired:
        $ref: "#/components/messages/BootstrapDesired"
    bindings:
      kafka:
        topic: capi.bootstrap.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.bootstrap.desired.v1.dlq
  capi.bootstrap.observed.v1:
    address: capi.bootstrap.observed.v1
    title: Whether each machine's bootstrap data is ready; the data itself is not included
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      BootstrapObserved:
        $ref: "#/components/messages/BootstrapObserved"
    bindings:
      kafka:
        topic: capi.bootstrap.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.bootstrap.observed.v1.dlq
  capi.infracluster.desired.v1:
    address: capi.infracluster.desired.v1
    title: Desired state of clusters' infrastructure
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      InfraClusterDesired:
        $ref: "#/components/messages/InfraClusterDesired"
    bindings:
      kafka:
        topic: capi.infracluster.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.infracluster.desired.v1.dlq
  capi.infracluster.observed.v1:
    address: capi.infracluster.observed.v1
    title: Observed state of clusters' infrastructure
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      InfraClusterObserved:
        $ref: "#/components/messages/InfraClusterObserved"
    bindings:
      kafka:
        topic: capi.infracluster.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.infracluster.observed.v1.dlq
  capi.inframachine.desired.v1:
    address: capi.inframachine.desired.v1
    title: Desired state of infrastructure machines
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      InfraMachineDesired:
        $ref: "#/components/messages/InfraMachineDesired"
    bindings:
      kafka:
        topic: capi.inframachine.desired.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.inframachine.desired.v1.dlq
  capi.inframachine.observed.v1:
    address: capi.inframachine.observed.v1
    title: Observed state of infrastructure machines
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      InfraMachineObserved:
        $ref: "#/components/messages/InfraMachineObserved"
    bindings:
      kafka:
        topic: capi.inframachine.observed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.inframachine.observed.v1.dlq
  capi.resource.changed.v1:
    address: capi.resource.changed.v1
    title: "Objects of kinds that have no topic of their own: only their identity and digest, never their contents"
    description: "State: a record is the whole state of one object, the latest revision wins; a null value means that the object is deleted."
    messages:
      ResourceChanged:
        $ref: "#/components/messages/ResourceChanged"
    bindings:
      kafka:
        topic: capi.resource.changed.v1
        topicConfiguration:
          cleanup.policy:
            - compact
          delete.retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.resource.changed.v1.dlq
  capi.machine.commands.v1:
    address: capi.machine.commands.v1
    title: Requests to machine-svc for Machines
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      CreateMachine:
        $ref: "#/components/messages/CreateMachine"
      DeleteMachine:
        $ref: "#/components/messages/DeleteMachine"
      AnnotateMachine:
        $ref: "#/components/messages/AnnotateMachine"
    bindings:
      kafka:
        topic: capi.machine.commands.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.machine.commands.v1.dlq
  capi.bootstrap.commands.v1:
    address: capi.bootstrap.commands.v1
    title: Requests to controlplane-svc for bootstrap configurations
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      PrepareBootstrap:
        $ref: "#/components/messages/PrepareBootstrap"
      DiscardBootstrap:
        $ref: "#/components/messages/DiscardBootstrap"
    bindings:
      kafka:
        topic: capi.bootstrap.commands.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.bootstrap.commands.v1.dlq
  capi.provisioning.aws.commands.v1:
    address: capi.provisioning.aws.commands.v1
    title: "Requests to the provider aws for instances, and for its own kinds of bootstrap configuration"
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      ProvisionMachine:
        $ref: "#/components/messages/ProvisionMachine"
      DeprovisionMachine:
        $ref: "#/components/messages/DeprovisionMachine"
      PrepareBootstrap:
        $ref: "#/components/messages/PrepareBootstrap"
      DiscardBootstrap:
        $ref: "#/components/messages/DiscardBootstrap"
    bindings:
      kafka:
        topic: capi.provisioning.aws.commands.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.provisioning.aws.commands.v1.dlq
  capi.provisioning.vsphere.commands.v1:
    address: capi.provisioning.vsphere.commands.v1
    title: "Requests to the provider vsphere for instances, and for its own kinds of bootstrap configuration"
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      ProvisionMachine:
        $ref: "#/components/messages/ProvisionMachine"
      DeprovisionMachine:
        $ref: "#/components/messages/DeprovisionMachine"
      PrepareBootstrap:
        $ref: "#/components/messages/PrepareBootstrap"
      DiscardBootstrap:
        $ref: "#/components/messages/DiscardBootstrap"
    bindings:
      kafka:
        topic: capi.provisioning.vsphere.commands.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.provisioning.vsphere.commands.v1.dlq
  capi.provisioning.azure.commands.v1:
    address: capi.provisioning.azure.commands.v1
    title: "Requests to the provider azure for instances, and for its own kinds of bootstrap configuration"
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      ProvisionMachine:
        $ref: "#/components/messages/ProvisionMachine"
      DeprovisionMachine:
        $ref: "#/components/messages/DeprovisionMachine"
      PrepareBootstrap:
        $ref: "#/components/messages/PrepareBootstrap"
      DiscardBootstrap:
        $ref: "#/components/messages/DiscardBootstrap"
    bindings:
      kafka:
        topic: capi.provisioning.azure.commands.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.provisioning.azure.commands.v1.dlq
  capi.provisioning.maas.commands.v1:
    address: capi.provisioning.maas.commands.v1
    title: "Requests to the provider maas for instances, and for its own kinds of bootstrap configuration"
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      ProvisionMachine:
        $ref: "#/components/messages/ProvisionMachine"
      DeprovisionMachine:
        $ref: "#/components/messages/DeprovisionMachine"
      PrepareBootstrap:
        $ref: "#/components/messages/PrepareBootstrap"
      DiscardBootstrap:
        $ref: "#/components/messages/DiscardBootstrap"
    bindings:
      kafka:
        topic: capi.provisioning.maas.commands.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.provisioning.maas.commands.v1.dlq
  capi.manifests.v1:
    address: capi.manifests.v1
    title: "Manifests to apply or delete, from all permitted clients"
    description: "Log: events or submissions, kept for a week."
    messages:
      ManifestSubmitted:
        $ref: "#/components/messages/ManifestSubmitted"
      ManifestText:
        $ref: "#/components/messages/ManifestText"
    bindings:
      kafka:
        topic: capi.manifests.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
          max.message.bytes: 3145728
        bindingVersion: 0.5.0
    x-dead-letters: capi.manifests.v1.dlq
  capi.manifests.results.v1:
    address: capi.manifests.results.v1
    title: "Result of each submitted object, with the reason if it was rejected"
    description: "Log: events or submissions, kept for a week."
    messages:
      ManifestResult:
        $ref: "#/components/messages/ManifestResult"
    bindings:
      kafka:
        topic: capi.manifests.results.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.manifests.results.v1.dlq
  capi.audit.v1:
    address: capi.audit.v1
    title: Who changed what
    description: "Log: events or submissions, kept for a week."
    messages:
      Audited:
        $ref: "#/components/messages/Audited"
    bindings:
      kafka:
        topic: capi.audit.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.audit.v1.dlq
  capi.history.v1:
    address: capi.history.v1
    title: "Every change of a cluster's objects, without values that could hold a secret"
    description: "Log: events or submissions, kept for a week."
    messages:
      ObjectChanged:
        $ref: "#/components/messages/ObjectChanged"
    bindings:
      kafka:
        topic: capi.history.v1
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: capi.history.v1.dlq
  capi.provisioning.commands.v1:
    address: "capi.provisioning.{provider}.commands.v1"
    title: "Requests to the provider {provider} for instances, and for its own kinds of bootstrap configuration"
    description: "Commands: each record requests an action from the service that owns the kind. The action runs once per id."
    messages:
      ProvisionMachine:
        $ref: "#/components/messages/ProvisionMachine"
      DeprovisionMachine:
        $ref: "#/components/messages/DeprovisionMachine"
      PrepareBootstrap:
        $ref: "#/components/messages/PrepareBootstrap"
      DiscardBootstrap:
        $ref: "#/components/messages/DiscardBootstrap"
    bindings:
      kafka:
        topicConfiguration:
          cleanup.policy:
            - delete
          retention.ms: 604800000
        bindingVersion: 0.5.0
    x-dead-letters: "capi.provisioning.{provider}.commands.v1.dlq"
    parameters:
      provider:
        description: The name of any provider that is not listed above; docker is one.
  capi.schemas.v1:
    address: capi.schemas.v1
    title: The schemas of all writers
    description: A writer publishes its schemas here before its first record. The gateway adds those of earlier releases. Only partition 0 is used.
    messages:
      Schema:
        contentType: application/json
        bindings:
          kafka:
            key:
              type: string
              description: "The schema's fingerprint as 16 hexadecimal digits, big endian: bytes 2 to 9 of a value in reverse order"
            bindingVersion: 0.5.0
        payload:
          type: object
          description: An Avro schema
    bindings:
      kafka:
        topic: capi.schemas.v1
        partitions: 1
        topicConfiguration:
          cleanup.policy:
            - compact
        bindingVersion: 0.5.0
operations:
  send.capi.cluster.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.cluster.desired.v1"
  send.capi.cluster.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.cluster.observed.v1"
  send.capi.workload.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.workload.observed.v1"
  send.capi.node.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.node.observed.v1"
  send.capi.machine.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machine.desired.v1"
  send.capi.machine.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machine.observed.v1"
  send.capi.machineset.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machineset.desired.v1"
  send.capi.machineset.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machineset.observed.v1"
  send.capi.machinedeployment.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machinedeployment.desired.v1"
  send.capi.machinedeployment.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machinedeployment.observed.v1"
  send.capi.machinepool.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machinepool.desired.v1"
  send.capi.machinepool.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machinepool.observed.v1"
  send.capi.poolinstances.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.poolinstances.desired.v1"
  send.capi.poolinstances.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.poolinstances.observed.v1"
  send.capi.workers.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.workers.observed.v1"
  send.capi.controlplane.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.controlplane.desired.v1"
  send.capi.controlplane.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.controlplane.observed.v1"
  send.capi.controlplanemachines.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.controlplanemachines.observed.v1"
  send.capi.bootstrap.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.bootstrap.desired.v1"
  send.capi.bootstrap.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.bootstrap.observed.v1"
  send.capi.infracluster.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.infracluster.desired.v1"
  send.capi.infracluster.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.infracluster.observed.v1"
  send.capi.inframachine.desired.v1:
    action: send
    channel:
      $ref: "#/channels/capi.inframachine.desired.v1"
  send.capi.inframachine.observed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.inframachine.observed.v1"
  send.capi.resource.changed.v1:
    action: send
    channel:
      $ref: "#/channels/capi.resource.changed.v1"
  send.capi.machine.commands.v1:
    action: send
    channel:
      $ref: "#/channels/capi.machine.commands.v1"
  send.capi.bootstrap.commands.v1:
    action: send
    channel:
      $ref: "#/channels/capi.bootstrap.commands.v1"
  send.capi.provisioning.aws.commands.v1:
    action: send
    channel:
      $ref: "#/channels/capi.provisioning.aws.commands.v1"
  send.capi.provisioning.vsphere.commands.v1:
    action: send
    channel:
      $ref: "#/channels/capi.provisioning.vsphere.commands.v1"
  send.capi.provisioning.azure.commands.v1:
    action: send
    channel:
      $ref: "#/channels/capi.provisioning.azure.commands.v1"
  send.capi.provisioning.maas.commands.v1:
    action: send
    channel:
      $ref: "#/channels/capi.provisioning.maas.commands.v1"
  receive.capi.manifests.v1:
    action: receive
    channel:
      $ref: "#/channels/capi.manifests.v1"
  send.capi.manifests.results.v1:
    action: send
    channel:
      $ref: "#/channels/capi.manifests.results.v1"
  send.capi.audit.v1:
    action: send
    channel:
      $ref: "#/channels/capi.audit.v1"
  send.capi.history.v1:
    action: send
    channel:
      $ref: "#/channels/capi.history.v1"
components:
  messages:
    ClusterDesired:
      name: io.clusterapi.events.ClusterDesired
      title: ClusterDesired
      summary: Desired state of a Cluster. Topic capi.cluster.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ClusterDesired
          namespace: io.clusterapi.events
          doc: Desired state of a Cluster. Topic capi.cluster.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: paused
              type: boolean
              doc: "While true, no service changes the cluster."
              default: false
            - name: controlPlaneEndpoint
              type:
                - "null"
                - type: record
                  name: Endpoint
                  doc: Address of an API server.
                  fields:
                    - name: host
                      type: string
                      doc: DNS name or IP address.
                    - name: port
                      type: int
                      doc: TCP port.
              doc: Endpoint from the user or from the infrastructure.
              default: null
            - name: apiServerPort
              type:
                - "null"
                - int
              doc: Port of the API servers; null means 6443.
              default: null
            - name: podCidrs
              type:
                type: array
                items: string
              doc: Pod CIDR blocks.
              default: []
            - name: serviceCidrs
              type:
                type: array
                items: string
              doc: Service CIDR blocks.
              default: []
            - name: serviceDomain
              type: string
              doc: DNS domain of services; empty means cluster.local.
              default: ""
            - name: controlPlaneRef
              type:
                - "null"
                - type: record
                  name: Reference
                  doc: A typed reference inside one namespace.
                  fields:
                    - name: apiGroup
                      type: string
                      doc: "API group, empty for the core group."
                    - name: kind
                      type: string
                      doc: Kind referred to.
                    - name: name
                      type: string
                      doc: Name referred to.
              doc: The control plane object.
              default: null
            - name: infrastructureRef
              type:
                - "null"
                - Reference
              doc: The infrastructure object.
              default: null
            - name: topologyVersion
              type: string
              doc: spec.topology.version; empty for a Cluster without a class.
              default: ""
    ClusterObserved:
      name: io.clusterapi.events.ClusterObserved
      title: ClusterObserved
      summary: Observed state of a Cluster. Topic capi.cluster.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ClusterObserved
          namespace: io.clusterapi.events
          doc: Observed state of a Cluster. Topic capi.cluster.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: phase
              type: string
              doc: "Pending, Provisioning, Provisioned, Deleting."
              default: ""
            - name: infrastructureProvisioned
              type: boolean
              doc: The infrastructure has been provisioned; stays true.
              default: false
            - name: controlPlaneInitialized
              type: boolean
              doc: The control plane has accepted its first request; stays true.
              default: false
            - name: controlPlaneEndpoint
              type:
                - "null"
                - type: record
                  name: Endpoint
                  doc: Address of an API server.
                  fields:
                    - name: host
                      type: string
                      doc: DNS name or IP address.
                    - name: port
                      type: int
                      doc: TCP port.
              doc: The current endpoint.
              default: null
            - name: failureDomains
              type:
                type: array
                items:
                  type: record
                  name: FailureDomain
                  doc: A part of the infrastructure that can fail separately.
                  fields:
                    - name: name
                      type: string
                      doc: "Name, for example an availability zone."
                    - name: controlPlane
                      type: boolean
                      doc: Whether it may run control-plane machines.
                      default: false
                    - name: attributes
                      type:
                        type: map
                        values: string
                      doc: Further attributes from the provider.
                      default: {}
              doc: Failure domains for machines.
              default: []
            - name: deletionStage
              type:
                type: enum
                name: DeletionStage
                doc: Stage of a Cluster's deletion. Each service deletes only objects of the current stage.
                symbols:
                  - NONE
                  - WORKERS
                  - CONTROL_PLANE
                  - INFRASTRUCTURE
                  - DONE
                default: NONE
              doc: Stage of deletion.
              default: NONE
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
            - name: controlPlaneUpgradePlan
              type:
                type: array
                items: string
              doc: "The versions that a topology's control plane still goes through, in order."
              default: []
            - name: version
              type: string
              doc: Lowest Kubernetes version of the control plane; empty until it has started.
              default: ""
            - name: milestones
              type:
                type: array
                items:
                  type: record
                  name: Milestone
                  doc: A turning point in a cluster's life.
                  fields:
                    - name: reason
                      type: string
                      doc: "ClusterAvailable, ClusterUnavailable, UpgradeStarted, ControlPlaneUpgraded, UpgradeCompleted, UpgradeAbandoned, ControlPlaneLost, ControlPlaneRecovered or DeletionStarted. Skip unknown codes."
                    - name: at
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When cluster-svc saw it. Each milestone of a Cluster is later than the one before.
                    - name: fromVersion
                      type: string
                      doc: Kubernetes version before an upgrade; empty for other milestones.
                      default: ""
                    - name: toVersion
                      type: string
                      doc: Kubernetes version that the upgrade leads to; empty for other milestones.
                      default: ""
              doc: "The latest milestone of each reason, the oldest first. Later records repeat them."
              default: []
    WorkloadObserved:
      name: io.clusterapi.events.WorkloadObserved
      title: WorkloadObserved
      summary: Connection to a workload cluster. Topic capi.workload.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: WorkloadObserved
          namespace: io.clusterapi.events
          doc: Connection to a workload cluster. Topic capi.workload.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity of the Cluster.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: connected
              type: boolean
              doc: The API server answers and accepts the admin credentials.
              default: false
            - name: message
              type: string
              doc: Why there is no connection; empty when connected.
              default: ""
            - name: lastProbeSuccess
              type:
                - "null"
                - type: long
                  logicalType: timestamp-millis
              doc: Last time a probe succeeded; null if never.
              default: null
            - name: kubeadmConfigPresent
              type: boolean
              doc: "kubeadm finished its first init: ConfigMap kube-system/kubeadm-config exists."
              default: false
            - name: serverVersion
              type: string
              doc: Version the API server reports; empty if never reached.
              default: ""
            - name: etcdInDoubt
              type: boolean
              doc: "Nothing shows that etcd takes writes: the Lease of kube-controller-manager is not renewed, or cannot be read."
              default: false
            - name: certificateExpired
              type: boolean
              doc: The connection fails because the server's certificate has expired; always false from releases up to 0.7.
              default: false
    NodeObserved:
      name: io.clusterapi.events.NodeObserved
      title: NodeObserved
      summary: One node of a workload cluster. Topic capi.node.observed.v1; a tombstone when the Node is gone.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: NodeObserved
          namespace: io.clusterapi.events
          doc: One node of a workload cluster. Topic capi.node.observed.v1; a tombstone when the Node is gone.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: meta.cluster is the Cluster; name and uid are the Node's; resourceVersion is cluster-svc's revision.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: providerId
              type: string
              doc: spec.providerID; empty until it is set.
              default: ""
            - name: ready
              type:
                type: enum
                name: ConditionStatus
                doc: Three-valued truth of a condition.
                symbols:
                  - "TRUE"
                  - "FALSE"
                  - UNKNOWN
                default: UNKNOWN
              doc: Ready condition of the node.
              default: UNKNOWN
            - name: readyReason
              type: string
              doc: Reason of the Ready condition.
              default: ""
            - name: readyMessage
              type: string
              doc: Message of the Ready condition.
              default: ""
            - name: conditions
              type:
                type: map
                values: string
              doc: "Further conditions by type (MemoryPressure, ...)."
              default: {}
            - name: conditionsSince
              type:
                type: map
                values:
                  type: long
                  logicalType: timestamp-millis
              doc: "When the status of each condition last changed, Ready included, as the Node reports it."
              default: {}
            - name: addresses
              type:
                type: array
                items:
                  type: record
                  name: Address
                  doc: "One address of a machine, as in MachineAddress."
                  fields:
                    - name: type
                      type: string
                      doc: "Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS."
                    - name: address
                      type: string
                      doc: The address itself.
              doc: Addresses.
              default: []
            - name: nodeInfo
              type:
                type: map
                values: string
              doc: "nodeInfo as reported: kubeletVersion, osImage, architecture, ..."
              default: {}
            - name: taints
              type:
                type: array
                items: string
              doc: Taints as key=value:effect.
              default: []
            - name: unschedulable
              type: boolean
              doc: Cordoned.
              default: false
            - name: components
              type:
                type: array
                items:
                  type: record
                  name: ComponentHealth
                  doc: Health of one control-plane static pod or etcd member on a node.
                  fields:
                    - name: component
                      type: string
                      doc: "kube-apiserver, kube-controller-manager, kube-scheduler or etcd."
                    - name: status
                      type: ConditionStatus
                      doc: Whether the pod is ready.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: "DoesNotExist, Provisioning, Running, Failed, InspectionFailed."
                    - name: message
                      type: string
                      doc: For people.
                      default: ""
              doc: Static pods of the control plane on this node; empty for workers.
              default: []
            - name: managedAnnotations
              type:
                - "null"
                - type: map
                  values: string
              doc: Annotations of the domain cluster.x-k8s.io and its subdomains; null from releases before 0.4.
              default: null
            - name: conditionReasons
              type:
                - "null"
                - type: map
                  values: string
              doc: "The reason of each condition that has one, Ready included; null from releases before 0.8."
              default: null
    MachineDesired:
      name: io.clusterapi.events.MachineDesired
      title: MachineDesired
      summary: Desired state of a Machine. Topic capi.machine.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachineDesired
          namespace: io.clusterapi.events
          doc: Desired state of a Machine. Topic capi.machine.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: controlPlane
              type: boolean
              doc: Whether it has the control-plane label.
              default: false
            - name: version
              type: string
              doc: "Kubernetes version, with v; empty if none."
              default: ""
            - name: failureDomain
              type: string
              doc: Requested failure domain; empty lets the provider choose.
              default: ""
            - name: bootstrapRef
              type:
                - "null"
                - type: record
                  name: Reference
                  doc: A typed reference inside one namespace.
                  fields:
                    - name: apiGroup
                      type: string
                      doc: "API group, empty for the core group."
                    - name: kind
                      type: string
                      doc: Kind referred to.
                    - name: name
                      type: string
                      doc: Name referred to.
              doc: Bootstrap configuration object.
              default: null
            - name: bootstrapTemplate
              type:
                - "null"
                - Reference
              doc: Template from which the bootstrap configuration is cloned; null if it has none.
              default: null
            - name: dataSecretName
              type: string
              doc: Secret with bootstrap data; empty until known.
              default: ""
            - name: infrastructureRef
              type:
                - "null"
                - Reference
              doc: Infrastructure machine object.
              default: null
            - name: providerId
              type: string
              doc: providerID once known.
              default: ""
    MachineObserved:
      name: io.clusterapi.events.MachineObserved
      title: MachineObserved
      summary: Observed state of a Machine. Topic capi.machine.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachineObserved
          namespace: io.clusterapi.events
          doc: Observed state of a Machine. Topic capi.machine.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: controlPlane
              type: boolean
              doc: Whether it has the control-plane label.
              default: false
            - name: phase
              type: string
              doc: "Pending, Provisioning, Provisioned, Running, Deleting."
              default: ""
            - name: nodeName
              type: string
              doc: Name of its Node; empty until joined.
              default: ""
            - name: bootstrapDataCreated
              type: boolean
              doc: Bootstrap data exists; stays true.
              default: false
            - name: infrastructureProvisioned
              type: boolean
              doc: The host exists; stays true.
              default: false
            - name: addresses
              type:
                type: array
                items:
                  type: record
                  name: Address
                  doc: "One address of a machine, as in MachineAddress."
                  fields:
                    - name: type
                      type: string
                      doc: "Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS."
                    - name: address
                      type: string
                      doc: The address itself.
              doc: Addresses of the host.
              default: []
            - name: failureDomain
              type: string
              doc: Failure domain of the host.
              default: ""
            - name: version
              type: string
              doc: "Kubernetes version from its kubelet, or the declared one."
              default: ""
            - name: waitingForPreTerminateHook
              type: boolean
              doc: Whether its deletion waits for the pre-terminate hooks and has completed all earlier steps.
              default: false
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
    MachineSetDesired:
      name: io.clusterapi.events.MachineSetDesired
      title: MachineSetDesired
      summary: Desired state of a MachineSet. Topic capi.machineset.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachineSetDesired
          namespace: io.clusterapi.events
          doc: Desired state of a MachineSet. Topic capi.machineset.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: replicas
              type: int
              doc: Desired number of Machines.
            - name: version
              type: string
              doc: Kubernetes version of its template.
              default: ""
    MachineSetObserved:
      name: io.clusterapi.events.MachineSetObserved
      title: MachineSetObserved
      summary: Observed state of a MachineSet. Topic capi.machineset.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachineSetObserved
          namespace: io.clusterapi.events
          doc: Observed state of a MachineSet. Topic capi.machineset.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: counts
              type:
                type: record
                name: ReplicaCounts
                doc: Counts of a set of machines.
                fields:
                  - name: desired
                    type: int
                    doc: Desired number.
                    default: 0
                  - name: replicas
                    type: int
                    doc: Existing machines.
                    default: 0
                  - name: ready
                    type: int
                    doc: Machines that are ready.
                    default: 0
                  - name: available
                    type: int
                    doc: Machines that have been ready for minReadySeconds.
                    default: 0
                  - name: upToDate
                    type: int
                    doc: Machines that match the current template.
                    default: 0
              doc: Counts.
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
    MachineDeploymentDesired:
      name: io.clusterapi.events.MachineDeploymentDesired
      title: MachineDeploymentDesired
      summary: Desired state of a MachineDeployment. Topic capi.machinedeployment.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachineDeploymentDesired
          namespace: io.clusterapi.events
          doc: Desired state of a MachineDeployment. Topic capi.machinedeployment.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: replicas
              type: int
              doc: Desired number of Machines.
            - name: version
              type: string
              doc: Kubernetes version of its template.
              default: ""
            - name: paused
              type: boolean
              doc: "While true, rollouts are paused."
              default: false
            - name: infrastructureRef
              type:
                - "null"
                - type: record
                  name: Reference
                  doc: A typed reference inside one namespace.
                  fields:
                    - name: apiGroup
                      type: string
                      doc: "API group, empty for the core group."
                    - name: kind
                      type: string
                      doc: Kind referred to.
                    - name: name
                      type: string
                      doc: Name referred to.
              doc: Infrastructure template of its Machines; null in states that releases up to 0.5 published.
              default: null
    MachineDeploymentObserved:
      name: io.clusterapi.events.MachineDeploymentObserved
      title: MachineDeploymentObserved
      summary: Observed state of a MachineDeployment. Topic capi.machinedeployment.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachineDeploymentObserved
          namespace: io.clusterapi.events
          doc: Observed state of a MachineDeployment. Topic capi.machinedeployment.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: phase
              type: string
              doc: "ScalingUp, ScalingDown, Running, Unknown."
              default: ""
            - name: counts
              type:
                type: record
                name: ReplicaCounts
                doc: Counts of a set of machines.
                fields:
                  - name: desired
                    type: int
                    doc: Desired number.
                    default: 0
                  - name: replicas
                    type: int
                    doc: Existing machines.
                    default: 0
                  - name: ready
                    type: int
                    doc: Machines that are ready.
                    default: 0
                  - name: available
                    type: int
                    doc: Machines that have been ready for minReadySeconds.
                    default: 0
                  - name: upToDate
                    type: int
                    doc: Machines that match the current template.
                    default: 0
              doc: Counts.
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
    MachinePoolDesired:
      name: io.clusterapi.events.MachinePoolDesired
      title: MachinePoolDesired
      summary: Desired state of a MachinePool. Topic capi.machinepool.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachinePoolDesired
          namespace: io.clusterapi.events
          doc: Desired state of a MachinePool. Topic capi.machinepool.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: replicas
              type: int
              doc: Desired number of Machines.
            - name: version
              type: string
              doc: Kubernetes version of its template.
              default: ""
    MachinePoolObserved:
      name: io.clusterapi.events.MachinePoolObserved
      title: MachinePoolObserved
      summary: Observed state of a MachinePool. Topic capi.machinepool.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: MachinePoolObserved
          namespace: io.clusterapi.events
          doc: Observed state of a MachinePool. Topic capi.machinepool.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: phase
              type: string
              doc: "Pending, Provisioning, ScalingUp, ScalingDown, Running, Deleting."
              default: ""
            - name: counts
              type:
                type: record
                name: ReplicaCounts
                doc: Counts of a set of machines.
                fields:
                  - name: desired
                    type: int
                    doc: Desired number.
                    default: 0
                  - name: replicas
                    type: int
                    doc: Existing machines.
                    default: 0
                  - name: ready
                    type: int
                    doc: Machines that are ready.
                    default: 0
                  - name: available
                    type: int
                    doc: Machines that have been ready for minReadySeconds.
                    default: 0
                  - name: upToDate
                    type: int
                    doc: Machines that match the current template.
                    default: 0
              doc: Counts.
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
    PoolInstancesDesired:
      name: io.clusterapi.events.PoolInstancesDesired
      title: PoolInstancesDesired
      summary: "The instances that machine-svc requests for a MachinePool, from its provider and from controlplane-svc. Topic capi.poolinstances.desired.v1."
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: PoolInstancesDesired
          namespace: io.clusterapi.events
          doc: "The instances that machine-svc requests for a MachinePool, from its provider and from controlplane-svc. Topic capi.poolinstances.desired.v1."
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity of the MachinePool.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: infrastructureRef
              type:
                type: record
                name: Reference
                doc: A typed reference inside one namespace.
                fields:
                  - name: apiGroup
                    type: string
                    doc: "API group, empty for the core group."
                  - name: kind
                    type: string
                    doc: Kind referred to.
                  - name: name
                    type: string
                    doc: Name referred to.
              doc: The infrastructure pool.
            - name: bootstrapRef
              type:
                - "null"
                - Reference
              doc: The bootstrap configuration; null if the pool has none.
              default: null
            - name: version
              type: string
              doc: Kubernetes version for which the bootstrap data is to be rendered; empty if none.
              default: ""
            - name: launch
              type:
                - "null"
                - type: record
                  name: PoolLaunch
                  doc: The inputs of a pool's new instances.
                  fields:
                    - name: version
                      type: string
                      doc: "Kubernetes version, with v; empty if none."
                      default: ""
                    - name: dataSecretName
                      type: string
                      doc: Secret with the bootstrap data; empty if the cloud bootstraps the instances itself. Each new join token has a new Secret.
                      default: ""
                    - name: bootstrapRevision
                      type: string
                      doc: Changes when the bootstrap data changes in more than its join token. Instances of another revision are outdated.
                      default: ""
              doc: "Inputs of new instances. While it is null, the provider creates nothing."
              default: null
            - name: capacity
              type: int
              doc: "The size of the group, with the surge of a rollout. A smaller size ends no instance."
              default: 0
            - name: autoscaled
              type: boolean
              doc: Whether an autoscaler sets the size in the cloud. Then capacity is only the size of a new group.
              default: false
            - name: failureDomains
              type:
                type: array
                items: string
              doc: Failure domains for the instances; empty lets the provider choose.
              default: []
            - name: released
              type:
                type: array
                items: string
              doc: "The providerIDs of the drained instances, which the provider must end."
              default: []
            - name: discarded
              type: boolean
              doc: Whether the infrastructure pool and the bootstrap configuration are to be deleted.
              default: false
    PoolInstancesObserved:
      name: io.clusterapi.events.PoolInstancesObserved
      title: PoolInstancesObserved
      summary: The instances of an infrastructure pool. Topic capi.poolinstances.observed.v1; a tombstone when the pool is gone.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: PoolInstancesObserved
          namespace: io.clusterapi.events
          doc: The instances of an infrastructure pool. Topic capi.poolinstances.observed.v1; a tombstone when the pool is gone.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity of the infrastructure pool. Its owner is the MachinePool.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: capacity
              type:
                - "null"
                - int
              doc: The size of the group in the cloud; null while the provider knows no group. Then instances says nothing.
              default: null
            - name: instances
              type:
                type: array
                items:
                  type: record
                  name: PoolInstance
                  doc: One instance of a pool.
                  fields:
                    - name: providerId
                      type: string
                      doc: The providerID of its Node.
                    - name: version
                      type: string
                      doc: Kubernetes version that it was started for; empty if unknown.
                      default: ""
                    - name: failureDomain
                      type: string
                      doc: Its failure domain; empty if unknown.
                      default: ""
                    - name: addresses
                      type:
                        type: array
                        items:
                          type: record
                          name: Address
                          doc: "One address of a machine, as in MachineAddress."
                          fields:
                            - name: type
                              type: string
                              doc: "Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS."
                            - name: address
                              type: string
                              doc: The address itself.
                      doc: Addresses.
                      default: []
                    - name: state
                      type: string
                      doc: State as the cloud names it.
                      default: ""
                    - name: running
                      type: boolean
                      doc: Whether it runs.
                      default: false
                    - name: terminating
                      type: boolean
                      doc: Whether the cloud is ending it.
                      default: false
                    - name: outdated
                      type: boolean
                      doc: Whether new instances get another configuration than it has.
                      default: false
              doc: "All instances, by providerID."
              default: []
            - name: minSize
              type: int
              doc: The fewest replicas that the infrastructure pool allows.
              default: 0
            - name: maxSize
              type: int
              doc: The most replicas that the infrastructure pool allows.
              default: 1000
            - name: maxSurge
              type: int
              doc: "How many instances a rollout may add. With maxUnavailable 0 too, outdated instances stay."
              default: 1
            - name: maxUnavailable
              type: int
              doc: How many of the replicas a rollout may make unavailable.
              default: 0
            - name: cloudReplaces
              type: boolean
              doc: Whether the cloud drains and ends surplus and outdated instances itself.
              default: false
            - name: ready
              type:
                type: record
                name: ReportedCondition
                doc: A condition as somebody else reports it; the owner of the object knows when it changed.
                fields:
                  - name: type
                    type: string
                    doc: "CamelCase type, unique per object."
                  - name: status
                    type:
                      type: enum
                      name: ConditionStatus
                      doc: Three-valued truth of a condition.
                      symbols:
                        - "TRUE"
                        - "FALSE"
                        - UNKNOWN
                      default: UNKNOWN
                    doc: Its truth.
                    default: UNKNOWN
                  - name: reason
                    type: string
                    doc: CamelCase reason.
                  - name: message
                    type: string
                    doc: For people; may be empty.
                    default: ""
              doc: "Whether the group is as declared, as the condition Ready."
    WorkersObserved:
      name: io.clusterapi.events.WorkersObserved
      title: WorkersObserved
      summary: |-
        A summary of one Cluster's machines for cluster-svc and controlplane-svc. Its size does not grow with the cluster.
        Topic capi.workers.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: WorkersObserved
          namespace: io.clusterapi.events
          doc: |-
            A summary of one Cluster's machines for cluster-svc and controlplane-svc. Its size does not grow with the cluster.
            Topic capi.workers.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: meta.name is the Cluster's; resourceVersion is machine-svc's revision.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: seenStage
              type:
                type: enum
                name: DeletionStage
                doc: Stage of a Cluster's deletion. Each service deletes only objects of the current stage.
                symbols:
                  - NONE
                  - WORKERS
                  - CONTROL_PLANE
                  - INFRASTRUCTURE
                  - DONE
                default: NONE
              doc: "Stage of the Cluster's deletion when this was computed, so that readers can ignore outdated answers."
              default: NONE
            - name: workers
              type:
                type: record
                name: ReplicaCounts
                doc: Counts of a set of machines.
                fields:
                  - name: desired
                    type: int
                    doc: Desired number.
                    default: 0
                  - name: replicas
                    type: int
                    doc: Existing machines.
                    default: 0
                  - name: ready
                    type: int
                    doc: Machines that are ready.
                    default: 0
                  - name: available
                    type: int
                    doc: Machines that have been ready for minReadySeconds.
                    default: 0
                  - name: upToDate
                    type: int
                    doc: Machines that match the current template.
                    default: 0
              doc: "Counts over MachineDeployments, stand-alone MachineSets and Machines."
            - name: remainingWorkers
              type:
                type: array
                items: string
              doc: "MachineDeployments, MachineSets and worker Machines that still exist, as Kind/name, at most 100."
              default: []
            - name: remainingWorkerCount
              type: int
              doc: Total number of those objects.
              default: 0
            - name: remainingControlPlane
              type:
                type: array
                items: string
              doc: "Control-plane Machines that still exist, as Machine/name."
              default: []
            - name: controlPlaneMachineHasNode
              type: boolean
              doc: A control-plane Machine has a Node.
              default: false
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: "Aggregates: WorkersAvailable, WorkerMachinesReady, ControlPlaneMachinesReady, WorkerMachinesUpToDate, RollingOut, ScalingUp, ScalingDown, ..."
              default: []
            - name: versions
              type:
                type: map
                values: int
              doc: Number of workers by Kubernetes version.
              default: {}
    ControlPlaneDesired:
      name: io.clusterapi.events.ControlPlaneDesired
      title: ControlPlaneDesired
      summary: Desired state of a control plane. Topic capi.controlplane.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ControlPlaneDesired
          namespace: io.clusterapi.events
          doc: Desired state of a control plane. Topic capi.controlplane.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: replicas
              type: int
              doc: Desired number of Machines.
            - name: version
              type: string
              doc: Kubernetes version.
            - name: machineTemplate
              type:
                - "null"
                - type: record
                  name: MachineTemplate
                  doc: Fields of Machines that change without a replacement.
                  fields:
                    - name: labels
                      type:
                        type: map
                        values: string
                      doc: "Labels, without those that identify the Machine's owner."
                      default: {}
                    - name: annotations
                      type:
                        type: map
                        values: string
                      doc: Annotations.
                      default: {}
                    - name: deletionTimeouts
                      type:
                        type: map
                        values: int
                      doc: spec.deletion of the Machines as in CreateMachine.
                      default: {}
                    - name: readinessGates
                      type:
                        type: array
                        items: string
                      doc: Readiness gates as in CreateMachine.
                      default: []
                    - name: negativeReadinessGates
                      type:
                        type: array
                        items: string
                      doc: Those of the readiness gates whose condition must be False.
                      default: []
                    - name: taints
                      type:
                        - "null"
                        - type: array
                          items:
                            type: record
                            name: MachineTaint
                            doc: A taint that the Node of a Machine gets.
                            fields:
                              - name: key
                                type: string
                                doc: Key.
                              - name: value
                                type: string
                                doc: Value; may be empty.
                                default: ""
                              - name: effect
                                type: string
                                doc: "NoSchedule, PreferNoSchedule or NoExecute."
                              - name: propagation
                                type: string
                                doc: "Always, or OnInitialization: set once, so that users can remove it."
                      doc: Taints of the Nodes; null from older senders.
                      default: null
              doc: Fields that its Machines take over without a replacement; null from older senders.
              default: null
            - name: bindPort
              type:
                - "null"
                - int
              doc: Port at which the API servers listen on their machines; null if the sender does not know it.
              default: null
    ControlPlaneObserved:
      name: io.clusterapi.events.ControlPlaneObserved
      title: ControlPlaneObserved
      summary: Observed state of a control plane. Topic capi.controlplane.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ControlPlaneObserved
          namespace: io.clusterapi.events
          doc: Observed state of a control plane. Topic capi.controlplane.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: initialized
              type: boolean
              doc: The first member has been initialized; stays true.
              default: false
            - name: kubeconfigSecret
              type: string
              doc: Secret with the admin kubeconfig; empty until it exists.
              default: ""
            - name: counts
              type:
                type: record
                name: ReplicaCounts
                doc: Counts of a set of machines.
                fields:
                  - name: desired
                    type: int
                    doc: Desired number.
                    default: 0
                  - name: replicas
                    type: int
                    doc: Existing machines.
                    default: 0
                  - name: ready
                    type: int
                    doc: Machines that are ready.
                    default: 0
                  - name: available
                    type: int
                    doc: Machines that have been ready for minReadySeconds.
                    default: 0
                  - name: upToDate
                    type: int
                    doc: Machines that match the current template.
                    default: 0
              doc: Counts.
            - name: version
              type: string
              doc: Lowest version running; empty until known.
              default: ""
            - name: controlPlaneEndpoint
              type:
                - "null"
                - type: record
                  name: Endpoint
                  doc: Address of an API server.
                  fields:
                    - name: host
                      type: string
                      doc: DNS name or IP address.
                    - name: port
                      type: int
                      doc: TCP port.
              doc: "Endpoint, if the control plane provides one."
              default: null
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
            - name: lost
              type: boolean
              doc: The instances of all its Machines are gone; always false from releases up to 0.7.
              default: false
    ControlPlaneMachinesObserved:
      name: io.clusterapi.events.ControlPlaneMachinesObserved
      title: ControlPlaneMachinesObserved
      summary: What a control plane knows of its Machines; machine-svc shows it there. Topic capi.controlplanemachines.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ControlPlaneMachinesObserved
          namespace: io.clusterapi.events
          doc: What a control plane knows of its Machines; machine-svc shows it there. Topic capi.controlplanemachines.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity of the control plane.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Why this state came about.
              default: []
            - name: machines
              type:
                type: array
                items:
                  type: record
                  name: MachineReport
                  doc: What a control plane knows of one of its Machines.
                  fields:
                    - name: name
                      type: string
                      doc: Name of the Machine.
                    - name: uid
                      type: string
                      doc: "UID of the Machine, so that a successor of the same name is safe."
                    - name: conditions
                      type:
                        type: array
                        items:
                          type: record
                          name: ReportedCondition
                          doc: A condition as somebody else reports it; the owner of the object knows when it changed.
                          fields:
                            - name: type
                              type: string
                              doc: "CamelCase type, unique per object."
                            - name: status
                              type:
                                type: enum
                                name: ConditionStatus
                                doc: Three-valued truth of a condition.
                                symbols:
                                  - "TRUE"
                                  - "FALSE"
                                  - UNKNOWN
                                default: UNKNOWN
                              doc: Its truth.
                              default: UNKNOWN
                            - name: reason
                              type: string
                              doc: CamelCase reason.
                            - name: message
                              type: string
                              doc: For people; may be empty.
                              default: ""
                      doc: "Health of its part of the control plane, and why it is not replaced if it is to be."
                      default: []
                    - name: certificatesExpiry
                      type: string
                      doc: "When the certificates on its host end, in RFC 3339; empty while nobody knows."
                      default: ""
                    - name: outdated
                      type:
                        type: array
                        items: string
                      doc: In what the Machine differs from the control plane's spec; empty while it is up to date.
                      default: []
              doc: "Its Machines, by name."
              default: []
    BootstrapDesired:
      name: io.clusterapi.events.BootstrapDesired
      title: BootstrapDesired
      summary: Bootstrap configuration of one machine as declared. Topic capi.bootstrap.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: BootstrapDesired
          namespace: io.clusterapi.events
          doc: Bootstrap configuration of one machine as declared. Topic capi.bootstrap.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
    BootstrapObserved:
      name: io.clusterapi.events.BootstrapObserved
      title: BootstrapObserved
      summary: Bootstrap data of one machine. Topic capi.bootstrap.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: BootstrapObserved
          namespace: io.clusterapi.events
          doc: Bootstrap data of one machine. Topic capi.bootstrap.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity of the KubeadmConfig.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: dataSecretName
              type: string
              doc: Secret with the data; empty until it exists.
              default: ""
            - name: dataSecretCreated
              type: boolean
              doc: The data exists.
              default: false
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
    InfraClusterDesired:
      name: io.clusterapi.events.InfraClusterDesired
      title: InfraClusterDesired
      summary: Desired state of a cluster's infrastructure. Topic capi.infracluster.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: InfraClusterDesired
          namespace: io.clusterapi.events
          doc: Desired state of a cluster's infrastructure. Topic capi.infracluster.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: provider
              type: string
              doc: "aws, vsphere, azure or maas."
    InfraClusterObserved:
      name: io.clusterapi.events.InfraClusterObserved
      title: InfraClusterObserved
      summary: Observed state of a cluster's infrastructure. Topic capi.infracluster.observed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: InfraClusterObserved
          namespace: io.clusterapi.events
          doc: Observed state of a cluster's infrastructure. Topic capi.infracluster.observed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: provider
              type: string
              doc: "aws, vsphere, azure or maas."
            - name: provisioned
              type: boolean
              doc: Everything that machines need exists; stays true.
              default: false
            - name: controlPlaneEndpoint
              type:
                - "null"
                - type: record
                  name: Endpoint
                  doc: Address of an API server.
                  fields:
                    - name: host
                      type: string
                      doc: DNS name or IP address.
                    - name: port
                      type: int
                      doc: TCP port.
              doc: Endpoint of the API servers.
              default: null
            - name: failureDomains
              type:
                type: array
                items:
                  type: record
                  name: FailureDomain
                  doc: A part of the infrastructure that can fail separately.
                  fields:
                    - name: name
                      type: string
                      doc: "Name, for example an availability zone."
                    - name: controlPlane
                      type: boolean
                      doc: Whether it may run control-plane machines.
                      default: false
                    - name: attributes
                      type:
                        type: map
                        values: string
                      doc: Further attributes from the provider.
                      default: {}
              doc: Failure domains for machines.
              default: []
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
            - name: publishedEndpoint
              type:
                - "null"
                - Endpoint
              doc: "Where the services and users reach the API servers; null if they use controlPlaneEndpoint, as the nodes do."
              default: null
    InfraMachineDesired:
      name: io.clusterapi.events.InfraMachineDesired
      title: InfraMachineDesired
      summary: Desired state of an infrastructure machine. Topic capi.inframachine.desired.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: InfraMachineDesired
          namespace: io.clusterapi.events
          doc: Desired state of an infrastructure machine. Topic capi.inframachine.desired.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: provider
              type: string
              doc: "aws, vsphere, azure or maas."
            - name: machine
              type: string
              doc: Name of its Machine.
    InfraMachineObserved:
      name: io.clusterapi.events.InfraMachineObserved
      title: InfraMachineObserved
      summary: Observed state of an infrastructure machine. Topic capi.inframachine.observed.v1; a tombstone when it is gone.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: InfraMachineObserved
          namespace: io.clusterapi.events
          doc: Observed state of an infrastructure machine. Topic capi.inframachine.observed.v1; a tombstone when it is gone.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: provider
              type: string
              doc: "aws, vsphere, azure or maas."
            - name: machine
              type: string
              doc: Name of its Machine.
            - name: provisioned
              type: boolean
              doc: The host has been started; stays true.
              default: false
            - name: providerId
              type: string
              doc: providerID; empty until the host exists.
              default: ""
            - name: addresses
              type:
                type: array
                items:
                  type: record
                  name: Address
                  doc: "One address of a machine, as in MachineAddress."
                  fields:
                    - name: type
                      type: string
                      doc: "Hostname, InternalIP, ExternalIP, InternalDNS or ExternalDNS."
                    - name: address
                      type: string
                      doc: The address itself.
              doc: Addresses.
              default: []
            - name: failureDomain
              type: string
              doc: Failure domain of the host.
              default: ""
            - name: interruptible
              type: boolean
              doc: Whether the cloud may interrupt it at short notice.
              default: false
            - name: instanceState
              type: string
              doc: State as the cloud names it.
              default: ""
            - name: conditions
              type:
                type: array
                items:
                  type: record
                  name: Condition
                  doc: "One aspect of an object's health, as in metav1.Condition."
                  fields:
                    - name: type
                      type: string
                      doc: "CamelCase type, unique per object."
                    - name: status
                      type:
                        type: enum
                        name: ConditionStatus
                        doc: Three-valued truth of a condition.
                        symbols:
                          - "TRUE"
                          - "FALSE"
                          - UNKNOWN
                        default: UNKNOWN
                      doc: Status.
                      default: UNKNOWN
                    - name: reason
                      type: string
                      doc: CamelCase reason of the last transition.
                    - name: message
                      type: string
                      doc: For people; may be empty.
                      default: ""
                    - name: lastTransitionTime
                      type:
                        type: long
                        logicalType: timestamp-millis
                      doc: When status last changed.
                    - name: observedGeneration
                      type: long
                      doc: Generation this was computed from.
                      default: 0
              doc: Conditions.
              default: []
            - name: machineLabels
              type:
                type: map
                values: string
              doc: Labels for its Machine; they are added and never removed.
              default: {}
    ResourceChanged:
      name: io.clusterapi.events.ResourceChanged
      title: ResourceChanged
      summary: |-
        A kind without an aggregate topic changed (templates, ClusterResourceSets, identities, ConfigMaps, Secrets):
        its identity and a digest, never its contents. Topic capi.resource.changed.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ResourceChanged
          namespace: io.clusterapi.events
          doc: |-
            A kind without an aggregate topic changed (templates, ClusterResourceSets, identities, ConfigMaps, Secrets):
            its identity and a digest, never its contents. Topic capi.resource.changed.v1.
          fields:
            - name: meta
              type:
                type: record
                name: Meta
                doc: Identity and metadata of the record's object.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version in which the owner stores the object.
                  - name: kind
                    type: string
                    doc: Kind of the object.
                  - name: namespace
                    type: string
                    doc: Namespace; empty for cluster-scoped kinds.
                  - name: name
                    type: string
                    doc: Name within namespace and kind.
                  - name: uid
                    type: string
                    doc: "UID, which distinguishes successive objects of the same name."
                  - name: cluster
                    type: string
                    doc: Name of the object's Cluster; empty while it has none.
                  - name: resourceVersion
                    type: long
                    doc: Revision at which its owner stored this state; grows over all objects of one service.
                  - name: generation
                    type: long
                    doc: Grows when the specification changes.
                    default: 0
                  - name: createdAt
                    type:
                      type: long
                      logicalType: timestamp-millis
                    doc: Time of the creation.
                  - name: deletedAt
                    type:
                      - "null"
                      - type: long
                        logicalType: timestamp-millis
                    doc: Time of the request to delete it; null without one.
                    default: null
                  - name: labels
                    type:
                      type: map
                      values: string
                    doc: Labels.
                    default: {}
                  - name: annotations
                    type:
                      type: map
                      values: string
                    doc: "Annotations, without kubectl's last-applied-configuration."
                    default: {}
                  - name: finalizers
                    type:
                      type: array
                      items: string
                    doc: "Finalizers, which must be removed before the object disappears."
                    default: []
                  - name: owners
                    type:
                      type: array
                      items:
                        type: record
                        name: Owner
                        doc: An owner of an object. The object is deleted with its controller owner.
                        fields:
                          - name: apiVersion
                            type: string
                            doc: API version of the owner as it was recorded.
                          - name: kind
                            type: string
                            doc: Kind of the owner.
                          - name: name
                            type: string
                            doc: "Name of the owner, in the same namespace."
                          - name: uid
                            type: string
                            doc: UID of the owner.
                          - name: controller
                            type: boolean
                            doc: Whether this owner manages the object.
                            default: false
                    doc: Its owners.
                    default: []
              doc: Identity.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the changes that led to this state.
              default: []
            - name: digest
              type: string
              doc: "Keyed SHA-256 of the contents, hexadecimal; the key prevents that contents are guessed from it."
              default: ""
            - name: type
              type: string
              doc: type field of a Secret; empty for others.
              default: ""
    CreateMachine:
      name: io.clusterapi.events.CreateMachine
      title: CreateMachine
      summary: Ask machine-svc for a Machine. Topic capi.machine.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: CreateMachine
          namespace: io.clusterapi.events
          doc: Ask machine-svc for a Machine. Topic capi.machine.commands.v1.
          fields:
            - name: id
              type: string
              doc: "Idempotency key: a hash of the requesting object's UID and an ordinal."
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Name of its Cluster.
            - name: name
              type: string
              doc: "Name, derived from the requesting object."
            - name: owner
              type:
                type: record
                name: Owner
                doc: An owner of an object. The object is deleted with its controller owner.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version of the owner as it was recorded.
                  - name: kind
                    type: string
                    doc: Kind of the owner.
                  - name: name
                    type: string
                    doc: "Name of the owner, in the same namespace."
                  - name: uid
                    type: string
                    doc: UID of the owner.
                  - name: controller
                    type: boolean
                    doc: Whether this owner manages the object.
                    default: false
              doc: "The requesting object, which becomes the controller owner."
            - name: version
              type: string
              doc: Kubernetes version.
            - name: failureDomain
              type: string
              doc: Failure domain; empty lets the provider choose.
              default: ""
            - name: bootstrapRef
              type:
                type: record
                name: Reference
                doc: A typed reference inside one namespace.
                fields:
                  - name: apiGroup
                    type: string
                    doc: "API group, empty for the core group."
                  - name: kind
                    type: string
                    doc: Kind referred to.
                  - name: name
                    type: string
                    doc: Name referred to.
              doc: Bootstrap configuration object.
            - name: infrastructureTemplate
              type: Reference
              doc: Template of the infrastructure machine.
            - name: labels
              type:
                type: map
                values: string
              doc: Labels to set.
              default: {}
            - name: annotations
              type:
                type: map
                values: string
              doc: Annotations to set.
              default: {}
            - name: deletionTimeouts
              type:
                type: map
                values: int
              doc: "spec.deletion of the machine: nodeDrainTimeoutSeconds, nodeVolumeDetachTimeoutSeconds, nodeDeletionTimeoutSeconds."
              default: {}
            - name: readinessGates
              type:
                type: array
                items: string
              doc: "Readiness gates: condition types."
              default: []
            - name: negativeReadinessGates
              type:
                type: array
                items: string
              doc: Those of the readiness gates whose condition must be False.
              default: []
            - name: taints
              type:
                type: array
                items:
                  type: record
                  name: MachineTaint
                  doc: A taint that the Node of a Machine gets.
                  fields:
                    - name: key
                      type: string
                      doc: Key.
                    - name: value
                      type: string
                      doc: Value; may be empty.
                      default: ""
                    - name: effect
                      type: string
                      doc: "NoSchedule, PreferNoSchedule or NoExecute."
                    - name: propagation
                      type: string
                      doc: "Always, or OnInitialization: set once, so that users can remove it."
              doc: Taints of its Node.
              default: []
    DeleteMachine:
      name: io.clusterapi.events.DeleteMachine
      title: DeleteMachine
      summary: Ask machine-svc to delete a Machine. Topic capi.machine.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: DeleteMachine
          namespace: io.clusterapi.events
          doc: Ask machine-svc to delete a Machine. Topic capi.machine.commands.v1.
          fields:
            - name: id
              type: string
              doc: Idempotency key.
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Cluster.
            - name: name
              type: string
              doc: Name.
            - name: uid
              type: string
              doc: "UID, so that a later Machine of the same name is not affected."
    AnnotateMachine:
      name: io.clusterapi.events.AnnotateMachine
      title: AnnotateMachine
      summary: Ask machine-svc to set or remove annotations of a Machine (pre-terminate hooks). Topic capi.machine.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: AnnotateMachine
          namespace: io.clusterapi.events
          doc: Ask machine-svc to set or remove annotations of a Machine (pre-terminate hooks). Topic capi.machine.commands.v1.
          fields:
            - name: id
              type: string
              doc: Idempotency key.
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Cluster.
            - name: name
              type: string
              doc: Name.
            - name: uid
              type: string
              doc: UID.
            - name: set
              type:
                type: map
                values: string
              doc: Annotations to set.
              default: {}
            - name: remove
              type:
                type: array
                items: string
              doc: Annotations to remove.
              default: []
    PrepareBootstrap:
      name: io.clusterapi.events.PrepareBootstrap
      title: PrepareBootstrap
      summary: Ask controlplane-svc to make a bootstrap configuration for a Machine. Topic capi.bootstrap.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: PrepareBootstrap
          namespace: io.clusterapi.events
          doc: Ask controlplane-svc to make a bootstrap configuration for a Machine. Topic capi.bootstrap.commands.v1.
          fields:
            - name: id
              type: string
              doc: Idempotency key.
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Cluster.
            - name: name
              type: string
              doc: Name of the configuration and of the Machine.
            - name: owner
              type:
                type: record
                name: Owner
                doc: An owner of an object. The object is deleted with its controller owner.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version of the owner as it was recorded.
                  - name: kind
                    type: string
                    doc: Kind of the owner.
                  - name: name
                    type: string
                    doc: "Name of the owner, in the same namespace."
                  - name: uid
                    type: string
                    doc: UID of the owner.
                  - name: controller
                    type: boolean
                    doc: Whether this owner manages the object.
                    default: false
              doc: The Machine; becomes the controller owner.
            - name: template
              type:
                type: record
                name: Reference
                doc: A typed reference inside one namespace.
                fields:
                  - name: apiGroup
                    type: string
                    doc: "API group, empty for the core group."
                  - name: kind
                    type: string
                    doc: Kind referred to.
                  - name: name
                    type: string
                    doc: Name referred to.
              doc: Template to clone.
            - name: version
              type: string
              doc: Kubernetes version of the Machine.
            - name: labels
              type:
                type: map
                values: string
              doc: Labels to set.
              default: {}
            - name: annotations
              type:
                type: map
                values: string
              doc: Annotations to set.
              default: {}
    DiscardBootstrap:
      name: io.clusterapi.events.DiscardBootstrap
      title: DiscardBootstrap
      summary: Ask controlplane-svc to delete a bootstrap configuration. Topic capi.bootstrap.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: DiscardBootstrap
          namespace: io.clusterapi.events
          doc: Ask controlplane-svc to delete a bootstrap configuration. Topic capi.bootstrap.commands.v1.
          fields:
            - name: id
              type: string
              doc: Idempotency key.
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Cluster.
            - name: name
              type: string
              doc: Name of the configuration.
            - name: machineUid
              type: string
              doc: "UID of the requesting Machine, so that a later Machine of the same name is not affected; empty from older senders."
              default: ""
    ProvisionMachine:
      name: io.clusterapi.events.ProvisionMachine
      title: ProvisionMachine
      summary: Ask a provider for a host. Topic capi.provisioning.PROVIDER.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ProvisionMachine
          namespace: io.clusterapi.events
          doc: Ask a provider for a host. Topic capi.provisioning.PROVIDER.commands.v1.
          fields:
            - name: id
              type: string
              doc: Idempotency key.
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Cluster.
            - name: name
              type: string
              doc: Name of the infrastructure machine and of the Machine.
            - name: owner
              type:
                type: record
                name: Owner
                doc: An owner of an object. The object is deleted with its controller owner.
                fields:
                  - name: apiVersion
                    type: string
                    doc: API version of the owner as it was recorded.
                  - name: kind
                    type: string
                    doc: Kind of the owner.
                  - name: name
                    type: string
                    doc: "Name of the owner, in the same namespace."
                  - name: uid
                    type: string
                    doc: UID of the owner.
                  - name: controller
                    type: boolean
                    doc: Whether this owner manages the object.
                    default: false
              doc: The Machine; becomes the controller owner.
            - name: template
              type:
                - "null"
                - type: record
                  name: Reference
                  doc: A typed reference inside one namespace.
                  fields:
                    - name: apiGroup
                      type: string
                      doc: "API group, empty for the core group."
                    - name: kind
                      type: string
                      doc: Kind referred to.
                    - name: name
                      type: string
                      doc: Name referred to.
              doc: Template to clone; null when the infrastructure machine already exists.
              default: null
            - name: dataSecretName
              type: string
              doc: Secret with the bootstrap data; the provider reads it over HTTP when it creates the host.
            - name: controlPlane
              type: boolean
              doc: Whether it is a control-plane machine.
              default: false
            - name: version
              type: string
              doc: Kubernetes version.
              default: ""
            - name: failureDomain
              type: string
              doc: Failure domain; empty lets the provider choose.
              default: ""
            - name: labels
              type:
                type: map
                values: string
              doc: Labels to set.
              default: {}
            - name: annotations
              type:
                type: map
                values: string
              doc: Annotations to set.
              default: {}
    DeprovisionMachine:
      name: io.clusterapi.events.DeprovisionMachine
      title: DeprovisionMachine
      summary: Ask a provider to delete a host. Topic capi.provisioning.PROVIDER.commands.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: DeprovisionMachine
          namespace: io.clusterapi.events
          doc: Ask a provider to delete a host. Topic capi.provisioning.PROVIDER.commands.v1.
          fields:
            - name: id
              type: string
              doc: Idempotency key.
            - name: act
              type:
                type: record
                name: Act
                doc: The reason of an automatic or requested change.
                fields:
                  - name: reason
                    type: string
                    doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                  - name: message
                    type: string
                    doc: "One sentence, for people."
                  - name: condition
                    type: string
                    doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                    default: ""
              doc: Why.
            - name: namespace
              type: string
              doc: Namespace.
            - name: cluster
              type: string
              doc: Cluster.
            - name: name
              type: string
              doc: Name of the infrastructure machine.
            - name: machineUid
              type: string
              doc: "UID of the requesting Machine, so that a later Machine of the same name is not affected; empty from older senders."
              default: ""
    ManifestSubmitted:
      name: io.clusterapi.events.ManifestSubmitted
      title: ManifestSubmitted
      summary: Manifests to apply or delete; plain YAML or JSON as the record's value is accepted too. Topic capi.manifests.v1.
      contentType: application/avro
      bindings:
        kafka:
          key:
            type: string
            description: "Use namespace/cluster, because only submissions with the same key are processed in order. The results have the same key. They also have the same submission id, unless the record has an id of its own"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ManifestSubmitted
          namespace: io.clusterapi.events
          doc: Manifests to apply or delete; plain YAML or JSON as the record's value is accepted too. Topic capi.manifests.v1.
          fields:
            - name: id
              type: string
              doc: "Chosen by the sender; the results contain it. A repeat with the same id, key and content changes nothing for 15 days."
            - name: action
              type:
                type: enum
                name: ManifestAction
                doc: The action for a manifest.
                symbols:
                  - APPLY
                  - DELETE
                default: APPLY
              doc: The requested action.
              default: APPLY
            - name: manifest
              type: string
              doc: "One or more documents, YAML or JSON."
            - name: namespace
              type: string
              doc: Namespace for objects without one; empty means default.
              default: ""
            - name: dryRun
              type: boolean
              doc: Check the objects without storing them.
              default: false
    ManifestResult:
      name: io.clusterapi.events.ManifestResult
      title: ManifestResult
      summary: Result for one object of a submission. Topic capi.manifests.results.v1.
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/CloudEvent"
      bindings:
        kafka:
          key:
            type: string
            description: "The key of the submission, or its topic-partition-offset"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ManifestResult
          namespace: io.clusterapi.events
          doc: Result for one object of a submission. Topic capi.manifests.results.v1.
          fields:
            - name: submission
              type: string
              doc: "id of the submission, or the record key, or topic-partition-offset."
            - name: document
              type: int
              doc: "Position of the document, from 0; -1 when the whole submission could not be read."
            - name: action
              type:
                type: enum
                name: ManifestAction
                doc: The action for a manifest.
                symbols:
                  - APPLY
                  - DELETE
                default: APPLY
              doc: The requested action.
              default: APPLY
            - name: kind
              type: string
              doc: "Kind, empty if unreadable."
              default: ""
            - name: namespace
              type: string
              doc: Namespace.
              default: ""
            - name: name
              type: string
              doc: "Name, empty if unreadable."
              default: ""
            - name: outcome
              type:
                type: enum
                name: Outcome
                doc: Result for a submitted object.
                symbols:
                  - ACCEPTED
                  - UNCHANGED
                  - REFUSED
                default: REFUSED
              doc: The result.
              default: REFUSED
            - name: code
              type: int
              doc: HTTP status from the API.
            - name: reason
              type: string
              doc: "Reason in Kubernetes' words: Invalid, NotFound, Conflict, ...; Repeated for an object that was applied before; empty when accepted."
              default: ""
            - name: message
              type: string
              doc: One sentence.
              default: ""
            - name: problems
              type:
                type: array
                items:
                  type: record
                  name: FieldProblem
                  doc: A problem of one field.
                  fields:
                    - name: field
                      type: string
                      doc: "Path of the field, for example spec.replicas."
                    - name: message
                      type: string
                      doc: What was expected and what was found.
              doc: The invalid fields.
              default: []
            - name: resourceVersion
              type: long
              doc: Stored resource version; 0 when refused.
              default: 0
            - name: index
              type: int
              doc: "Position among the results of the submission, from 0, without gaps."
              default: 0
            - name: total
              type: int
              doc: Number of results of the submission; 0 from releases up to 0.5.
              default: 0
            - name: partition
              type: int
              doc: Partition of the submitted record; -1 from releases up to 0.5.
              default: -1
            - name: offset
              type: long
              doc: Offset of the submitted record; -1 from releases up to 0.5.
              default: -1
            - name: warnings
              type:
                type: array
                items: string
              doc: "The API's warnings, such as of a field without effect."
              default: []
    Audited:
      name: io.clusterapi.events.Audited
      title: Audited
      summary: "An access to the API that changed something, or read a Secret. Topic capi.audit.v1."
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/CloudEvent"
      bindings:
        kafka:
          key:
            type: string
            description: The user
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: Audited
          namespace: io.clusterapi.events
          doc: "An access to the API that changed something, or read a Secret. Topic capi.audit.v1."
          fields:
            - name: id
              type: string
              doc: Unique id.
            - name: at
              type:
                type: long
                logicalType: timestamp-millis
              doc: When.
            - name: user
              type: string
              doc: Who.
            - name: groups
              type:
                type: array
                items: string
              doc: Groups of the user.
              default: []
            - name: verb
              type: string
              doc: "get, create, update, patch, delete, ..."
            - name: apiGroup
              type: string
              doc: API group.
            - name: resource
              type: string
              doc: "Plural resource name, with subresource after a slash."
            - name: namespace
              type: string
              doc: Namespace.
              default: ""
            - name: name
              type: string
              doc: Name.
              default: ""
            - name: code
              type: int
              doc: HTTP status of the answer.
    ObjectChanged:
      name: io.clusterapi.events.ObjectChanged
      title: ObjectChanged
      summary: "One change of an object that belongs to a cluster, or the deletion of a Namespace. Topic capi.history.v1."
      contentType: application/avro
      headers:
        $ref: "#/components/schemas/OrderedEvent"
      bindings:
        kafka:
          key:
            type: string
            description: namespace/cluster/kind/name; the cluster part is empty if the object belongs to no cluster
            pattern: "^[^/]*/[^/]*/[^/]+/[^/]*$"
          bindingVersion: 0.5.0
      payload:
        schemaFormat: application/vnd.apache.avro+json;version=1.12.0
        schema:
          type: record
          name: ObjectChanged
          namespace: io.clusterapi.events
          doc: "One change of an object that belongs to a cluster, or the deletion of a Namespace. Topic capi.history.v1."
          fields:
            - name: at
              type:
                type: long
                logicalType: timestamp-millis
              doc: Time of the commit.
            - name: type
              type:
                type: enum
                name: ChangeType
                doc: |-
                  How an object changed. FOUND: it existed before, without a history or on another management plane.
                  LEFT: it still exists, in another cluster or on another management plane.
                symbols:
                  - CREATED
                  - CHANGED
                  - DELETED
                  - FOUND
                  - LEFT
                default: CHANGED
              doc: How it changed.
              default: CHANGED
            - name: namespace
              type: string
              doc: Namespace; the name of a Namespace.
            - name: cluster
              type: string
              doc: Name of its Cluster; empty for a Namespace.
            - name: uid
              type: string
              doc: UID of the object.
            - name: resourceVersion
              type: long
              doc: Revision at which its owner stored this change. Ignore a record that is not newer than the last of its cluster and UID.
            - name: service
              type: string
              doc: The service that owns the object.
            - name: acts
              type:
                type: array
                items:
                  type: record
                  name: Act
                  doc: The reason of an automatic or requested change.
                  fields:
                    - name: reason
                      type: string
                      doc: CamelCase code for programs. The manual's page reference/reasons.md lists the codes.
                    - name: message
                      type: string
                      doc: "One sentence, for people."
                    - name: condition
                      type: string
                      doc: "Type of the condition whose new status the act reports; else empty, as in releases up to 0.5."
                      default: ""
              doc: Reasons of the change.
              default: []
            - name: user
              type: string
              doc: User of the request; empty if a controller of the owner made the change.
              default: ""
            - name: manager
              type: string
              doc: Field manager of the request.
              default: ""
            - name: object
              type: string
              doc: "The object after the change, as JSON. \"(hidden)\" replaces each value that could hold a secret."
            - name: hiddenChanges
              type:
                type: array
                items: string
              doc: "Paths of the hidden values that changed, as far as the owner knows them."
              default: []
    ManifestText:
      name: ManifestText
      title: Manifest as text
      summary: "One or more YAML or JSON documents, as the record's value."
      contentType: application/yaml
      headers:
        $ref: "#/components/schemas/Submission"
      bindings:
        kafka:
          key:
            type: string
            description: "Use namespace/cluster, because only submissions with the same key are processed in order. The results have the same key. They also have the same submission id, unless the record has an id of its own"
          bindingVersion: 0.5.0
      payload:
        type: string
  schemas:
    CloudEvent:
      type: object
      description: "CloudEvents 1.0, binary mode of the Kafka protocol binding."
      required:
        - ce_id
        - ce_source
        - ce_specversion
        - ce_subject
        - ce_time
        - ce_type
        - content-type
      properties:
        ce_id:
          type: string
          description: "Records with the same id are the same event, sent again."
        ce_source:
          type: string
          description: "The service, for example /capi/machine-svc."
        ce_specversion:
          type: string
          description: Always 1.0.
        ce_subject:
          type: string
          description: kind/namespace/name of the object.
        ce_time:
          type: string
          description: "Time of the commit, ISO 8601, UTC."
        ce_type:
          type: string
          description: "Full name of the Avro record, or tombstone."
        content-type:
          type: string
          description: Always application/avro.
        traceparent:
          type: string
          description: W3C trace context; absent if there is none.
    OrderedEvent:
      type: object
      description: An event of the service that owns the object.
      allOf:
        - $ref: "#/components/schemas/CloudEvent"
      required:
        - capi-revision
      properties:
        capi-deleted-uid:
          type: string
          description: UID of the deleted object; only on tombstones.
        capi-infrastructure-kind:
          type: string
          description: "Kind of infrastructure that the Cluster, Machine, MachineDeployment or KubeadmControlPlane refers to, such as AWSCluster; absent without a reference."
        capi-revision:
          type: string
          description: "Revision of the sending service, decimal. It also orders tombstones."
        capi-store:
          type: string
          description: ID of the sending service's database tables; absent before release 0.8. Revisions start over when this ID changes.
    Submission:
      type: object
      description: Headers of a manifest that is sent as text. The gateway rejects a submission with a misspelled header. Any other header that begins with capi- causes a warning.
      properties:
        capi-action:
          type: string
          description: apply (the default) or delete.
        capi-dry-run:
          type: string
          description: true checks the objects without storing them; the default is false.
        capi-id:
          type: string
          description: "A repeated submission with the same id, key and content is ignored for 15 days."
        capi-namespace:
          type: string
          description: "Namespace for objects that do not specify one. Without this header, the namespace default is used."

capi.audit.v1: {cleanup: delete, records: Audited}
capi.bootstrap.commands.v1: {cleanup: delete, records: DiscardBootstrap PrepareBootstrap}
capi.bootstrap.desired.v1: {cleanup: compact, records: BootstrapDesired}
capi.bootstrap.observed.v1: {cleanup: compact, records: BootstrapObserved}
capi.cluster.desired.v1: {cleanup: compact, records: ClusterDesired}
capi.cluster.observed.v1: {cleanup: compact, records: ClusterObserved}
capi.controlplane.desired.v1: {cleanup: compact, records: ControlPlaneDesired}
capi.controlplane.observed.v1: {cleanup: compact, records: ControlPlaneObserved}
capi.controlplanemachines.observed.v1: {cleanup: compact, records: ControlPlaneMachinesObserved}
capi.history.v1: {cleanup: delete, records: ObjectChanged}
capi.infracluster.desired.v1: {cleanup: compact, records: InfraClusterDesired}
capi.infracluster.observed.v1: {cleanup: compact, records: InfraClusterObserved}
capi.inframachine.desired.v1: {cleanup: compact, records: InfraMachineDesired}
capi.inframachine.observed.v1: {cleanup: compact, records: InfraMachineObserved}
capi.machine.commands.v1: {cleanup: delete, records: AnnotateMachine CreateMachine DeleteMachine}
capi.machine.desired.v1: {cleanup: compact, records: MachineDesired}
capi.machine.observed.v1: {cleanup: compact, records: MachineObserved}
capi.machinedeployment.desired.v1: {cleanup: compact, records: MachineDeploymentDesired}
capi.machinedeployment.observed.v1: {cleanup: compact, records: MachineDeploymentObserved}
capi.machinepool.desired.v1: {cleanup: compact, records: MachinePoolDesired}
capi.machinepool.observed.v1: {cleanup: compact, records: MachinePoolObserved}
capi.machineset.desired.v1: {cleanup: compact, records: MachineSetDesired}
capi.machineset.observed.v1: {cleanup: compact, records: MachineSetObserved}
capi.manifests.results.v1: {cleanup: delete, records: ManifestResult}
capi.manifests.v1: {cleanup: delete, records: ManifestSubmitted}
capi.node.observed.v1: {cleanup: compact, records: NodeObserved}
capi.poolinstances.desired.v1: {cleanup: compact, records: PoolInstancesDesired}
capi.poolinstances.observed.v1: {cleanup: compact, records: PoolInstancesObserved}
capi.provisioning.aws.commands.v1: {cleanup: delete, records: DeprovisionMachine DiscardBootstrap PrepareBootstrap ProvisionMachine}
capi.provisioning.azure.commands.v1: {cleanup: delete, records: DeprovisionMachine DiscardBootstrap PrepareBootstrap ProvisionMachine}
capi.provisioning.docker.commands.v1: {cleanup: delete, records: DeprovisionMachine DiscardBootstrap PrepareBootstrap ProvisionMachine}
capi.provisioning.maas.commands.v1: {cleanup: delete, records: DeprovisionMachine DiscardBootstrap PrepareBootstrap ProvisionMachine}
capi.provisioning.vsphere.commands.v1: {cleanup: delete, records: DeprovisionMachine DiscardBootstrap PrepareBootstrap ProvisionMachine}
capi.resource.changed.v1: {cleanup: compact, records: ResourceChanged}
capi.workers.observed.v1: {cleanup: compact, records: WorkersObserved}
capi.workload.observed.v1: {cleanup: compact, records: WorkloadObserved}

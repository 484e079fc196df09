# Each reason of a service, and each obstacle of the Arbiter, under the Cause that tells
# it to the user. Those under None stop no cluster. A key is the path of an enum.
libs/planning/src/main/java/io/clusterapi/planning/Obstacle.java:
  Deleting: [Deleting]
  Paused: [Paused]
  Restoring: [Restoring]
  Rotating: [Rotating]
  Downgrade: [Downgrade]
  Turn: [NoPermit]
  SnapshotBeforeUpgrade: [NoSnapshot]
services/cluster-svc/src/main/java/io/clusterapi/cluster/planning/state/ClusterReason.java:
  CloudAtWork: [NotReady]
  Unavailable: [NotInitialized, NotAvailable]
  ApiServerSilent: [ProbeFailed]
  Paused: [Paused]
  Deleting: [WaitingForWorkersDeletion, WaitingForControlPlaneDeletion,
    WaitingForInfrastructureDeletion, ClusterDeleting]
  PlanningFails: [InternalError]
  TopologyFailed: [ReconcileFailed]
  ClassNotReady: [ClusterClassNotReconciled, VariableDiscoveryFailed]
  Turn: [RolloutHeld]
  WindowClosed: [WindowClosed]
  ExtensionHook: [ClusterCreating, WaitingForBeforeDeleteHook]
  PreflightRunning: [PreflightRunning]
  PreflightFailed: [PreflightFailed]
  None: [Provisioned, Ready, Initialized, Available, ProbeSucceeded, NotPaused, NotDeleting,
    DeletionCompleted, EndpointKnown, InfrastructureReady, ControlPlaneInitialized, NodeSeen,
    ConnectionChanged, ResourcesApplied, UpToDate, Applied, NotApplied, WrongSecretType,
    ReconcileSucceeded, TopologyChanged, TopologyApplied, RolloutRulesChanged, RolloutStarted,
    RolloutCompleted, RolloutWithdrawn, WindowOpen, TemplateOwned, VariablesReady,
    RefVersionsUpToDate, Discovered, NotDiscovered, ExtensionCalled, HookPassed, GracePeriod,
    PreflightPassed, PreflightWaived, PreflightWarning, PreflightExpired, ClusterNotFound,
    ClusterProtected, ClusterDeleted, Held, GracePeriodOver]
services/cluster-svc/src/main/java/io/clusterapi/cluster/planning/rollout/StageReason.java:
  RolloutStopped: [RolloutFailed, StageFailed, DeadlineExceeded, StageEmpty]
  PolicyPaused: [Paused]
  Skipped: [Skipped]
  Turn: [StageWaiting, StageSoaking, WaitingForPermit]
  Approval: [AwaitingApproval]
  GateClosed: [GateFailed]
  GateUnknown: [GateUnknown]
  PreflightFailed: [PreflightFailed]
  PolicyUnclear: [PolicyConflict, PolicyNotFound]
  None: [Enrolling, UpToDate, RolloutStarted, RolloutCompleted, RolloutContinued, NotPaused,
    Resumed, Approved, Permitted, ClusterUpdated, StageRolling, StageComplete]
services/controlplane-svc/src/main/java/io/clusterapi/controlplane/planning/cluster/ControlPlaneReason.java:
  AdoptionRefused: [AdoptionFailed]
  Scaling: [ScalingUp, ScalingDown]
  Replacing: [RollingOut, InPlaceUpdating]
  Unhealthy: [Remediating, RemediationDeferred]
  Restoring: [Restoring]
  RepairBlocked: [CannotBeRemediated]
  MachineDeleting: [MachineDeleting]
  SuccessorPending: [WaitingForReplacement]
  Unavailable: [NotInitialized, NotAvailable, NotHealthy]
  ApiServerSilent: [ConnectionDown]
  AddOnsFail: [NotUpToDate]
  PlanningFails: [InternalError]
  ObjectPaused: [Paused]
  Deleting: [ClusterDeleting, Deleting, WaitingForWorkersDeletion, WaitingForMachineDeletion]
  None: [Adopted, Requested, GeneratingCertificates, IssuingKubeconfig, Initializing,
    HoldOverridden, Initialized, NotScalingUp, NotScalingDown, NotRollingOut, NotRemediating,
    MovingEtcdLeadership, RemovingEtcdMember, ObservingEtcd, DefragmentingEtcd, NotDefragmented,
    UpdatingKubeadmConfig, UpdatingKubeProxy, UpdatingCoreDns, ReadingCertificate, RemovingHook,
    MachinesReported, NoReplicas, Available, Healthy, HealthUnknown, InspectionFailed, Set, NotSet,
    NotPaused, NotDeleting, DeletionCompleted, CreatingBootstrapToken, RefreshingBootstrapToken,
    DeletingBootstrapToken, PoolDeleted, BootstrapDataRendered]
services/machine-svc/src/main/java/io/clusterapi/machine/planning/state/MachineReason.java:
  BootstrapDataPending: [WaitingForBootstrapData]
  CloudAtWork: [WaitingForClusterInfrastructureReady]
  NodePending: [WaitingForNode, NodeDoesNotExist]
  NodeNotReady: [NotReady, NodeNotHealthy, NodeHealthyUnknown, NodeNotReady, Updating,
    InPlaceUpdating, InPlaceUpdateFailed]
  NodeLost: [NodeDeleted, NodeReadyUnknown]
  ApiServerSilent: [ConnectionDown]
  Unavailable: [NotAvailable, WaitingForMinReadySeconds]
  ObjectPaused: [Paused]
  MachineDeleting: [Deleting, WaitingForInfrastructureDeletion, WaitingForBootstrapDeletion,
    DeletingNode, MachineDeleting]
  SuccessorPending: [WaitingForReplacement]
  DeletionHook: [WaitingForPreDrainHook, WaitingForPreTerminateHook]
  Draining: [DrainingNode]
  VolumesAttached: [WaitingForVolumeDetach]
  Unhealthy: [MachineMarkedUnhealthy, HasRemediateAnnotation, UnhealthyMachine, UnhealthyNode,
    NodeStartupTimeout, WaitingForRemediation, RemediationDeferred, Remediating,
    RemediationTemplateNotFound, RemediationRequestCreationFailed]
  RepairBlocked: [CannotBeRemediated, TooManyUnhealthy, RemediationRestricted]
  Scaling: [ScalingUp, ScalingDown]
  Replacing: [RollingOut, NotUpToDate]
  Deleting: [ClusterDeleting]
  None: [BootstrapRequested, DataSecretProvided, Ready, InfrastructureRequested, Provisioned,
    NodeHealthy, NodeReady, NodeSynced, InspectionFailed, Available, UpToDate, NotUpdating,
    InPlaceUpdated, NotUpdatedInPlace, NotPaused, NotDeleting, DeletionCompleted, Adopted,
    HealthCheckSucceeded, InspectingNode, RemediationAllowed, NotScalingUp, NotScalingDown,
    NotRollingOut, NotRemediating, NoReplicas, OwnerDeleting, InstanceStarted, InstanceEnded,
    Duplicate, Autoscaled, TemplateChanged, Counted, Created, Requested]
libs/control-loop/src/main/java/io/clusterapi/loop/persistence/MoveReason.java:
  Paused: [HeldAfterRestore]
  None: [MovedIn, MovedAway]
libs/control-loop/src/main/java/io/clusterapi/loop/runtime/round/LoopReason.java:
  PlanningFails: [InternalError]
  None: [OwnerGone, OwnerDeleting, Orphaned, OwnerVersionRenewed, DependantsDone, ConditionTurned,
    FollowsWhatIsKnown, OperationSucceeded]
libs/provider-kit/src/main/java/io/clusterapi/provider/lifecycle/LifecycleReason.java:
  ProviderFault: [MachineFailed]
  None: [AdoptedByCluster, AdoptedByPool, PoolDeleted, InstancesListed, TemplateOwned,
    FinalizerAdded, RemainsAdopted, FinalizerRemoved, ClusterDeletesInfrastructure, ClusterDeleted,
    MachineRequested, MachineReleased, TemplateCloned, CapacityKnown, InfrastructureProvisioned,
    MachineProvisioned]
libs/provider-kit/src/main/java/io/clusterapi/provider/part/PartReason.java:
  CloudAtWork: [PartNeeded, PartChanged, PartDrifted, PartBroken]
  None: [PartNotNeeded, OwnerDeleted]
libs/resource-http/src/main/java/io/clusterapi/http/deletion/HoldReason.java:
  None: [UsersChanged, Released]
libs/resource-http/src/main/java/io/clusterapi/http/serving/ApiReason.java:
  None: [Created, Updated, StatusUpdated, Applied, Scaled, DeletionRequested]
services/bridge-svc/src/main/java/io/clusterapi/bridge/planning/BridgeReason.java:
  Paused: [Paused]
  ObjectMissing: [ObjectDoesNotExist, TemplateDoesNotExist]
  ProviderFault: [KindNotInstalled, KindNotUsable, ControlledByOther]
  CloudCallFails: [RefusedByHost]
  HostPending: [WaitingForHost]
  None: [Cloning, Adopting, Deleting]
services/controlplane-svc/src/main/java/io/clusterapi/controlplane/planning/snapshot/SnapshotReason.java:
  SnapshotBeforeUpgrade: [BeforeUpgrade]
  None: [CheckingStore, StoreUsable, StoreUnusable, StoreUnavailable, StoreNotWritable,
    CredentialsRefused, WaitingForSecret, WaitingForStore, WaitingForCluster, WaitingForRestore,
    NotSupported, TakingSnapshot, ImportingSnapshot, Queued, TryFailed, SnapshotVerified,
    ReadingSnapshot, SnapshotUnreadable, DeletingFiles, FilesKept, HoldsAlarm, WrongKey,
    SnapshotDamaged, SnapshotNotFound, Scheduled, SnapshotExpired, WaitingForSnapshot, SnapshotLate,
    SnapshotFailed]
services/provider-aws/src/main/java/io/clusterapi/aws/lifecycle/NodeadmReason.java:
  None: [BootstrapRequested, BootstrapDataRendered, BootstrapDiscarded]
services/provider-vsphere/src/main/java/io/clusterapi/vsphere/lifecycle/SharedReason.java:
  None: [ZoneChecked, IdentityChecked, DomainOwned, LastZoneGone]
services/provider-vsphere/src/main/java/io/clusterapi/vsphere/planning/ipam/IpamReason.java:
  None: [AddressClaimed, AddressAllocated, AddressReleased]

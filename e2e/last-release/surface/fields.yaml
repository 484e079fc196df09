autoscaling.v1.Scale:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .replicas: {format: int32, minimum: 0, type: integer}
  .status:
    .replicas: {type: integer}
    .selector: {type: string}
io.clusterapi.AnyObject: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.clusterapi.BackupStatus:
  .intervalSeconds: {type: integer}
  .location: {type: string}
  .phase: {type: string}
  .problem: {type: string}
  .sharesDataDisk: {type: boolean}
  .takenAt: {format: date-time, type: string}
  .unsavedKeys:
    '[]': {type: string}
io.clusterapi.CheckReport:
  .findings:
    '[]':
      .field: {type: string}
      .found: {type: string}
      .kind: {type: string}
      .name: {type: string}
      .remedy: {type: string}
      .result: {type: string}
      .retryable: {type: boolean}
      .subject: {type: string}
  .result: {type: string}
io.clusterapi.CheckRequest:
  .objects:
    '[]': {type: AnyObject}
    maxItems: 100
  .search: {type: boolean}
  required: [objects]
io.clusterapi.ClusterHistory:
  .apiVersion: {type: string}
  .cluster: {type: ClusterLifetime}
  .clusters:
    '[]': {type: ClusterLifetime}
  .entries:
    '[]': {type: HistoryEntry}
  .keptSince: {format: date-time, type: string}
  .kind: {type: string}
  .metadata: {type: HistoryMeta}
  .retention: {type: string}
io.clusterapi.ClusterHistoryList:
  .apiVersion: {type: string}
  .items:
    '[]': {type: ClusterLifetime}
  .kind: {type: string}
  .metadata: {type: ListMeta}
io.clusterapi.ClusterLifetime:
  .createdAt: {format: date-time, type: string}
  .deletedAt: {format: date-time, type: string}
  .name: {type: string}
  .namespace: {type: string}
  .uid: {type: string}
io.clusterapi.ClusterMoment:
  .apiVersion: {type: string}
  .at: {format: date-time, type: string}
  .cluster: {type: ClusterLifetime}
  .clusters:
    '[]': {type: ClusterLifetime}
  .items:
    '[]': {type: AnyObject}
  .keptSince: {format: date-time, type: string}
  .kind: {type: string}
  .metadata: {type: HistoryMeta}
  .retention: {type: string}
io.clusterapi.DatabaseRecovery:
  .services:
    .*:
      .finding: {type: string}
      .phase: {type: string}
io.clusterapi.DatabaseRecoveryRequest:
  .step: {type: string}
io.clusterapi.Diagnostics:
  .lag: {type: AnyObject}
  .plane: {type: boolean}
  .services:
    '[]':
      .health: {type: string}
      .name: {type: string}
      .problem: {type: string}
      .version: {type: string}
      x-kubernetes-preserve-unknown-fields: true
io.clusterapi.FeatureLevelRequest:
  .force: {type: boolean}
  .level: {type: integer}
io.clusterapi.FeatureLevels:
  .highest: {type: integer}
  .level: {type: integer}
  .services:
    .*:
      .highest: {type: integer}
      .level: {type: integer}
io.clusterapi.FieldChange:
  .after: {x-kubernetes-preserve-unknown-fields: true}
  .before: {x-kubernetes-preserve-unknown-fields: true}
  .hidden: {type: boolean}
  .path: {type: string}
  required: [path]
io.clusterapi.Health:
  .checks:
    '[]':
      .data: {type: AnyObject}
      .name: {type: string}
      .status: {type: string}
  .status: {type: string}
io.clusterapi.HistoryEntry:
  .acts:
    '[]':
      .message: {type: string}
      .reason: {type: string}
  .at: {format: date-time, type: string}
  .by:
    .controller: {type: string}
    .displayName: {type: string}
    .manager: {type: string}
    .user: {type: string}
  .cause:
    .at: {format: date-time, type: string}
    .displayName: {type: string}
    .object: {type: ObjectReference}
    .reason: {type: string}
    .user: {type: string}
  .changes:
    '[]': {type: FieldChange}
  .id: {type: string}
  .level: {type: string}
  .moreChanges: {type: integer}
  .object: {type: ObjectReference}
  .type: {type: string}
io.clusterapi.HistoryMeta:
  .continue: {type: string}
  .name: {type: string}
  .namespace: {type: string}
  .resourceVersion: {type: string}
io.clusterapi.KafkaRecovery:
  .finished: {type: boolean}
  .services:
    .*:
      .phase: {type: string}
      .round: {type: integer}
io.clusterapi.KafkaRecoveryRequest:
  .start: {type: boolean}
io.clusterapi.Login:
  .allNamespaces: {type: boolean}
  .displayName: {type: string}
  .expires: {format: date-time, type: string}
  .groups:
    '[]': {type: string}
  .namespaces:
    '[]': {type: string}
  .pending: {type: boolean}
  .renews: {type: boolean}
  .slowDown: {type: boolean}
  .token: {type: string}
  .user: {type: string}
io.clusterapi.LoginFinishRequest:
  .code: {type: string}
  .deviceCode: {type: string}
  .flow: {type: string}
  .port: {type: integer}
io.clusterapi.LoginFlow:
  .deviceCode: {type: string}
  .expiresInSeconds: {type: integer}
  .flow: {type: string}
  .intervalSeconds: {type: integer}
  .state: {type: string}
  .url: {type: string}
  .userCode: {type: string}
io.clusterapi.LoginStartRequest:
  .port: {type: integer}
  .prompt: {type: boolean}
io.clusterapi.LoginTarget:
  .certificateAuthority: {type: string}
  .fingerprint: {type: string}
  .url: {type: string}
io.clusterapi.Logout:
  .ended: {type: boolean}
io.clusterapi.LogoutRequest:
  .token: {type: string}
io.clusterapi.MergePatch: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.clusterapi.MoveResult:
  .result: {x-kubernetes-preserve-unknown-fields: true}
io.clusterapi.MoveServices:
  .identityNamespaces: {type: Texts}
  .services:
    '[]': {type: string}
io.clusterapi.Plan:
  .allowed: {type: boolean}
  .complete: {type: boolean}
  .destroys:
    .cloud: &id025
      '[]':
        .detail: {type: string}
        .id: {type: string}
        .ownerKind: {type: string}
        .ownerName: {type: string}
        .type: {type: string}
    .keys:
      '[]': {type: string}
    .newestSnapshot:
      .name: {type: string}
      .takenAt: {format: date-time, type: string}
    .remaining: *id025
  .machines:
    '[]':
      .action: {type: string}
      .count: {type: integer}
      .name: {type: string}
      .ownerKind: {type: string}
      .ownerName: {type: string}
      .reason: {type: string}
  .notes:
    '[]': {type: string}
  .objects:
    '[]':
      .action: {type: string}
      .fields:
        '[]': {type: FieldChange}
      .kind: {type: string}
      .name: {type: string}
      .reason: {type: string}
  .refusals:
    '[]':
      .code: {type: integer}
      .field: {type: string}
      .kind: {type: string}
      .message: {type: string}
      .name: {type: string}
  required: [allowed, complete, refusals, objects, machines, notes]
io.clusterapi.PlanRequest:
  .changes:
    '[]':
      .action:
        enum: [create, patch, delete]
        type: string
      .apiVersion: {type: string}
      .kind: {type: string}
      .name: {type: string}
      .object: {type: AnyObject}
      .patch: {x-kubernetes-preserve-unknown-fields: true}
      required: [action]
    maxItems: 50
    minItems: 1
  .cluster: {type: string}
  required: [cluster, changes]
io.clusterapi.RolloutRequest:
  .clusters:
    '[]': {type: string}
  .policies:
    '[]': {type: string}
io.clusterapi.RolloutStates:
  .clusters:
    .*:
      .standing:
        .cause: {type: string}
        .change: {type: string}
        .cluster: {type: string}
        .deferred: {type: string}
        .machines: {type: integer}
        .message: {type: string}
        .policy: {type: string}
        .rotating: {type: boolean}
        .stage: {type: string}
        .state: {type: string}
        .version: {type: string}
      .unfinished: {type: boolean}
      .waiting:
        .message: {type: string}
        .reason: {type: string}
        .until: {format: date-time, type: string}
  .policies:
    .*:
      .marks: {type: Texts}
      .summary:
        .images:
          '[]': {type: AnyObject}
        .message: {type: string}
        .name: {type: string}
        .reason: {type: string}
        .stages:
          '[]': {type: AnyObject}
        .state: {type: string}
        .warning: {type: string}
  required: [clusters, policies]
io.clusterapi.SafetyFinding:
  .message: {type: string}
  .next: {type: string}
  .reason: {type: string}
  .verdict: {type: string}
io.clusterapi.SafetyReport:
  .checkedAt: {format: date-time, type: string}
  .clusters:
    '[]':
      .checks:
        .*:
          .object: {type: string}
          .text: {type: string}
          .time: {format: date-time, type: string}
          .verdict: {type: string}
      .createdAt: {format: date-time, type: string}
      .findings:
        '[]': {type: SafetyFinding}
      .name: {type: string}
      .namespace: {type: string}
      .verdict: {type: string}
  .outdated:
    .clusters:
      '[]':
        .checks:
          .*:
            .object: {type: string}
            .text: {type: string}
            .time: {format: date-time, type: string}
            .urgency: {type: string}
        .name: {type: string}
        .namespace: {type: string}
        .urgency: {type: string}
        .version: {type: string}
    .findings:
      '[]':
        .clusters:
          '[]': {type: string}
        .message: {type: string}
        .next: {type: string}
        .reason: {type: string}
        .urgency: {type: string}
  .planeBackup:
    .ageSeconds: {type: integer}
    .location: {type: string}
    .message: {type: string}
    .missingClusters:
      '[]': {type: string}
    .takenAt: {format: date-time, type: string}
    .verdict: {type: string}
    .warnings:
      '[]': {type: string}
  .safeguards:
    '[]':
      .finding: {type: SafetyFinding}
      .kind: {type: string}
      .name: {type: string}
      .namespace: {type: string}
  .summary: {type: string}
  .unread:
    '[]':
      .kind: {type: string}
      .message: {type: string}
      .namespace: {type: string}
  .verdict: {type: string}
io.clusterapi.SafetyRequest:
  .namespaces:
    '[]': {type: string}
io.clusterapi.ScrapeTargets:
  '[]':
    .labels: {type: AnyObject}
    .targets:
      '[]': {type: string}
io.clusterapi.ServiceInfo:
  .build: {type: Texts}
  .java: {type: Texts}
  .os: {type: Texts}
io.clusterapi.Session:
  .allNamespaces: {type: boolean}
  .displayName: {type: string}
  .expires: {format: date-time, type: string}
  .groups:
    '[]': {type: string}
  .key: {type: string}
  .namespaces:
    '[]': {type: string}
  .renews: {type: boolean}
  .user: {type: string}
io.clusterapi.SignInLink:
  .expires: {format: date-time, type: string}
  .url: {type: string}
io.clusterapi.SignInMethods:
  .oidc: {type: boolean}
io.clusterapi.SignInRequest:
  .link: {type: string}
  .token: {type: string}
io.clusterapi.StrategicMergePatch: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.clusterapi.Texts:
  .*: {type: string}
io.clusterapi.UpgradeAnswer:
  .next:
    .changes:
      '[]': {type: AnyObject}
    .complete: {type: boolean}
    .version: {type: string}
    .waitsFor: {type: string}
  .plan:
    .notes:
      '[]': {type: string}
    .stages:
      '[]':
        .rollouts:
          '[]': {type: UpgradeRollout}
        .variables: {type: Texts}
        .version: {type: string}
    .to: {type: string}
  .rejection:
    .field: {type: string}
    .fix: {type: string}
    .message: {type: string}
io.clusterapi.UpgradeRequest:
  .cluster: {type: string}
  .commandLine: {type: boolean}
  .images: {type: Texts}
  .to: {type: string}
  .versionOnly: {type: boolean}
  .via:
    '[]': {type: string}
  required: [cluster, to]
io.clusterapi.UpgradeRollout:
  .addOns:
    '[]': {type: string}
  .image:
    .path: {type: string}
    .value: {type: string}
  .kind: {type: string}
  .name: {type: string}
  .ofTopology: {type: boolean}
  .work: {type: string}
io.clusterapi.UserSessions:
  .displayName: {type: string}
  .email: {type: string}
  .sessions:
    '[]':
      .expires: {format: date-time, type: string}
      .type: {type: string}
  .user: {type: string}
io.clusterapi.UserSessionsRequest:
  .revoke: {type: boolean}
  .user: {type: string}
io.clusterapi.Version:
  .buildDate: {type: string}
  .compiler: {type: string}
  .gitCommit: {type: string}
  .gitTreeState: {type: string}
  .gitVersion: {type: string}
  .goVersion: {type: string}
  .major: {type: string}
  .minor: {type: string}
  .platform: {type: string}
io.clusterapi.Wait:
  .cause: {type: string}
  .deadline: {format: date-time, type: string}
  .detail: {type: string}
  .hold: {type: Wait}
  .need: {type: string}
  .next:
    '[]':
      .command: {type: string}
      .effect: {type: string}
      .fix: {type: string}
      .text: {type: string}
  .object: {type: string}
  .overdue: {type: boolean}
  .responsible: {type: string}
  .rollout: {type: RolloutStates}
  .since: {format: date-time, type: string}
  .text: {type: string}
  .unread:
    '[]': {type: string}
io.clusterapi.WaitRequest:
  .at: {format: date-time, type: string}
  .cluster: {type: string}
  .objects:
    '[]': {type: AnyObject}
    maxItems: 500
  .rollout: {type: boolean}
  required: [cluster]
io.clusterapi.operations.v1alpha1.AccessGrant:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .expirationSeconds: {format: int32, maximum: 43200.0, minimum: 60.0, type: integer}
    .publicKey: {type: string}
    .role: {maxLength: 40, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', type: string}
    .user: {maxLength: 256, minLength: 1, type: string}
    required: [clusterName, publicKey, role, user]
  .status:
    .authorities: {type: string}
    .certificate: {type: string}
    .conditions: &id026
      '[]': &id076
        .cause:
          .*: {type: string}
        .lastTransitionTime: {format: date-time, type: string}
        .message: {maxLength: 32768, type: string}
        .observedGeneration: {format: int64, minimum: 0.0, type: integer}
        .reason: {maxLength: 1024, minLength: 1, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$', type: string}
        .status:
          enum: ['True', 'False', Unknown]
          type: string
        .type: {maxLength: 316, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$', type: string}
        required: [lastTransitionTime, message, reason, status, type]
      maxItems: 32
      x-kubernetes-list-map-keys: '["type"]'
      x-kubernetes-list-type: map
    .expiresAt: {format: date-time, type: string}
    .observedGeneration: {format: int64, type: integer}
    .serialNumber: {type: string}
    .server: {type: string}
    .serverName: {type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.CredentialRotation:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .advanceTo:
      enum: [Trust, Switch, Retire, Undo]
      type: string
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .clusterUID: {maxLength: 63, minLength: 1, type: string}
    .ignoreTokenSecrets: {type: boolean}
    .replacements:
      '[]':
        .secretName: {maxLength: 253, minLength: 1, type: string}
        .target:
          enum: [ClusterCA, EtcdCA, FrontProxyCA, ServiceAccountKey]
          type: string
        required: [secretName, target]
      maxItems: 4
    .targets:
      '[]':
        enum: [ClusterCA, EtcdCA, FrontProxyCA, ServiceAccountKey]
        type: string
      maxItems: 4
      minItems: 1
    required: [clusterName, targets]
  .status:
    .conditions: *id026
    .finishedAt: {format: date-time, type: string}
    .observedGeneration: {format: int64, type: integer}
    .phase: {maxLength: 63, minLength: 1, type: string}
    .step: {maxLength: 63, minLength: 1, type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.DeletionRequest:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .clusterUID: {maxLength: 63, minLength: 1, type: string}
    .gracePeriod: {maxLength: 63, minLength: 1, type: string}
    required: [clusterName, clusterUID, gracePeriod]
  .status:
    .conditions: *id026
    .deleteAt: {format: date-time, type: string}
    .observedGeneration: {format: int64, type: integer}
  required: [spec]
io.clusterapi.operations.v1alpha1.EtcdRestore:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .allowRetiredKeys: {type: boolean}
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .clusterUID: {maxLength: 63, minLength: 1, type: string}
    .destroyControlPlane: {type: boolean}
    .originalClusterUID: {maxLength: 63, minLength: 1, type: string}
    .originalEndpoint: {maxLength: 261, minLength: 3, pattern: '^([A-Za-z0-9][-A-Za-z0-9.]*|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}$', type: string}
    .snapshotName: {maxLength: 253, minLength: 1, type: string}
    .useDeclaredSpec: {type: boolean}
    .version: {maxLength: 256, minLength: 1, type: string}
    .waive:
      '[]':
        enum: [cloud, etcdutl]
        type: string
      maxItems: 2
    required: [clusterName, clusterUID, destroyControlPlane, snapshotName]
  .status:
    .conditions: *id026
    .finishedAt: {format: date-time, type: string}
    .lastSnapshot: {maxLength: 253, minLength: 1, type: string}
    .observedGeneration: {format: int64, type: integer}
    .phase: {maxLength: 63, minLength: 1, type: string}
    .startedAt: {format: date-time, type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.EtcdSnapshot:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .deletionPolicy:
      enum: [Retain, Delete]
      type: string
    .storeName: {maxLength: 253, minLength: 1, type: string}
    .storedID: {maxLength: 63, minLength: 1, pattern: '^[a-z0-9][-a-z0-9]*$', type: string}
    required: [clusterName, storeName]
  .status:
    .clusterUID: {maxLength: 63, minLength: 1, type: string}
    .conditions: *id026
    .etcdVersion: {maxLength: 63, type: string}
    .holdsAlarm: {type: boolean}
    .id: {maxLength: 253, minLength: 1, type: string}
    .keyID: {maxLength: 63, minLength: 1, type: string}
    .kubernetesVersion: {maxLength: 253, minLength: 1, type: string}
    .observedGeneration: {format: int64, type: integer}
    .path: {maxLength: 1024, minLength: 1, type: string}
    .phase:
      enum: [Pending, Running, Ready, Failed]
      type: string
    .revision: {format: int64, type: integer}
    .sha256: {maxLength: 64, minLength: 64, type: string}
    .sizeBytes: {format: int64, type: integer}
    .takenAt: {format: date-time, type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.EtcdSnapshotSchedule:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .beforeUpgrade: {type: boolean}
    .clusterSelector: &id027
      .matchExpressions:
        '[]':
          .key: {type: string}
          .operator: {type: string}
          .values:
            '[]': {type: string}
          required: [key, operator]
      .matchLabels:
        .*: {type: string}
      x-kubernetes-map-type: atomic
    .defragment:
      .unusedPercent: {format: int32, maximum: 99.0, minimum: 1.0, type: integer}
      required: [unusedPercent]
    .every: {maxLength: 63, minLength: 1, type: string}
    .keep:
      .daily: {format: int32, maximum: 1000.0, minimum: 0.0, type: integer}
      .hourly: {format: int32, maximum: 1000.0, minimum: 0.0, type: integer}
      .last: {format: int32, maximum: 1000.0, minimum: 1.0, type: integer}
      .weekly: {format: int32, maximum: 1000.0, minimum: 0.0, type: integer}
    .storeName: {maxLength: 253, minLength: 1, type: string}
    required: [clusterSelector, every, storeName]
  .status: &id028
    .clusters: {format: int32, type: integer}
    .conditions: *id026
    .observedGeneration: {format: int64, type: integer}
  required: [spec]
io.clusterapi.operations.v1alpha1.MaintenanceWindow:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterSelector: *id027
    .exclusions:
      '[]':
        .from: {format: date-time, type: string}
        .to: {format: date-time, type: string}
        required: [from, to]
      maxItems: 100
    .timeZone: {maxLength: 63, minLength: 1, type: string}
    .windows:
      '[]':
        .days:
          '[]':
            enum: [Mon, Tue, Wed, Thu, Fri, Sat, Sun]
            type: string
          maxItems: 7
          minItems: 1
        .duration: {maxLength: 63, minLength: 1, type: string}
        .start: {maxLength: 8, minLength: 1, type: string}
        required: [duration, start]
      maxItems: 32
    required: [clusterSelector]
  .status:
    .closesAt: {format: date-time, type: string}
    .clusters: {format: int32, type: integer}
    .conditions: *id026
    .observedGeneration: {format: int64, type: integer}
    .open: {type: boolean}
    .opensAt: {format: date-time, type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.RolloutPolicy:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .gates:
      '[]':
        .status:
          enum: ['True', 'False']
          type: string
        .type: {maxLength: 316, minLength: 1, type: string}
        required: [type]
      maxItems: 16
      minItems: 1
    .images:
      .hold: {type: boolean}
      .pin: {type: boolean}
      .skip:
        '[]': {type: string}
        maxItems: 100
    .maxFailures: {format: int32, maximum: 100.0, minimum: 0.0, type: integer}
    .maxMachineAge: {maxLength: 63, minLength: 1, type: string}
    .progressDeadline: {maxLength: 63, minLength: 1, type: string}
    .stages:
      '[]':
        .approval:
          enum: [Automatic, Manual]
          type: string
        .clusterSelector: *id027
        .maxConcurrent: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
        .name: {maxLength: 63, minLength: 1, type: string}
        .soak: {maxLength: 63, minLength: 1, type: string}
        required: [clusterSelector, name]
      maxItems: 20
      minItems: 1
    required: [stages]
  .status:
    .clusters: {format: int32, type: integer}
    .conditions: *id026
    .currentStage: {maxLength: 63, minLength: 1, type: string}
    .finishedAt: {format: date-time, type: string}
    .images:
      '[]':
        .failed:
          '[]': {type: string}
        .initial: {type: string}
        .lookup: {type: string}
        .message: {type: string}
        .proved:
          '[]': {type: string}
        .stage: {type: string}
        .target: {type: string}
      maxItems: 500
    .observedGeneration: {format: int64, type: integer}
    .permits:
      '[]':
        .change: {type: string}
        .grantedAt: {format: date-time, type: string}
        .name: {type: string}
        .namespace: {type: string}
        .refresh: {type: boolean}
        .repair: {type: boolean}
        .stage: {type: string}
        .ticket: {type: string}
    .problems:
      '[]':
        .message: {type: string}
        .name: {type: string}
        .namespace: {type: string}
        .reason: {type: string}
        .stage: {type: string}
      maxItems: 20
    .stages:
      '[]':
        .changeToApprove: {type: string}
        .clusters: {format: int32, type: integer}
        .failed: {format: int32, type: integer}
        .held: {format: int32, type: integer}
        .limit: {format: int32, type: integer}
        .message: {type: string}
        .name: {type: string}
        .phase: {type: string}
        .rolling: {format: int32, type: integer}
        .skipped: {format: int32, type: integer}
        .soakUntil: {format: date-time, type: string}
        .upToDate: {format: int32, type: integer}
      maxItems: 20
    .startedAt: {format: date-time, type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.SnapshotStore:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .encryption:
      .secretName: {maxLength: 253, minLength: 1, type: string}
      required: [secretName]
    .folder:
      .name: {maxLength: 63, minLength: 1, type: string}
      required: [name]
    .s3:
      .bucket: {maxLength: 63, minLength: 3, type: string}
      .caBundle: {maxLength: 65536, minLength: 1, type: string}
      .endpoint: {maxLength: 512, minLength: 1, type: string}
      .pathStyle: {type: boolean}
      .prefix: {maxLength: 253, minLength: 1, pattern: '^[A-Za-z0-9][-A-Za-z0-9_.]*(/[A-Za-z0-9][-A-Za-z0-9_.]*)*$', type: string}
      .region: {maxLength: 63, minLength: 1, pattern: '^[-A-Za-z0-9_]+$', type: string}
      .secretName: {maxLength: 253, minLength: 1, type: string}
      required: [bucket, endpoint, secretName]
    required: [encryption]
  .status:
    .conditions: *id026
    .keyIDs:
      '[]': {type: string}
      maxItems: 1000
      minItems: 1
    .location: {maxLength: 1024, minLength: 1, type: string}
    .observedGeneration: {format: int64, type: integer}
  required: [spec]
io.clusterapi.operations.v1alpha1.UpgradeCheck:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .images:
      '[]':
        .group: {maxLength: 253, minLength: 1, type: string}
        .image: {maxLength: 1024, minLength: 1, type: string}
        .version: {maxLength: 253, minLength: 1, type: string}
        required: [group, image, version]
      maxItems: 500
    .run: {maxLength: 253, minLength: 1, type: string}
    .version: {maxLength: 253, minLength: 1, type: string}
    .via:
      '[]': {type: string}
      maxItems: 10
    required: [clusterName]
  .status:
    .checkedAt: {format: date-time, type: string}
    .conditions: *id026
    .findings:
      '[]':
        .check: {maxLength: 63, minLength: 1, type: string}
        .message: {maxLength: 512, type: string}
        .object: {maxLength: 512, type: string}
        .remedy: {maxLength: 512, type: string}
        .result:
          enum: [Passed, Skipped, Warning, Unknown, Failed]
          type: string
        .retryable: {type: boolean}
        .waived: {type: boolean}
        required: [check, message, result]
      maxItems: 100
    .observedGeneration: {format: int64, type: integer}
    .run: {maxLength: 253, minLength: 1, type: string}
    .version: {maxLength: 253, minLength: 1, type: string}
  required: [spec]
io.clusterapi.operations.v1alpha1.WorkloadCheck:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterSelector: *id027
    .correctionsAfter: {maxLength: 63, minLength: 1, type: string}
    .rules:
      '[]':
        .apiVersion: {maxLength: 317, minLength: 1, type: string}
        .expression: {maxLength: 4096, minLength: 1, type: string}
        .kind: {maxLength: 63, minLength: 1, type: string}
        .minObjects: {format: int32, maximum: 3000.0, minimum: 0.0, type: integer}
        .name: {maxLength: 253, minLength: 1, type: string}
        .namespace: {maxLength: 63, minLength: 1, type: string}
        .selector: *id027
        required: [apiVersion, expression, kind]
      maxItems: 16
      minItems: 1
    .stableFor: {maxLength: 63, minLength: 1, type: string}
    required: [clusterSelector, rules]
  .status: *id028
  required: [spec]
io.k8s.api.core.v1.ConfigMap:
  .apiVersion: {type: string}
  .binaryData:
    .*: {format: byte, type: string}
  .data:
    .*: {type: string}
  .immutable: {type: boolean}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
io.k8s.api.core.v1.Event:
  .action: {type: string}
  .apiVersion: {type: string}
  .count: {type: integer}
  .eventTime: {nullable: true, type: string}
  .firstTimestamp: {format: date-time, type: string}
  .involvedObject: {type: ObjectReference}
  .kind: {type: string}
  .lastTimestamp: {format: date-time, type: string}
  .message: {type: string}
  .metadata: {type: ObjectMeta}
  .reason: {type: string}
  .reportingComponent: {type: string}
  .reportingInstance: {type: string}
  .source:
    .component: {type: string}
  .type: {type: string}
io.k8s.api.core.v1.Namespace:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .finalizers:
      '[]': {type: string}
  .status:
    .conditions:
      '[]': {type: object, x-kubernetes-preserve-unknown-fields: true}
    .phase:
      enum: [Active, Terminating]
      type: string
io.k8s.api.core.v1.ObjectReference:
  .apiVersion: {type: string}
  .kind: {type: string}
  .name: {type: string}
  .namespace: {type: string}
  .uid: {type: string}
io.k8s.api.core.v1.Secret:
  .apiVersion: {type: string}
  .data:
    .*: {format: byte, type: string}
  .immutable: {type: boolean}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .stringData:
    .*: {type: string}
  .type: {default: Opaque, type: string}
io.k8s.api.core.v1.ServiceAccount:
  .apiVersion: {type: string}
  .automountServiceAccountToken: {type: boolean}
  .imagePullSecrets:
    '[]':
      .name: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .secrets:
    '[]':
      .name: {type: string}
io.k8s.apiextensions.v1.CustomResourceDefinition: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup:
  .apiVersion: {type: string}
  .kind: {type: string}
  .name: {type: string}
  .preferredVersion: {type: GroupVersion}
  .versions:
    '[]': {type: GroupVersion}
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupDiscoveryList:
  .apiVersion: {type: string}
  .items:
    '[]': {type: AnyObject}
  .kind: {type: string}
  .metadata: {type: ListMeta}
io.k8s.apimachinery.pkg.apis.meta.v1.APIGroupList:
  .apiVersion: {type: string}
  .groups:
    '[]': {type: APIGroup}
  .kind: {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.APIResourceList:
  .apiVersion: {type: string}
  .groupVersion: {type: string}
  .kind: {type: string}
  .resources:
    '[]':
      .categories:
        '[]': {type: string}
      .group: {type: string}
      .kind: {type: string}
      .name: {type: string}
      .namespaced: {type: boolean}
      .shortNames:
        '[]': {type: string}
      .singularName: {type: string}
      .verbs:
        '[]': {type: string}
      .version: {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.APIVersions:
  .kind: {type: string}
  .serverAddressByClientCIDRs:
    '[]': {type: AnyObject}
  .versions:
    '[]': {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions:
  .apiVersion: {type: string}
  .dryRun:
    '[]': {type: string}
  .gracePeriodSeconds: {type: integer}
  .kind: {type: string}
  .orphanDependents: {type: boolean}
  .preconditions:
    .resourceVersion: {type: string}
    .uid: {type: string}
  .propagationPolicy: {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.GroupVersion:
  .groupVersion: {type: string}
  .version: {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta:
  .continue: {type: string}
  .resourceVersion: {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta:
  .annotations:
    .*: {type: string}
  .creationTimestamp: {format: date-time, type: string}
  .deletionGracePeriodSeconds: {format: int64, type: integer}
  .deletionTimestamp: {format: date-time, type: string}
  .finalizers:
    '[]': {type: string}
  .generateName: {type: string}
  .generation: {format: int64, type: integer}
  .labels:
    .*: {type: string}
  .managedFields:
    '[]': {type: object, x-kubernetes-preserve-unknown-fields: true}
  .name: {type: string}
  .namespace: {type: string}
  .ownerReferences:
    '[]':
      .apiVersion: {type: string}
      .blockOwnerDeletion: {type: boolean}
      .controller: {type: boolean}
      .kind: {type: string}
      .name: {type: string}
      .uid: {type: string}
      required: [apiVersion, kind, name, uid]
  .resourceVersion: {type: string}
  .selfLink: {type: string}
  .uid: {type: string}
io.k8s.apimachinery.pkg.apis.meta.v1.PartialObjectMetadata:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
io.k8s.apimachinery.pkg.apis.meta.v1.PartialObjectMetadataList:
  .apiVersion: {type: string}
  .items:
    '[]': {type: PartialObjectMetadata}
  .kind: {type: string}
  .metadata: {type: ListMeta}
  required: [items]
io.k8s.apimachinery.pkg.apis.meta.v1.Status:
  .apiVersion: {type: string}
  .code: {type: integer}
  .details:
    .causes:
      '[]':
        .field: {type: string}
        .message: {type: string}
        .reason: {type: string}
    .group: {type: string}
    .kind: {type: string}
    .name: {type: string}
    .retryAfterSeconds: {type: integer}
    .uid: {type: string}
  .kind:
    enum: [Status]
    type: string
  .message: {type: string}
  .metadata: {type: ListMeta}
  .reason: {type: string}
  .status:
    enum: [Success, Failure]
    type: string
  required: [kind, status]
io.k8s.apimachinery.pkg.apis.meta.v1.Table:
  .apiVersion: {type: string}
  .columnDefinitions:
    '[]':
      .description: {type: string}
      .format: {type: string}
      .name: {type: string}
      .priority: {type: integer}
      .type: {type: string}
  .kind: {type: string}
  .metadata: {type: ListMeta}
  .rows:
    '[]':
      .cells:
        '[]': {x-kubernetes-preserve-unknown-fields: true}
      .object: {type: AnyObject}
  required: [columnDefinitions, rows]
io.k8s.apimachinery.pkg.apis.meta.v1.WatchEvent:
  .object: {type: AnyObject}
  .type:
    enum: [ADDED, MODIFIED, DELETED, BOOKMARK, ERROR]
    type: string
  required: [type, object]
io.k8s.authentication.v1.SelfSubjectReview:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: AnyObject}
  .status:
    .userInfo:
      .extra:
        .*:
          '[]': {type: string}
      .groups:
        '[]': {type: string}
      .uid: {type: string}
      .username: {type: string}
io.k8s.authentication.v1.TokenRequest:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .audiences:
      '[]': {type: string}
    .expirationSeconds: {type: integer}
  .status:
    .expirationTimestamp: {format: date-time, type: string}
    .token: {type: string}
io.k8s.authorization.rbac.v1.Role:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .rules:
    '[]':
      .apiGroups:
        '[]': {maxLength: 253, type: string}
        minItems: 1
      .resourceNames:
        '[]': {maxLength: 253, minLength: 1, type: string}
      .resources:
        '[]': {maxLength: 253, minLength: 1, type: string}
        minItems: 1
      .verbs:
        '[]': {maxLength: 253, minLength: 1, type: string}
        minItems: 1
      required: [apiGroups, resources, verbs]
    maxItems: 200
io.k8s.authorization.rbac.v1.RoleBinding:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .roleRef:
    .apiGroup: {type: string}
    .kind:
      enum: [Role, ClusterRole]
      type: string
    .name: {maxLength: 253, minLength: 1, type: string}
    required: [kind, name]
  .subjects:
    '[]':
      .apiGroup: {type: string}
      .kind:
        enum: [ServiceAccount, User, Group]
        type: string
      .name: {maxLength: 512, minLength: 1, type: string}
      .namespace: {type: string}
      required: [kind, name]
    maxItems: 500
  required: [roleRef]
io.k8s.authorization.v1.SelfSubjectAccessReview:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: AnyObject}
  .spec:
    .nonResourceAttributes:
      .path: {type: string}
      .verb: {type: string}
    .resourceAttributes:
      .group: {type: string}
      .name: {type: string}
      .namespace: {type: string}
      .resource: {type: string}
      .subresource: {type: string}
      .verb: {type: string}
      .version: {type: string}
  .status:
    .allowed: {type: boolean}
    .reason: {type: string}
io.k8s.authorization.v1.SelfSubjectRulesReview:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: AnyObject}
  .spec:
    .namespace: {type: string}
  .status:
    .evaluationError: {type: string}
    .incomplete: {type: boolean}
    .nonResourceRules:
      '[]':
        .nonResourceURLs:
          '[]': {type: string}
        .verbs:
          '[]': {type: string}
    .resourceRules:
      '[]':
        .apiGroups:
          '[]': {type: string}
        .resourceNames:
          '[]': {type: string}
        .resources:
          '[]': {type: string}
        .verbs:
          '[]': {type: string}
io.k8s.events.v1.Event:
  .action: {type: string}
  .apiVersion: {type: string}
  .deprecatedCount: {type: integer}
  .deprecatedFirstTimestamp: {format: date-time, type: string}
  .deprecatedLastTimestamp: {format: date-time, type: string}
  .deprecatedSource:
    .component: {type: string}
  .eventTime: {nullable: true, type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .note: {type: string}
  .reason: {type: string}
  .regarding: {type: ObjectReference}
  .reportingController: {type: string}
  .reportingInstance: {type: string}
  .type: {type: string}
io.x-k8s.cluster.addons.v1alpha1.HelmChartProxy:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .chartName: {maxLength: 253, minLength: 1, type: string}
    .clusterSelector: *id027
    .credentials:
      .key: {maxLength: 253, type: string}
      .secret:
        .name: {maxLength: 253, minLength: 1, type: string}
        .namespace: {maxLength: 63, type: string}
        required: [name]
      required: [secret]
    .namespace: {maxLength: 63, type: string}
    .options:
      .atomic: {type: boolean}
      .dependencyUpdate: {type: boolean}
      .disableHooks: {type: boolean}
      .disableOpenAPIValidation: {type: boolean}
      .enableClientCache: {type: boolean}
      .install:
        .createNamespace: {type: boolean}
        .includeCRDs: {type: boolean}
      .options: {type: boolean}
      .skipCRDs: {type: boolean}
      .takeOwnership: {type: boolean}
      .timeout: {format: duration, maxLength: 63, type: string}
      .uninstall:
        .description: {maxLength: 1024, type: string}
        .keepHistory: {type: boolean}
      .upgrade:
        .cleanupOnFail: {type: boolean}
        .force: {type: boolean}
        .maxHistory: {format: int32, minimum: 0.0, type: integer}
        .recreate: {type: boolean}
        .resetThenReuseValues: {type: boolean}
        .resetValues: {type: boolean}
        .reuseValues: {type: boolean}
      .wait: {type: boolean}
      .waitForJobs: {type: boolean}
    .reconcileStrategy:
      enum: ['', Continuous, InstallOnce]
      type: string
    .releaseName: {maxLength: 53, type: string}
    .repoURL: {maxLength: 1024, minLength: 1, type: string}
    .tlsConfig:
      .caSecret:
        .name: {maxLength: 253, minLength: 1, type: string}
        .namespace: {maxLength: 63, type: string}
        required: [name]
      .insecureSkipTLSVerify: {type: boolean}
    .valuesFrom:
      '[]':
        .key: {maxLength: 253, minLength: 1, type: string}
        .secretName: {maxLength: 253, minLength: 1, type: string}
        required: [secretName]
      maxItems: 16
    .valuesTemplate: {maxLength: 262144, type: string}
    .version: {maxLength: 128, type: string}
    required: [chartName, clusterSelector, repoURL]
  .status:
    .conditions: *id026
    .matchingClusters:
      '[]':
        .apiVersion: {type: string}
        .kind: {type: string}
        .name: {type: string}
        .namespace: {type: string}
        required: [name]
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .resolvedFor: {type: string}
    .resolvedVersion: {type: string}
  required: [spec]
io.x-k8s.cluster.addons.v1alpha1.HelmReleaseProxy:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .chartName: {type: string}
    .clusterRef:
      .apiVersion: {type: string}
      .kind: {type: string}
      .name: {type: string}
      .namespace: {type: string}
      required: [name]
    .namespace: {type: string}
    .reconcileStrategy: {type: string}
    .releaseName: {type: string}
    .repoURL: {type: string}
    .version: {type: string}
    required: [chartName, clusterRef, repoURL]
  .status:
    .chartGeneration: {format: int64, type: integer}
    .conditions: *id026
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .revision: {format: int32, type: integer}
    .status: {type: string}
    .version: {type: string}
  required: [spec]
io.x-k8s.cluster.addons.v1beta1.ClusterResourceSet: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.addons.v1beta1.ClusterResourceSetBinding: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.addons.v1beta2.ClusterResourceSet:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterSelector: *id027
    .resources:
      '[]':
        .kind:
          enum: [Secret, ConfigMap]
          type: string
        .name: {maxLength: 253, minLength: 1, type: string}
        required: [kind, name]
      maxItems: 100
      minItems: 1
    .strategy:
      enum: [ApplyOnce, Reconcile]
      type: string
    required: [clusterSelector, resources]
  .status:
    .conditions: *id026
    .deprecated: &id107
      .v1beta1: &id059
        .conditions: &id037
          '[]':
            .cause:
              .*: {type: string}
            .lastTransitionTime: {format: date-time, type: string}
            .message: {maxLength: 10240, minLength: 1, type: string}
            .reason: {maxLength: 256, minLength: 1, type: string}
            .severity: {maxLength: 32, type: string}
            .status: {type: string}
            .type: {maxLength: 256, minLength: 1, type: string}
            required: [lastTransitionTime, status, type]
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.addons.v1beta2.ClusterResourceSetBinding:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .bindings:
      '[]':
        .clusterResourceSetName: {maxLength: 253, minLength: 1, type: string}
        .resources:
          '[]':
            .applied: {type: boolean}
            .hash: {maxLength: 256, minLength: 1, type: string}
            .kind:
              enum: [Secret, ConfigMap]
              type: string
            .lastAppliedTime: {format: date-time, type: string}
            .name: {maxLength: 253, minLength: 1, type: string}
            required: [applied, kind, name]
          maxItems: 100
        required: [clusterResourceSetName]
      maxItems: 100
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    required: [clusterName]
  required: [spec]
io.x-k8s.cluster.bootstrap.v1beta1.KubeadmConfig: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.bootstrap.v1beta1.KubeadmConfigTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.bootstrap.v1beta2.KubeadmConfig:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id038
    .bootCommands:
      '[]': {maxLength: 10240, minLength: 1, type: string}
      maxItems: 1000
      minItems: 1
    .clusterConfiguration:
      .apiServer:
        .certSANs:
          '[]': {maxLength: 253, minLength: 1, type: string}
          maxItems: 100
          minItems: 1
        .extraArgs: &id029
          '[]':
            .name: {maxLength: 256, minLength: 1, type: string}
            .value: {maxLength: 1024, type: string}
            required: [name, value]
          maxItems: 100
          minItems: 1
          x-kubernetes-list-map-keys: '["name","value"]'
          x-kubernetes-list-type: map
          x-kubernetes-validations: '[{"message":"extraArgs name must be unique","rule":"self.all(x, self.exists_one(y, x.name == y.name))"}]'
        .extraEnvs: &id030
          '[]': &id044
            .name: {type: string}
            .value: {type: string}
            .valueFrom:
              .configMapKeyRef:
                .key: {type: string}
                .name: {type: string}
                .optional: {type: boolean}
                required: [key]
              .fieldRef:
                .apiVersion: {type: string}
                .fieldPath: {type: string}
                required: [fieldPath]
              .fileKeyRef:
                .key: {type: string}
                .optional: {type: boolean}
                .path: {type: string}
                .volumeName: {type: string}
                required: [key, path, volumeName]
              .resourceFieldRef:
                .containerName: {type: string}
                .divisor: &id055 {anyOf: '[{"type":"integer"},{"type":"string"}]', pattern: '^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$',
                  x-kubernetes-int-or-string: true}
                .resource: {type: string}
                required: [resource]
              .secretKeyRef:
                .key: {type: string}
                .name: {type: string}
                .optional: {type: boolean}
                required: [key]
            required: [name]
          maxItems: 100
          minItems: 1
        .extraVolumes: &id031
          '[]':
            .hostPath: {maxLength: 512, minLength: 1, type: string}
            .mountPath: {maxLength: 512, minLength: 1, type: string}
            .name: {maxLength: 512, minLength: 1, type: string}
            .pathType: {type: string}
            .readOnly: {type: boolean}
            required: [hostPath, mountPath, name]
          maxItems: 100
          minItems: 1
        minProperties: 1
      .caCertificateValidityPeriodDays: {format: int32, maximum: 36500.0, minimum: 1.0, type: integer}
      .certificateValidityPeriodDays: {format: int32, maximum: 1095.0, minimum: 1.0, type: integer}
      .certificatesDir: {maxLength: 512, minLength: 1, type: string}
      .controlPlaneEndpoint: {maxLength: 512, minLength: 1, type: string}
      .controllerManager: &id032
        .extraArgs: *id029
        .extraEnvs: *id030
        .extraVolumes: *id031
        minProperties: 1
      .dns:
        .imageRepository: {maxLength: 512, minLength: 1, type: string}
        .imageTag: {maxLength: 256, minLength: 1, type: string}
        minProperties: 1
      .encryptionAlgorithm:
        enum: [ECDSA-P256, ECDSA-P384, RSA-2048, RSA-3072, RSA-4096]
        type: string
      .etcd:
        .external:
          .caFile: {maxLength: 512, minLength: 1, type: string}
          .certFile: {maxLength: 512, minLength: 1, type: string}
          .endpoints:
            '[]': {maxLength: 512, minLength: 1, type: string}
            maxItems: 50
            minItems: 1
          .keyFile: {maxLength: 512, minLength: 1, type: string}
          required: [caFile, certFile, endpoints, keyFile]
        .local:
          .dataDir: {maxLength: 512, minLength: 1, type: string}
          .extraArgs: *id029
          .extraEnvs: *id030
          .imageRepository: {maxLength: 512, minLength: 1, type: string}
          .imageTag: {maxLength: 256, minLength: 1, type: string}
          .peerCertSANs:
            '[]': {maxLength: 253, minLength: 1, type: string}
            maxItems: 100
            minItems: 1
          .serverCertSANs:
            '[]': {maxLength: 253, minLength: 1, type: string}
            maxItems: 100
            minItems: 1
          minProperties: 1
        minProperties: 1
      .featureGates:
        .*: {type: boolean}
      .imageRepository: {maxLength: 512, minLength: 1, type: string}
      .scheduler: *id032
      minProperties: 1
    .diskSetup: &id039
      .filesystems:
        '[]':
          .device: {maxLength: 256, minLength: 1, type: string}
          .extraOpts:
            '[]': {maxLength: 256, minLength: 1, type: string}
            maxItems: 100
          .filesystem: {maxLength: 128, minLength: 1, type: string}
          .label: {maxLength: 512, minLength: 1, type: string}
          .overwrite: {type: boolean}
          .partition: {maxLength: 128, minLength: 1, type: string}
          .replaceFS: {maxLength: 128, minLength: 1, type: string}
          required: [device, filesystem]
        maxItems: 100
      .partitions:
        '[]':
          .device: {maxLength: 256, minLength: 1, type: string}
          .diskLayout:
            '[]':
              .partitionType: {maxLength: 36, minLength: 1, type: string, x-kubernetes-validations: '[{"message":"partitionType must be one of Linux, LinuxSwap, LinuxRAID,
                  LVM, Fat32, NTFS, LinuxExtended or a full GPT partition GUID","rule":"self.matches(''^(Linux|LinuxSwap|LinuxRAID|LVM|Fat32|NTFS|LinuxExtended|[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})$'')"}]'}
              .percentage: {format: int32, maximum: 100.0, minimum: 1.0, type: integer}
              required: [percentage]
            maxItems: 100
            minItems: 1
          .layout: {type: boolean}
          .overwrite: {type: boolean}
          .tableType:
            enum: [mbr, gpt]
            type: string
          required: [device]
          x-kubernetes-validations: '[{"message":"exactly one of layout and diskLayout must be set","rule":"has(self.layout) != has(self.diskLayout)"}]'
        maxItems: 100
      minProperties: 1
    .files:
      '[]': &id040
        .append: {type: boolean}
        .content: {maxLength: 10240, minLength: 1, type: string}
        .contentFormat:
          enum: [Raw, Template]
          type: string
        .contentFrom: &id036
          .secret:
            .key: {maxLength: 256, minLength: 1, type: string}
            .name: {maxLength: 253, minLength: 1, type: string}
            required: [key, name]
          required: [secret]
        .defer: {type: boolean}
        .encoding:
          enum: [base64, gzip, gzip+base64]
          type: string
        .owner: {maxLength: 256, minLength: 1, type: string}
        .path: {maxLength: 512, minLength: 1, type: string}
        .permissions: {maxLength: 16, minLength: 1, type: string}
        required: [path]
      maxItems: 200
      minItems: 1
    .format:
      enum: [cloud-config, ignition]
      type: string
    .ignition:
      .containerLinuxConfig:
        .additionalConfig: {maxLength: 32768, minLength: 1, type: string}
        .strict: {type: boolean}
        minProperties: 1
      .version:
        enum: ['2.3', '3.0', '3.1', '3.2', '3.3', '3.4']
        type: string
      minProperties: 1
    .initConfiguration:
      .bootstrapTokens:
        '[]':
          .description: {maxLength: 512, minLength: 1, type: string}
          .expires: {format: date-time, type: string}
          .groups:
            '[]': {maxLength: 256, minLength: 1, type: string}
            maxItems: 100
            minItems: 1
          .token: {maxLength: 23, minLength: 1, type: string}
          .ttlSeconds: {format: int32, minimum: 0.0, type: integer}
          .usages:
            '[]': {maxLength: 256, minLength: 1, type: string}
            maxItems: 100
            minItems: 1
          required: [token]
        maxItems: 100
        minItems: 1
      .localAPIEndpoint: &id033
        .advertiseAddress: {maxLength: 39, minLength: 1, type: string}
        .bindPort: {format: int32, minimum: 1.0, type: integer}
        minProperties: 1
      .nodeRegistration: &id034
        .criSocket: {maxLength: 512, minLength: 1, type: string}
        .ignorePreflightErrors:
          '[]': {maxLength: 512, minLength: 1, type: string}
          maxItems: 50
          minItems: 1
        .imagePullPolicy:
          enum: [Always, IfNotPresent, Never]
          type: string
        .imagePullSerial: {type: boolean}
        .kubeletExtraArgs:
          '[]':
            .name: {maxLength: 256, minLength: 1, type: string}
            .value: {maxLength: 1024, type: string}
            required: [name, value]
          maxItems: 100
          minItems: 1
          x-kubernetes-list-map-keys: '["name","value"]'
          x-kubernetes-list-type: map
          x-kubernetes-validations: '[{"message":"kubeletExtraArgs name must be unique","rule":"self.all(x, self.exists_one(y, x.name == y.name))"}]'
        .name: {maxLength: 253, minLength: 1, type: string}
        .taints:
          '[]':
            .effect: {type: string}
            .key: {type: string}
            .timeAdded: {format: date-time, type: string}
            .value: {type: string}
            required: [effect, key]
          maxItems: 100
        minProperties: 1
      .patches:
        .directory: {maxLength: 512, minLength: 1, type: string}
        minProperties: 1
      .skipPhases:
        '[]': {maxLength: 256, minLength: 1, type: string}
        maxItems: 50
        minItems: 1
      .timeouts: &id035
        .controlPlaneComponentHealthCheckSeconds: {format: int32, minimum: 0.0, type: integer}
        .discoverySeconds: {format: int32, minimum: 0.0, type: integer}
        .etcdAPICallSeconds: {format: int32, minimum: 0.0, type: integer}
        .kubeletHealthCheckSeconds: {format: int32, minimum: 0.0, type: integer}
        .kubernetesAPICallSeconds: {format: int32, minimum: 0.0, type: integer}
        .tlsBootstrapSeconds: {format: int32, minimum: 0.0, type: integer}
        minProperties: 1
      minProperties: 1
    .joinConfiguration:
      .caCertPath: {maxLength: 512, minLength: 1, type: string}
      .controlPlane:
        .localAPIEndpoint: *id033
      .discovery:
        .bootstrapToken:
          .apiServerEndpoint: {maxLength: 512, minLength: 1, type: string}
          .caCertHashes:
            '[]': {maxLength: 512, minLength: 1, type: string}
            maxItems: 100
            minItems: 1
          .token: {maxLength: 512, minLength: 1, type: string}
          .unsafeSkipCAVerification: {type: boolean}
          minProperties: 1
        .file:
          .kubeConfig:
            .cluster:
              .certificateAuthorityData: {format: byte, maxLength: 51200, minLength: 1, type: string}
              .insecureSkipTLSVerify: {type: boolean}
              .proxyURL: {maxLength: 512, minLength: 1, type: string}
              .server: {maxLength: 512, minLength: 1, type: string}
              .tlsServerName: {maxLength: 512, minLength: 1, type: string}
              minProperties: 1
            .user:
              .authProvider:
                .config:
                  .*: {type: string}
                .name: {maxLength: 256, minLength: 1, type: string}
                required: [name]
              .exec:
                .apiVersion: {maxLength: 512, minLength: 1, type: string}
                .args:
                  '[]': {maxLength: 512, minLength: 1, type: string}
                  maxItems: 100
                  minItems: 1
                .command: {maxLength: 1024, minLength: 1, type: string}
                .env:
                  '[]':
                    .name: {maxLength: 512, minLength: 1, type: string}
                    .value: {maxLength: 512, minLength: 1, type: string}
                    required: [name, value]
                  maxItems: 100
                  minItems: 1
                .provideClusterInfo: {type: boolean}
                required: [command]
              minProperties: 1
            required: [user]
          .kubeConfigPath: {maxLength: 512, minLength: 1, type: string}
          required: [kubeConfigPath]
        .tlsBootstrapToken: {maxLength: 512, minLength: 1, type: string}
        minProperties: 1
      .nodeRegistration: *id034
      .patches:
        .directory: {maxLength: 512, minLength: 1, type: string}
        minProperties: 1
      .skipPhases:
        '[]': {maxLength: 256, minLength: 1, type: string}
        maxItems: 50
        minItems: 1
      .timeouts: *id035
      minProperties: 1
    .mounts:
      '[]':
        '[]': {maxLength: 512, minLength: 1, type: string}
        maxItems: 100
        minItems: 1
      maxItems: 100
      minItems: 1
    .ntp:
      .enabled: {type: boolean}
      .servers:
        '[]': {maxLength: 512, minLength: 1, type: string}
        maxItems: 100
      minProperties: 1
    .postKubeadmCommands:
      '[]': {maxLength: 10240, minLength: 1, type: string}
      maxItems: 1000
      minItems: 1
    .preKubeadmCommands:
      '[]': {maxLength: 10240, minLength: 1, type: string}
      maxItems: 1000
      minItems: 1
    .users:
      '[]': &id041
        .gecos: {maxLength: 256, minLength: 1, type: string}
        .groups: {maxLength: 256, minLength: 1, type: string}
        .homeDir: {maxLength: 256, minLength: 1, type: string}
        .inactive: {type: boolean}
        .lockPassword: {type: boolean}
        .name: {maxLength: 256, minLength: 1, type: string}
        .passwd: {maxLength: 256, minLength: 1, type: string}
        .passwdFrom: *id036
        .primaryGroup: {maxLength: 256, minLength: 1, type: string}
        .shell: {maxLength: 256, minLength: 1, type: string}
        .sshAuthorizedKeys:
          '[]': {maxLength: 2048, minLength: 1, type: string}
          maxItems: 100
        .sudo: {maxLength: 256, minLength: 1, type: string}
        required: [name]
      maxItems: 100
      minItems: 1
    .verbosity: {format: int32, type: integer}
    minProperties: 1
  .status:
    .conditions: *id026
    .dataSecretName: {maxLength: 253, minLength: 1, type: string}
    .deprecated:
      .v1beta1:
        .conditions: *id037
        .failureMessage: {maxLength: 10240, minLength: 1, type: string}
        .failureReason: {maxLength: 256, minLength: 1, type: string}
    .initialization:
      .dataSecretCreated: {type: boolean}
      minProperties: 1
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    minProperties: 1
io.x-k8s.cluster.bootstrap.v1beta2.KubeadmConfigTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
        minProperties: 1
      .spec: *id038
      minProperties: 1
    required: [template]
io.x-k8s.cluster.bootstrap.v1beta2.NodeadmConfig:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id042
    .containerd:
      .baseRuntimeSpec: {x-kubernetes-preserve-unknown-fields: true}
      .config: {type: string}
    .diskSetup: *id039
    .featureGates:
      .*: {type: boolean}
    .files:
      '[]': *id040
      maxItems: 200
    .kubelet:
      .config: {x-kubernetes-preserve-unknown-fields: true}
      .flags:
        '[]': {type: string}
    .mounts:
      '[]':
        '[]': {type: string}
      maxItems: 100
    .ntp:
      .enabled: {type: boolean}
      .servers:
        '[]': {maxLength: 512, minLength: 1, type: string}
        maxItems: 100
      minProperties: 1
    .preNodeadmCommands:
      '[]': {type: string}
      maxItems: 1000
    .users:
      '[]': *id041
      maxItems: 100
  .status:
    .conditions: *id037
    .dataSecretName: {type: string}
    .initialization:
      .dataSecretCreated: {type: boolean}
    .observedGeneration: {format: int64, type: integer}
    .ready: {type: boolean}
io.x-k8s.cluster.bootstrap.v1beta2.NodeadmConfigTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id042
    required: [template]
io.x-k8s.cluster.clusterctl.v1alpha3.Provider: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.controlplane.v1beta1.KubeadmControlPlane: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.controlplane.v1beta1.KubeadmControlPlaneTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.controlplane.v1beta2.AWSManagedControlPlane:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id047
    .accessConfig:
      .authenticationMode:
        default: config_map
        enum: [config_map, api_and_config_map, api]
        type: string
      .bootstrapClusterCreatorAdminPermissions: {default: true, type: boolean}
    .accessEntries:
      '[]':
        .accessPolicies:
          '[]':
            .accessScope:
              .namespaces:
                '[]': {type: string}
                minItems: 1
              .type:
                default: cluster
                enum: [cluster, namespace]
                type: string
            .policyARN: {type: string}
            required: [accessScope, policyARN]
          maxItems: 20
        .kubernetesGroups:
          '[]': {type: string}
        .principalARN: {type: string}
        .type:
          default: standard
          enum: [standard, ec2_linux, ec2_windows, fargate_linux, ec2, hybrid_linux, hyperpod_linux]
          type: string
        .username: {type: string}
        required: [principalARN]
      maxItems: 200
    .additionalTags:
      .*: {type: string}
    .addons:
      '[]':
        .configuration: {type: string}
        .conflictResolution:
          default: overwrite
          enum: [overwrite, none, preserve]
          type: string
        .name: {maxLength: 100, minLength: 2, type: string}
        .preserveOnDelete: {type: boolean}
        .serviceAccountRoleARN: {type: string}
        .version: {type: string}
        required: [name, version]
      maxItems: 50
    .associateOIDCProvider: {default: false, type: boolean}
    .bastion: &id081
      .allowedCIDRBlocks:
        '[]': {type: string}
      .ami: {type: string}
      .disableIngressRules: {type: boolean}
      .enabled: {type: boolean}
      .instanceType: {type: string}
    .bootstrapSelfManagedAddons: {default: true, type: boolean}
    .controlPlaneEndpoint:
      .host: {maxLength: 512, type: string}
      .port: {format: int32, type: integer}
    .controlPlaneScalingConfig:
      .tier:
        default: standard
        enum: [standard, tier-xl, tier-2xl, tier-4xl, tier-8xl]
        type: string
      required: [tier]
    .eksClusterName: {maxLength: 100, type: string}
    .encryptionConfig:
      .provider: {type: string}
      .resources:
        '[]': {type: string}
    .endpointAccess:
      .private: {type: boolean}
      .public: {type: boolean}
      .publicCIDRs:
        '[]': {type: string}
    .iamAuthenticatorConfig:
      .mapRoles:
        '[]':
          .groups:
            '[]': {type: string}
          .rolearn: {maxLength: 2048, minLength: 31, type: string}
          .username: {type: string}
          required: [groups, rolearn, username]
        maxItems: 200
      .mapUsers:
        '[]':
          .groups:
            '[]': {type: string}
          .userarn: {maxLength: 2048, minLength: 31, type: string}
          .username: {type: string}
          required: [groups, userarn, username]
        maxItems: 200
    .identityRef: &id082
      .kind:
        enum: [AWSClusterControllerIdentity, AWSClusterRoleIdentity, AWSClusterStaticIdentity]
        type: string
      .name: {minLength: 1, type: string}
      required: [kind, name]
    .imageLookupBaseOS: {type: string}
    .imageLookupFormat: {type: string}
    .imageLookupOrg: {type: string}
    .kubeProxy:
      .disable: {default: false, type: boolean}
    .logging:
      .apiServer: {default: false, type: boolean}
      .audit: {default: false, type: boolean}
      .authenticator: {default: false, type: boolean}
      .controllerManager: {default: false, type: boolean}
      .scheduler: {default: false, type: boolean}
    .network: &id083
      .additionalControlPlaneIngressRules: &id043
        '[]':
          .cidrBlocks:
            '[]': {type: string}
          .description: {type: string}
          .fromPort: {format: int64, type: integer}
          .ipv6CidrBlocks:
            '[]': {type: string}
          .natGatewaysIPsSource: {type: boolean}
          .protocol:
            enum: ['-1', '4', tcp, udp, icmp, '58', '50']
            type: string
          .sourceSecurityGroupIds:
            '[]': {type: string}
          .sourceSecurityGroupRoles:
            '[]':
              enum: [bastion, node, controlplane, apiserver-lb, lb, node-eks-additional]
              type: string
          .toPort: {format: int64, type: integer}
          required: [description, fromPort, protocol, toPort]
      .additionalNodeIngressRules: *id043
      .cni:
        .cniIngressRules:
          '[]':
            .description: {type: string}
            .fromPort: {format: int64, type: integer}
            .protocol: {type: string}
            .toPort: {format: int64, type: integer}
            required: [description, fromPort, protocol, toPort]
      .nodePortIngressRuleCidrBlocks:
        '[]': {type: string}
      .securityGroupOverrides:
        .*: {type: string}
      .subnets:
        '[]':
          .availabilityZone: {type: string}
          .cidrBlock: {type: string}
          .id: {type: string}
          .ipv6CidrBlock: {type: string}
          .isIpv6: {type: boolean}
          .isPublic: {type: boolean}
          .natGatewayId: {type: string}
          .parentZoneName: {type: string}
          .resourceID: {type: string}
          .routeTableId: {type: string}
          .tags:
            .*: {type: string}
          .zoneType:
            enum: [availability-zone, local-zone, wavelength-zone]
            type: string
          required: [id]
        x-kubernetes-list-map-keys: '["id"]'
        x-kubernetes-list-type: map
      .vpc:
        .availabilityZoneSelection:
          default: Ordered
          enum: [Ordered, Random]
          type: string
        .availabilityZoneUsageLimit: {default: 3, format: int32, minimum: 1.0, type: integer}
        .carrierGatewayId: {type: string, x-kubernetes-validations: '[{"message":"Carrier Gateway ID must start with ''cagw-''","rule":"self.startsWith(''cagw-'')"}]'}
        .cidrBlock: {type: string}
        .elasticIpPool: &id091
          .publicIpv4Pool: {maxLength: 30, type: string}
          .publicIpv4PoolFallbackOrder:
            enum: [amazon-pool, none]
            type: string
            x-kubernetes-validations: '[{"message":"allowed values are ''none'' and ''amazon-pool''","rule":"self in [''none'',''amazon-pool'']"}]'
        .emptyRoutesDefaultVPCSecurityGroup: {type: boolean}
        .id: {type: string}
        .internetGatewayId: {type: string}
        .ipamPool:
          .id: {type: string}
          .name: {type: string}
          .netmaskLength: {format: int64, type: integer}
        .ipv6:
          .cidrBlock: {type: string}
          .egressOnlyInternetGatewayId: {type: string}
          .ipamPool:
            .id: {type: string}
            .name: {type: string}
            .netmaskLength: {format: int64, type: integer}
          .poolId: {type: string}
        .privateDnsHostnameTypeOnLaunch:
          enum: [ip-name, resource-name]
          type: string
        .secondaryCidrBlocks:
          '[]':
            .ipv4CidrBlock: {minLength: 1, type: string}
            required: [ipv4CidrBlock]
        .subnetSchema:
          default: PreferPrivate
          enum: [PreferPrivate, PreferPublic]
          type: string
        .tags:
          .*: {type: string}
    .oidcIdentityProviderConfig:
      .clientId: {type: string}
      .groupsClaim: {type: string}
      .groupsPrefix: {type: string}
      .identityProviderConfigName: {type: string}
      .issuerUrl: {type: string}
      .requiredClaims:
        .*: {type: string}
      .tags:
        .*: {type: string}
      .usernameClaim: {type: string}
      .usernamePrefix: {type: string}
    .partition: {type: string}
    .podIdentityAssociations:
      '[]':
        .roleARN: {type: string}
        .serviceAccountName: {type: string}
        .serviceAccountNamespace: {default: default, type: string}
        .targetRoleARN: {type: string}
        required: [roleARN, serviceAccountName, serviceAccountNamespace]
      maxItems: 200
    .region: {type: string}
    .restrictPrivateSubnets: {default: false, type: boolean}
    .roleAdditionalPolicies:
      '[]': {type: string}
      maxItems: 20
    .roleName: {maxLength: 64, minLength: 2, type: string}
    .rolePath: {type: string}
    .rolePermissionsBoundary: {type: string}
    .secondaryCidrBlock: {type: string}
    .sshKeyName: {type: string}
    .tokenMethod:
      default: iam-authenticator
      enum: [iam-authenticator, aws-cli]
      type: string
    .upgradePolicy:
      enum: [extended, standard]
      type: string
    .version: {pattern: '^v?[0-9]{1,3}\.[0-9]{1,3}(\.[0-9]{1,3})?$', type: string}
    .vpcCni:
      .disable: {default: false, type: boolean}
      .env:
        '[]': *id044
  .status:
    .addons:
      '[]':
        .arn: {type: string}
        .issues:
          '[]':
            .message: {type: string}
        .name: {type: string}
        .serviceAccountRoleARN: {type: string}
        .status: {type: string}
        .version: {type: string}
    .bastion: &id085
      .addresses: &id062
        '[]': &id117
          .address: {maxLength: 256, minLength: 1, type: string}
          .type:
            enum: [Hostname, ExternalIP, InternalIP, ExternalDNS, InternalDNS]
            type: string
          required: [address, type]
      .assignPrimaryIPv6: {type: string}
      .availabilityZone: {type: string}
      .capacityReservationId: {type: string}
      .capacityReservationPreference:
        enum: ['', None, CapacityReservationsOnly, Open]
        type: string
      .cpuOptions: &id090
        .confidentialCompute:
          enum: [Disabled, AMDEncryptedVirtualizationNestedPaging]
          type: string
        .nestedVirtualization:
          enum: [enabled, disabled]
          type: string
        minProperties: 1
      .dynamicHostAllocation:
        .tags:
          .*: {type: string}
      .ebsOptimized: {type: boolean}
      .enaSupport: {type: boolean}
      .hostAffinity:
        enum: [default, host]
        type: string
      .hostID: {type: string}
      .iamProfile: {type: string}
      .id: {type: string}
      .imageId: {type: string}
      .instanceMetadataOptions: &id092
        .httpEndpoint:
          default: enabled
          enum: [enabled, disabled]
          type: string
        .httpProtocolIpv6:
          default: disabled
          enum: [enabled, disabled]
          type: string
        .httpPutResponseHopLimit: {default: 1, format: int64, maximum: 64.0, minimum: 1.0, type: integer}
        .httpTokens:
          default: optional
          enum: [optional, required]
          type: string
        .instanceMetadataTags:
          default: disabled
          enum: [enabled, disabled]
          type: string
      .instanceState: {type: string}
      .ipv6Address: {type: string}
      .marketType:
        enum: [OnDemand, Spot, CapacityBlock]
        type: string
      .networkInterfaceType: {type: string}
      .networkInterfaces:
        '[]': {type: string}
      .nonRootVolumes: &id093
        '[]': &id045
          .deviceName: {type: string}
          .encrypted: {type: boolean}
          .encryptionKey: {type: string}
          .iops: {format: int64, type: integer}
          .size: {format: int64, minimum: 8.0, type: integer}
          .throughput: {format: int64, type: integer}
          .type: {type: string}
          required: [size]
      .placementGroupName: {type: string}
      .placementGroupPartition: {format: int64, maximum: 7.0, minimum: 1.0, type: integer}
      .privateDnsName: &id094
        .enableResourceNameDnsAAAARecord: {type: boolean}
        .enableResourceNameDnsARecord: {type: boolean}
        .hostnameType:
          enum: [ip-name, resource-name]
          type: string
      .privateIp: {type: string}
      .publicIPOnLaunch: {type: boolean}
      .publicIp: {type: string}
      .rootVolume: *id045
      .securityGroupIds:
        '[]': {type: string}
      .spotMarketOptions:
        .maxPrice: {type: string}
      .sshKeyName: {type: string}
      .subnetId: {type: string}
      .tags:
        .*: {type: string}
      .tenancy: {type: string}
      .type: {type: string}
      .userData: {type: string}
      .volumeIDs:
        '[]': {type: string}
      required: [id]
    .conditions: *id037
    .externalManagedControlPlane: {default: true, type: boolean}
    .failureDomains:
      .*:
        .attributes:
          .*: {type: string}
        .controlPlane: {type: boolean}
    .initialized: {type: boolean}
    .networkStatus: &id086
      .apiServerElb: &id046
        .arn: {type: string}
        .attributes:
          .crossZoneLoadBalancing: {type: boolean}
          .idleTimeout: {format: int64, type: integer}
        .availabilityZones:
          '[]': {type: string}
        .dnsName: {type: string}
        .elbAttributes:
          .*: {type: string}
        .elbListeners:
          '[]':
            .port: {format: int64, type: integer}
            .protocol: {type: string}
            .targetGroup:
              .ipType: {type: string}
              .name: {maxLength: 32, type: string}
              .port: {format: int64, type: integer}
              .protocol:
                enum: [tcp, tls, udp, TCP, TLS, UDP]
                type: string
              .targetGroupHealthCheck:
                .intervalSeconds: {format: int64, type: integer}
                .path: {type: string}
                .port: {type: string}
                .protocol: {type: string}
                .thresholdCount: {format: int64, type: integer}
                .timeoutSeconds: {format: int64, type: integer}
                .unhealthyThresholdCount: {format: int64, type: integer}
              .vpcId: {type: string}
              required: [name, port, protocol, vpcId]
            required: [port, protocol, targetGroup]
        .healthChecks:
          .healthyThreshold: {format: int64, type: integer}
          .interval: {format: int64, type: integer}
          .target: {type: string}
          .timeout: {format: int64, type: integer}
          .unhealthyThreshold: {format: int64, type: integer}
          required: [healthyThreshold, interval, target, timeout, unhealthyThreshold]
        .listeners:
          '[]':
            .instancePort: {format: int64, type: integer}
            .instanceProtocol: {type: string}
            .port: {format: int64, type: integer}
            .protocol: {type: string}
            required: [instancePort, instanceProtocol, port, protocol]
        .loadBalancerIPAddressType:
          enum: [ipv4, dualstack, dualstack-without-public-ipv4]
          type: string
        .loadBalancerType:
          enum: [classic, elb, alb, nlb]
          type: string
        .name: {type: string}
        .scheme: {type: string}
        .securityGroupIds:
          '[]': {type: string}
        .subnetIds:
          '[]': {type: string}
        .tags:
          .*: {type: string}
      .natGatewaysIPs:
        '[]': {type: string}
      .secondaryAPIServerELB: *id046
      .securityGroups:
        .*:
          .id: {type: string}
          .ingressRule: *id043
          .name: {type: string}
          .tags:
            .*: {type: string}
          required: [id, name]
    .observedGeneration: {format: int64, type: integer}
    .oidcProvider:
      .arn: {type: string}
      .trustPolicy: {type: string}
    .ready: {default: false, type: boolean}
    .version: {type: string}
    required: [ready]
io.x-k8s.cluster.controlplane.v1beta2.AWSManagedControlPlaneTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id047
      required: [spec]
    required: [template]
io.x-k8s.cluster.controlplane.v1beta2.KubeadmControlPlane:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .kubeadmConfigSpec: *id038
    .machineNaming:
      .template: {maxLength: 256, minLength: 1, type: string}
      minProperties: 1
    .machineTemplate:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
        minProperties: 1
      .spec:
        .deletion: &id048
          .nodeDeletionTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
          .nodeDrainTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
          .nodeVolumeDetachTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
          minProperties: 1
        .infrastructureRef: &id111
          .apiGroup: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
          .kind: {maxLength: 63, minLength: 1, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$', type: string}
          .name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
          required: [apiGroup, kind, name]
        .readinessGates: &id127
          '[]':
            .conditionType: &id128 {maxLength: 316, minLength: 1, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$',
              type: string}
            .polarity:
              enum: [Positive, Negative]
              type: string
            required: [conditionType]
          maxItems: 32
          minItems: 1
          x-kubernetes-list-map-keys: '["conditionType"]'
          x-kubernetes-list-type: map
        .taints: &id049
          '[]':
            .effect:
              enum: [NoSchedule, PreferNoSchedule, NoExecute]
              type: string
            .key: {maxLength: 317, minLength: 1, pattern: '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$',
              type: string}
            .propagation:
              enum: [Always, OnInitialization]
              type: string
            .value: {maxLength: 63, minLength: 1, pattern: '^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$', type: string}
            required: [effect, key, propagation]
          maxItems: 64
          minItems: 1
          x-kubernetes-list-map-keys: '["key","effect"]'
          x-kubernetes-list-type: map
        required: [infrastructureRef]
      required: [spec]
    .remediation: &id050
      .maxRetry: {format: int32, type: integer}
      .minHealthyPeriodSeconds: {format: int32, minimum: 0.0, type: integer}
      .retryPeriodSeconds: {format: int32, minimum: 0.0, type: integer}
      minProperties: 1
    .replicas: {format: int32, type: integer}
    .rollout: &id051
      .after: {format: date-time, type: string}
      .before:
        .certificatesExpiryDays: {format: int32, minimum: 7.0, type: integer}
        minProperties: 1
      .strategy:
        .rollingUpdate:
          .maxSurge: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
          minProperties: 1
        .type:
          enum: [RollingUpdate]
          type: string
        minProperties: 1
        required: [type]
      minProperties: 1
    .version: {maxLength: 256, minLength: 1, type: string}
    required: [machineTemplate, version]
  .status:
    .availableReplicas: {format: int32, type: integer}
    .conditions: *id026
    .deprecated:
      .v1beta1:
        .conditions: *id037
        .failureMessage: {maxLength: 10240, minLength: 1, type: string}
        .failureReason: {type: string}
        .readyReplicas: {format: int32, type: integer}
        .unavailableReplicas: {format: int32, type: integer}
        .updatedReplicas: {format: int32, type: integer}
    .initialization:
      .controlPlaneInitialized: {type: boolean}
      minProperties: 1
    .lastRemediation:
      .machine: {maxLength: 253, minLength: 1, type: string}
      .retryCount: {format: int32, minimum: 0.0, type: integer}
      .time: {format: date-time, type: string}
      required: [machine, retryCount, time]
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .readyReplicas: {format: int32, type: integer}
    .replicas: {format: int32, type: integer}
    .selector: {maxLength: 4096, minLength: 1, type: string}
    .upToDateReplicas: {format: int32, type: integer}
    .version: {maxLength: 256, minLength: 1, type: string}
    .versions: &id145
      '[]': &id134
        .replicas: {format: int32, minimum: 1.0, type: integer}
        .version: {maxLength: 256, minLength: 1, type: string}
        required: [version]
      maxItems: 100
      minItems: 1
      x-kubernetes-list-map-keys: '["version"]'
      x-kubernetes-list-type: map
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.controlplane.v1beta2.KubeadmControlPlaneTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
        minProperties: 1
      .spec:
        .kubeadmConfigSpec: *id038
        .machineNaming:
          .template: {maxLength: 256, minLength: 1, type: string}
          minProperties: 1
        .machineTemplate:
          .metadata:
            .annotations:
              .*: {type: string}
            .labels:
              .*: {type: string}
            minProperties: 1
          .spec:
            .deletion: *id048
            .taints: *id049
            minProperties: 1
          minProperties: 1
        .remediation: *id050
        .rollout: *id051
        minProperties: 1
      minProperties: 1
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta1.AWSCluster: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AWSClusterControllerIdentity: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AWSClusterRoleIdentity: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AWSClusterStaticIdentity: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AWSClusterTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AWSMachine: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AWSMachineTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.AzureASOManagedCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id052
    .controlPlaneEndpoint:
      .host: {type: string}
      .port: {format: int32, type: integer}
    .resources:
      '[]': {x-kubernetes-preserve-unknown-fields: true}
      maxItems: 64
  .status:
    .conditions: *id037
    .ready: {type: boolean}
    .resources: &id053
      '[]':
        .ready: {type: boolean}
        .resource:
          .group: {type: string}
          .kind: {type: string}
          .name: {type: string}
          .version: {type: string}
io.x-k8s.cluster.infrastructure.v1beta1.AzureASOManagedClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id052
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta1.AzureASOManagedControlPlane:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .resources:
      '[]': {x-kubernetes-preserve-unknown-fields: true}
      maxItems: 64
    .version: {type: string}
  .status:
    .conditions: *id037
    .controlPlaneEndpoint:
      .host: {type: string}
      .port: {format: int32, type: integer}
    .externalManagedControlPlane: {type: boolean}
    .initialized: {type: boolean}
    .observedGeneration: {format: int64, type: integer}
    .oidcIssuerURL: {type: string}
    .ready: {type: boolean}
    .resources: *id053
    .version: {type: string}
io.x-k8s.cluster.infrastructure.v1beta1.AzureASOManagedControlPlaneTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec:
        .resources:
          '[]': {x-kubernetes-preserve-unknown-fields: true}
          maxItems: 64
        .version: {type: string}
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta1.AzureASOManagedMachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .providerIDList:
      '[]': {type: string}
    .resources:
      '[]': {x-kubernetes-preserve-unknown-fields: true}
      maxItems: 64
  .status:
    .conditions: *id037
    .ready: {type: boolean}
    .replicas: {format: int32, type: integer}
    .resources: *id053
io.x-k8s.cluster.infrastructure.v1beta1.AzureASOManagedMachinePoolTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec:
        .providerIDList:
          '[]': {type: string}
        .resources:
          '[]': {x-kubernetes-preserve-unknown-fields: true}
          maxItems: 64
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta1.AzureCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id060
    .additionalTags:
      .*: {type: string}
    .armEndpoint: {type: string}
    .azureEnvironment:
      enum: [AzurePublicCloud, AzureChinaCloud, AzureUSGovernmentCloud, AzureStackCloud]
      type: string
    .bastionSpec:
      .azureBastion:
        .enableTunneling: {type: boolean}
        .name: {type: string}
        .publicIP: &id054
          .dnsName: {type: string}
          .ipTags:
            '[]':
              .tag: {type: string}
              .type: {type: string}
              required: [tag, type]
          .name: {type: string}
          required: [name]
        .sku:
          enum: [Basic, Standard]
          type: string
        .subnet: &id057
          .cidrBlocks:
            '[]': {type: string}
          .id: {type: string}
          .name: {type: string}
          .natGateway:
            .id: {type: string}
            .ip: *id054
            .name: {type: string}
            .zones:
              '[]': {type: string}
          .privateEndpoints:
            '[]': &id073
              .applicationSecurityGroups:
                '[]': {type: string}
              .customNetworkInterfaceName: {type: string}
              .location: {type: string}
              .manualApproval: {type: boolean}
              .name: {type: string}
              .privateIPAddresses:
                '[]': {type: string}
              .privateLinkServiceConnections:
                '[]':
                  .groupIDs:
                    '[]': {type: string}
                  .name: {type: string}
                  .privateLinkServiceID: {type: string}
                  .requestMessage: {maxLength: 140, type: string}
              required: [name]
            x-kubernetes-list-map-keys: '["name"]'
            x-kubernetes-list-type: map
          .role:
            enum: [node, control-plane, bastion, cluster, all]
            type: string
          .routeTable:
            .id: {type: string}
            .name: {type: string}
          .securityGroup:
            .id: {type: string}
            .name: {type: string}
            .securityRules:
              '[]':
                .action:
                  default: Allow
                  enum: [Allow, Deny]
                  type: string
                .description: {type: string}
                .destination: {type: string}
                .destinationPorts: {type: string}
                .direction:
                  enum: [Inbound, Outbound]
                  type: string
                .name: {type: string}
                .priority: {format: int32, type: integer}
                .protocol:
                  enum: ['*', Tcp, Udp, Icmp]
                  type: string
                .source: {type: string}
                .sourcePorts: {type: string}
                .sources:
                  '[]': {type: string}
                required: [description, direction, name, protocol]
              x-kubernetes-list-map-keys: '["name"]'
              x-kubernetes-list-type: map
            .tags:
              .*: {type: string}
          .serviceEndpoints:
            '[]':
              .locations:
                '[]': {type: string}
              .service: {type: string}
              required: [locations, service]
            x-kubernetes-list-map-keys: '["service"]'
            x-kubernetes-list-type: map
          required: [name, role]
    .cloudProviderConfigOverrides:
      .backOffs:
        .cloudProviderBackoff: {type: boolean}
        .cloudProviderBackoffDuration: {format: int32, type: integer}
        .cloudProviderBackoffExponent: *id055
        .cloudProviderBackoffJitter: *id055
        .cloudProviderBackoffRetries: {format: int32, type: integer}
      .rateLimits:
        '[]':
          .config:
            .cloudProviderRateLimit: {type: boolean}
            .cloudProviderRateLimitBucket: {format: int32, type: integer}
            .cloudProviderRateLimitBucketWrite: {format: int32, type: integer}
            .cloudProviderRateLimitQPS: *id055
            .cloudProviderRateLimitQPSWrite: *id055
          .name:
            enum: [defaultRateLimit, routeRateLimit, subnetsRateLimit, interfaceRateLimit, routeTableRateLimit, loadBalancerRateLimit, publicIPAddressRateLimit, securityGroupRateLimit,
              virtualMachineRateLimit, storageAccountRateLimit, diskRateLimit, snapshotRateLimit, virtualMachineScaleSetRateLimit, virtualMachineSizesRateLimit, availabilitySetRateLimit]
            type: string
          required: [name]
    .controlPlaneEnabled: {type: boolean}
    .controlPlaneEndpoint:
      .host: {type: string}
      .port: {format: int32, type: integer}
    .extendedLocation:
      .name: {type: string}
      .type:
        enum: [EdgeZone]
        type: string
      required: [name, type]
    .failureDomains:
      .*:
        .attributes:
          .*: {type: string}
        .controlPlane: {type: boolean}
    .identityRef: &id072
      .apiVersion: {type: string}
      .fieldPath: {type: string}
      .kind: {type: string}
      .name: {type: string}
      .namespace: {type: string}
      .resourceVersion: {type: string}
      .uid: {type: string}
    .location: {type: string}
    .networkSpec:
      .additionalAPIServerLBPorts:
        '[]':
          .name: {type: string}
          .port: {format: int32, type: integer}
          required: [name, port]
        x-kubernetes-list-map-keys: '["name"]'
        x-kubernetes-list-type: map
      .apiServerLB: &id056
        .availabilityZones:
          '[]': {type: string}
        .backendPool:
          .name: {type: string}
        .frontendIPs:
          '[]':
            .name: {type: string}
            .privateIP: {type: string}
            .publicIP: *id054
            required: [name]
          x-kubernetes-list-map-keys: '["name"]'
          x-kubernetes-list-type: map
        .frontendIPsCount: {format: int32, type: integer}
        .id: {type: string}
        .idleTimeoutInMinutes: {format: int32, type: integer}
        .name: {type: string}
        .sku: {type: string}
        .type: {type: string}
      .controlPlaneOutboundLB: *id056
      .nodeOutboundLB: *id056
      .privateDNSZone:
        enum: [System, None]
        type: string
      .privateDNSZoneName: {type: string}
      .privateDNSZoneResourceGroup: {type: string}
      .subnets:
        '[]': *id057
        x-kubernetes-list-map-keys: '["name"]'
        x-kubernetes-list-type: map
      .vnet:
        .cidrBlocks:
          '[]': {type: string}
        .id: {type: string}
        .name: {type: string}
        .peerings:
          '[]':
            .forwardPeeringProperties: &id058
              .allowForwardedTraffic: {type: boolean}
              .allowGatewayTransit: {type: boolean}
              .allowVirtualNetworkAccess: {type: boolean}
              .useRemoteGateways: {type: boolean}
            .remoteVnetName: {type: string}
            .resourceGroup: {type: string}
            .reversePeeringProperties: *id058
            required: [remoteVnetName]
        .resourceGroup: {type: string}
        .tags:
          .*: {type: string}
    .resourceGroup: {type: string}
    .subscriptionID: {type: string}
  .status:
    .conditions: *id037
    .failureDomains:
      .*:
        .attributes:
          .*: {type: string}
        .controlPlane: {type: boolean}
    .longRunningOperationStates: &id063
      '[]':
        .data: {type: string}
        .name: {type: string}
        .resourceGroup: {type: string}
        .serviceName: {type: string}
        .type: {type: string}
        required: [data, name, serviceName, type]
    .ready: {type: boolean}
io.x-k8s.cluster.infrastructure.v1beta1.AzureClusterIdentity:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .allowedNamespaces: &id087
      .list:
        '[]': {type: string}
        nullable: true
      .selector: *id027
      nullable: true
    .certPath: {type: string}
    .clientID: {type: string}
    .clientSecret:
      .name: {type: string}
      .namespace: {type: string}
    .resourceID: {type: string}
    .tenantID: {type: string}
    .type:
      enum: [ServicePrincipal, UserAssignedMSI, ManualServicePrincipal, ServicePrincipalCertificate, WorkloadIdentity, UserAssignedIdentityCredential]
      type: string
    .userAssignedIdentityCredentialsCloudType:
      enum: [public, china, usgovernment]
      type: string
    .userAssignedIdentityCredentialsPath: {type: string}
    required: [tenantID, type]
  .status: *id059
io.x-k8s.cluster.infrastructure.v1beta1.AzureClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id060
      required: [spec]
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta1.AzureMachine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id071
    .acceleratedNetworking: {type: boolean}
    .additionalCapabilities:
      .ultraSSDEnabled: {type: boolean}
    .additionalTags:
      .*: {type: string}
    .allocatePublicIP: {type: boolean}
    .capacityReservationGroupID: {type: string}
    .dataDisks:
      '[]': &id064
        .cachingType:
          enum: [None, ReadOnly, ReadWrite]
          type: string
        .diskSizeGB: {format: int32, type: integer}
        .lun: {format: int32, type: integer}
        .managedDisk: &id061
          .diskEncryptionSet:
            .id: {type: string}
          .securityProfile:
            .diskEncryptionSet:
              .id: {type: string}
            .securityEncryptionType:
              enum: [VMGuestStateOnly, DiskWithVMGuestState]
              type: string
          .storageAccountType: {type: string}
        .nameSuffix: {type: string}
        required: [diskSizeGB, nameSuffix]
      x-kubernetes-list-map-keys: '["nameSuffix"]'
      x-kubernetes-list-type: map
    .diagnostics: &id065
      .boot:
        .storageAccountType:
          enum: [Managed, UserManaged, Disabled]
          type: string
        .userManaged:
          .storageAccountURI: {maxLength: 1024, pattern: '^https://', type: string}
          required: [storageAccountURI]
        required: [storageAccountType]
    .disableExtensionOperations: {type: boolean}
    .disableVMBootstrapExtension: {type: boolean}
    .dnsServers:
      '[]': {type: string}
    .enableIPForwarding: {type: boolean}
    .failureDomain: {type: string}
    .identity:
      enum: [None, SystemAssigned, UserAssigned]
      type: string
    .image: &id066
      .computeGallery:
        .gallery: {minLength: 1, type: string}
        .name: {minLength: 1, type: string}
        .plan:
          .offer: {minLength: 1, type: string}
          .publisher: {minLength: 1, type: string}
          .sku: {minLength: 1, type: string}
          required: [offer, publisher, sku]
        .resourceGroup: {type: string}
        .subscriptionID: {type: string}
        .version: {minLength: 1, type: string}
        required: [gallery, name, version]
      .id: {type: string}
      .marketplace:
        .offer: {minLength: 1, type: string}
        .publisher: {minLength: 1, type: string}
        .sku: {minLength: 1, type: string}
        .thirdPartyImage: {default: false, type: boolean}
        .version: {minLength: 1, type: string}
        required: [offer, publisher, sku, version]
      .sharedGallery:
        .gallery: {minLength: 1, type: string}
        .name: {minLength: 1, type: string}
        .offer: {type: string}
        .publisher: {type: string}
        .resourceGroup: {minLength: 1, type: string}
        .sku: {type: string}
        .subscriptionID: {minLength: 1, type: string}
        .version: {minLength: 1, type: string}
        required: [gallery, name, resourceGroup, subscriptionID, version]
    .networkInterfaces:
      '[]':
        .acceleratedNetworking: {type: boolean}
        .privateIPConfigs: {format: int32, type: integer}
        .subnetName: {type: string}
    .osDisk: &id067
      .cachingType:
        enum: [None, ReadOnly, ReadWrite]
        type: string
      .diffDiskSettings:
        .option:
          enum: [Local]
          type: string
        .placement:
          enum: [CacheDisk, NvmeDisk, ResourceDisk]
          type: string
        required: [option]
      .diskSizeGB: {format: int32, type: integer}
      .managedDisk: *id061
      .osType: {default: Linux, type: string}
      required: [osType]
    .providerID: {type: string}
    .roleAssignmentName: {type: string}
    .securityProfile: &id068
      .encryptionAtHost: {type: boolean}
      .securityType:
        enum: [ConfidentialVM, TrustedLaunch]
        type: string
      .uefiSettings:
        .secureBootEnabled: {type: boolean}
        .vTpmEnabled: {type: boolean}
    .spotVMOptions: &id069
      .evictionPolicy:
        enum: [Deallocate, Delete]
        type: string
      .maxPrice: *id055
    .sshPublicKey: {type: string}
    .subnetName: {type: string}
    .systemAssignedIdentityRole:
      .definitionID: {type: string}
      .name: {type: string}
      .scope: {type: string}
    .userAssignedIdentities:
      '[]':
        .providerID: {type: string}
        required: [providerID]
    .virtualMachineScaleSetID: {type: string}
    .vmExtensions:
      '[]':
        .name: {type: string}
        .protectedSettings:
          .*: {type: string}
        .publisher: {type: string}
        .settings:
          .*: {type: string}
        .version: {type: string}
        required: [name, publisher, version]
    .vmSize: {type: string}
    required: [osDisk, vmSize]
  .status:
    .addresses: *id062
    .conditions: *id037
    .failureMessage: {type: string}
    .failureReason: {type: string}
    .longRunningOperationStates: *id063
    .ready: {type: boolean}
    .vmState: {type: string}
io.x-k8s.cluster.infrastructure.v1beta1.AzureMachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id070
    .additionalTags:
      .*: {type: string}
    .identity:
      enum: [None, SystemAssigned, UserAssigned]
      type: string
    .location: {type: string}
    .orchestrationMode:
      enum: [Flexible, Uniform]
      type: string
    .platformFaultDomainCount: {format: int32, maximum: 5.0, minimum: 1.0, type: integer}
    .providerID: {type: string}
    .providerIDList:
      '[]': {type: string}
    .roleAssignmentName: {type: string}
    .strategy:
      .rollingUpdate:
        .deletePolicy:
          enum: [Random, Newest, Oldest]
          type: string
        .maxSurge: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
        .maxUnavailable: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
      .type:
        enum: [RollingUpdate]
        type: string
    .systemAssignedIdentityRole:
      .definitionID: {type: string}
      .name: {type: string}
      .scope: {type: string}
    .template:
      .acceleratedNetworking: {type: boolean}
      .additionalCapabilities:
        .ultraSSDEnabled: {type: boolean}
      .dataDisks:
        '[]': *id064
      .diagnostics: *id065
      .disableVMBootstrapExtension: {type: boolean}
      .image: *id066
      .networkInterfaces:
        '[]':
          .acceleratedNetworking: {type: boolean}
          .privateIPConfigs: {format: int32, type: integer}
          .subnetName: {type: string}
      .osDisk: *id067
      .securityProfile: *id068
      .spotVMOptions: *id069
      .sshPublicKey: {type: string}
      .subnetName: {type: string}
      .terminateNotificationTimeout: {format: int32, maximum: 15.0, minimum: 5.0, type: integer}
      .vmSize: {type: string}
      required: [osDisk, vmSize]
    .userAssignedIdentities:
      '[]':
        .providerID: {type: string}
        required: [providerID]
    .zoneBalance: {type: boolean}
    required: [location, template]
  .status:
    .conditions: *id037
    .instances:
      '[]':
        .instanceID: {type: string}
        .instanceName: {type: string}
        .latestModelApplied: {type: boolean}
        .providerID: {type: string}
        .provisioningState: {type: string}
        .version: {type: string}
    .provisioningState: {type: string}
    .ready: {type: boolean}
    .replicas: {format: int32, type: integer}
    .version: {type: string}
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.AzureMachinePoolMachine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .instanceID: {type: string}
    .providerID: {type: string}
    required: [providerID]
  .status:
    .instanceName: {type: string}
    .latestModelApplied: {type: boolean}
    .provisioningState: {type: string}
    .ready: {type: boolean}
    .version: {type: string}
io.x-k8s.cluster.infrastructure.v1beta1.AzureMachinePoolTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id070
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.AzureMachineTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id071
      required: [spec]
    required: [template]
  .status:
    .capacity: &id080
      .*: *id055
    .nodeInfo:
      .architecture:
        enum: [amd64, arm64]
        type: string
      .operatingSystem:
        enum: [linux, windows]
        type: string
io.x-k8s.cluster.infrastructure.v1beta1.AzureManagedCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .controlPlaneEndpoint:
      .host: {type: string}
      .port: {format: int32, type: integer}
  .status: &id089
    .conditions: *id037
    .ready: {type: boolean}
io.x-k8s.cluster.infrastructure.v1beta1.AzureManagedClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec:
        .controlPlaneEndpoint:
          .host: {type: string}
          .port: {format: int32, type: integer}
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.AzureManagedControlPlane:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id074
    .aadProfile:
      .adminGroupObjectIDs:
        '[]': {type: string}
      .managed: {type: boolean}
      required: [adminGroupObjectIDs, managed]
    .additionalTags:
      .*: {type: string}
    .addonProfiles:
      '[]':
        .config:
          .*: {type: string}
        .enabled: {type: boolean}
        .name: {type: string}
        required: [enabled, name]
    .apiServerAccessProfile:
      .authorizedIPRanges:
        '[]': {type: string}
      .enablePrivateCluster: {type: boolean}
      .enablePrivateClusterPublicFQDN: {type: boolean}
      .privateDNSZone: {type: string}
    .asoManagedClusterPatches:
      '[]': {type: string}
    .autoUpgradeProfile:
      .upgradeChannel:
        enum: [node-image, none, patch, rapid, stable]
        type: string
    .autoscalerProfile:
      .balanceSimilarNodeGroups:
        default: 'false'
        enum: ['true', 'false']
        type: string
      .expander:
        default: random
        enum: [least-waste, most-pods, priority, random]
        type: string
      .maxEmptyBulkDelete: {default: '10', pattern: '^[0-9]+$', type: string}
      .maxGracefulTerminationSec: {default: '600', pattern: '^[0-9]+$', type: string}
      .maxNodeProvisionTime: {default: 15m, pattern: '^[0-9]+m$', type: string}
      .maxTotalUnreadyPercentage: {default: '45', pattern: '^(100|[0-9]{1,2})$', type: string}
      .newPodScaleUpDelay: {default: 0s, format: duration, type: string}
      .okTotalUnreadyCount: {default: '3', pattern: '^[0-9]+$', type: string}
      .scaleDownDelayAfterAdd: {default: 10m, pattern: '^[0-9]+m$', type: string}
      .scaleDownDelayAfterDelete: {default: 10s, pattern: '^[0-9]+s$', type: string}
      .scaleDownDelayAfterFailure: {default: 3m, pattern: '^[0-9]+m$', type: string}
      .scaleDownUnneededTime: {default: 10m, pattern: '^[0-9]+m$', type: string}
      .scaleDownUnreadyTime: {default: 20m, pattern: '^[0-9]+m$', type: string}
      .scaleDownUtilizationThreshold: {default: '0.5', type: string}
      .scanInterval: {default: 10s, pattern: '^[0-9]+s$', type: string}
      .skipNodesWithLocalStorage:
        default: 'false'
        enum: ['true', 'false']
        type: string
      .skipNodesWithSystemPods:
        default: 'true'
        enum: ['true', 'false']
        type: string
    .azureEnvironment:
      enum: [AzurePublicCloud, AzureChinaCloud, AzureUSGovernmentCloud]
      type: string
    .controlPlaneEndpoint:
      .host: {type: string}
      .port: {format: int32, type: integer}
    .disableLocalAccounts: {type: boolean}
    .dnsPrefix: {pattern: '^[a-zA-Z0-9][a-zA-Z0-9-]{0,52}[a-zA-Z0-9]$', type: string}
    .dnsServiceIP: {type: string}
    .enablePreviewFeatures: {default: false, type: boolean}
    .extensions:
      '[]':
        .aksAssignedIdentityType: {type: string}
        .autoUpgradeMinorVersion: {type: boolean}
        .configurationSettings:
          .*: {type: string}
        .extensionType: {type: string}
        .identity: {type: string}
        .name: {type: string}
        .plan:
          .*: {type: string}
        .releaseTrain: {type: string}
        .scope:
          .*: {type: string}
        .version: {type: string}
    .fleetsMember:
      .group: {type: string}
      .managerName: {type: string}
      .managerResourceGroup: {type: string}
      .name: {type: string}
    .httpProxyConfig:
      .httpProxy: {type: string}
      .httpsProxy: {type: string}
      .noProxy:
        '[]': {type: string}
      .trustedCa: {type: string}
    .identity:
      .type:
        default: SystemAssigned
        enum: [SystemAssigned, UserAssigned]
        type: string
      .userAssignedIdentityResourceID: {type: string}
    .identityRef: *id072
    .kubeletUserAssignedIdentity: {type: string}
    .loadBalancerProfile:
      .allocatedOutboundPorts: {format: int32, maximum: 64000.0, minimum: 0.0, type: integer}
      .idleTimeoutInMinutes: {format: int32, maximum: 120.0, minimum: 4.0, type: integer}
      .managedOutboundIPs: {format: int32, maximum: 100.0, minimum: 1.0, type: integer}
      .outboundIPPrefixes:
        '[]': {type: string}
      .outboundIPs:
        '[]': {type: string}
    .loadBalancerSKU:
      default: Standard
      enum: [Basic, Standard]
      type: string
    .location: {type: string}
    .machineTemplate:
      .*: {type: string}
    .networkDataplane:
      enum: [azure, cilium]
      type: string
    .networkPlugin:
      default: azure
      enum: [azure, kubenet, none]
      type: string
    .networkPluginMode:
      enum: [overlay]
      type: string
    .networkPolicy:
      enum: [azure, calico, cilium]
      type: string
    .nodeResourceGroupName: {type: string}
    .oidcIssuerProfile:
      .enabled: {default: false, type: boolean}
    .outboundType:
      enum: [loadBalancer, managedNATGateway, userAssignedNATGateway, userDefinedRouting]
      type: string
    .resourceGroupName: {type: string}
    .securityProfile:
      .azureKeyVaultKms:
        .enabled: {type: boolean}
        .keyID: {type: string}
        .keyVaultNetworkAccess:
          default: Public
          enum: [Public, Private]
          type: string
        .keyVaultResourceID: {type: string}
        required: [enabled, keyID]
      .defender:
        .logAnalyticsWorkspaceResourceID: {type: string}
        .securityMonitoring:
          .enabled: {type: boolean}
          required: [enabled]
        required: [logAnalyticsWorkspaceResourceID, securityMonitoring]
      .imageCleaner:
        .enabled: {type: boolean}
        .intervalHours: {format: int32, maximum: 2160.0, minimum: 24.0, type: integer}
        required: [enabled]
      .workloadIdentity:
        .enabled: {type: boolean}
        required: [enabled]
    .sku:
      .tier:
        default: Free
        enum: [Free, Paid, Standard]
        type: string
    .sshPublicKey: {type: string}
    .subscriptionID: {type: string}
    .version: {type: string}
    .virtualNetwork:
      .cidrBlock: {type: string}
      .name: {type: string}
      .resourceGroup: {type: string}
      .subnet:
        .cidrBlock: {type: string}
        .name: {type: string}
        .privateEndpoints:
          '[]': *id073
        .serviceEndpoints:
          '[]':
            .locations:
              '[]': {type: string}
            .service: {type: string}
            required: [locations, service]
    required: [identityRef, location, version]
  .status:
    .autoUpgradeVersion: {type: string}
    .conditions: *id037
    .initialized: {type: boolean}
    .longRunningOperationStates: *id063
    .oidcIssuerProfile:
      .issuerURL: {type: string}
    .ready: {type: boolean}
    .version: {type: string}
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.AzureManagedControlPlaneTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id074
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.AzureManagedMachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id075
    .additionalTags:
      .*: {type: string}
    .asoManagedClustersAgentPoolPatches:
      '[]': {type: string}
    .availabilityZones:
      '[]': {type: string}
    .enableEncryptionAtHost: {type: boolean}
    .enableFIPS: {type: boolean}
    .enableNodePublicIP: {type: boolean}
    .enableUltraSSD: {type: boolean}
    .kubeletConfig:
      .allowedUnsafeSysctls:
        '[]': {type: string}
      .containerLogMaxFiles: {format: int32, minimum: 2.0, type: integer}
      .containerLogMaxSizeMB: {format: int32, type: integer}
      .cpuCfsQuota: {type: boolean}
      .cpuCfsQuotaPeriod: {pattern: '^[0-9.]+ms$', type: string}
      .cpuManagerPolicy:
        enum: [none, static]
        type: string
      .failSwapOn: {type: boolean}
      .imageGcHighThreshold: {format: int32, maximum: 100.0, minimum: 0.0, type: integer}
      .imageGcLowThreshold: {format: int32, maximum: 100.0, minimum: 0.0, type: integer}
      .podMaxPids: {format: int32, minimum: -1.0, type: integer}
      .topologyManagerPolicy:
        enum: [none, best-effort, restricted, single-numa-node]
        type: string
    .kubeletDiskType:
      enum: [OS, Temporary]
      type: string
    .linuxOSConfig:
      .swapFileSizeMB: {format: int32, minimum: 1.0, type: integer}
      .sysctls:
        .fsAioMaxNr: {format: int32, maximum: 6553500.0, minimum: 65536.0, type: integer}
        .fsFileMax: {format: int32, maximum: 12000500, minimum: 8192.0, type: integer}
        .fsInotifyMaxUserWatches: {format: int32, maximum: 2097152.0, minimum: 781250.0, type: integer}
        .fsNrOpen: {format: int32, maximum: 20000500, minimum: 8192.0, type: integer}
        .kernelThreadsMax: {format: int32, maximum: 513785.0, minimum: 20.0, type: integer}
        .netCoreNetdevMaxBacklog: {format: int32, maximum: 3240000.0, minimum: 1000.0, type: integer}
        .netCoreOptmemMax: {format: int32, maximum: 4194304.0, minimum: 20480.0, type: integer}
        .netCoreRmemDefault: {format: int32, maximum: 134217728, minimum: 212992.0, type: integer}
        .netCoreRmemMax: {format: int32, maximum: 134217728, minimum: 212992.0, type: integer}
        .netCoreSomaxconn: {format: int32, maximum: 3240000.0, minimum: 4096.0, type: integer}
        .netCoreWmemDefault: {format: int32, maximum: 134217728, minimum: 212992.0, type: integer}
        .netCoreWmemMax: {format: int32, maximum: 134217728, minimum: 212992.0, type: integer}
        .netIpv4IPLocalPortRange: {type: string}
        .netIpv4NeighDefaultGcThresh1: {format: int32, maximum: 80000.0, minimum: 128.0, type: integer}
        .netIpv4NeighDefaultGcThresh2: {format: int32, maximum: 90000.0, minimum: 512.0, type: integer}
        .netIpv4NeighDefaultGcThresh3: {format: int32, maximum: 100000.0, minimum: 1024.0, type: integer}
        .netIpv4TCPFinTimeout: {format: int32, maximum: 120.0, minimum: 5.0, type: integer}
        .netIpv4TCPKeepaliveProbes: {format: int32, maximum: 15.0, minimum: 1.0, type: integer}
        .netIpv4TCPKeepaliveTime: {format: int32, maximum: 432000.0, minimum: 30.0, type: integer}
        .netIpv4TCPMaxSynBacklog: {format: int32, maximum: 3240000.0, minimum: 128.0, type: integer}
        .netIpv4TCPMaxTwBuckets: {format: int32, maximum: 1440000.0, minimum: 8000.0, type: integer}
        .netIpv4TCPTwReuse: {type: boolean}
        .netIpv4TCPkeepaliveIntvl: {format: int32, maximum: 75.0, minimum: 1.0, type: integer}
        .netNetfilterNfConntrackBuckets: {format: int32, maximum: 147456.0, minimum: 65536.0, type: integer}
        .netNetfilterNfConntrackMax: {format: int32, maximum: 1048576.0, minimum: 131072.0, type: integer}
        .vmMaxMapCount: {format: int32, maximum: 262144.0, minimum: 65530.0, type: integer}
        .vmSwappiness: {format: int32, maximum: 100.0, minimum: 0.0, type: integer}
        .vmVfsCachePressure: {format: int32, maximum: 500.0, minimum: 1.0, type: integer}
      .transparentHugePageDefrag:
        enum: [always, defer, defer+madvise, madvise, never]
        type: string
      .transparentHugePageEnabled:
        enum: [always, madvise, never]
        type: string
    .maxPods: {format: int32, maximum: 250.0, minimum: 10.0, type: integer}
    .mode:
      enum: [System, User]
      type: string
    .name: {type: string}
    .nodeLabels:
      .*: {type: string}
    .nodePublicIPPrefixID: {type: string}
    .osDiskSizeGB: {format: int32, type: integer}
    .osDiskType:
      default: Managed
      enum: [Ephemeral, Managed]
      type: string
    .osType:
      default: Linux
      enum: [Linux, Windows]
      type: string
    .providerIDList:
      '[]': {type: string}
    .scaleDownMode:
      default: Delete
      enum: [Deallocate, Delete]
      type: string
    .scaleSetPriority:
      enum: [Regular, Spot]
      type: string
    .scaling:
      .maxSize: {format: int32, minimum: 0.0, type: integer}
      .minSize: {format: int32, minimum: 0.0, type: integer}
    .sku: {type: string}
    .spotMaxPrice: *id055
    .subnetName: {pattern: '^[a-zA-Z0-9][a-zA-Z0-9._-]{0,78}[a-zA-Z0-9]$', type: string}
    .taints:
      '[]':
        .effect:
          enum: [NoSchedule, NoExecute, PreferNoSchedule]
          type: string
        .key: {type: string}
        .value: {type: string}
        required: [effect, key, value]
    required: [mode, sku]
  .status:
    .conditions: *id037
    .errorMessage: {type: string}
    .errorReason: {type: string}
    .longRunningOperationStates: *id063
    .ready: {type: boolean}
    .replicas: {format: int32, type: integer}
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.AzureManagedMachinePoolTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id075
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta1.MaasCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id077
    .controlPlaneEndpoint:
      .host: {maxLength: 512, type: string}
      .port: {format: int32, type: integer}
      required: [host, port]
    .dnsDomain: {minLength: 1, type: string}
    .failureDomains:
      '[]': {type: string}
    .lxdConfig:
      .enabled: {default: false, type: boolean}
      .networkBridge: {type: string}
      .nicParent: {type: string}
      .nicType:
        enum: [bridge, macvlan]
        type: string
      .resourcePool: {type: string}
      .skipNetworkUpdate: {default: true, type: boolean}
      .storageBackend: {default: zfs, type: string}
      .storageSize: {default: '50', type: string}
      .zone: {type: string}
    required: [dnsDomain]
  .status:
    .conditions: &id078
      '[]': *id076
      x-kubernetes-list-map-keys: '["type"]'
      x-kubernetes-list-type: map
    .failureDomains:
      '[]': &id100
        .attributes:
          .*: {type: string}
        .controlPlane: {type: boolean}
        .name: {maxLength: 256, minLength: 1, type: string}
        required: [name]
    .initialization:
      .provisioned: {type: boolean}
    .network:
      .dnsName: {type: string}
    .ready: {default: false, type: boolean}
    required: [ready]
io.x-k8s.cluster.infrastructure.v1beta1.MaasClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id077
      required: [spec]
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta1.MaasMachine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id079
    .deployInMemory: {default: false, type: boolean}
    .failureDomain: {type: string}
    .image: {minLength: 1, type: string}
    .lxd:
      .enabled: {default: false, type: boolean}
      .vmConfig:
        .autoStart: {default: true, type: boolean}
        .diskSize: {default: 60, format: int32, type: integer}
        .interfaceLinkModes:
          .*: {type: string}
        .network: {type: string}
        .storagePool: {type: string}
    .minCPU: {format: int32, minimum: 0.0, type: integer}
    .minDiskSize: {format: int32, minimum: 0.0, type: integer}
    .minMemory: {format: int32, minimum: 0.0, type: integer}
    .parent: {type: string}
    .providerID: {type: string}
    .resourcePool: {type: string}
    .staticIP:
      .cidr: {type: string}
      .gateway: {type: string}
      .ip: {type: string}
      .nameservers:
        '[]': {type: string}
    .systemID: {type: string}
    .tags:
      '[]': {type: string}
    required: [image, minCPU, minMemory]
  .status:
    .addresses: *id062
    .conditions: *id078
    .dnsAttached: {type: boolean}
    .failureMessage: {type: string}
    .failureReason: {type: string}
    .hostname: {type: string}
    .initialization:
      .provisioned: {type: boolean}
    .machinePowered: {type: boolean}
    .machineState: {type: string}
    .ready: {default: false, type: boolean}
    required: [ready]
io.x-k8s.cluster.infrastructure.v1beta1.MaasMachineTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id079
      required: [spec]
    required: [template]
  .status: &id106
    .capacity: *id080
io.x-k8s.cluster.infrastructure.v1beta1.VSphereCluster: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereClusterIdentity: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereClusterTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereDeploymentZone: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereFailureDomain: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereMachine: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereMachineTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta1.VSphereVM: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.infrastructure.v1beta2.AWSCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id088
    .additionalTags:
      .*: {type: string}
    .bastion: *id081
    .controlPlaneEndpoint:
      .host: {maxLength: 512, type: string}
      .port: {format: int32, type: integer}
    .controlPlaneLoadBalancer: &id084
      .additionalListeners:
        '[]':
          .healthCheck:
            .intervalSeconds: {format: int64, maximum: 300.0, minimum: 5.0, type: integer}
            .path: {type: string}
            .port: {type: string}
            .protocol:
              enum: [TCP, HTTP, HTTPS]
              type: string
            .thresholdCount: {format: int64, maximum: 10.0, minimum: 2.0, type: integer}
            .timeoutSeconds: {format: int64, maximum: 120.0, minimum: 2.0, type: integer}
            .unhealthyThresholdCount: {format: int64, maximum: 10.0, minimum: 2.0, type: integer}
          .port: {format: int64, maximum: 65535.0, minimum: 1.0, type: integer}
          .protocol:
            default: TCP
            enum: [TCP]
            type: string
          .targetGroupIPType:
            enum: [ipv4, ipv6]
            type: string
          required: [port]
        x-kubernetes-list-map-keys: '["port"]'
        x-kubernetes-list-type: map
      .additionalSecurityGroups:
        '[]': {type: string}
      .crossZoneLoadBalancing: {type: boolean}
      .disableHostsRewrite: {type: boolean}
      .dnsResolutionCheck:
        enum: [None, Enabled]
        type: string
      .healthCheck:
        .intervalSeconds: {format: int64, maximum: 300.0, minimum: 5.0, type: integer}
        .thresholdCount: {format: int64, maximum: 10.0, minimum: 2.0, type: integer}
        .timeoutSeconds: {format: int64, maximum: 120.0, minimum: 2.0, type: integer}
        .unhealthyThresholdCount: {format: int64, maximum: 10.0, minimum: 2.0, type: integer}
      .healthCheckProtocol:
        enum: [TCP, SSL, HTTP, HTTPS, TLS, UDP]
        type: string
      .ingressRules: *id043
      .loadBalancerType:
        default: classic
        enum: [classic, elb, alb, nlb, disabled]
        type: string
      .name: {maxLength: 32, pattern: '^[A-Za-z0-9]([A-Za-z0-9]{0,31}|[-A-Za-z0-9]{0,30}[A-Za-z0-9])$', type: string}
      .preserveClientIP: {type: boolean}
      .scheme:
        default: internet-facing
        enum: [internet-facing, internal]
        type: string
      .subnets:
        '[]': {type: string}
      .targetGroupIPType:
        enum: [ipv4, ipv6]
        type: string
    .identityRef: *id082
    .imageLookupBaseOS: {type: string}
    .imageLookupFormat: {type: string}
    .imageLookupOrg: {type: string}
    .network: *id083
    .partition: {type: string}
    .region: {type: string}
    .s3Bucket:
      .bestEffortDeleteObjects: {type: boolean}
      .controlPlaneIAMInstanceProfile: {type: string}
      .name: {maxLength: 63, minLength: 3, pattern: '^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$', type: string}
      .nodesIAMInstanceProfiles:
        '[]': {type: string}
      .presignedURLDuration: {format: duration, type: string}
      required: [name]
    .secondaryControlPlaneLoadBalancer: *id084
    .sshKeyName: {type: string}
  .status:
    .bastion: *id085
    .conditions: *id037
    .failureDomains:
      .*:
        .attributes:
          .*: {type: string}
        .controlPlane: {type: boolean}
    .networkStatus: *id086
    .ready: {default: false, type: boolean}
    required: [ready]
io.x-k8s.cluster.infrastructure.v1beta2.AWSClusterControllerIdentity:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .allowedNamespaces: *id087
io.x-k8s.cluster.infrastructure.v1beta2.AWSClusterRoleIdentity:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .allowedNamespaces: *id087
    .durationSeconds: {format: int32, maximum: 43200.0, minimum: 900.0, type: integer}
    .externalID: {type: string}
    .inlinePolicy: {type: string}
    .policyARNs:
      '[]': {type: string}
    .roleARN: {type: string}
    .sessionName: {type: string}
    .sourceIdentityRef: *id082
    required: [roleARN]
io.x-k8s.cluster.infrastructure.v1beta2.AWSClusterStaticIdentity:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .allowedNamespaces: *id087
    .secretRef: {type: string}
    required: [secretRef]
io.x-k8s.cluster.infrastructure.v1beta2.AWSClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id088
      required: [spec]
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta2.AWSFargateProfile:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .additionalTags:
      .*: {type: string}
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .profileName: {maxLength: 100, type: string}
    .roleName: {type: string}
    .selectors:
      '[]':
        .labels:
          .*: {type: string}
        .namespace: {type: string}
      maxItems: 5
    .subnetIDs:
      '[]': {type: string}
      maxItems: 100
    required: [clusterName]
  .status: *id089
io.x-k8s.cluster.infrastructure.v1beta2.AWSMachine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id098
    .additionalSecurityGroups:
      '[]':
        .filters:
          '[]':
            .name: {type: string}
            .values:
              '[]': {type: string}
            required: [name, values]
        .id: {type: string}
    .additionalTags:
      .*: {type: string}
    .ami: &id095
      .eksLookupType:
        enum: [AmazonLinux, AmazonLinuxGPU, AmazonLinux2023, AmazonLinux2023GPU]
        type: string
      .id: {type: string}
    .assignPrimaryIPv6:
      enum: [enabled, disabled]
      type: string
    .capacityReservationId: {type: string}
    .capacityReservationPreference:
      enum: ['', None, CapacityReservationsOnly, Open]
      type: string
    .cloudInit:
      .insecureSkipSecretsManager: {type: boolean}
      .secretCount: {format: int32, type: integer}
      .secretPrefix: {type: string}
      .secureSecretsBackend:
        enum: [secrets-manager, ssm-parameter-store]
        type: string
    .cpuOptions: *id090
    .dynamicHostAllocation:
      .tags:
        .*: {type: string}
    .elasticIpPool: *id091
    .hostAffinity:
      default: default
      enum: [default, host]
      type: string
    .hostID: {maxLength: 19, pattern: '^h-[0-9a-f]{17}$', type: string}
    .iamInstanceProfile: {type: string}
    .ignition: &id096
      .proxy:
        .httpProxy: {type: string}
        .httpsProxy: {type: string}
        .noProxy:
          '[]': {maxLength: 2048, type: string}
          maxItems: 64
      .storageType:
        default: ClusterObjectStore
        enum: [ClusterObjectStore, UnencryptedUserData]
        type: string
      .tls:
        .certificateAuthorities:
          '[]': {maxLength: 65536, type: string}
          maxItems: 64
      .version:
        enum: ['2.3', '3.0', '3.1', '3.2', '3.3', '3.4']
        type: string
    .imageLookupBaseOS: {type: string}
    .imageLookupFormat: {type: string}
    .imageLookupOrg: {type: string}
    .instanceID: {type: string}
    .instanceMetadataOptions: *id092
    .instanceType: {minLength: 2, type: string}
    .marketType:
      enum: [OnDemand, Spot, CapacityBlock]
      type: string
    .networkInterfaceType:
      enum: [interface, efa]
      type: string
    .networkInterfaces:
      '[]': {type: string}
      maxItems: 2
    .nonRootVolumes: *id093
    .placementGroupName: {type: string}
    .placementGroupPartition: {format: int64, maximum: 7.0, minimum: 1.0, type: integer}
    .privateDnsName: *id094
    .providerID: {type: string}
    .publicIP: {type: boolean}
    .rootVolume: *id045
    .securityGroupOverrides:
      .*: {type: string}
    .spotMarketOptions:
      .maxPrice: {type: string}
    .sshKeyName: {type: string}
    .subnet:
      .filters:
        '[]':
          .name: {type: string}
          .values:
            '[]': {type: string}
          required: [name, values]
      .id: {type: string}
    .tenancy:
      enum: [default, dedicated, host]
      type: string
    .uncompressedUserData: {type: boolean}
    required: [instanceType]
    x-kubernetes-validations: '[{"message":"capacityReservationId may not be set when marketType is Spot","rule":"!has(self.capacityReservationId) || !has(self.marketType)
      || self.marketType != ''Spot''"},{"message":"capacityReservationId cannot be set when spotMarketOptions is specified","rule":"!has(self.capacityReservationId)
      || !has(self.spotMarketOptions)"}]'
  .status:
    .addresses: *id062
    .conditions: *id037
    .dedicatedHost:
      .id: {type: string}
    .failureMessage: {type: string}
    .failureReason: {type: string}
    .instanceState: {type: string}
    .interruptible: {type: boolean}
    .ready: {type: boolean}
io.x-k8s.cluster.infrastructure.v1beta2.AWSMachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id097
    .additionalTags:
      .*: {type: string}
    .availabilityZoneSubnetType:
      enum: [public, private, all]
      type: string
    .availabilityZones:
      '[]': {type: string}
      maxItems: 100
    .awsLaunchTemplate: &id099
      .additionalSecurityGroups:
        '[]':
          .filters:
            '[]':
              .name: {type: string}
              .values:
                '[]': {type: string}
              required: [name, values]
          .id: {type: string}
      .ami: *id095
      .iamInstanceProfile: {type: string}
      .imageLookupBaseOS: {type: string}
      .imageLookupFormat: {type: string}
      .imageLookupOrg: {type: string}
      .instanceMetadataOptions: *id092
      .instanceType: {minLength: 2, type: string}
      .name: {type: string}
      .nonRootVolumes: *id093
      .privateDnsName: *id094
      .rootVolume: *id045
      .spotMarketOptions:
        .maxPrice: {type: string}
      .sshKeyName: {type: string}
      required: [instanceType]
    .capacityRebalance: {type: boolean}
    .defaultCoolDown: {format: duration, type: string}
    .defaultInstanceWarmup: {format: duration, type: string}
    .ignition: *id096
    .lifecycleHooks:
      '[]':
        .defaultResult:
          enum: [CONTINUE, ABANDON]
          type: string
        .heartbeatTimeout: {format: duration, minLength: 1, type: string}
        .lifecycleTransition:
          enum: ['autoscaling:EC2_INSTANCE_LAUNCHING', 'autoscaling:EC2_INSTANCE_TERMINATING']
          type: string
        .name: {maxLength: 255, pattern: '^[A-Za-z0-9_/-]+$', type: string}
        .notificationMetadata: {maxLength: 4000, type: string}
        .notificationTargetARN: {maxLength: 255, type: string}
        .roleARN: {maxLength: 255, type: string}
        required: [lifecycleTransition, name]
      maxItems: 50
    .maxSize: {default: 1, format: int32, maximum: 1000.0, minimum: 1.0, type: integer}
    .minSize: {default: 1, format: int32, maximum: 1000.0, minimum: 0.0, type: integer}
    .mixedInstancesPolicy:
      .instancesDistribution:
        .onDemandAllocationStrategy:
          enum: [prioritized, lowest-price]
          type: string
        .onDemandBaseCapacity: {format: int32, minimum: 0.0, type: integer}
        .onDemandPercentageAboveBaseCapacity: {format: int32, maximum: 100.0, minimum: 0.0, type: integer}
        .spotAllocationStrategy:
          enum: [lowest-price, capacity-optimized, capacity-optimized-prioritized, price-capacity-optimized]
          type: string
      .overrides:
        '[]':
          .instanceType: {maxLength: 255, minLength: 2, type: string}
          required: [instanceType]
        maxItems: 40
    .providerID: {type: string}
    .providerIDList:
      '[]': {type: string}
    .refreshPreferences:
      .disable: {type: boolean}
      .instanceWarmup: {format: int64, type: integer}
      .maxHealthyPercentage: {format: int32, maximum: 200.0, minimum: 100.0, type: integer}
      .minHealthyPercentage: {format: int32, maximum: 100.0, minimum: 0.0, type: integer}
      .strategy:
        enum: [Rolling]
        type: string
    .subnets:
      '[]':
        .filters:
          '[]':
            .name: {type: string}
            .values:
              '[]': {type: string}
            required: [name, values]
        .id: {type: string}
      maxItems: 100
    required: [awsLaunchTemplate]
  .status:
    .conditions: *id037
    .instances:
      '[]':
        .instanceID: {type: string}
        .version: {type: string}
    .launchTemplateID: {type: string}
    .launchTemplateVersion: {type: string}
    .ready: {type: boolean}
    .replicas: {format: int32, type: integer}
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.AWSMachinePoolTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id097
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.AWSMachineTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id098
      required: [spec]
    required: [template]
  .status:
    .capacity: *id080
    .conditions: *id037
    .nodeInfo:
      .architecture:
        enum: [amd64, arm64]
        type: string
      .operatingSystem:
        enum: [linux, windows]
        type: string
io.x-k8s.cluster.infrastructure.v1beta2.AWSManagedCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .controlPlaneEndpoint:
      .host: {maxLength: 512, type: string}
      .port: {format: int32, type: integer}
  .status:
    .conditions: *id037
    .failureDomains:
      .*:
        .attributes:
          .*: {type: string}
        .controlPlane: {type: boolean}
    .ready: {type: boolean}
io.x-k8s.cluster.infrastructure.v1beta2.AWSManagedClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec:
        .controlPlaneEndpoint:
          .host: {maxLength: 512, type: string}
          .port: {format: int32, type: integer}
      required: [spec]
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta2.AWSManagedMachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .additionalTags:
      .*: {type: string}
    .amiType:
      enum: [AL2_x86_64, AL2_x86_64_GPU, AL2_ARM_64, CUSTOM, BOTTLEROCKET_ARM_64, BOTTLEROCKET_x86_64, BOTTLEROCKET_ARM_64_FIPS, BOTTLEROCKET_x86_64_FIPS, BOTTLEROCKET_ARM_64_NVIDIA,
        BOTTLEROCKET_x86_64_NVIDIA, AL2023_x86_64_STANDARD, AL2023_ARM_64_STANDARD, AL2023_x86_64_NEURON, AL2023_x86_64_NVIDIA, AL2023_ARM_64_NVIDIA]
      type: string
    .amiVersion: {minLength: 2, type: string}
    .availabilityZoneSubnetType:
      enum: [public, private, all]
      type: string
    .availabilityZones:
      '[]': {type: string}
      maxItems: 100
    .awsLaunchTemplate: *id099
    .capacityType:
      default: onDemand
      enum: [onDemand, spot]
      type: string
    .diskSize: {format: int32, minimum: 1.0, type: integer}
    .eksNodegroupName: {maxLength: 63, type: string}
    .instanceType: {type: string}
    .labels:
      .*: {type: string}
    .nodeRepairConfig:
      .enabled: {default: false, type: boolean}
    .providerIDList:
      '[]': {type: string}
    .remoteAccess:
      .public: {type: boolean}
      .sourceSecurityGroups:
        '[]': {type: string}
        maxItems: 50
      .sshKeyName: {type: string}
    .roleAdditionalPolicies:
      '[]': {type: string}
      maxItems: 20
    .roleName: {type: string}
    .scaling:
      .maxSize: {format: int32, maximum: 1000.0, minimum: 1.0, type: integer}
      .minSize: {format: int32, maximum: 1000.0, minimum: 0.0, type: integer}
    .subnetIDs:
      '[]': {type: string}
      maxItems: 100
    .taints:
      '[]':
        .effect:
          enum: [no-schedule, no-execute, prefer-no-schedule]
          type: string
        .key: {maxLength: 63, minLength: 1, type: string}
        .value: {maxLength: 63, type: string}
        required: [effect, key, value]
      maxItems: 50
    .updateConfig:
      .maxUnavailable: {format: int32, maximum: 100.0, minimum: 1.0, type: integer}
      .maxUnavailablePercentage: {format: int32, maximum: 100.0, minimum: 1.0, type: integer}
  .status:
    .conditions: *id037
    .launchTemplateID: {type: string}
    .launchTemplateVersion: {type: string}
    .ready: {type: boolean}
    .replicas: {format: int32, type: integer}
io.x-k8s.cluster.infrastructure.v1beta2.DevCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id102
    .backend:
      .docker:
        .failureDomains: &id108
          '[]': *id100
          maxItems: 100
          minItems: 1
          x-kubernetes-list-map-keys: '["name"]'
          x-kubernetes-list-type: map
        .loadBalancer:
          .customHAProxyConfigTemplateRef:
            .name: {type: string}
          .imageRepository: {type: string}
          .imageTag: {type: string}
      .inMemory: {type: object}
    .controlPlaneEndpoint: &id101
      .host: {maxLength: 512, minLength: 1, type: string}
      .port: {format: int32, maximum: 65535.0, minimum: 1.0, type: integer}
      minProperties: 1
    required: [backend]
  .status:
    .conditions: *id078
    .failureDomains:
      '[]': *id100
      x-kubernetes-list-map-keys: '["name"]'
      x-kubernetes-list-type: map
    .initialization:
      .provisioned: {type: boolean}
    .publishedEndpoint: *id101
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.DevClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id102
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.DevMachine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id105
    .backend:
      .docker:
        .bootstrapTimeout: {format: duration, type: string}
        .customImage: {type: string}
        .extraMounts:
          '[]':
            .containerPath: {type: string}
            .hostPath: {type: string}
            .readOnly: {type: boolean}
          maxItems: 100
        .preLoadImages:
          '[]': {type: string}
      .inMemory:
        .apiServer: &id103
          .provisioning:
            .startupDuration: {format: duration, type: string}
            .startupJitter: {type: string}
            required: [startupDuration]
        .etcd: *id103
        .node: *id103
        .vm: *id103
    .providerID: {maxLength: 512, minLength: 1, type: string}
    required: [backend]
  .status:
    .addresses: *id062
    .conditions: *id078
    .failureDomain: {maxLength: 256, minLength: 1, type: string}
    .initialization:
      .provisioned: {type: boolean}
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.DevMachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id104
    .backend:
      .docker:
        .customImage: {type: string}
        .extraMounts:
          '[]':
            .containerPath: {type: string}
            .hostPath: {type: string}
            .readOnly: {type: boolean}
          maxItems: 100
        .preLoadImages:
          '[]': {type: string}
    .providerID: {maxLength: 512, minLength: 1, type: string}
    .providerIDList:
      '[]': {type: string}
      maxItems: 10000
  .status:
    .conditions: *id078
    .ready: {type: boolean}
    .replicas: {format: int32, type: integer}
io.x-k8s.cluster.infrastructure.v1beta2.DevMachinePoolTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id104
      required: [spec]
    required: [template]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.DevMachineTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id105
      required: [spec]
    required: [template]
  .status: *id106
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereCluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id109
    .clusterModules:
      '[]':
        .controlPlane: {type: boolean}
        .moduleUUID: {maxLength: 2048, minLength: 1, type: string}
        .targetObjectName: {maxLength: 253, minLength: 1, type: string}
        required: [controlPlane, moduleUUID, targetObjectName]
      maxItems: 512
    .controlPlaneEndpoint: *id101
    .disableClusterModule: {type: boolean}
    .failureDomainSelector: *id027
    .identityRef:
      .kind:
        enum: [VSphereClusterIdentity, Secret]
        type: string
      .name: {maxLength: 253, minLength: 1, type: string}
      required: [kind, name]
    .server: {maxLength: 1024, minLength: 1, type: string}
    .thumbprint: {maxLength: 1024, type: string}
    required: [server]
  .status:
    .conditions: *id026
    .deprecated: *id107
    .failureDomains: *id108
    .initialization:
      .provisioned: {type: boolean}
      minProperties: 1
    .vCenterVersion: {maxLength: 256, minLength: 1, type: string}
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereClusterIdentity:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .allowedNamespaces:
      .selector: *id027
    .secretName: {maxLength: 253, minLength: 1, type: string}
    required: [secretName]
  .status: &id110
    .conditions: *id026
    .deprecated: *id107
    .ready: {type: boolean}
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereClusterTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id109
    required: [template]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereDeploymentZone:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .controlPlane: {default: true, type: boolean}
    .failureDomain: {maxLength: 253, minLength: 1, type: string}
    .placementConstraint:
      .folder: {maxLength: 2048, minLength: 1, type: string}
      .resourcePool: {maxLength: 2048, minLength: 1, type: string}
      minProperties: 1
    .server: {maxLength: 1024, minLength: 1, type: string}
    required: [failureDomain]
  .status: *id110
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereFailureDomain:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .region: &id113
      .name: {maxLength: 1024, minLength: 1, type: string}
      .tagCategory: {maxLength: 1024, minLength: 1, type: string}
      .type:
        enum: [Datacenter, ComputeCluster, HostGroup]
        type: string
      required: [name, tagCategory, type]
    .topology:
      .computeCluster: {maxLength: 2048, minLength: 1, type: string}
      .datacenter: {maxLength: 2048, minLength: 1, type: string}
      .datastore: {maxLength: 2048, minLength: 1, type: string}
      .hosts:
        .hostGroupName: {maxLength: 2048, minLength: 1, type: string}
        .vmGroupName: {maxLength: 2048, minLength: 1, type: string}
        required: [hostGroupName, vmGroupName]
      .networkConfigurations:
        '[]':
          .addressesFromPools: &id114
            '[]': *id111
            maxItems: 128
          .dhcp4: {type: boolean}
          .dhcp4Overrides: &id112
            .hostname: {maxLength: 1024, type: string}
            .routeMetric: {format: int32, minimum: 0.0, type: integer}
            .sendHostname: {type: boolean}
            .useDNS: {type: boolean}
            .useDomains: {maxLength: 128, type: string}
            .useHostname: {type: boolean}
            .useMTU: {type: boolean}
            .useNTP: {type: boolean}
            .useRoutes: {maxLength: 128, type: string}
          .dhcp6: {type: boolean}
          .dhcp6Overrides: *id112
          .nameservers:
            '[]': {maxLength: 64, minLength: 1, type: string}
            maxItems: 128
          .networkName: {maxLength: 2048, minLength: 1, type: string}
          .searchDomains:
            '[]': {maxLength: 1024, minLength: 1, type: string}
            maxItems: 128
          required: [networkName]
        maxItems: 128
        x-kubernetes-list-map-keys: '["networkName"]'
        x-kubernetes-list-type: map
      .networks:
        '[]': {maxLength: 2048, minLength: 1, type: string}
        maxItems: 128
      required: [datacenter]
    .zone: *id113
    required: [region, topology, zone]
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereMachine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id118
    .additionalDisksGiB:
      '[]': {format: int32, type: integer}
      maxItems: 128
    .cloneMode:
      enum: [fullClone, linkedClone]
      type: string
    .cryptoKeyID: {maxLength: 1024, minLength: 1, type: string}
    .cryptoProfile: {maxLength: 1024, minLength: 1, type: string}
    .customVMXKeys:
      .*: {type: string}
    .dataDisks: &id119
      '[]':
        .name: {maxLength: 1024, minLength: 1, type: string}
        .provisioningMode:
          enum: [Thin, Thick, EagerlyZeroed]
          type: string
        .sizeGiB: {format: int32, minimum: 1.0, type: integer}
        required: [name, sizeGiB]
      maxItems: 29
      x-kubernetes-list-map-keys: '["name"]'
      x-kubernetes-list-type: map
    .datacenter: {maxLength: 2048, minLength: 1, type: string}
    .datastore: {maxLength: 2048, type: string}
    .diskGiB: {format: int32, minimum: 1.0, type: integer}
    .folder: {maxLength: 2048, type: string}
    .ftEncryptionMode:
      enum: [ftEncryptionDisabled, ftEncryptionOpportunistic, ftEncryptionRequired]
      type: string
    .guestSoftPowerOffTimeoutSeconds: {format: int32, minimum: 1.0, type: integer}
    .hardwareVersion: {maxLength: 128, minLength: 1, type: string}
    .memoryMiB: {format: int64, minimum: 1.0, type: integer}
    .migrateEncryption:
      enum: [disabled, opportunistic, required]
      type: string
    .naming:
      .template: {maxLength: 1024, minLength: 1, type: string}
      minProperties: 1
    .nestedHV: {type: boolean}
    .network: &id120
      .devices:
        '[]':
          .addressesFromPools: *id114
          .deviceName: {maxLength: 1024, minLength: 1, type: string}
          .dhcp4: {type: boolean}
          .dhcp4Overrides: *id112
          .dhcp6: {type: boolean}
          .dhcp6Overrides: *id112
          .gateway4: {maxLength: 64, minLength: 1, type: string}
          .gateway6: {maxLength: 64, minLength: 1, type: string}
          .ipAddrs:
            '[]': {maxLength: 43, minLength: 1, type: string}
            maxItems: 128
          .macAddr: {maxLength: 23, minLength: 1, type: string}
          .mtu: {format: int64, type: integer}
          .nameservers:
            '[]': {maxLength: 64, minLength: 1, type: string}
            maxItems: 128
          .networkName: {maxLength: 2048, minLength: 1, type: string}
          .routes: &id115
            '[]':
              .metric: {format: int32, minimum: 0.0, type: integer}
              .to: {maxLength: 43, minLength: 1, type: string}
              .via: {maxLength: 39, minLength: 1, type: string}
              required: [metric, to, via]
            maxItems: 512
          .searchDomains:
            '[]': {maxLength: 1024, minLength: 1, type: string}
            maxItems: 128
          .skipIPAllocation: {type: boolean}
          required: [networkName]
        maxItems: 128
      .routes: *id115
      required: [devices]
    .numCPUs: {format: int32, minimum: 2.0, type: integer}
    .numCoresPerSocket: {format: int32, minimum: 0.0, type: integer}
    .os: {maxLength: 128, minLength: 1, type: string}
    .pciDevices: &id121
      '[]':
        .customLabel: {maxLength: 1024, minLength: 1, type: string}
        .deviceId: {format: int32, type: integer}
        .vGPUProfile: {maxLength: 1024, minLength: 1, type: string}
        .vendorId: {format: int32, type: integer}
      maxItems: 128
    .powerOffMode:
      default: hard
      enum: [hard, soft, trySoft]
      type: string
    .providerID: {maxLength: 512, minLength: 1, type: string}
    .resourcePool: {maxLength: 2048, type: string}
    .resources: &id122
      .limits: &id116
        .cpu: *id055
        .memory: *id055
        minProperties: 1
      .requests: *id116
      .shares:
        .cpu: {format: int32, minimum: 1.0, type: integer}
        .memory: {format: int32, minimum: 1.0, type: integer}
        minProperties: 1
      minProperties: 1
    .server: {maxLength: 1024, minLength: 1, type: string}
    .snapshot: {maxLength: 1024, minLength: 1, type: string}
    .storagePolicyName: {maxLength: 1024, type: string}
    .tagIDs:
      '[]': {maxLength: 1024, minLength: 1, type: string}
      maxItems: 128
    .template: {maxLength: 2048, minLength: 1, type: string}
    .thumbprint: {maxLength: 1024, type: string}
    required: [network, template]
  .status:
    .addresses:
      '[]': *id117
      maxItems: 128
    .conditions: *id026
    .deprecated: &id123
      .v1beta1:
        .conditions: *id037
        .failureMessage: {maxLength: 10240, minLength: 1, type: string}
        .failureReason: {type: string}
    .initialization:
      .provisioned: {type: boolean}
      minProperties: 1
    .network: &id124
      '[]':
        .connected: {type: boolean}
        .ipAddrs:
          '[]': {maxLength: 39, minLength: 1, type: string}
          maxItems: 128
        .macAddr: {maxLength: 17, minLength: 1, type: string}
        .networkName: {maxLength: 1024, minLength: 1, type: string}
        required: [macAddr]
      maxItems: 128
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereMachineTemplate:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .template:
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
      .spec: *id118
      required: [spec]
    required: [template]
  .status: *id106
  required: [spec]
io.x-k8s.cluster.infrastructure.v1beta2.VSphereVM:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .additionalDisksGiB:
      '[]': {format: int32, type: integer}
      maxItems: 128
    .biosUUID: {maxLength: 1024, minLength: 1, type: string}
    .bootstrapRef:
      .name: {maxLength: 253, minLength: 1, type: string}
      required: [name]
    .cloneMode:
      enum: [fullClone, linkedClone]
      type: string
    .cryptoKeyID: {maxLength: 1024, minLength: 1, type: string}
    .cryptoProfile: {maxLength: 1024, minLength: 1, type: string}
    .customVMXKeys:
      .*: {type: string}
    .dataDisks: *id119
    .datacenter: {maxLength: 2048, minLength: 1, type: string}
    .datastore: {maxLength: 2048, type: string}
    .diskGiB: {format: int32, minimum: 1.0, type: integer}
    .folder: {maxLength: 2048, type: string}
    .ftEncryptionMode:
      enum: [ftEncryptionDisabled, ftEncryptionOpportunistic, ftEncryptionRequired]
      type: string
    .guestSoftPowerOffTimeoutSeconds: {format: int32, minimum: 1.0, type: integer}
    .hardwareVersion: {maxLength: 128, minLength: 1, type: string}
    .memoryMiB: {format: int64, minimum: 1.0, type: integer}
    .migrateEncryption:
      enum: [disabled, opportunistic, required]
      type: string
    .nestedHV: {type: boolean}
    .network: *id120
    .numCPUs: {format: int32, minimum: 2.0, type: integer}
    .numCoresPerSocket: {format: int32, minimum: 0.0, type: integer}
    .os: {maxLength: 128, minLength: 1, type: string}
    .pciDevices: *id121
    .powerOffMode:
      default: hard
      enum: [hard, soft, trySoft]
      type: string
    .resourcePool: {maxLength: 2048, type: string}
    .resources: *id122
    .server: {maxLength: 1024, minLength: 1, type: string}
    .snapshot: {maxLength: 1024, minLength: 1, type: string}
    .storagePolicyName: {maxLength: 1024, type: string}
    .tagIDs:
      '[]': {maxLength: 1024, minLength: 1, type: string}
      maxItems: 128
    .template: {maxLength: 2048, minLength: 1, type: string}
    .thumbprint: {maxLength: 1024, type: string}
    required: [network, template]
  .status:
    .addresses:
      '[]': {maxLength: 39, minLength: 1, type: string}
      maxItems: 128
    .cloneMode:
      enum: [fullClone, linkedClone]
      type: string
    .conditions: *id026
    .deprecated: *id123
    .host: {maxLength: 1024, minLength: 1, type: string}
    .moduleUUID: {maxLength: 2048, type: string}
    .network: *id124
    .ready: {type: boolean}
    .retryAfter: {format: date-time, type: string}
    .snapshot: {maxLength: 1024, minLength: 1, type: string}
    .taskRef: {maxLength: 2048, minLength: 1, type: string}
    .vmRef: {maxLength: 2048, minLength: 1, type: string}
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.ipam.v1alpha1.GlobalInClusterIPPool: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.ipam.v1alpha1.IPAddress: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.ipam.v1alpha1.IPAddressClaim: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.ipam.v1alpha1.InClusterIPPool: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.ipam.v1alpha2.GlobalInClusterIPPool: &id125
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .addressReuseGracePeriodSeconds: {format: int32, minimum: 0.0, type: integer}
    .addresses:
      '[]': {maxLength: 100, type: string}
      maxItems: 1000
      minItems: 1
    .allocateReservedIPAddresses: {type: boolean}
    .excludedAddresses:
      '[]': {maxLength: 100, type: string}
      maxItems: 1000
    .gateway: {maxLength: 39, type: string}
    .prefix: {format: int32, maximum: 128.0, minimum: 0.0, type: integer}
    required: [addresses, prefix]
  .status:
    .ipAddresses:
      .free: {format: int64, type: integer}
      .outOfRange: {format: int64, type: integer}
      .total: {format: int64, type: integer}
      .used: {format: int64, type: integer}
  required: [spec]
io.x-k8s.cluster.ipam.v1alpha2.InClusterIPPool: *id125
io.x-k8s.cluster.ipam.v1beta1.IPAddress: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.ipam.v1beta1.IPAddressClaim: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.ipam.v1beta2.IPAddress:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .address: {maxLength: 39, minLength: 1, type: string}
    .claimRef:
      .name: {maxLength: 253, minLength: 1, type: string}
      required: [name]
    .gateway: {maxLength: 39, minLength: 1, type: string}
    .poolRef: &id126
      .apiGroup: {maxLength: 253, minLength: 1, type: string}
      .kind: {maxLength: 63, minLength: 1, type: string}
      .name: {maxLength: 253, minLength: 1, type: string}
      required: [apiGroup, kind, name]
    .prefix: {format: int32, maximum: 128.0, minimum: 0.0, type: integer}
    required: [address, claimRef, poolRef, prefix]
  required: [spec]
io.x-k8s.cluster.ipam.v1beta2.IPAddressClaim:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .poolRef: *id126
    required: [poolRef]
  .status:
    .addressRef:
      .name: {maxLength: 253, minLength: 1, type: string}
      required: [name]
    .conditions: *id026
    .deprecated: *id107
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.runtime.v1beta2.ExtensionConfig:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clientConfig:
      .caBundle: {format: byte, maxLength: 51200, minLength: 1, type: string}
      .service:
        .name: {maxLength: 63, minLength: 1, type: string}
        .namespace: {maxLength: 63, minLength: 1, type: string}
        .path: {maxLength: 512, minLength: 1, type: string}
        .port: {format: int32, type: integer}
        required: [name, namespace]
      .url: {maxLength: 512, minLength: 1, type: string}
      minProperties: 1
    .namespaceSelector: *id027
    .settings:
      .*: {type: string}
    required: [clientConfig]
  .status:
    .conditions: *id026
    .handlers:
      '[]':
        .failurePolicy:
          enum: [Ignore, Fail]
          type: string
        .name: {maxLength: 512, minLength: 1, type: string}
        .requestHook:
          .apiVersion: {maxLength: 512, minLength: 1, type: string}
          .hook: {maxLength: 256, minLength: 1, type: string}
          required: [apiVersion, hook]
        .timeoutSeconds: {format: int32, minimum: 1.0, type: integer}
        required: [name, requestHook]
      maxItems: 512
      x-kubernetes-list-map-keys: '["name"]'
      x-kubernetes-list-type: map
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta1.Cluster: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.ClusterClass: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.Machine: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.MachineDeployment: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.MachineDrainRule: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.MachineHealthCheck: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.MachinePool: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta1.MachineSet: {type: object, x-kubernetes-preserve-unknown-fields: true}
io.x-k8s.cluster.v1beta2.Cluster:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .availabilityGates: *id127
    .clusterNetwork:
      .apiServerPort: {format: int32, maximum: 65535.0, minimum: 1.0, type: integer}
      .pods:
        .cidrBlocks:
          '[]': {maxLength: 43, minLength: 1, type: string}
          maxItems: 100
          minItems: 1
        required: [cidrBlocks]
      .serviceDomain: {maxLength: 253, minLength: 1, type: string}
      .services:
        .cidrBlocks:
          '[]': {maxLength: 43, minLength: 1, type: string}
          maxItems: 100
          minItems: 1
        required: [cidrBlocks]
      minProperties: 1
    .controlPlaneEndpoint: *id101
    .controlPlaneRef: *id111
    .infrastructureRef: *id111
    .paused: {type: boolean}
    .topology:
      .classRef:
        .name: {maxLength: 253, minLength: 1, type: string}
        .namespace: {maxLength: 63, minLength: 1, type: string}
        required: [name]
      .controlPlane:
        .deletion: *id048
        .healthCheck:
          .checks: &id130
            .nodeStartupTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
            .unhealthyExpressions:
              '[]':
                .expression: {maxLength: 1024, minLength: 1, type: string}
                .message: {maxLength: 256, minLength: 1, type: string}
                required: [expression, message]
              maxItems: 10
              minItems: 1
            .unhealthyMachineConditions:
              '[]':
                .status:
                  enum: ['True', 'False', Unknown]
                  type: string
                .timeoutSeconds: {format: int32, minimum: 0.0, type: integer}
                .type: *id128
                required: [status, timeoutSeconds, type]
              maxItems: 100
              minItems: 1
            .unhealthyNodeConditions:
              '[]':
                .status: {minLength: 1, type: string}
                .timeoutSeconds: {format: int32, minimum: 0.0, type: integer}
                .type: {minLength: 1, type: string}
                required: [status, timeoutSeconds, type]
              maxItems: 100
              minItems: 1
            minProperties: 1
          .enabled: {type: boolean}
          .remediation: &id136
            .templateRef: &id131
              .apiVersion: &id137 {maxLength: 317, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[a-z]([-a-z0-9]*[a-z0-9])?$',
                type: string}
              .kind: {maxLength: 63, minLength: 1, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$', type: string}
              .name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
              required: [apiVersion, kind, name]
            .triggerIf: &id132
              .unhealthyInRange: {maxLength: 32, minLength: 1, pattern: '^\[[0-9]+-[0-9]+\]$', type: string}
              .unhealthyLessThanOrEqualTo: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
              minProperties: 1
            minProperties: 1
          minProperties: 1
        .metadata:
          .annotations:
            .*: {type: string}
          .labels:
            .*: {type: string}
          minProperties: 1
        .readinessGates: *id127
        .replicas: {format: int32, type: integer}
        .rollout:
          .after: {format: date-time, type: string}
          minProperties: 1
        .taints: *id049
        .variables: &id133
          .overrides: &id129
            '[]':
              .name: {maxLength: 256, minLength: 1, type: string}
              .value: {x-kubernetes-preserve-unknown-fields: true}
              required: [name, value]
            maxItems: 1000
            minItems: 1
            x-kubernetes-list-map-keys: '["name"]'
            x-kubernetes-list-type: map
          minProperties: 1
        minProperties: 1
      .variables: *id129
      .version: {maxLength: 256, minLength: 1, type: string}
      .workers:
        .machineDeployments:
          '[]':
            .class: {maxLength: 256, minLength: 1, type: string}
            .deletion: &id140
              .nodeDeletionTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
              .nodeDrainTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
              .nodeVolumeDetachTimeoutSeconds: {format: int32, minimum: 0.0, type: integer}
              .order:
                enum: [Random, Newest, Oldest]
                type: string
              minProperties: 1
            .failureDomain: {maxLength: 256, minLength: 1, type: string}
            .healthCheck:
              .checks: *id130
              .enabled: {type: boolean}
              .remediation: &id141
                .maxInFlight: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
                .templateRef: *id131
                .triggerIf: *id132
                minProperties: 1
              minProperties: 1
            .metadata:
              .annotations:
                .*: {type: string}
              .labels:
                .*: {type: string}
              minProperties: 1
            .minReadySeconds: {format: int32, minimum: 0.0, type: integer}
            .name: {maxLength: 63, minLength: 1, type: string}
            .readinessGates: *id127
            .replicas: {format: int32, type: integer}
            .rollout: &id143
              .after: {format: date-time, type: string}
              .strategy: &id142
                .rollingUpdate:
                  .maxSurge: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
                  .maxUnavailable: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
                  minProperties: 1
                .type:
                  enum: [RollingUpdate, OnDelete]
                  type: string
                minProperties: 1
                required: [type]
              minProperties: 1
            .taints: *id049
            .variables: *id133
            .version: {maxLength: 256, minLength: 1, type: string}
            required: [class, name]
          maxItems: 2000
          minItems: 1
          x-kubernetes-list-map-keys: '["name"]'
          x-kubernetes-list-type: map
        .machinePools:
          '[]':
            .class: {maxLength: 256, minLength: 1, type: string}
            .deletion: *id048
            .failureDomains:
              '[]': {maxLength: 256, minLength: 1, type: string}
              maxItems: 100
              minItems: 1
            .metadata:
              .annotations:
                .*: {type: string}
              .labels:
                .*: {type: string}
              minProperties: 1
            .minReadySeconds: {format: int32, minimum: 0.0, type: integer}
            .name: {maxLength: 63, minLength: 1, type: string}
            .replicas: {format: int32, type: integer}
            .taints: *id049
            .variables: *id133
            .version: {maxLength: 256, minLength: 1, type: string}
            required: [class, name]
          maxItems: 2000
          minItems: 1
          x-kubernetes-list-map-keys: '["name"]'
          x-kubernetes-list-type: map
        minProperties: 1
      required: [classRef, version]
    minProperties: 1
  .status:
    .conditions: *id026
    .controlPlane: &id135
      .availableReplicas: {format: int32, type: integer}
      .desiredReplicas: {format: int32, type: integer}
      .readyReplicas: {format: int32, type: integer}
      .replicas: {format: int32, type: integer}
      .upToDateReplicas: {format: int32, type: integer}
      .upgradePlan:
        '[]':
          .version: {maxLength: 256, minLength: 1, type: string}
          required: [version]
        maxItems: 32
        minItems: 1
      .versions:
        '[]': *id134
        maxItems: 32
        minItems: 1
    .deprecated: *id123
    .failureDomains: *id108
    .freshness:
      .endOfLife: {format: date-time, type: string}
      .imageMessage: {type: string}
      .imagesExist: {type: boolean}
      .oldestImage:
        .createdAt: {format: date-time, type: string}
        .name: {type: string}
      .oldestMachine:
        .createdAt: {format: date-time, type: string}
        .name: {type: string}
      .service: {type: string}
      .version: {type: string}
    .initialization:
      .controlPlaneInitialized: {type: boolean}
      .infrastructureProvisioned: {type: boolean}
      minProperties: 1
    .kubeadm:
      .certSANs:
        '[]': {type: string}
      .controlPlaneEndpoint: {type: string}
      .dnsDomain: {type: string}
      .podSubnet: {type: string}
      .serviceSubnet: {type: string}
    .lifecycle:
      .milestones:
        '[]':
          .at: {format: date-time, type: string}
          .fromVersion: {type: string}
          .reason: {type: string}
          .toVersion: {type: string}
          required: [at, reason]
        maxItems: 32
      .version: {type: string}
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .phase:
      enum: [Pending, Provisioning, Provisioned, Deleting, Failed, Unknown]
      type: string
    .workers: *id135
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta2.ClusterClass:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .availabilityGates: *id127
    .controlPlane:
      .deletion: *id048
      .healthCheck:
        .checks: *id130
        .remediation: *id136
        minProperties: 1
      .machineInfrastructure: &id139
        .template: &id138
          .apiVersion: *id137
          .kind: {maxLength: 63, minLength: 1, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$', type: string}
          required: [apiVersion, kind]
        .templateRef: *id131
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
        minProperties: 1
      .naming:
        .template: {maxLength: 1024, minLength: 1, type: string}
        minProperties: 1
      .readinessGates: *id127
      .taints: *id049
      .template: *id138
      .templateRef: *id131
    .infrastructure:
      .naming:
        .template: {maxLength: 1024, minLength: 1, type: string}
        minProperties: 1
      .template: *id138
      .templateRef: *id131
    .kubernetesVersions:
      '[]': {maxLength: 256, minLength: 1, type: string}
      maxItems: 100
      minItems: 1
    .patches:
      '[]':
        .definitions:
          '[]':
            .jsonPatches:
              '[]':
                .op:
                  enum: [add, replace, remove]
                  type: string
                .path: {maxLength: 512, minLength: 1, type: string}
                .value: {x-kubernetes-preserve-unknown-fields: true}
                .valueFrom:
                  .template: {maxLength: 10240, minLength: 1, type: string}
                  .variable: {maxLength: 256, minLength: 1, type: string}
                required: [op, path]
              maxItems: 100
              minItems: 1
            .selector:
              .apiVersion: {maxLength: 317, minLength: 1, type: string}
              .kind: {maxLength: 63, minLength: 1, type: string}
              .matchResources:
                .controlPlane: {type: boolean}
                .infrastructureCluster: {type: boolean}
                .machineDeploymentClass:
                  .names:
                    '[]': {maxLength: 256, minLength: 1, type: string}
                    maxItems: 100
                .machinePoolClass:
                  .names:
                    '[]': {maxLength: 256, minLength: 1, type: string}
                    maxItems: 100
                minProperties: 1
              required: [apiVersion, kind, matchResources]
            required: [jsonPatches, selector]
          maxItems: 100
        .description: {maxLength: 1024, minLength: 1, type: string}
        .enabledIf: {maxLength: 256, minLength: 1, type: string}
        .external:
          .discoverVariablesExtension: {maxLength: 512, minLength: 1, type: string}
          .generatePatchesExtension: {maxLength: 512, minLength: 1, type: string}
          .settings:
            .*: {type: string}
          .validateTopologyExtension: {maxLength: 512, minLength: 1, type: string}
        .name: {maxLength: 256, minLength: 1, type: string}
        required: [name]
      maxItems: 1000
      minItems: 1
    .upgrade:
      .external:
        .generateUpgradePlanExtension: {maxLength: 512, minLength: 1, type: string}
        minProperties: 1
      minProperties: 1
    .variables:
      '[]':
        .deprecatedV1Beta1Metadata:
          .annotations:
            .*: {type: string}
          .labels:
            .*: {type: string}
          minProperties: 1
        .name: {maxLength: 256, minLength: 1, type: string}
        .required: {type: boolean}
        .schema:
          .openAPIV3Schema: {format: variable-schema, x-kubernetes-preserve-unknown-fields: true}
          required: [openAPIV3Schema]
        required: [name, required, schema]
      maxItems: 1000
      minItems: 1
    .workers:
      .machineDeployments:
        '[]':
          .bootstrap: *id139
          .class: {maxLength: 256, minLength: 1, type: string}
          .deletion: *id140
          .failureDomain: {maxLength: 256, minLength: 1, type: string}
          .healthCheck:
            .checks: *id130
            .remediation: *id141
            minProperties: 1
          .infrastructure: *id139
          .metadata:
            .annotations:
              .*: {type: string}
            .labels:
              .*: {type: string}
            minProperties: 1
          .minReadySeconds: {format: int32, minimum: 0.0, type: integer}
          .naming:
            .template: {maxLength: 1024, minLength: 1, type: string}
            minProperties: 1
          .readinessGates: *id127
          .rollout:
            .strategy: *id142
            minProperties: 1
          .taints: *id049
          required: [bootstrap, class, infrastructure]
        maxItems: 100
        minItems: 1
        x-kubernetes-list-map-keys: '["class"]'
        x-kubernetes-list-type: map
      .machinePools:
        '[]':
          .bootstrap: *id139
          .class: {maxLength: 256, minLength: 1, type: string}
          .deletion: *id048
          .failureDomains:
            '[]': {maxLength: 256, minLength: 1, type: string}
            maxItems: 100
          .infrastructure: *id139
          .metadata:
            .annotations:
              .*: {type: string}
            .labels:
              .*: {type: string}
            minProperties: 1
          .minReadySeconds: {format: int32, minimum: 0.0, type: integer}
          .naming:
            .template: {maxLength: 1024, minLength: 1, type: string}
            minProperties: 1
          .taints: *id049
          required: [bootstrap, class, infrastructure]
        maxItems: 100
        minItems: 1
        x-kubernetes-list-map-keys: '["class"]'
        x-kubernetes-list-type: map
      minProperties: 1
    required: [controlPlane, infrastructure]
  .status:
    .conditions: *id026
    .deprecated: *id107
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .variables:
      '[]':
        .definitions:
          '[]':
            .deprecatedV1Beta1Metadata:
              .annotations:
                .*: {type: string}
              .labels:
                .*: {type: string}
              minProperties: 1
            .from: {maxLength: 256, minLength: 1, type: string}
            .required: {type: boolean}
            .schema:
              .openAPIV3Schema: {format: variable-schema, x-kubernetes-preserve-unknown-fields: true}
              required: [openAPIV3Schema]
            required: [from, required, schema]
          maxItems: 100
          minItems: 1
        .definitionsConflict: {type: boolean}
        .name: {maxLength: 256, minLength: 1, type: string}
        required: [definitions, name]
      maxItems: 1000
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta2.Machine:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec: &id144
    .bootstrap:
      .configRef: *id111
      .dataSecretName: {maxLength: 253, type: string}
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .deletion: *id048
    .failureDomain: {maxLength: 256, minLength: 1, type: string}
    .infrastructureRef: *id111
    .minReadySeconds: {format: int32, minimum: 0.0, type: integer}
    .providerID: {maxLength: 512, minLength: 1, type: string}
    .readinessGates: *id127
    .taints: *id049
    .version: {maxLength: 256, minLength: 1, type: string}
    required: [bootstrap, clusterName, infrastructureRef]
  .status:
    .addresses:
      '[]': *id117
      maxItems: 256
    .certificatesExpiryDate: {format: date-time, type: string}
    .conditions: *id026
    .deletion:
      .nodeDeletionStartTime: {format: date-time, type: string}
      .nodeDrainStartTime: {format: date-time, type: string}
      .waitForNodeVolumeDetachStartTime: {format: date-time, type: string}
      .waitForPreDrainHookStartTime: {format: date-time, type: string}
      .waitForPreTerminateHookStartTime: {format: date-time, type: string}
    .deprecated: *id123
    .failureDomain: {maxLength: 256, minLength: 1, type: string}
    .initialization:
      .bootstrapDataSecretCreated: {type: boolean}
      .infrastructureProvisioned: {type: boolean}
      minProperties: 1
    .lastUpdated: {format: date-time, type: string}
    .nodeInfo:
      .architecture: {type: string}
      .bootID: {type: string}
      .containerRuntimeVersion: {type: string}
      .kernelVersion: {type: string}
      .kubeProxyVersion: {type: string}
      .kubeletVersion: {type: string}
      .machineID: {type: string}
      .operatingSystem: {type: string}
      .osImage: {type: string}
      .runningInUserNamespace: {type: boolean}
      .swap:
        .capacity: {format: int64, type: integer}
      .systemUUID: {type: string}
      required: [architecture, bootID, containerRuntimeVersion, kernelVersion, kubeProxyVersion, kubeletVersion, machineID, operatingSystem, osImage, systemUUID]
    .nodeRef:
      .name: {maxLength: 253, minLength: 1, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$', type: string}
      required: [name]
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .phase:
      enum: [Pending, Provisioning, Provisioned, Running, Updating, Deleting, Deleted, Failed, Unknown]
      type: string
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta2.MachineDeployment:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .deletion:
      .order:
        enum: [Random, Newest, Oldest]
        type: string
      minProperties: 1
    .machineNaming:
      .template: {maxLength: 256, minLength: 1, type: string}
      minProperties: 1
    .paused: {type: boolean}
    .remediation:
      .maxInFlight: {anyOf: '[{"type":"integer"},{"type":"string"}]', x-kubernetes-int-or-string: true}
      minProperties: 1
    .replicas: {format: int32, type: integer}
    .rollout: *id143
    .selector: *id027
    .template: &id146
      .metadata:
        .annotations:
          .*: {type: string}
        .labels:
          .*: {type: string}
        minProperties: 1
      .spec: *id144
      required: [spec]
    required: [clusterName, selector, template]
  .status:
    .availableReplicas: {format: int32, type: integer}
    .conditions: *id026
    .deprecated:
      .v1beta1:
        .availableReplicas: {format: int32, type: integer}
        .conditions: *id037
        .readyReplicas: {format: int32, type: integer}
        .unavailableReplicas: {format: int32, type: integer}
        .updatedReplicas: {format: int32, type: integer}
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .phase:
      enum: [ScalingUp, ScalingDown, Running, Failed, Unknown]
      type: string
    .readyReplicas: {format: int32, type: integer}
    .replicas: {format: int32, type: integer}
    .selector: {maxLength: 4096, minLength: 1, type: string}
    .upToDateReplicas: {format: int32, type: integer}
    .versions: *id145
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta2.MachineDrainRule:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .drain:
      .behavior:
        enum: [Drain, Skip, WaitCompleted]
        type: string
      .order: {format: int32, type: integer}
      required: [behavior]
    .machines:
      '[]':
        .clusterSelector: *id027
        .selector: *id027
        minProperties: 1
      maxItems: 32
      minItems: 1
      x-kubernetes-validations: '[{"message":"entries in machines must be unique","rule":"self.all(x, self.exists_one(y, x == y))"}]'
    .pods:
      '[]':
        .namespaceSelector: *id027
        .selector: *id027
        minProperties: 1
      maxItems: 32
      minItems: 1
      x-kubernetes-validations: '[{"message":"entries in pods must be unique","rule":"self.all(x, self.exists_one(y, x == y))"}]'
    required: [drain]
  required: [spec]
io.x-k8s.cluster.v1beta2.MachineHealthCheck:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .checks: *id130
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .remediation: *id136
    .selector: *id027
    required: [clusterName, selector]
  .status:
    .conditions: *id026
    .currentHealthy: {format: int32, minimum: 0.0, type: integer}
    .deprecated: *id107
    .expectedMachines: {format: int32, minimum: 0.0, type: integer}
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .remediationsAllowed: {format: int32, minimum: 0.0, type: integer}
    .targets:
      '[]': {type: string}
      maxItems: 10000
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta2.MachinePool:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .failureDomains:
      '[]': {type: string}
      maxItems: 100
    .providerIDList:
      '[]': {type: string}
      maxItems: 10000
    .replicas: {format: int32, type: integer}
    .template: *id146
    required: [clusterName, template]
  .status:
    .availableReplicas: {format: int32, type: integer}
    .conditions: *id026
    .deprecated:
      .v1beta1:
        .availableReplicas: {format: int32, type: integer}
        .conditions: *id037
        .failureMessage: {maxLength: 10240, minLength: 1, type: string}
        .failureReason: {type: string}
        .readyReplicas: {format: int32, type: integer}
        .unavailableReplicas: {format: int32, type: integer}
    .initialization:
      .bootstrapDataSecretCreated: {type: boolean}
      .infrastructureProvisioned: {type: boolean}
      minProperties: 1
    .nodeRefs:
      '[]': *id072
      maxItems: 10000
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .phase: {type: string}
    .readyReplicas: {format: int32, type: integer}
    .replicas: {format: int32, type: integer}
    .selector: {maxLength: 4096, minLength: 1, type: string}
    .upToDateReplicas: {format: int32, type: integer}
    .versions: *id145
    minProperties: 1
  required: [spec]
io.x-k8s.cluster.v1beta2.MachineSet:
  .apiVersion: {type: string}
  .kind: {type: string}
  .metadata: {type: ObjectMeta}
  .spec:
    .clusterName: {maxLength: 63, minLength: 1, type: string}
    .deletion:
      .order:
        enum: [Random, Newest, Oldest]
        type: string
      minProperties: 1
    .machineNaming:
      .template: {maxLength: 256, minLength: 1, type: string}
      minProperties: 1
    .replicas: {format: int32, type: integer}
    .selector: *id027
    .template: *id146
    required: [clusterName, selector, template]
  .status:
    .availableReplicas: {format: int32, type: integer}
    .conditions: *id026
    .deprecated:
      .v1beta1:
        .availableReplicas: {format: int32, type: integer}
        .conditions: *id037
        .failureMessage: {maxLength: 10240, minLength: 1, type: string}
        .failureReason: {type: string}
        .fullyLabeledReplicas: {format: int32, type: integer}
        .readyReplicas: {format: int32, type: integer}
    .observedGeneration: {format: int64, minimum: 1.0, type: integer}
    .readyReplicas: {format: int32, type: integer}
    .replicas: {format: int32, type: integer}
    .selector: {maxLength: 4096, minLength: 1, type: string}
    .upToDateReplicas: {format: int32, type: integer}
    .versions: *id145
    minProperties: 1
  required: [spec]

# Fields of the Kubernetes protobuf messages that kubectl's typed commands and tests of drains send: number: "name type".
# Types: string, int, bool, bytes (Base64 in JSON), a message name, map<string>, map<bytes>; [] repeats.
# "ignored" marks a field that the server keeps itself.
ObjectMeta: {1: name string, 2: generateName string, 3: namespace string, 5: uid string, 6: resourceVersion string, 7: ignored, 8: ignored, 11: labels map<string>, 12: annotations map<string>, 14: "finalizers string[]", 17: ignored}
Preconditions: {1: uid string, 2: resourceVersion string}
DeleteOptions: {1: gracePeriodSeconds int, 2: preconditions Preconditions, 3: orphanDependents bool, 4: propagationPolicy string, 5: "dryRun string[]"}
Eviction: {1: metadata ObjectMeta, 2: deleteOptions DeleteOptions}
Namespace: {1: metadata ObjectMeta, 2: spec NamespaceSpec, 3: status NamespaceStatus}
NamespaceSpec: {1: "finalizers string[]"}
NamespaceStatus: {1: phase string}
ServiceAccount: {1: metadata ObjectMeta, 4: automountServiceAccountToken bool}
ConfigMap: {1: metadata ObjectMeta, 2: data map<string>, 3: binaryData map<bytes>, 4: immutable bool}
Secret: {1: metadata ObjectMeta, 2: data map<bytes>, 3: type string, 4: stringData map<string>, 5: immutable bool}
SelfSubjectAccessReview: {1: metadata ObjectMeta, 2: spec SelfSubjectAccessReviewSpec, 3: status SubjectAccessReviewStatus}
SelfSubjectAccessReviewSpec: {1: resourceAttributes ResourceAttributes, 2: nonResourceAttributes NonResourceAttributes}
ResourceAttributes: {1: namespace string, 2: verb string, 3: group string, 4: version string, 5: resource string, 6: subresource string, 7: name string}
NonResourceAttributes: {1: path string, 2: verb string}
SubjectAccessReviewStatus: {1: allowed bool, 2: reason string, 3: evaluationError string, 4: denied bool}
SelfSubjectReview: {1: metadata ObjectMeta, 2: ignored}
IntOrString: {1: type int, 2: intVal int, 3: strVal string}
LabelSelector: {1: matchLabels map<string>, 2: "matchExpressions LabelSelectorRequirement[]"}
LabelSelectorRequirement: {1: key string, 2: operator string, 3: "values string[]"}
Deployment: {1: metadata ObjectMeta, 2: spec DeploymentSpec, 3: ignored}
DeploymentSpec: {1: replicas int, 2: selector LabelSelector, 3: template PodTemplateSpec, 4: strategy DeploymentStrategy}
DeploymentStrategy: {1: type string}
PodTemplateSpec: {1: metadata ObjectMeta, 2: spec PodSpec}
PodSpec: {2: "containers Container[]", 7: nodeSelector map<string>, 18: affinity Affinity, 22: "tolerations Toleration[]"}
Container: {1: name string, 2: image string, 3: "command string[]", 6: "ports ContainerPort[]"}
ContainerPort: {3: containerPort int}
Toleration: {1: key string, 2: operator string, 3: value string, 4: effect string}
Affinity: {3: podAntiAffinity PodAntiAffinity}
PodAntiAffinity: {1: "requiredDuringSchedulingIgnoredDuringExecution PodAffinityTerm[]"}
PodAffinityTerm: {1: labelSelector LabelSelector, 2: "namespaces string[]", 3: topologyKey string}
PodDisruptionBudget: {1: metadata ObjectMeta, 2: spec PodDisruptionBudgetSpec, 3: ignored}
PodDisruptionBudgetSpec: {1: minAvailable IntOrString, 2: selector LabelSelector, 3: maxUnavailable IntOrString}
VolumeAttachment: {1: metadata ObjectMeta, 2: spec VolumeAttachmentSpec, 3: status VolumeAttachmentStatus}
VolumeAttachmentSpec: {1: attacher string, 2: source VolumeAttachmentSource, 3: nodeName string}
VolumeAttachmentSource: {1: persistentVolumeName string}
VolumeAttachmentStatus: {1: attached bool}

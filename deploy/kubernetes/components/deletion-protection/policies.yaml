apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: capi-protected-clusters}
spec:
  # An outage of the management plane must not block the deletion of namespaces and Secrets in the host cluster.
  failurePolicy: Ignore
  paramKind: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster}
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [namespaces, secrets]}]
  variables:
  - name: isProtected
    expression: >-
      params.metadata.?annotations[?'operations.clusterapi.io/deletion-protection'].orValue('') == 'true'
      && !has(params.metadata.deletionTimestamp)
  - name: isNeeded
    expression: >-
      request.resource.resource == 'namespaces'
      || ['-ca', '-etcd', '-proxy', '-sa'].exists(suffix, oldObject.metadata.name == params.metadata.name + suffix)
  validations:
  - expression: "!(variables.isProtected && variables.isNeeded)"
    reason: Forbidden
    messageExpression: >-
      "the protected Cluster " + params.metadata.name
      + " needs it; to delete it, first remove the Cluster's annotation operations.clusterapi.io/deletion-protection"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: capi-protected-clusters}
spec:
  policyName: capi-protected-clusters
  validationActions: [Deny]
  # Selects every Cluster in the request's namespace. For a request to delete a Namespace, that is the Namespace itself.
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: capi-protected-namespaces}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [namespaces]}]
  validations:
  - expression: >-
      oldObject.metadata.?annotations[?'operations.clusterapi.io/deletion-protection'].orValue('') != 'true'
      || has(oldObject.metadata.deletionTimestamp)
    reason: Forbidden
    message: it is protected; to delete it, first remove its annotation operations.clusterapi.io/deletion-protection
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: capi-protected-namespaces}
spec:
  policyName: capi-protected-namespaces
  validationActions: [Deny]

# Makes the certificates, keys and passwords that are missing, as Secrets. Services wait for theirs.
apiVersion: v1
kind: ServiceAccount
metadata: {name: capi-setup, namespace: capi-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: capi-setup, namespace: capi-system}
rules:
- {apiGroups: [""], resources: [secrets], verbs: [get, create, patch]}
# To restart what uses a certificate that was renewed.
- {apiGroups: [apps], resources: [deployments, statefulsets], verbs: [list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: capi-setup, namespace: capi-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: capi-setup}
subjects: [{kind: ServiceAccount, name: capi-setup, namespace: capi-system}]
---
# To have the cluster's API server trust the gateway.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: capi-setup}
rules:
- {apiGroups: [apiregistration.k8s.io], resources: [apiservices], verbs: [get, list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: capi-setup}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: capi-setup}
subjects: [{kind: ServiceAccount, name: capi-setup, namespace: capi-system}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: capi-setup, namespace: capi-system}
spec:
  backoffLimit: 20
  # A Job cannot be changed. It goes, so that the next version's can be applied.
  ttlSecondsAfterFinished: 60
  template:
    metadata: {labels: {app.kubernetes.io/name: capi-setup}}
    spec:
      serviceAccountName: capi-setup
      restartPolicy: OnFailure
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: setup
        image: clusterapi/capi-clusterctl:0.7.0
        args: [setup, --service-account=/var/run/secrets/kubernetes.io/serviceaccount]
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {cpu: "1", memory: 256Mi}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
---
# The same once a week: renews certificates long before they end.
apiVersion: batch/v1
kind: CronJob
metadata: {name: capi-setup, namespace: capi-system}
spec:
  schedule: "17 3 * * 0"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 20
      template:
        metadata: {labels: {app.kubernetes.io/name: capi-setup}}
        spec:
          serviceAccountName: capi-setup
          restartPolicy: OnFailure
          enableServiceLinks: false
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          containers:
          - name: setup
            image: clusterapi/capi-clusterctl:0.7.0
            args: [setup, --service-account=/var/run/secrets/kubernetes.io/serviceaccount]
            resources:
              requests: {cpu: 100m, memory: 128Mi}
              limits: {cpu: "1", memory: 256Mi}
            terminationMessagePolicy: FallbackToLogsOnError
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: {drop: [ALL]}
            volumeMounts:
            - {name: tmp, mountPath: /tmp}
          volumes:
          - {name: tmp, emptyDir: {sizeLimit: 64Mi}}

apiVersion: v1
kind: ServiceAccount
metadata: {name: controlplane-svc, namespace: capi-system}
---
apiVersion: v1
kind: Service
metadata: {name: controlplane-svc, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: controlplane-svc}
  ports: [{name: api, port: 8443, targetPort: api}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: controlplane-svc, namespace: capi-system}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app.kubernetes.io/name: controlplane-svc}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: controlplane-svc, namespace: capi-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: controlplane-svc}}
  template:
    metadata: {labels: {app.kubernetes.io/name: controlplane-svc}}
    spec:
      serviceAccountName: controlplane-svc
      containers:
      - name: service
        image: registry.invalid/clusterapi/capi-controlplane-svc:0.9.0
        volumeMounts:
        - {name: host, mountPath: /etc/capi/host, readOnly: true}
        - {name: backup, mountPath: /etc/capi/backup, readOnly: true}
      volumes:
      # The passphrase and the access key of scheduled backups: see docs/guide/scheduled-backups.md.
      - {name: backup, secret: {secretName: capi-backup, optional: true}}
      # The service uses this CA to recognize its own host cluster, which it must not restore.
      - {name: host, configMap: {name: kube-root-ca.crt, optional: true}}

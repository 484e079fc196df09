# The default storage class: a volume is a folder on the node of its first Pod, and is lost with that node.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: clusterapi.io/node-volumes
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: node-volumes
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: node-volumes
rules:
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: node-volumes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: node-volumes
subjects:
  - kind: ServiceAccount
    name: node-volumes
    namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-volumes
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app: node-volumes
  template:
    metadata:
      labels:
        app: node-volumes
    spec:
      serviceAccountName: node-volumes
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 1
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
      containers:
        - name: create
          image: localhost/capi/add-ons:1
          imagePullPolicy: Never
          command: [node-volumes, create]
          env: &env
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          volumeMounts: &mounts
            - name: volumes
              mountPath: /var/lib/node-volumes
            - name: kubectl
              mountPath: /usr/local/bin/kubectl
              readOnly: true
        - name: delete
          image: localhost/capi/add-ons:1
          imagePullPolicy: Never
          command: [node-volumes, delete]
          env: *env
          volumeMounts: *mounts
      volumes:
        - name: volumes
          hostPath:
            path: /var/lib/node-volumes
            type: DirectoryOrCreate
        - name: kubectl
          hostPath:
            path: /usr/bin/kubectl
            type: File

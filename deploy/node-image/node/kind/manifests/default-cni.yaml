# A network plug-in: each node routes the other nodes' Pod ranges to them. It enforces no NetworkPolicy.
# As with kind's file of this name, replace the placeholder below with the cluster's Pod range.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: node-routes
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: node-routes
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: node-routes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: node-routes
subjects:
  - kind: ServiceAccount
    name: node-routes
    namespace: kube-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-routes
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app: node-routes
  template:
    metadata:
      labels:
        app: node-routes
    spec:
      serviceAccountName: node-routes
      priorityClassName: system-node-critical
      hostNetwork: true
      terminationGracePeriodSeconds: 1
      tolerations:
        - operator: Exists
      containers:
        - name: node-routes
          image: localhost/capi/add-ons:1
          imagePullPolicy: Never
          command: [node-routes]
          env:
            - name: POD_SUBNET
              value: "{{ .PodSubnet }}"
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          securityContext:
            capabilities:
              add: [NET_ADMIN, NET_RAW]
          volumeMounts:
            - name: cni
              mountPath: /etc/cni/net.d
            - name: kubectl
              mountPath: /usr/local/bin/kubectl
              readOnly: true
      volumes:
        - name: cni
          hostPath:
            path: /etc/cni/net.d
            type: DirectoryOrCreate
        - name: kubectl
          hostPath:
            path: /usr/bin/kubectl
            type: File

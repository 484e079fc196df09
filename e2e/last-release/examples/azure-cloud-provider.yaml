# Azure's cloud controllers for a new cluster whose kubelets run with --cloud-provider=external, as those of upstream's template do:
#   kubectl --kubeconfig demo.kubeconfig apply -f azure-cloud-provider.yaml
# Put the name of your Cluster into --cluster-name below: load balancers of Services are called so, and clusters in one resource group would share them.
# They read /etc/kubernetes/azure.json, which the template's machines have. Without them no Node gets its provider ID.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cloud-controller-manager
  namespace: kube-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cloud-node-manager
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:cloud-controller-manager
rules:
- apiGroups: [""]
  resources: [events]
  verbs: [create, patch, update]
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch, update, delete]
- apiGroups: [""]
  resources: [nodes/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, patch, update]
- apiGroups: [""]
  resources: [services/status]
  verbs: [patch, update]
- apiGroups: [""]
  resources: [serviceaccounts]
  verbs: [get, list, watch, create, update]
- apiGroups: [""]
  resources: [serviceaccounts/token]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [get, list, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [get, list, watch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system:cloud-controller-manager
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:cloud-controller-manager
subjects:
- kind: ServiceAccount
  name: cloud-controller-manager
  namespace: kube-system
---
# It looks up the authentication settings of the API server when it starts.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: system:cloud-controller-manager:extension-apiserver-authentication-reader
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: extension-apiserver-authentication-reader
subjects:
- kind: ServiceAccount
  name: cloud-controller-manager
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: cloud-node-manager
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list, watch, patch, update]
- apiGroups: [""]
  resources: [nodes/status]
  verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: cloud-node-manager
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cloud-node-manager
subjects:
- kind: ServiceAccount
  name: cloud-node-manager
  namespace: kube-system
---
# Load balancers of Services, and the Nodes of machines that are gone. Nodes are initialized by the node manager.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cloud-controller-manager
  namespace: kube-system
  labels:
    component: cloud-controller-manager
spec:
  replicas: 1
  selector:
    matchLabels:
      component: cloud-controller-manager
  template:
    metadata:
      labels:
        component: cloud-controller-manager
    spec:
      priorityClassName: system-cluster-critical
      hostNetwork: true
      serviceAccountName: cloud-controller-manager
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      tolerations:
      - key: node-role.kubernetes.io/control-plane
        effect: NoSchedule
      - key: node.cloudprovider.kubernetes.io/uninitialized
        value: "true"
        effect: NoSchedule
      - key: node.kubernetes.io/not-ready
        effect: NoSchedule
      containers:
      - name: cloud-controller-manager
        image: mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-controller-manager:v1.35.5
        command: [cloud-controller-manager]
        args:
        - --cloud-provider=azure
        - --cloud-config=/etc/kubernetes/azure.json
        - --cluster-name=demo
        - --controllers=*,-cloud-node
        - --configure-cloud-routes=false
        - --allocate-node-cidrs=false
        - --leader-elect=true
        - --v=2
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        volumeMounts:
        - name: kubernetes
          mountPath: /etc/kubernetes
          readOnly: true
        - name: certificates
          mountPath: /etc/ssl
          readOnly: true
      volumes:
      - name: kubernetes
        hostPath:
          path: /etc/kubernetes
      - name: certificates
        hostPath:
          path: /etc/ssl
---
# Gives the Node it runs on its provider ID, addresses, size and zone.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cloud-node-manager
  namespace: kube-system
  labels:
    component: cloud-node-manager
spec:
  selector:
    matchLabels:
      component: cloud-node-manager
  template:
    metadata:
      labels:
        component: cloud-node-manager
    spec:
      priorityClassName: system-node-critical
      hostNetwork: true
      serviceAccountName: cloud-node-manager
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - operator: Exists
        effect: NoSchedule
      - operator: Exists
        effect: NoExecute
      containers:
      - name: cloud-node-manager
        image: mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-node-manager:v1.35.5
        command: [cloud-node-manager]
        args:
        - --node-name=$(NODE_NAME)
        - --wait-routes=false
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        resources:
          requests:
            cpu: 50m
            memory: 50Mi
---
# The same on Windows Nodes. It takes the API server's address from kube-proxy's kubeconfig, since Services do not work there yet.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cloud-node-manager-windows
  namespace: kube-system
  labels:
    component: cloud-node-manager-windows
spec:
  selector:
    matchLabels:
      component: cloud-node-manager-windows
  template:
    metadata:
      labels:
        component: cloud-node-manager-windows
    spec:
      priorityClassName: system-node-critical
      hostNetwork: true
      serviceAccountName: cloud-node-manager
      securityContext:
        windowsOptions: {hostProcess: true, runAsUserName: 'NT AUTHORITY\SYSTEM'}
      nodeSelector:
        kubernetes.io/os: windows
      tolerations:
      - operator: Exists
      containers:
      - name: cloud-node-manager
        image: mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-node-manager:v1.35.5
        command: [powershell.exe, -Command]
        args:
        - >-
          Set-Location $env:CONTAINER_SANDBOX_MOUNT_POINT;
          (Get-Content -Raw kube-proxy/kubeconfig.conf).Replace('/var/run/', 'var/run/') | Set-Content node.conf;
          ./cloud-node-manager.exe --kubeconfig node.conf --node-name $env:NODE_NAME --wait-routes=false;
          exit $LASTEXITCODE
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        resources:
          requests:
            cpu: 50m
            memory: 50Mi
        volumeMounts:
        - {name: kube-proxy, mountPath: /kube-proxy}
      volumes:
      - name: kube-proxy
        configMap: {name: kube-proxy}

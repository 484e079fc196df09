# Azure's cloud controller manager and cloud-node-manager, for a new cluster whose kubelets run with --cloud-provider=external, as in upstream's template:
#   kubectl --kubeconfig demo.kubeconfig apply -f azure-cloud-provider.yaml
# Set --cluster-name below to the name of your Cluster. The load balancers of Services get this name, so clusters in one resource group would otherwise share them.
# The controllers read /etc/kubernetes/azure.json, which the template's machines have. Without the controllers, no Node gets its provider ID.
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
# The cloud controller manager reads the API server's authentication settings at startup.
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
# Manages the load balancers of Services, and removes the Nodes of deleted VMs. cloud-node-manager initializes the Nodes.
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
# Sets the provider ID, addresses, VM size and zone of the Node on which it runs.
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
# The same for Windows Nodes. It reads the API server's address from kube-proxy's kubeconfig, because Services do not work on the Node yet.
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

# A stub CNI plugin that makes the simulator's strict Nodes Ready. It provides no networking in a real cluster.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: simulated-network, namespace: kube-system}
spec:
  selector:
    matchLabels: {app: simulated-network}
  template:
    metadata:
      labels: {app: simulated-network}
    spec:
      hostNetwork: true
      tolerations: [{operator: Exists}]
      containers:
      - name: agent
        image: example.invalid/simulated-network
        volumeMounts: [{name: configuration, mountPath: /host/etc/cni/net.d}]
      volumes: [{name: configuration, hostPath: {path: /etc/cni/net.d}}]

# Text that the templates of several providers include.

#begin kubeadm-timeouts
#if KUBEADM_API_TIMEOUT_SECONDS
timeouts:
  kubernetesAPICallSeconds: ${KUBEADM_API_TIMEOUT_SECONDS:=}
#endif
#end kubeadm-timeouts

#begin optional-health-check
#if WORKER_HEALTH_CHECK
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: "${CLUSTER_NAME}-md-0"
spec:
  clusterName: "${CLUSTER_NAME}"
  selector:
    matchLabels:
      cluster.x-k8s.io/deployment-name: "${CLUSTER_NAME}-md-0"
  #begin health-check
  checks:
    nodeStartupTimeoutSeconds: ${NODE_STARTUP_TIMEOUT_SECONDS:=1200}
    unhealthyNodeConditions:
    - {type: Ready, status: Unknown, timeoutSeconds: 600}
    - {type: Ready, status: "False", timeoutSeconds: 1200}
  remediation:
    triggerIf:
      # A percentage is rounded down, so it would allow no remediation in a small group.
      unhealthyLessThanOrEqualTo: 2
  #end health-check
#endif
#end optional-health-check

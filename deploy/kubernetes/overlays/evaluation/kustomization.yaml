# Runs everything in one small cluster, for evaluation: kubectl apply -k deploy/kubernetes/overlays/evaluation
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base]
components:
- ../../components/host-api
- ../../components/deletion-protection
- ../../components/evaluation-servers
- ../../components/provider-aws
# One replica of each service. A standby is for node failures, and this cluster may have only one node.
replicas:
- {name: cluster-svc, count: 1}
- {name: machine-svc, count: 1}
- {name: controlplane-svc, count: 1}
- {name: gateway, count: 1}
- {name: provider-aws, count: 1}

apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: ToyCluster
metadata: {name: toy}
spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: ToyMachineTemplate
metadata: {name: toy}
spec: {template: {spec: {image: custom/ubuntu-2404-kube}}}
---
apiVersion: bootstrap.example.com/v1alpha1
kind: ToyConfigTemplate
metadata: {name: toy}
spec: {template: {spec: {providerID: "toy://{{ v1.instance_id }}"}}}
---
apiVersion: bootstrap.example.com/v1alpha1
kind: ToyConfigTemplate
metadata: {name: mixed}
spec: {template: {spec: {providerID: "aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}"}}}

# Metrics, alerts and a dashboard for the Prometheus Operator and Grafana.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [scraping.yaml, rules.yaml]
configMapGenerator:
- name: capi-dashboard
  namespace: capi-system
  files: [dashboard.json]
  options:
    disableNameSuffixHash: true
    # Grafana's sidecar loads dashboards from ConfigMaps with this label.
    labels: {grafana_dashboard: "1"}

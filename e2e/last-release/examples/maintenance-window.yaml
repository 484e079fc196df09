# Planned replacements of Machines start only on Saturday and Sunday mornings.
apiVersion: operations.clusterapi.io/v1alpha1
kind: MaintenanceWindow
metadata:
  name: weekends
spec:
  clusterSelector: {}
  timeZone: Europe/Berlin
  windows:
  - days: [Sat, Sun]
    start: "02:00"
    duration: 6h

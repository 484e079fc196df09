# Takes a snapshot of each Cluster in the namespace every hour, and before each upgrade.
apiVersion: operations.clusterapi.io/v1alpha1
kind: EtcdSnapshotSchedule
metadata:
  name: hourly
spec:
  clusterSelector: {} # or by labels, such as {matchLabels: {tier: prod}}
  storeName: main
  every: 1h
  keep: {last: 1, hourly: 24, daily: 7, weekly: 4} # the default, also for {}
  beforeUpgrade: true # the default: an upgrade waits for its snapshot

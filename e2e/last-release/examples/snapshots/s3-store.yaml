# Stores snapshots in an S3 bucket. Fill in your endpoint and your bucket.
apiVersion: operations.clusterapi.io/v1alpha1
kind: SnapshotStore
metadata:
  name: main
spec:
  s3: # other fields: region, prefix, pathStyle, caBundle
    endpoint: https://s3.example.com
    bucket: etcd
    secretName: s3
  encryption:
    secretName: snapshot-keys

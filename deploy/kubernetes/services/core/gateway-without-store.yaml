# The gateway stores nothing, so it gets neither the database password nor the Secret encryption key.
apiVersion: apps/v1
kind: Deployment
metadata: {name: gateway, namespace: capi-system}
spec:
  template:
    spec:
      containers:
      - name: service
        volumeMounts:
        - {mountPath: /etc/capi/postgres, $patch: delete}
      volumes:
      - {name: postgres, $patch: delete}
      - {name: installation, secret: {items: [{key: internal-token, path: internal-token}]}}

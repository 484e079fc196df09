apiVersion: v1
kind: Service
metadata: {name: postgres, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: postgres}
  ports: [{name: postgres, port: 5432, targetPort: postgres}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: postgres, namespace: capi-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: postgres}}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {matchLabels: {app.kubernetes.io/component: service}}}]
    ports: [{port: postgres, protocol: TCP}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, namespace: capi-system}
spec:
  serviceName: postgres
  selector: {matchLabels: {app.kubernetes.io/name: postgres}}
  template:
    metadata: {labels: {app.kubernetes.io/name: postgres}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: postgres
        image: postgres:18.7
        args:
        - -clisten_addresses=$(POD_IP)
        - -cmax_connections=200
        - -cssl=on
        - -cssl_cert_file=/etc/capi/tls/tls.crt
        - -cssl_key_file=/etc/capi/tls/tls.key
        env:
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: POSTGRES_USER, value: capi}
        - {name: POSTGRES_DB, value: capi}
        - {name: POSTGRES_PASSWORD_FILE, value: /etc/capi/postgres/password}
        - {name: PGDATA, value: /var/lib/postgresql/18/docker}
        ports:
        - {name: postgres, containerPort: 5432}
        startupProbe: {tcpSocket: {port: postgres}, periodSeconds: 1, failureThreshold: 300}
        readinessProbe: {tcpSocket: {port: postgres}}
        livenessProbe: {tcpSocket: {port: postgres}, periodSeconds: 30, failureThreshold: 6}
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {cpu: "2", memory: 512Mi}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: data, mountPath: /var/lib/postgresql}
        - {name: tls, mountPath: /etc/capi/tls, readOnly: true}
        - {name: password, mountPath: /etc/capi/postgres, readOnly: true}
        - {name: sockets, mountPath: /var/run/postgresql}
        - {name: tmp, mountPath: /tmp}
      volumes:
      # PostgreSQL rejects a private key that other users can read.
      - {name: tls, secret: {secretName: postgres-tls, defaultMode: 0440}}
      - {name: password, secret: {secretName: capi-postgres, items: [{key: password, path: password}]}}
      - {name: sockets, emptyDir: {sizeLimit: 1Mi}}
      - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
  volumeClaimTemplates:
  # Includes the API server's defaults. The list is atomic, so without them a second apply would differ from the stored value.
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      volumeMode: Filesystem
      resources: {requests: {storage: 10Gi}}
    status: {phase: Pending}

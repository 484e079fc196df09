apiVersion: apps/v1
kind: Deployment
metadata: {name: any}
spec:
  # A leader and its standby.
  replicas: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  template:
    metadata: {labels: {app.kubernetes.io/component: service}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      # Spreads the leader and its standby across nodes. pod-template-hash limits the constraint to the Pods of one service.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app.kubernetes.io/component: service}}
        matchLabelKeys: [pod-template-hash]
      containers:
      - name: service
        envFrom:
        - configMapRef: {name: capi-settings}
        env:
        - {name: capi.http.host, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        ports:
        - {name: api, containerPort: 8443}
        startupProbe: {httpGet: {path: /q/health/ready, port: api, scheme: HTTPS}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 300}
        readinessProbe: {httpGet: {path: /q/health/ready, port: api, scheme: HTTPS}, periodSeconds: 5, timeoutSeconds: 5}
        livenessProbe: {httpGet: {path: /q/health/live, port: api, scheme: HTTPS}, periodSeconds: 10, timeoutSeconds: 10, failureThreshold: 6}
        # A service uses 200 to 350 MB while clusters are being created, plus 0.25 MB for each cluster. Half of the limit is heap.
        resources:
          requests: {cpu: 100m, memory: 384Mi}
          limits: {cpu: "2", memory: 768Mi}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: internal-tls, mountPath: /etc/capi/internal-tls, readOnly: true}
        - {name: installation, mountPath: /etc/capi/installation, readOnly: true}
        - {name: kafka, mountPath: /etc/capi/kafka, readOnly: true}
        - {name: postgres, mountPath: /etc/capi/postgres, readOnly: true}
      volumes:
      - {name: tmp, emptyDir: {sizeLimit: 256Mi}}
      # The services authenticate each other with this certificate.
      - {name: internal-tls, secret: {secretName: capi-internal-tls}}
      - {name: installation, secret: {secretName: capi-installation}}
      # Credentials and CA certificates for Kafka and PostgreSQL. The components define their sources.
      - {name: kafka, projected: {sources: [{secret: {name: capi-kafka}}]}}
      - {name: postgres, projected: {sources: [{secret: {name: capi-postgres}}]}}

apiVersion: v1
kind: Service
metadata: {name: kafka, namespace: capi-system}
spec:
  selector: {app.kubernetes.io/name: kafka}
  ports: [{name: kafka, port: 9092, targetPort: kafka}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: kafka, namespace: capi-system}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: kafka}}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {matchLabels: {app.kubernetes.io/component: service}}}]
    ports: [{port: kafka, protocol: TCP}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: capi-system}
spec:
  serviceName: kafka
  selector: {matchLabels: {app.kubernetes.io/name: kafka}}
  template:
    metadata: {labels: {app.kubernetes.io/name: kafka}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: kafka
        image: apache/kafka:4.4.0
        env:
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: KAFKA_HEAP_OPTS, value: -Xms384m -Xmx384m}
        # The image's log files would grow without limit. Without a configuration file, Log4j writes only to the console.
        - {name: KAFKA_LOG4J_OPTS, value: -Dlog4j2.level=INFO}
        - {name: KAFKA_GC_LOG_OPTS, value: "-Xlog:gc:file=/opt/kafka/logs/gc.log:time:filecount=2,filesize=8M"}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@127.0.0.1:9093"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_LISTENERS, value: "CLIENTS://$(POD_IP):9092,CONTROLLER://127.0.0.1:9093"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "CLIENTS://kafka:9092"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CLIENTS:SSL,CONTROLLER:PLAINTEXT"}
        - {name: KAFKA_INTER_BROKER_LISTENER_NAME, value: CLIENTS}
        - {name: KAFKA_SSL_CLIENT_AUTH, value: required}
        - {name: KAFKA_SSL_KEYSTORE_TYPE, value: PEM}
        - {name: KAFKA_SSL_KEYSTORE_LOCATION, value: /etc/capi/tls/keystore.pem}
        - {name: KAFKA_SSL_TRUSTSTORE_TYPE, value: PEM}
        - {name: KAFKA_SSL_TRUSTSTORE_LOCATION, value: /etc/capi/tls/ca.crt}
        - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/log}
        - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
        - {name: KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS, value: "0"}
        - {name: KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE, value: "8388608"}
        ports:
        - {name: kafka, containerPort: 9092}
        startupProbe: {tcpSocket: {port: kafka}, periodSeconds: 1, failureThreshold: 300}
        readinessProbe: {tcpSocket: {port: kafka}}
        livenessProbe: {tcpSocket: {port: kafka}, periodSeconds: 30, failureThreshold: 6}
        resources:
          requests: {cpu: 100m, memory: 512Mi}
          limits: {cpu: "2", memory: 1Gi}
        terminationMessagePolicy: FallbackToLogsOnError
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
        - {name: tls, mountPath: /etc/capi/tls, readOnly: true}
        - {name: tmp, mountPath: /tmp}
        # The image writes its configuration and logs to these directories.
        - {name: config, mountPath: /opt/kafka/config}
        - {name: logs, mountPath: /opt/kafka/logs}
      volumes:
      - {name: tls, secret: {secretName: kafka-tls}}
      - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
      - {name: config, emptyDir: {sizeLimit: 16Mi}}
      - {name: logs, emptyDir: {sizeLimit: 256Mi}}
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

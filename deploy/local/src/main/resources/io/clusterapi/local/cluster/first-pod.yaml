# A web server behind a Service, and a Pod that calls it by the Service's name.
apiVersion: v1
kind: Service
metadata: {name: hello, namespace: default}
spec:
  selector: {app: hello}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello, namespace: default}
spec:
  selector: {matchLabels: {app: hello}}
  template:
    metadata: {labels: {app: hello}}
    spec:
      terminationGracePeriodSeconds: 1
      tolerations: ${TOLERATIONS}
      containers:
      - name: web
        image: busybox:1.35.0
        command: [sh, -c, 'echo "Hello from Pod $(hostname)" >/www/index.html && exec httpd -f -p 8080 -h /www']
        volumeMounts: [{name: www, mountPath: /www}]
      volumes: [{name: www, emptyDir: {}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: hello-call, namespace: default}
spec:
  ttlSecondsAfterFinished: 60
  template:
    spec:
      restartPolicy: OnFailure
      terminationGracePeriodSeconds: 1
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
      - name: call
        image: busybox:1.35.0
        # The answer becomes the message of the container's end.
        command: [sh, -c, 'until timeout 3 wget -q -O /dev/termination-log http://hello; do sleep 1; done']

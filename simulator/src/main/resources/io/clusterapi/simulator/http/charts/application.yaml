apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: simulated-{{ .Release.Name }}
spec:
  selector:
    matchLabels: {app: "{{ .Chart.Name }}", release: "{{ .Release.Name }}"}
  template:
    metadata:
      labels: {app: "{{ .Chart.Name }}", release: "{{ .Release.Name }}"}
    spec:
      containers:
      - {name: application, image: example.invalid/simulated-application}

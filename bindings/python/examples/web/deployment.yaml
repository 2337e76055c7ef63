apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      initContainers:
      - {name: migrate, image: kubeproof/testpod, imagePullPolicy: IfNotPresent, command: [sh, -c, echo migrated]}
      containers:
      - name: web  # responds with the name of its pod
        image: kubeproof/testpod
        imagePullPolicy: IfNotPresent
        args: [http, --port=8080]
        readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1}
        volumeMounts: [{name: config, mountPath: /etc/web}]
      volumes: [{name: config, configMap: {name: web}}]

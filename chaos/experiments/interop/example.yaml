# An object of Chaos Mesh, and an application for it to hit.
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata:
  name: kill-web
spec:
  action: pod-kill
  mode: fixed
  value: "2"
  selector:
    labelSelectors:
      app: web
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: web, image: busybox, command: [sleep, "1000000"]}

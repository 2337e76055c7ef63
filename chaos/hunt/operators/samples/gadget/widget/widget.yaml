apiVersion: v1
kind: Secret
metadata: {name: password}
---
apiVersion: samples.kubeproof.dev/v1
kind: Widget
metadata: {name: w}
spec: {replicas: 1, secretName: password}

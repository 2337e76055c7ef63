apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {password: of-a-sample}
---
apiVersion: samples.kubeproof.dev/v1
kind: Widget
metadata: {name: w}
spec: {replicas: 1, secretName: password}

"""An application as people publish it, whose images this machine lacks."""

from harness.kubectl import KubectlCase
from harness.waiting import wait_until

SHOP = """
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shop}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      initContainers:
      - {name: copy, image: "example.com/shop/tools:v1", command: [/bin/cp, -n, /usr/bin/tool, /shared/tool]}
      containers:
      - name: web
        image: example.com/shop/web:v1
        command: [./web, --port=8080]
        workingDir: /srv/web
        securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [all], add: [NET_BIND_SERVICE]}}
        readinessProbe: {httpGet: {path: /ready, port: 8080}}
        livenessProbe: {httpGet: {path: /, port: 8443, scheme: HTTPS}}
        lifecycle: {postStart: {exec: {command: [warm-up, --all]}}}
      - name: cache
        image: example.com/shop/cache:v1
        imagePullPolicy: Always
        args: [--save, ""]
        ports: [{name: cache, containerPort: 6379}]
        readinessProbe: {exec: {command: [cache-cli, ping]}}
        livenessProbe: {tcpSocket: {port: cache}}
      - name: rates
        image: example.com/shop/rates:v1
        readinessProbe: {grpc: {port: 443}}
"""


class Published(KubectlCase):
    def test_becomes_ready_with_stand_ins(self):
        self.k("apply -f -", stdin=SHOP)
        self.k("rollout status deployment/shop --timeout=30s")
        pod = self.k("get pods -o name").strip().removeprefix("pod/")
        # A Service leads to a ready pod once its node has heard of it.
        get = "exec deployment/shop -c cache -- testpod get shop:80"
        answered = wait_until(lambda: self.run_kubectl(get).out == f"200\n{pod}\n", 30)
        self.assertTrue(answered, self.run_kubectl(get).error)
        self.assertEqual("0 0 0", self.field(f"pod/{pod}", ".status.containerStatuses[*].restartCount"))

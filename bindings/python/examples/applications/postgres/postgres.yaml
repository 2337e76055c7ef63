apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres}
spec:
  serviceName: postgres
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 999, runAsGroup: 999}
      containers:
      - name: postgres
        image: example/postgres
        imagePullPolicy: Never
        env: [{name: PGDATA, value: /data/postgres}, {name: TZ, value: UTC}]
        # It listens on loopback only, which port forwarding reaches, because it asks for no password.
        command:
        - /bin/sh
        - -ec
        - |
          cd /usr/lib/postgresql/*/bin
          [ -d "$PGDATA" ] || ./initdb --auth=trust --no-locale --no-sync
          exec ./postgres -h 127.0.0.1 -k /data -c jit=off -c deadlock_timeout=20ms
        readinessProbe: {exec: {command: [/bin/sh, -c, /usr/lib/postgresql/*/bin/pg_isready -h /data]}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, emptyDir: {}}]

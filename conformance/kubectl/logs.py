"""logs, of containers that really run."""


from harness.kubectl import KubectlCase
from harness.waiting import wait_until

POD = """
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  containers:
  - {{name: main, image: kubeproof/testpod, args: [log, --lines={lines}, --every={every}]}}
  - {{name: other, image: kubeproof/testpod, args: [echo, hello]}}
"""


RESTARTING = """
apiVersion: v1
kind: Pod
metadata: {name: again}
spec:
  terminationGracePeriodSeconds: 0
  volumes: [{name: runs, emptyDir: {}}]
  containers:
  - name: main
    image: busybox
    command: [sh, -c, "echo x >> /runs/x; n=$(wc -l < /runs/x); echo run $n; [ $n -lt 2 ] && exit 1; sleep 1000"]
    volumeMounts: [{name: runs, mountPath: /runs}]
"""


class Logs(KubectlCase):
    def start(self, name, lines, every):
        """Returns once the containers have begun."""
        self.k("create -f -", stdin=POD.format(name=name, lines=lines, every=every))
        commands = [f"logs {name} -c main", f"logs {name} -c other"]
        self.assertTrue(wait_until(lambda: not any(self.run_kubectl(each).code for each in commands), 30,
                                   interval_s=0.1), "the containers do not start")

    def test_logs(self):
        self.start("p", lines=40, every="50ms")
        lines = [f"line {i}" for i in range(40)]
        # Odd lines are on stderr: each stream keeps its order, between them there is none.
        followed = self.k("logs -f p -c main").splitlines()
        for stream in (lines[0::2], lines[1::2]):
            self.assertEqual(stream, [line for line in followed if line in stream])
        self.assertEqual(len(lines), len(followed))
        self.assertEqual(followed[-2:], self.k("logs p -c main --tail=2").splitlines())
        self.assertEqual(followed, self.k("logs p -c main --since=1h").splitlines())
        self.assertEqual("hello\n", self.k("logs p -c other"))
        self.assertRegex(self.k("logs p -c other --timestamps"), r"^\d{4}-\d\d-\d\dT[\d:.]+Z hello\n$")
        self.refused("logs p -c none", "container none is not valid for pod p")
        self.refused("logs p -c main --previous", 'previous terminated container "main" in pod "p" not found')
        self.refused("logs p --as=ann", 'User "ann" cannot get resource "pods"')

    def test_logs_of_the_run_before(self):
        self.k("create -f -", stdin=RESTARTING)
        self.assertTrue(wait_until(lambda: self.run_kubectl("logs again").out == "run 2\n", 60, interval_s=0.2),
                        "the container does not restart")
        self.assertEqual("run 1\n", self.k("logs again --previous"))
        self.becomes("1", lambda: self.field("pod/again", ".status.containerStatuses[0].restartCount"))

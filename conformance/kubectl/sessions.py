"""exec -it, attach, cp and top, of containers that really run."""

import contextlib
import fcntl
import os
import pty
import re
import select
import struct
import subprocess
import termios

from harness.kubectl import TIMEOUT
from streams import RunningPod


class Sessions(RunningPod):
    def test_exec_outlives_its_client(self):
        client = self.start("exec -i p -c main -- sh -c 'cat > /tmp/got; echo end > /tmp/end'", stdin=subprocess.PIPE)

        def reads(file):
            return self.run_kubectl(f"exec p -c main -- cat /tmp/{file}").out

        client.stdin.write(b"all of it")
        client.stdin.flush()
        self.eventually("the program reads", lambda: reads("got") == "all of it")
        self.assertEqual("", reads("end"))
        client.kill()
        client.communicate()
        self.eventually("it hears the end of its input and goes on", lambda: reads("end") == "end\n")

    def test_exec_with_a_terminal(self):
        ours, theirs = pty.openpty()
        fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 31, 97, 0, 0))
        client = self.start("exec -it p -c main -- sh", stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True,
                            preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
        os.close(theirs)
        said = b""

        def hears(pattern):
            nonlocal said
            while select.select([ours], [], [], 0)[0]:
                with contextlib.suppress(OSError):
                    said += os.read(ours, 4096)
            return re.search(pattern, said)

        # The size and the input come in streams of their own, in any order.
        self.eventually("size and name", lambda: os.write(ours, b"tty; stty size\n") and
                        hears(rb"/dev/pts/\d+\r\n31 97\r\n"))
        fcntl.ioctl(ours, termios.TIOCSWINSZ, struct.pack("HHHH", 40, 120, 0, 0))
        self.eventually("new size", lambda: os.write(ours, b"stty size\n") and hears(rb"40 120\r\n"))
        os.write(ours, b"exit 5\n")
        self.assertEqual(5, client.wait(TIMEOUT))
        os.close(ours)

    def test_attach(self):
        self.assertEqual("to the program\n", self.k("run one -i --rm --quiet --restart=Never --image=busybox -- cat",
                                                    stdin="to the program\n"))
        client = self.start("attach -i p -c reader", stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        client.stdin.write(b"hello\n")
        client.stdin.flush()
        self.assertEqual(b"hello\n", client.stdout.readline())
        client.kill()
        client.communicate()
        self.assertEqual("hello\n", self.k("logs p -c reader"))  # it goes on, and its log has all
        self.assertIn("running", self.field("pod/p", ".status.containerStatuses[?(@.name==\"reader\")].state"))

    def test_cp(self):
        here = os.path.join(self.cluster.home, self.namespace)
        os.makedirs(os.path.join(here, "folder/deep"))
        data = os.urandom(3_000_000)
        with open(os.path.join(here, "folder/deep/data"), "wb") as file:
            file.write(data)
        self.k(f"cp -c main {here}/folder p:/tmp/copy")
        self.k(f"cp -c main p:/tmp/copy {here}/back")
        with open(os.path.join(here, "back/deep/data"), "rb") as file:
            self.assertEqual(data, file.read())

    def test_top(self):
        self.assertRegex(self.k("top nodes"), r"node-1 +\d+m +\d+% +\d+Mi +\d+%")
        self.assertRegex(self.k("top pods"), r"p +\d+m +\d+Mi")
        rows = self.columns("top pods --containers -l app=p")
        self.assertEqual(["main", "reader", "web"], sorted(row[1] for row in rows[1:]))
        self.refused("top pod none", 'podmetrics.metrics.k8s.io "%s/none" not found' % self.namespace)

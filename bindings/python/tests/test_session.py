"""The process behind the package: what happens when somebody ends it, or does not wait for it."""
import importlib.util
import os
import signal
import subprocess
import sys
import threading

import pytest
from _kubeproof.session import current

import kubeproof as kp

INTERRUPTED = """
import signal
import kubeproof as kp
signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job of a shell inherits SIG_IGN
cluster = kp.simulate(store_only=True)
try:
    print("ready", flush=True)
    cluster.sleep(1e9)
except KeyboardInterrupt:
    print(cluster.store.put("a", "1"), cluster.now < 1e9)
"""


def test_ctrl_c_ends_a_wait_and_not_the_cluster():
    with subprocess.Popen([sys.executable, "-c", INTERRUPTED], stdout=subprocess.PIPE, text=True) as python:
        assert python.stdout.readline() == "ready\n"
        python.send_signal(signal.SIGINT)
        try:
            assert python.communicate(timeout=30)[0] == "2 True\n"
        finally:
            python.kill()


def test_importing_the_package_starts_nothing():
    script = "import kubeproof, _kubeproof.session as s; print(s.current._session)"
    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "None\n"


def test_the_extension_module_is_used_where_it_is_built():
    built = importlib.util.find_spec("_kubeproof_core") is not None
    assert current.get().transport.name == os.environ.get("KUBEPROOF_TRANSPORT", "module" if built else "socket")


def test_other_threads_run_while_the_core_works():
    interval, ran = sys.getswitchinterval(), []
    with kp.simulate(store_only=True) as cluster:
        go = threading.Lock()
        go.acquire()
        thread = threading.Thread(target=lambda: ran.append(go.acquire()))
        thread.start()
        sys.setswitchinterval(1000)  # this thread keeps the GIL unless it lets go of it
        try:
            go.release()
            for _ in range(1000):
                if not ran:
                    cluster.sleep(10)
            assert ran
        finally:
            sys.setswitchinterval(interval)
            thread.join()


def test_a_process_that_was_killed_is_replaced(monkeypatch):
    monkeypatch.setenv("KUBEPROOF_TRANSPORT", "socket")
    monkeypatch.setattr(current, "_session", None)
    with kp.simulate(store_only=True) as lost:
        os.kill(current.get().transport.process.pid, signal.SIGKILL)
        with pytest.raises(kp.Error, match="has ended with signal 9"):
            lost.store.put("a", "1")
        with pytest.raises(kp.Error, match="this cluster or history is lost"):
            lost.sleep(1)
        with kp.simulate(store_only=True) as cluster:
            assert cluster.store.put("a", "1") == 2


def test_a_forked_process_has_clusters_of_its_own():
    with kp.simulate(store_only=True) as cluster:
        child = os.fork()
        if child == 0:
            code = 1
            try:
                cluster.sleep(1)
            except kp.Error:
                code = 0 if kp.simulate(store_only=True).store.put("a", "1") == 2 else 2
            finally:
                os._exit(code)
        assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == 0
        assert cluster.store.put("a", "1") == 2


def test_times_and_numbers_may_be_of_any_kind():
    class Three:
        """As numpy's integers are."""
        def __index__(self):
            return 3

    with kp.simulate(store_only=True, members=Three(), seed=2**64 - 1) as cluster:
        assert cluster.members == 3
        assert cluster.eventually(lambda: cluster.store.put("a", "1"), within=float("inf"))
        with pytest.raises(ValueError, match="not a number"):
            cluster.sleep(float("nan"))
        with pytest.raises(TypeError):
            cluster.sleep("1")
    with pytest.raises(TypeError, match="expected an integer"):
        kp.simulate(members="3")

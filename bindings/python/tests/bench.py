"""What a call from Python costs: processor time of Python and of the program together, in a simulated cluster.

    [KUBEPROOF_TRANSPORT=socket] kubeproof python bindings/python/tests/bench.py
"""

from __future__ import annotations

import os
import time
from pathlib import Path
from random import Random
from typing import Callable

from _kubeproof.session import current

import kubeproof as kp
from kubeproof.recorder import Recorder


def processor_time() -> tuple[float, float]:
    """Of this process, and of the one that holds the clusters."""
    process = getattr(current.get().transport, "process", None)
    if process is None:
        return time.process_time(), 0
    fields = Path(f"/proc/{process.pid}/stat").read_text(encoding="utf-8").rpartition(")")[2].split()
    return time.process_time(), (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def measure(what: str, work: Callable[[], int]) -> None:
    """`work` returns how many operations it has done."""
    before = processor_time()
    count = work()
    python, program = ((after - earlier) / count * 1e6 for after, earlier in zip(processor_time(), before))
    print(f"{what:32} {python + program:5.0f} µs")


def repeat(count: int, call: Callable[[], object]) -> int:
    """How often it has called."""
    for _ in range(count):
        call()
    return count


class NoCalls(kp.Workload):
    """Leaves only the cost of pacing and recording."""

    def operations(self, random: Random, client: int) -> list[kp.Op]:
        return [kp.Op("write", number, key="x") for number in range(20_000)]

    def invoke(self, client: object, op: kp.Op) -> None:
        pass


def main() -> None:
    """Prints a table."""
    print("through the", current.get().transport.name)
    with kp.simulate(store_only=True) as cluster:
        store = cluster.store
        measure("a put of the store", lambda: repeat(10_000, lambda: store.put("a", "1")))
        measure("a get of the store", lambda: repeat(10_000, lambda: store.get("a")))

        def run() -> int:
            work = cluster.run(workload=kp.workloads.register(keys=5), clients=10, seconds=60, rate=20)
            return len(work.history) // 2

        measure("an operation of 10 clients", run)
    with kp.simulate(nodes=0) as cluster:
        cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"key": "value"}})
        measure("a get of a ConfigMap", lambda: repeat(3_000, lambda: cluster.get("configmap", "a")))
    with kp.start_store(members=1) as real:
        recorder, op = Recorder(lambda: real.now), kp.Op("write", 1, key="x")

        def record() -> None:
            recorder.invoke(0, op)
            recorder.complete(0, op, "ok", 1)

        measure("recording an operation", lambda: repeat(20_000, record))
        measure("a whole run, for each operation",
                lambda: len(real.run(workload=NoCalls(), seconds=600, rate=float("inf")).history) // 2)


if __name__ == "__main__":
    main()

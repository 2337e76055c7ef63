"""Measures how much the agent's following of writes slows SQLite down: kubeproof python bench_power_cut.py

It needs root. A client in another pod commits rows before a power cut, and while the cut follows the server.
"""

import statistics
import time
from concurrent.futures import ThreadPoolExecutor

import kubeproof as kp

SERVER = """
import contextlib, socket, sqlite3, sys
db = sqlite3.connect("/data/db", isolation_level=None)
db.executescript(f"PRAGMA journal_mode=WAL; PRAGMA synchronous={sys.argv[1]}; PRAGMA wal_autocheckpoint=100;"
                 "CREATE TABLE IF NOT EXISTS rows (key bigint PRIMARY KEY, padding text)")
listener = socket.create_server(("", 5000))
while True:
    with listener.accept()[0] as client, contextlib.suppress(ConnectionError):  # a probe resets its connection
        for line in client.makefile():
            db.execute(line)
            client.sendall(b"\\n")
"""
CLIENT = """
import socket, sys, time
server = socket.create_connection((sys.argv[1], 5000))
began, first, count = time.monotonic(), time.time_ns(), 0
while time.monotonic() - began < 2:
    server.sendall(f"INSERT INTO rows VALUES ({first + count}, '{'x' * (count * 7919 % 1500)}')\\n".encode())
    assert server.recv(1)
    count += 1
print(count / 2)
"""


def start_pod(cluster: kp.Cluster, name: str, image: kp.Image, command: list[str], **container: object) -> str:
    """Returns its address."""
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {
        "terminationGracePeriodSeconds": 0, "volumes": [{"name": "data", "emptyDir": {}}],
        "containers": [{"name": "main", "image": image.name, "command": command, **container,
                        "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}})
    return str(cluster.wait_for("pod", name).ip)


def measure_pair(cluster: kp.Cluster, image: kp.Image, name: str, synchronous: str) -> tuple[float, float]:
    """Returns the commits per second without the agent, and with it."""
    address = start_pod(cluster, name, image, ["python3", "-c", SERVER, synchronous],
                        readinessProbe={"tcpSocket": {"port": 5000}, "periodSeconds": 1})

    def rate() -> float:
        return float(cluster.exec("pod/load", "python3", "-c", CLIENT, address).stdout)

    def rate_when_traced() -> float:
        time.sleep(1.5)  # the agent attaches meanwhile, and follows until the fifth second
        return rate()

    plain = rate()
    with ThreadPoolExecutor() as threads:
        traced = threads.submit(rate_when_traced)
        with cluster.faults.inject("power-cut", f"pod/{name}", folder="/data", amount=5):
            pass
    cluster.delete("pod", name)
    return plain, traced.result()


def main() -> None:
    image = kp.image("sqlite-bench", packages=["python3"], user="root")
    with kp.start(nodes=1, members=1, containers="real") as cluster:
        cluster.load_image(image)
        start_pod(cluster, "load", image, ["sleep", "3600"])
        for synchronous in "full", "normal":
            pairs = [measure_pair(cluster, image, f"{synchronous}-{number}", synchronous) for number in range(5)]
            ratios = sorted(plain / traced for plain, traced in pairs)
            print(f"WAL with {synchronous}: {ratios[2]:.2f} times slower ({ratios[0]:.2f} to {ratios[-1]:.2f}), from "
                  f"about {statistics.median(plain for plain, _ in pairs):.0f} commits per second", flush=True)


if __name__ == "__main__":
    main()

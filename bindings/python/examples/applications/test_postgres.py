"""PostgreSQL's repeatable read is snapshot isolation, which allows write skew. Its serializable level does not."""

from pathlib import Path
from typing import Any

import pytest

import kubeproof as kp

psycopg2 = pytest.importorskip("psycopg2", reason="not run: the module psycopg2 is not installed")


class Lists(kp.workloads.ListAppend):
    """Whatever level the sessions use, the checker demands that the history is serializable."""

    isolation = "serializable"
    refused = (psycopg2.extensions.TransactionRollbackError,)  # a serialization failure or a deadlock

    def __init__(self, session_level: str):
        self.session_level = session_level

    def setup(self, cluster: kp.Cluster) -> None:
        cursor = self.client(cluster, 0)
        with self.transaction(cursor):
            cursor.execute("CREATE TABLE lists (key int PRIMARY KEY, items int[])")
        self.close(cursor)

    def client(self, cluster: kp.Cluster, number: int) -> Any:
        address = cluster.port_forward("pod/postgres-0:5432")
        connection = psycopg2.connect(host=address.host, port=address.port, user="postgres", connect_timeout=10)
        connection.set_session(isolation_level=self.session_level)
        return connection.cursor()

    def close(self, client: Any) -> None:
        client.connection.close()

    def transaction(self, cursor: Any) -> Any:
        return cursor.connection  # commits at the end of a `with` block, or rolls back

    def append(self, cursor: Any, key: int, value: int) -> None:
        cursor.execute("INSERT INTO lists VALUES (%s, %s) ON CONFLICT (key) "
                       "DO UPDATE SET items = lists.items || excluded.items", (key, [value]))

    def read(self, cursor: Any, key: int) -> Any:
        cursor.execute("SELECT items FROM lists WHERE key = %s", (key,))
        return cursor.fetchone()[0] if cursor.rowcount else []


def run_at(cluster: kp.Cluster, image: Path, level: str) -> kp.Run:
    cluster.load_image(image)
    cluster.apply(Path(__file__).parent / "postgres")
    cluster.rollout("statefulset/postgres")
    return cluster.run(workload=Lists(level), clients=8, rate=200, seconds=6)


@pytest.mark.kubeproof(containers="real", nodes=1, members=1)
def test_repeatable_read_allows_write_skew(cluster: kp.Cluster, postgres_image: Path) -> None:
    run = run_at(cluster, postgres_image, "repeatable read")
    verdict = run.check()
    print(run.explain())
    assert verdict.valid is False and "G2-item" in verdict.details["anomalies"]
    assert run.check("list-append:snapshot-isolation"), run.explain()


@pytest.mark.kubeproof(containers="real", nodes=1, members=1)
def test_serializable_has_no_anomaly(cluster: kp.Cluster, postgres_image: Path) -> None:
    run = run_at(cluster, postgres_image, "serializable")
    assert run.check(), run.explain()

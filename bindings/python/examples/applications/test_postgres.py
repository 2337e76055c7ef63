"""PostgreSQL's repeatable read is snapshot isolation, which allows write skew. Its serializable level does not.
Without fsync, a power cut loses commits.

Sources: https://github.com/ept/hermitage and https://www.postgresql.org/docs/15/runtime-config-wal.html
"""

from contextlib import closing
from typing import Any

import pytest

import kubeproof as kp

psycopg2 = pytest.importorskip("psycopg2", reason="not run: the module psycopg2 is not installed")
pytestmark = pytest.mark.kubeproof(containers="real", nodes=1, members=1)

# The database asks for no password, so run this only on a cluster whose other pods you trust.
SERVER = """[ -d pg ] || { initdb -D pg -U postgres --no-sync && echo 'host all all all trust' >> pg/pg_hba.conf; }
chmod 700 pg && exec postgres -D pg -h '*' -k /tmp -c jit=off -c deadlock_timeout=20ms $FLAGS"""


def image() -> kp.Image:
    return kp.image("postgres", packages=["postgresql"])


@pytest.fixture(scope="module")
def db(module_cluster: kp.Cluster) -> kp.Stateful:
    return module_cluster.stateful(image(), SERVER, port=5432)


class Sessions(kp.Workload):
    refused = (psycopg2.extensions.TransactionRollbackError,)  # a serialization failure or a deadlock
    session_level = ""

    def connect(self, server: kp.Server) -> Any:
        connection = psycopg2.connect(host=server.host, port=server.port, user="postgres", connect_timeout=10)
        connection.set_session(isolation_level=self.session_level)
        return connection.cursor()

    def close(self, client: Any) -> None:
        client.connection.close()


class Lists(Sessions, kp.workloads.ListAppend):
    """Whatever level the sessions use, the checker demands that the history is serializable."""

    def __init__(self, session_level: str):
        self.session_level = session_level

    def initialize(self, client: Any) -> None:
        client.execute("DROP TABLE IF EXISTS lists; CREATE TABLE lists (key int PRIMARY KEY, items int[]); COMMIT")

    def transaction(self, cursor: Any) -> Any:
        return cursor.connection  # commits at the end of a `with` block, or rolls back

    def append(self, cursor: Any, key: int, value: int) -> None:
        cursor.execute("INSERT INTO lists VALUES (%s, %s) ON CONFLICT (key) "
                       "DO UPDATE SET items = lists.items || excluded.items", (key, [value]))

    def read(self, cursor: Any, key: int) -> Any:
        cursor.execute("SELECT items FROM lists WHERE key = %s", (key,))
        return cursor.fetchone()[0] if cursor.rowcount else []


class Accounts(Sessions, kp.workloads.Bank):
    """A read queries the accounts one by one, so it needs a snapshot."""

    def __init__(self, session_level: str):
        self.session_level = session_level

    def initialize(self, client: Any) -> None:
        client.execute("DROP TABLE IF EXISTS accounts; CREATE TABLE accounts AS "
                       "SELECT generate_series(0, 4) AS id, 100 AS balance; COMMIT")

    def transfer(self, cursor: Any, source: int, target: int, amount: int) -> bool:
        change = "UPDATE accounts SET balance = balance + %(by)s WHERE id = %(id)s AND balance + %(by)s >= 0"
        with cursor.connection:
            cursor.execute(change, {"by": -amount, "id": source})
            if cursor.rowcount:
                cursor.execute(change, {"by": amount, "id": target})
            return bool(cursor.rowcount)

    def read(self, cursor: Any) -> list[int]:
        balances = []
        with cursor.connection:
            for account in range(self.accounts):
                cursor.execute("SELECT balance FROM accounts WHERE id = %s", (account,))
                balances.append(cursor.fetchone()[0])
        return balances


class Rows(Sessions, kp.workloads.Set):
    session_level = "read committed"

    def initialize(self, client: Any) -> None:
        client.execute("CREATE TABLE IF NOT EXISTS rows (id int PRIMARY KEY); COMMIT")

    def add(self, cursor: Any, element: int) -> None:
        with cursor.connection:
            cursor.execute("INSERT INTO rows VALUES (%s)", (element,))

    def read(self, cursor: Any) -> list[int]:
        with cursor.connection:
            cursor.execute("SELECT id FROM rows")
            return [element for (element,) in cursor]


def test_repeatable_read_allows_write_skew(module_cluster: kp.Cluster, db: kp.Stateful) -> None:
    run = module_cluster.run(Lists("repeatable read"), on=db, clients=8, rate=200, seconds=6)
    run.assert_valid("list-append:snapshot-isolation")
    run.assert_invalid("G2-item")


def test_serializable_has_no_anomaly(module_cluster: kp.Cluster, db: kp.Stateful) -> None:
    module_cluster.run(Lists("serializable"), on=db, clients=8, rate=200, seconds=6).assert_valid()


def test_read_committed_allows_read_skew(module_cluster: kp.Cluster, db: kp.Stateful) -> None:
    module_cluster.run(Accounts("read committed"), on=db, rate=50, seconds=4).assert_invalid("errors")


def test_repeatable_read_keeps_the_total_through_crashes(module_cluster: kp.Cluster, db: kp.Stateful) -> None:
    run = module_cluster.run(Accounts("repeatable read"), on=db, rate=50, nemesis=kp.nemesis.kill(db, every=3))
    run.assert_valid()
    assert "automatic recovery in progress" in run.logs["postgres-0"]


def test_libpq_moves_to_the_next_host(module_cluster: kp.Cluster) -> None:
    """The driver resolves the names and connects in C."""
    pair = module_cluster.stateful(image(), SERVER, name="pair", replicas=2, port=5432)

    def addresses() -> Any:
        cursor = psycopg2.connect("postgresql://postgres@pair-0.pair,pair-1.pair/?connect_timeout=10").cursor()
        with closing(cursor.connection):
            cursor.execute("SELECT inet_client_addr(), inet_server_addr()")
            return cursor.fetchone()

    client, first, second = (module_cluster.get("pod", name).ip for name in ("client", "pair-0", "pair-1"))
    assert addresses() == (client, first)
    with module_cluster.faults.inject("kill", pair.servers[0]):
        assert addresses() == (client, second)


def run_with_power_cut(cluster: kp.Cluster, fsync: str) -> kp.Run:
    flags = f"-c fsync={fsync} -c recovery_init_sync_method=syncfs"
    server = cluster.stateful(image(), SERVER, name=f"fsync-{fsync}", port=5432, env={"FLAGS": flags},
                              storage_faults=True)
    return cluster.run(Rows(), on=server, seconds=6, nemesis=kp.nemesis.once(kp.nemesis.cut_power(server), after=2))


def test_a_power_cut_loses_commits_without_fsync(module_cluster: kp.Cluster) -> None:
    run_with_power_cut(module_cluster, "off").assert_invalid("lost")


def test_a_power_cut_loses_none_with_fsync(module_cluster: kp.Cluster) -> None:
    run_with_power_cut(module_cluster, "on").assert_valid()

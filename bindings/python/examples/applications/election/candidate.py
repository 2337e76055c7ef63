"""A candidate in a leader election by Lease: candidate.py NAME NAMESPACE [--never-step-down]

Ten times a second, it prints its role and the time of the machine's monotonic clock. With --never-step-down it has a
common bug: it leads until it sees another holder, even if it cannot renew the Lease.
"""

import sys
import threading
import time
from datetime import datetime, timezone

import kubernetes

NAME, NAMESPACE = sys.argv[1:3]
LEASE_SECONDS = 3
TERM_SECONDS = float("inf") if "--never-step-down" in sys.argv else LEASE_SECONDS - 1

kubernetes.config.load_kube_config()
leases = kubernetes.client.CoordinationV1Api()
seen_version, seen_at = "", 0.0
leads_until = 0.0


def acquire_or_renew() -> bool:
    """Returns False if another candidate holds the Lease. Expiry is measured on the local clock only."""
    global seen_version, seen_at
    now = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
    spec = {"holderIdentity": NAME, "leaseDurationSeconds": LEASE_SECONDS, "renewTime": now}
    found = leases.list_namespaced_lease(NAMESPACE, field_selector="metadata.name=leader", _request_timeout=1).items
    if not found:
        leases.create_namespaced_lease(NAMESPACE, {"metadata": {"name": "leader"}, "spec": spec}, _request_timeout=1)
        return True
    lease = found[0]
    if lease.metadata.resource_version != seen_version:
        seen_version, seen_at = lease.metadata.resource_version, time.monotonic()
    if lease.spec.holder_identity != NAME and time.monotonic() < seen_at + lease.spec.lease_duration_seconds:
        return False
    lease.spec = spec
    leases.replace_namespaced_lease("leader", NAMESPACE, lease, _request_timeout=1)  # a conflict if it has changed
    return True


def campaign() -> None:
    global leads_until
    while True:
        started = time.monotonic()
        try:
            leads_until = started + TERM_SECONDS if acquire_or_renew() else 0
        except Exception as error:
            print(f"cannot reach the Lease: {type(error).__name__}\n", end="", flush=True)
        time.sleep(0.5)


threading.Thread(target=campaign, daemon=True).start()
while True:
    moment = time.monotonic()
    print(f"{'leader' if moment < leads_until else 'follower'} at {moment:.3f}\n", end="", flush=True)
    time.sleep(0.1)

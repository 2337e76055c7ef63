"""The faults that agents inject, by kind of target, each with the symptom that shows it."""

import dataclasses

import host_symptoms as host
import network_symptoms as network
from host_symptoms import Symptom, reports, stores, takes_a_second
from network_symptoms import responds
from shared_cluster import Json


@dataclasses.dataclass
class Row:
    symptom: Symptom
    fields: Json = dataclasses.field(default_factory=dict)  # with `for`, the run ends by itself and must pass
    once: bool = False  # the symptom is an event, not a state
    harm: Symptom | None = None  # for bystanders, if the symptom does not apply to them


def lasting(duration: str, rows: dict[str, Row]) -> dict[str, Row]:
    return {name: dataclasses.replace(row, fields={"for": duration} | row.fields) for name, row in rows.items()}


DATA = {"folder": "/data"}
INGEST = {"folder": host.CONTENT + "/ingest"}
LOGS = {"folder": "/var/log/test"}
HTTP = {"port": 8080}
RESET = "ConnectionResetError"

LINKS = {
    "partition": Row(network.is_cut_off),
    "loss": Row(network.loses_packets),
    "delay": Row(network.is_delayed_once, {"amount": "300ms"}),
    "jitter": Row(network.jitters, {"amount": "300ms"}),
    "reorder": Row(network.reorders),
    "duplicate": Row(network.duplicates),
}
PACKETS = LINKS | {
    "reset": Row(network.is_refused),
    "bandwidth": Row(network.is_rate_limited, {"size": 10000}),
    "corrupt": Row(network.corrupts),
    "dns": Row(lambda subject: network.resolve(subject) == "timeout"),
    "wrong-dns": Row(lambda subject: network.resolve(subject) == "127.1.2.3", {"answer": "127.1.2.3"}),
}
PROCESSES = {
    "kill": Row(host.stays_down),
    "pause": Row(host.is_paused),
    "clock-skew": Row(host.has_wrong_clock, {"amount": "1m"}),
}
PROGRAMS = PROCESSES | {"clock-strobe": Row(host.has_jumping_clock, {"amount": "1m"})}
POD = PACKETS | PROGRAMS | {
    "kill": Row(host.was_killed("Error"), {"for": "1s"}, once=True),
    "stall-connections": Row(network.stalls_open_connection),
    "oom-kill": Row(host.was_killed("OOMKilled"), {"for": "5s"}, once=True),
    "cpu": Row(host.has_busy_process, {"size": 1}),
    "memory": Row(host.uses_memory(100), {"size": "100Mi"}),
    "full-disk": Row(reports("/write-small", "ENOSPC"), {"folder": "/small"}),
    "read-only-disk": Row(reports("/write", "EROFS"), DATA),
    "stall-disk": Row(takes_a_second("/write-directly"), {"size": "192Ki"}),
    "io-load": Row(host.has_busy_disk, DATA, harm=responds(lambda r: r.body != "4096 4096", "/write")),
    "http-abort": Row(responds(lambda r: (r.text, r.ending) == ("", RESET)), HTTP),
    "http-delay": Row(takes_a_second("/"), HTTP),
    "http-error": Row(responds(lambda r: " 429 " in r.text and r.body == "no"), HTTP | {"status": 429, "body": "no"}),
    "http-rewrite": Row(responds(lambda r: " 500 " in r.text and len(r.body) == 4096), HTTP | {"status": 500}),
    "cut-stream": Row(responds(lambda r: (len(r.text), r.ending) == (12, RESET)), HTTP | {"size": 12}),
    "slice-stream": Row(responds(lambda r: r.last_byte_s - r.first_byte_s > 0.5 and len(r.body) == 4096),
                        HTTP | {"size": 512, "amount": "100ms"}),
    "slow-close": Row(responds(lambda r: r.end_s - r.last_byte_s > 0.8 and len(r.body) == 4096), HTTP),
    "syscall-error": Row(reports("/chdir", "EACCES"), {"calls": ["chdir"], "error": "EACCES"}),
    "syscall-delay": Row(takes_a_second("/chdir"), {"calls": ["chdir"], "amount": "1s"}),
    "io-error": Row(reports("/write", "ENOSPC"), DATA | {"calls": ["write"], "error": "ENOSPC"}),
    "io-delay": Row(takes_a_second("/read"), DATA | {"calls": ["open"], "amount": "1s"}),
    "fail-sync": Row(reports("/write", "EIO"), DATA),
    "lying-sync": Row(host.skips_syncs, DATA),
    "short-write": Row(reports("/write", "2048 2048"), DATA),
    "torn-write": Row(reports("/write", "4096 2048"), DATA),
    "corrupt-read": Row(reports("/read", "corrupt"), DATA),
    "no-descriptors": Row(host.cannot_open_files),
    "no-ports": Row(reports("/connect", "EADDRNOTAVAIL")),
}
NODE = PACKETS | {
    "cpu": POD["cpu"],
    "memory": Row(host.uses_memory(480), {"size": "480Mi"}),
    "full-disk": Row(host.has_full_disk, {"folder": "/var/lib", "force": True}),
    "io-load": Row(host.has_busy_disk, {"folder": "/var/lib"}),
}
KUBELET = PROGRAMS | {
    "syscall-error": Row(host.sends_no_probes, {"calls": ["connect"], "error": "ENETUNREACH"}),
    "syscall-delay": Row(takes_a_second("/healthz"), {"calls": ["getsockname"], "amount": "1s"}),
    "no-ports": Row(host.sends_no_probes),
    "io-error": Row(lambda kubelet: host.read_log(kubelet) == "error", LOGS),
    "corrupt-read": Row(lambda kubelet: host.read_log(kubelet) == "corrupt", LOGS),
}
RUNTIME = PROGRAMS | {
    "no-descriptors": Row(host.is_paused),
    "io-delay": Row(stores("slow"), INGEST | {"calls": ["sync"], "amount": "2s"}),
    "fail-sync": Row(stores("input/output error"), INGEST),
    "lying-sync": Row(stores("unsynced"), INGEST),
    "short-write": Row(stores("in parts"), INGEST),
    "torn-write": Row(stores("torn"), INGEST),
}
# While the API is unavailable, a fault can only end after its duration.
SERVERS = PROCESSES | LINKS | lasting("25s", {"kill": PROCESSES["kill"]}) | lasting("15s", {
    "pause": PROCESSES["pause"], "partition": LINKS["partition"]}) | {
    "reset": Row(network.loses_connection, once=True)}
STORE = SERVERS | {
    "stall-disk": Row(host.store_stalls, {"for": "15s"}, harm=host.is_silent),
    "fail-sync": Row(host.was_replaced, {"for": "10s"}, once=True),
    "lying-sync": Row(host.store_skips_syncs, harm=host.is_silent),
}
TABLES = {"pod": POD, "node": NODE, "kubelet": KUBELET, "runtime": RUNTIME, "dns": PROCESSES | LINKS,
          "scheduler": PROCESSES, "controller-manager": PROCESSES, "apiserver": SERVERS, "store": STORE}

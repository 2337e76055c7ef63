"""The cases: workloads, and the verdicts that they deserve.

A sound workload gets the default checks. A fragile one gets those that expose its weakness, and is built to lose
requests in every run rather than by a race. The slowest cases come first, so that parallel ones end together.
"""

from shared_cluster import Json
from workloads import steps
from workloads.expectations import fails, fails_without_a_fix, has_no_verdict, is_refused_without, lists_risks, passes
from workloads.images import REDIS
from workloads.manifests import (PORT, PROXY_PORT, TOKEN, TOKEN_SECRET, WAIT_BEFORE_STOP, autoscaler, budget, client,
                                 http_get, one_per_node_of_two, postgres, probe, proxy, redis, replicated_redis,
                                 resource, server, service, single, web, workers, workload)
from workloads.trial import Trial

BACKEND = single("backend", server())
# A call connects and then sends, so two packets that are 500 ms late exceed the server's patience of 900 ms.
CALLS_BACKEND = f"--dependency=http://backend:{PORT}/"
CALLS_REDIS = "--dependency=redis://redis:6379"
CHECKS_OF_DEPENDENCIES = ("slow-dependency", "dependency-outage", "dependency-down", "start-without-dependency",
                          "dns-outage")
HEADLESS_BACKEND = [workload("Deployment", "backend", 1, {"containers": [server()]}), service("backend", PORT, "None")]
NEEDS_BACKEND = {"slow-dependency": "waits-for-dependency", "dns-outage": "needs-dns"}
PROXY_CLIENT = client(f"http://web:{PROXY_PORT}/")
GRPC_CLIENT = client(f"grpc://web:{PORT}")
REPLACES = "--replace-dependencies --recover-within=30s"
PEAK = "--rate=20 --peak-rate=200"
SUBMIT = ("/app", "submit")


def https(flags: str) -> list[Json]:
    tls = server(f"--protocol=https {flags}", readinessProbe=probe(httpGet=http_get("/ready", scheme="HTTPS")))
    return [*web(tls), *BACKEND, client(f"https://web:{PORT}/")]


def behind_native_sidecar(pre_stop: Json) -> list[Json]:
    sidecar = proxy(restartPolicy="Always", lifecycle={"preStop": pre_stop})
    return [*web(server(), port=PROXY_PORT, initContainers=[sidecar]), PROXY_CLIENT]


def at_capacity(probed_path: str) -> list[Json]:
    """Its two pods can serve 100 requests per second together."""
    liveness = {"httpGet": http_get(probed_path), "periodSeconds": 2}
    return [*web(server("--work-time=20ms --slots=1", livenessProbe=liveness)), client()]


def fragile(objects: list[Json], causes: dict[str, str], flags: str = "") -> Trial:
    return Trial(objects, fails(causes), f"--only={','.join(causes)} {flags}")


SOUND = {
    "slow-sound": Trial(
        [*web(server("--start-time=20s", startupProbe=probe(httpGet=http_get("/ready"), failureThreshold=60))),
         client()], passes()),
    "hpa-shrinks": Trial(
        [*web(server(f"{CALLS_BACKEND} --fallback"), replicas=4), autoscaler(4), *BACKEND, client()],
        passes(*CHECKS_OF_DEPENDENCIES), "--duration=30s", during=steps.autoscale_to(2)),
    "http-sound": Trial([*web(server(f"{CALLS_BACKEND} --fallback")), *BACKEND, client()],
                        passes(*CHECKS_OF_DEPENDENCIES)),
    "replaced-sound": Trial(
        [*web(server(f"{CALLS_BACKEND} --pooled --patience=2s")), *HEADLESS_BACKEND, client()],
        passes("dependency-down", "dependency-failover", "dependency-loss", "pod-and-dependency-loss", "hung-pod",
               "slow-pod"),
        "--replace-dependencies"),
    "https-sound": Trial(https(f"{CALLS_BACKEND} --fallback"), passes(*CHECKS_OF_DEPENDENCIES)),
    "worker-sound": Trial(workers(), passes("slow-dependency", "dependency-outage", "start-without-dependency"),
                          "--request-timeout=5s", target="deployment/worker", command=(*SUBMIT, "--wait")),
    "grpc-sound": Trial(
        [*web(server("--protocol=grpc --work-time=200ms", readinessProbe=probe(grpc={"port": PORT}))), GRPC_CLIENT],
        passes()),
    "keepalive-sound": Trial([*web(server("--work-time=1s")), client()], passes()),
    "sidecar-native-sound": Trial(behind_native_sidecar({"httpGet": http_get("/drain", PROXY_PORT)}), passes()),
    "peak-sound": Trial(at_capacity("/ready"), passes("peak-traffic", of_pods=()), f"--only=peak-traffic {PEAK}"),
    # Requests fail when the backend is slow, but they also fail without it.
    "required-sound": Trial(
        [*web(server(f"{CALLS_BACKEND} --pooled --patience=400ms")), *BACKEND, client()],
        passes("slow-dependency", of_pods=()), "--only=dependency-down,slow-dependency"),
    "api-client-sound": Trial(
        [*web(server("--dependency=https://kubernetes.default.svc/livez --pooled --fallback")), client()],
        passes("dependency-down", "dependency-failover", of_pods=()),
        "--only=dependency-down,dependency-outage,dependency-failover"),
    "headless": Trial([*web(server(), cluster_ip="None"), client()], passes()),
    "root-404": Trial([*web(server("--root=missing")), client(f"http://web:{PORT}/orders")], passes()),
    "root-401": Trial([*web(server("--root=token", env=[TOKEN])), TOKEN_SECRET, client(env=[TOKEN])], passes(),
                      "--headers-from-secret=token"),
}

FRAGILE = {
    "http-fragile": fragile([*web(server(CALLS_BACKEND)), *BACKEND, client()], NEEDS_BACKEND),
    "https-fragile": fragile(https(CALLS_BACKEND), NEEDS_BACKEND),
    # The redirect itself needs no backend.
    "root-302": fragile([*web(server(f"--root=login {CALLS_BACKEND}")), *BACKEND, client(f"http://web:{PORT}/login")],
                        NEEDS_BACKEND),
    # The new pods are unready during the fault, but no probe is to blame.
    "hpa-dependency": Trial(
        [*web(server(f"--start-time=5s {CALLS_BACKEND}")), autoscaler(2), *BACKEND, client()],
        fails({"slow-dependency": "waits-for-dependency"}), "--only=slow-dependency --duration=30s",
        during=steps.autoscale_to(4)),
    # In these two, requests do without the dependency, but the liveness probe does not.
    "liveness": fragile(
        [*web(server("--start-time=2s --dependency=redis://redis:6379 --patience=2s --fallback",
                     livenessProbe=probe(httpGet=http_get("/dependency"), initialDelaySeconds=5))),
         *redis(), client()],
        {"dependency-outage": "probe-needs-dependency", "dns-outage": "probe-needs-dependency"}),
    "liveness-pooled": fragile(
        [*web(server(f"--start-time=2s {CALLS_BACKEND} --pooled --fallback",
                     livenessProbe={"httpGet": http_get("/dependency")})), *BACKEND, client()],
        {"dependency-outage": "probe-needs-dependency"}),
    "slow-fragile": fragile([*web(server("--start-time=20s", readinessProbe=None)), client()],
                            {"pod-loss": "no-readiness-probe"}),
    "grpc-fragile": fragile(
        [*web(server("--protocol=grpc --warm-time=8s", readinessProbe=probe(tcpSocket={"port": PORT}))), GRPC_CLIENT],
        {"rollout": "shallow-readiness-probe"}),
    # The preStop hook stops new connections, but persistent ones always have requests in progress.
    "keepalive-fragile": fragile([*web(server("--work-time=1s --abrupt")), client()], {"rollout": "exits-during-work"}),
    # With new connections only, a hook that worked would leave no request in progress.
    "no-shell": fragile(
        web(server("--work-time=1s --abrupt", lifecycle={"preStop": {"exec": {"command": ["sh", "-c", "sleep 5"]}}})),
        {"rollout": "failing-prestop"}, "--connections=new --rate=30"),
    "sidecar-fragile": fragile([*web(proxy(), server(lifecycle=None), port=PROXY_PORT), PROXY_CLIENT],
                               {"rollout": "container-without-prestop"}),
    # The proxy waits longer than the server, and keeps its connections meanwhile.
    "sidecar-native-fragile": fragile(behind_native_sidecar({"sleep": {"seconds": 10}}),
                                      {"rollout": "proxy-outlives-application"}),
    "stuck-rollout": fragile(web(server(), affinity=one_per_node_of_two()), {"rollout": "rollout-has-no-room"}),
    # The jobs that it loses were submitted before the fault.
    "worker-fragile": Trial(
        workers("--abrupt"), fails({"pod-loss": "exits-during-work"}), "--only=pod-loss --request-timeout=5s",
        target="deployment/worker", command=(*SUBMIT, "--wait")),
}

# Each mishandles one state of its dependency or of a pod.
OF_STATES = {
    "stale-address": fragile([*web(server(f"{CALLS_BACKEND} --flaw=resolves-once")), *HEADLESS_BACKEND, client()],
                             {"dependency-loss": "stale-address"}, REPLACES),
    "lost-state": fragile([*web(server(f"{CALLS_REDIS} --flaw=seeds-once")), *redis(), client()],
                          {"dependency-loss": "dependency-lost-state"}, REPLACES),
    "no-reconnect": fragile([*web(server(f"{CALLS_BACKEND} --flaw=gives-up")), *BACKEND, client()],
                            {"dependency-down": "no-reconnect"}, "--recover-within=20s"),
    "no-timeout": fragile([*web(server(f"{CALLS_REDIS} --flaw=waits-forever")), *redis(), client()],
                          {"dependency-failover": "no-timeout"}, "--recover-within=30s"),
    "late-fallback": fragile([*web(server(f"{CALLS_BACKEND} --fallback --patience=10s")), *BACKEND, client()],
                             {"dependency-down": "", "dependency-outage": "waits-for-dependency"}),
    "probe-waits-in-line": fragile(at_capacity("/"), {"peak-traffic": "probe-fails-under-load"}, PEAK),
    "exits": fragile([*web(server(f"{CALLS_BACKEND} --flaw=exits")), *BACKEND, client()],
                     {"dependency-down": "exits-without-dependency"}),
    "optional-at-start": fragile(
        [*web(server(f"{CALLS_REDIS} --fallback --flaw=needs-it-to-start")), *redis(), *BACKEND, client()],
        {"start-without-dependency": "needs-dependency-to-start"}),
    "no-retry-at-start": fragile([*web(server(f"{CALLS_BACKEND} --flaw=tries-once")), *BACKEND, client()],
                                 {"start-without-dependency": "no-retry-at-start"}, "--recover-within=30s"),
    "no-retry-with-dependency": fragile(
        [*web(server(f"{CALLS_BACKEND} --flaw=tries-once")),
         *single("backend", server("--start-time=8s", lifecycle=None)), client()],
        {"pod-and-dependency-loss": "no-retry-at-start"}, "--replace-dependencies --recover-within=40s"),
    "hung-behind-tcp-probe": fragile([*web(server(readinessProbe=probe(tcpSocket={"port": PORT}))), client()],
                                     {"hung-pod": "probe-misses-hang"}),
    "hung-behind-proxy": fragile(
        [*web(proxy(readinessProbe=probe(httpGet=http_get("/alive", PROXY_PORT))), server(readinessProbe=None),
              port=PROXY_PORT), PROXY_CLIENT], {"hung-pod": "probe-misses-hang"}),
    "strict-probe": fragile(
        [*web(server("--work-time=750ms", livenessProbe={"httpGet": http_get("/"), "periodSeconds": 2})), client()],
        {"slow-pod": "strict-probe"}),
    # The StatefulSet controller stands in for an operator that never hands over the role.
    "primary": Trial(
        [workload("StatefulSet", "web", 2, {"containers": [server("--start-time=3s")]}), budget("web"), client(),
         resource("v1", "Service", "web", selector={"statefulset.kubernetes.io/pod-name": "web-1"},
                  ports=[{"port": PORT}])],
        fails({"pod-loss": "slow-failover"}), "--only=pod-loss --allow-data-loss", target="statefulset/web"),
    "ready-too-early": fragile([*web(server("--warm-time=6s", readinessProbe=probe(httpGet=http_get("/dependency")))),
                                client()], {"pod-loss": "ready-too-early"}),
}

WITH_DATA = {
    "redis-data-loss": Trial(
        replicated_redis(), fails({"rollout": "data-in-emptydir"}),
        "--only=rollout --allow-data-loss --recover-within=60s",
        target="statefulset/redis", command=steps.READ_KEY, before=steps.write_key, after=steps.key_is_lost),
    "redis-refused": Trial(
        replicated_redis(), is_refused_without("--allow-data-loss"),
        target="statefulset/redis", command=steps.READ_KEY, before=steps.write_key, after=steps.key_is_kept),
    # A second replica would be the next case.
    "postgres-single": Trial(
        postgres(1), fails_without_a_fix({"pod-loss": "one-replica"}), "--only=pod-loss",
        target="statefulset/db", command=steps.READ_ROW, before=steps.write_row, after=steps.row_is_kept),
    "postgres-unrelated": Trial(
        [*postgres(2, lifecycle=WAIT_BEFORE_STOP), budget("db")], has_no_verdict("without any fault"),
        "--only=pod-loss",
        target="statefulset/db", command=steps.READ_ROW, before=steps.write_row, after=steps.row_is_kept),
}

# These commands succeed whatever happens to the fragile worker.
WITH_BLIND_COMMANDS = {
    "command-does-nothing": Trial(
        workers("--abrupt"), has_no_verdict("succeeds without a network"), f"--only=rollout --command-image={REDIS}",
        target="deployment/worker", command=("true",)),
    "command-does-not-wait": Trial(
        workers("--abrupt"), has_no_verdict("did not stall"), "--only=rollout",
        target="deployment/worker", command=SUBMIT),
}

WHOLE_NAMESPACE = Trial(
    [*web(server()), *single("bare", server(readinessProbe=None, lifecycle=None)), *workers()],
    lists_risks({"deployment/web": set(), "deployment/worker": set(),
                 "deployment/bare": {"one-replica", "no-readiness-probe", "no-prestop"},
                 "deployment/redis": {"one-replica", "no-prestop"}}), target="")

TABLE = {**SOUND, **FRAGILE, **OF_STATES, **WITH_DATA, **WITH_BLIND_COMMANDS,
         "namespace": WHOLE_NAMESPACE}

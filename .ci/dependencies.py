"""The one list of the dependencies that are allowed between directories. tidy.py checks each include against it.

The build does not repeat it: batches.py derives from the includes which libraries are linked.
"""

# The top-level directories, from the lowest to the highest. Each may include only those before it, also in its tests.
LAYERS = ["reference", "fixtures", "properties", "reports", "chaos", "conformance", "bindings"]

# What a folder may include, beside itself. The longest folder that a path starts with is meant, so
# reference/runtime does not stand for reference/runtime/posix. Tests see all of reference/.
BASE = "reference/base"
CORES = ["reference/api", "reference/api/policy", "reference/api/tables", "reference/cel", "reference/custom",
         "reference/raft", "reference/wire"]
EFFECTS = ["reference/runtime", "reference/transport", "reference/metrics"]
COMPONENT = [BASE, *CORES, *EFFECTS, "reference/client", "reference/metrics/serving"]
CONTAINERS = ["reference/containers", "reference/containers/images", "reference/containers/kernel",
              "reference/containers/cri", "reference/containers/registry", "reference/containers/supervisor",
              "reference/containers/traced"]
# The store's folders, each of which may include those before it.
STORE = [f"reference/store/{part}"
         for part in ("metrics", "messages", "disk", "state", "cluster", "backup", "member", "services", "gateway")]
ADD_ONS = [f"reference/addons/{name}"
           for name in ("balancer", "balancer/kernel", "bgp", "dns", "federation", "firewall", "ingress")]
REFERENCE = [*COMPONENT, "reference/metrics/state", "reference/store", *STORE, "reference/apiserver",
             "reference/scheduler", "reference/controllers", "reference/controllers/framework", "reference/kubelet",
             "reference/proxy", "reference/proxy/kernel", "reference/runtime/posix", "reference/runtime/sim",
             "reference/runtime/subprocess", *CONTAINERS, *ADD_ONS]
# The parts of the experiment runner below the run that joins them. They do not know the run.
RUNNER = [f"chaos/experiments/runner/{part}" for part in ("cluster", "plan", "probes", "faults", "forecast",
                                                          "traffic")]
# The folders outside chaos/experiments that experiments use. They read files by a schema and conditions in CEL, and
# inject faults into simulated containers.
FOR_EXPERIMENTS = ["chaos", "chaos/agent", "chaos/agent/host", "chaos/api", "fixtures", "fixtures/install",
                   "fixtures/host", "properties", "reports", BASE, "reference/api", "reference/api/policy",
                   "reference/cel", "reference/client", "reference/custom", "reference/kubelet", "reference/runtime",
                   "reference/transport"]
# The engines of commands put together what is in their layer and below it, but do not know the command line.
ENGINES = ["chaos/audit/charts", "chaos/audit/workloads", "chaos/experiments/host", "chaos/experiments/install",
           "chaos/hunt/kubernetes", "chaos/spread", "conformance/engine", "conformance/compare",
           "conformance/mutation", "chaos/history"]
TOOLS = ["fixtures", "fixtures/host", "conformance", "chaos", "chaos/agent", "chaos/agent/host",
         "chaos/api", "chaos/experiments", "chaos/hunt/operators", "chaos/hunt/search", "properties", "reports",
         "reports/runs", "fixtures/install", *RUNNER, *ENGINES, *REFERENCE]


def layer_of(path: str) -> int:
    return LAYERS.index(path.split("/")[0])


ARROWS: dict[str, list[str]] = {
    "reference/base": [],
    "reference/api": [BASE],
    # What Kubernetes decides about objects: the model of objects does not know it.
    "reference/api/policy": [BASE, "reference/api"],
    "reference/api/tables": [BASE, "reference/api", "reference/api/policy"],
    "reference/cel": [BASE, "reference/api"],
    "reference/custom": [BASE, "reference/api", "reference/api/tables", "reference/cel"],
    "reference/raft": [BASE],
    "reference/wire": [BASE],
    "reference/runtime": [BASE],
    "reference/runtime/posix": [BASE, "reference/runtime"],
    "reference/runtime/sim": [BASE, "reference/runtime"],
    "reference/runtime/subprocess": [BASE],
    "reference/metrics": [BASE, "reference/runtime"],
    "reference/metrics/serving": COMPONENT,
    "reference/metrics/state": COMPONENT,
    "reference/transport": [BASE, "reference/wire", "reference/runtime"],
    **{folder: [BASE, "reference/raft", "reference/wire", *EFFECTS, *STORE[:place]]
       for place, folder in enumerate(STORE)},
    "reference/store": [BASE, "reference/raft", "reference/wire", *EFFECTS, *STORE],
    "reference/client": [BASE, *CORES, *EFFECTS],
    # Not the store: an apiserver reaches it by the etcd API alone.
    "reference/apiserver": COMPONENT,
    "reference/scheduler": COMPONENT,
    "reference/controllers": [*COMPONENT, "reference/controllers/framework"],
    "reference/controllers/framework": COMPONENT,
    "reference/kubelet": COMPONENT,
    "reference/containers": [*COMPONENT, "reference/kubelet", "reference/containers/images",
                             "reference/containers/kernel", "reference/containers/registry",
                             "reference/containers/traced"],
    "reference/containers/cri": [*COMPONENT, "reference/kubelet", "reference/containers",
                                 "reference/containers/kernel", "reference/containers/registry"],
    "reference/containers/images": [BASE, "reference/api", "reference/containers/kernel"],
    "reference/containers/kernel": [BASE],
    "reference/containers/registry": [BASE, "reference/api", *EFFECTS, "reference/containers/images",
                                      "reference/containers/kernel"],
    "reference/containers/supervisor": [BASE, "reference/containers/kernel", "reference/containers/traced"],
    "reference/containers/traced": [BASE, "reference/containers/kernel"],
    "reference/proxy": COMPONENT,
    "reference/proxy/kernel": [*COMPONENT, "reference/proxy", "reference/containers", "reference/containers/kernel",
                               "reference/containers/traced", "reference/runtime/subprocess"],
    "reference/addons/firewall": [*COMPONENT, "reference/proxy"],
    "reference/addons/balancer": COMPONENT,
    "reference/addons/balancer/kernel": [BASE, "reference/addons/balancer", "reference/containers",
                                         "reference/containers/kernel"],
    "reference/addons/bgp": COMPONENT,
    "reference/addons/dns": COMPONENT,
    "reference/addons/federation": COMPONENT,
    "reference/addons/ingress": COMPONENT,
    "fixtures": ["fixtures/host", *REFERENCE],
    "fixtures/host": ["fixtures", *REFERENCE],
    "fixtures/install": ["fixtures", "fixtures/host", *REFERENCE],
    "conformance": ["fixtures", "properties", "reports", BASE, "reference/api", "reference/cel", "reference/runtime",
                    "reference/client", "fixtures/host"],
    # It stands between a client and the API.
    "chaos/api": ["chaos", "fixtures", BASE, "reference/api", "reference/runtime", "reference/transport",
                  "reference/client"],
    "chaos/hunt/operators": ["chaos/api", "fixtures", "fixtures/host", "properties", "reports", BASE, "reference/api",
                             "reference/runtime", "reference/runtime/posix", "reference/transport", "reference/wire",
                             "reference/client", "reference/containers", "reference/containers/kernel",
                             "reference/addons/dns", "reference/cel", "chaos/hunt/search", "fixtures/install",
                             "chaos/agent/host"],
    # It knows no generator and no oracle.
    "chaos/hunt/search": ["fixtures", "fixtures/host", "reports", "reports/runs", BASE, "reference/api",
                          "reference/containers/kernel"],
    # It breaks a machine, for the cluster that it is a node of.
    "chaos/agent": ["chaos/agent/host", BASE, "reference/api", "reference/client", "reference/addons/dns",
                    "reference/runtime", "fixtures"],
    "chaos/agent/host": ["chaos/agent", BASE, "reference/api", "reference/containers", "reference/containers/kernel",
                         "reference/containers/traced", "reference/addons/dns", "reference/proxy",
                         "reference/proxy/kernel", "reference/client", "fixtures", "fixtures/install"],
    "chaos/experiments": [*FOR_EXPERIMENTS, *RUNNER],
    "chaos/experiments/runner/cluster": FOR_EXPERIMENTS,
    "chaos/experiments/runner/plan": FOR_EXPERIMENTS,
    "chaos/experiments/runner/probes": [*FOR_EXPERIMENTS, *RUNNER[:2]],
    "chaos/experiments/runner/faults": [*FOR_EXPERIMENTS, *RUNNER[:2]],
    "chaos/experiments/runner/forecast": [*FOR_EXPERIMENTS, *RUNNER[:2], "chaos/experiments/runner/faults"],
    "chaos/experiments/runner/traffic": [*FOR_EXPERIMENTS, *RUNNER[:2], "chaos/experiments/runner/faults"],
    "chaos": ["chaos/hunt/search", "fixtures", "properties", "reports", BASE, "reference/api", "reference/runtime",
              "reference/client"],
    "properties": ["fixtures", *REFERENCE],
    # Of properties the histories and what a verdict is: a report reads records.
    "reports": [BASE, "reference/api", "fixtures/host", "properties"],
    "reports/runs": ["fixtures/host", "reports", "properties", *REFERENCE],
    **{engine: [tool for tool in TOOLS if layer_of(tool) <= layer_of(engine)] for engine in ENGINES},
    "bindings": TOOLS,
}


# The modules of the Python package by layer, from the lowest to the highest. A module may import only its own layer and
# those before it, and no imports may form a circle. "_kubeproof" stands for all modules of that package.
PYTHON_LAYERS = {
    "values": "awaitables errors model objects own_images paging pending relay rollout_status "
              "sightings turn worker",
    "transport": "_kubeproof",
    "tools": "assertions behaviour claim commands debian_packages evidence finding history image_archive image_layer "
             "base_image_files base_images image_cache image_dockerfile image_requirements image_source image_stack "
             "images manifest_files mistakes native_routing node_images report stand_in unmodeled "
             "access blocks consent default_config denials field_paths refusals resources unasserted",
    "core": "core injection program program_faults store watch",
    "api": "api diagnosis fault_fields kube references restarts simulated stuck_pods targets waits",
    "pods": "client_pod connections containers forwarding log_keeper pod_ports pod_traffic simulated_helm "
            "socket_routing traffic verbs",
    "systems": "application deployment servers supervised_kill supervised_storage",
    "faults": "fault_witnesses faults injecting injector remote_faults",
    "runs": "base_workload caller client_loop connector final_reads interruption kill_timing named_faults recorder "
            "recovery recurring run runner",
    "facade": "cluster guest machine_guards obstacles processes",
    "library": "checked_workload collection_workloads experiment lock_workload log_anomalies log_workload nemesis "
               "snapshot_workloads stateful transaction_workload value_workloads workload workloads",
    "entry points": "__init__ again chaostoolkit image_command pytest_findings pytest_plugin pytest_pods "
                    "pytest_conform pytest_keeping pytest_remote pytest_results pytest_run pytest_session "
                    "session_claim wheel "
                    "pytest_default_config pytest_directory pytest_mistakes pytest_pending pytest_redaction",
}

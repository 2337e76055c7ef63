#include "bindings/cli/usage.h"

#include <map>

#include "bindings/cli/components/component_usage.h"

namespace kp::cli {
namespace {

constexpr std::string_view kUp = R"(usage: kubeproof up [flags] [-- COMMAND [arguments...]]
Starts a cluster of local processes and prints how to reach it. Ctrl-C stops the cluster and leaves nothing behind.
With a command, the cluster runs as long as the command does: KUBECONFIG is set, and the exit code is the command's.

  --nodes N, --members N     number of nodes (1) and of store members (1)
  --kubernetes VERSION|DIR   run the control plane of this release of Kubernetes, with simulated nodes: a version such
                             as 1.34.3, which is installed with micromamba, or a directory of binaries
  --real-containers          pods are real processes; with --kubernetes, stock kubelets and kube-proxy run them on
                             containerd, which needs root
  --stock COMPONENT,...      only these are stock: apiserver, controller-manager, scheduler, kubelet, proxy
  --feature-gates NAME=BOOL,...
                             for the stock components
  --apiservers N             number of API servers, behind a load balancer (1)
  --runtime KIND             process for real containers, simulated for scripted ones; by default the best that this
                             host can do. Without namespaces, real containers are traced and have no resource limits
  --rules FILE               how simulated pods behave: timing, failures, resource usage; for an example see kubeproof
                             nodes --help
  --egress                   pods reach everything that this machine reaches, through slirp4netns; without root they
                             always do
  --ingress-ports HTTP,HTTPS
                             ports of 127.0.0.1 at which Ingresses are served (any free ones)
  --ingress=false            no default IngressClass, and no Ingress controller
  --load-balancers           Services of type LoadBalancer get an address of 10.242.0.128/25, which this machine reaches
  --bgp-peer IP[:PORT],...   then: nodes announce such addresses to these routers; this machine is 10.243.0.253
  --bgp-as N, --bgp-peer-as N
                             the AS numbers of the nodes (64512) and of the routers (64513)
  --container-runtime-endpoint unix:///PATH
                             run the pods of a single node with this machine's containerd, in its network
  --ip-family ipv4|dual      dual: nodes, pods and Services have IPv6 as their second family (ipv4)
  --cni bridge|ptp|DIR       connect pods by these CNI plugins, or by the configuration in DIR, without NetworkPolicies;
                             --cni-bin-dir DIR,... has the plugins (/opt/cni/bin,/usr/lib/cni)
  --network-attachments      pods can ask for further interfaces by NetworkAttachmentDefinitions, as with Multus
  --allowed-unsafe-sysctls A,B
                             sysctls that pods may set besides the safe ones: net.core.somaxconn, net.*
  --eviction-hard SIGNAL<LIMIT,...
                             evict pods when this machine has less left, see kubeproof kubelet --help; by default, only
                             simulated nodes do
  --stand-ins                do not pull images that this machine lacks: a small program replaces each of them, answers
                             HTTP at the container's ports and passes its probes
  --hosts-dir FOLDER         registry mirrors and how to reach them, in containerd's format: FOLDER/HOST/hosts.toml
                             (/etc/containerd/certs.d)
  --emulated-version 1.33    play this older release of Kubernetes (1.30 and later): without its successors' kinds,
                             fields and rules
  --csi-driver unix:///PATH  claims can get volumes of this storage driver, which runs on this machine and needs no
                             sidecar containers
  --watch-crds DIR           apply the CustomResourceDefinitions in this folder and those below it, now and whenever
                             their files change
  --static-pods              run the control plane as static pods, on a node of its own
  --scheduler-config FILE    a KubeSchedulerConfiguration: profiles, plugins, extenders
  --audit-policy-file FILE   record the requests that this policy names, in --audit-log-path FILE or by
                             --audit-webhook-config-file FILE
  --monitoring DIR           all components serve metrics; DIR gets what Prometheus needs to scrape them, alert rules, a
                             dashboard and links to the logs of containers (fixtures/monitoring/README.md)
  --data-dir DIR             keep the cluster's data there; the next start with DIR continues the same cluster
  --kubeconfig FILE          add the cluster to this file, next to others, until it stops
  --port PORT                of the API server (any free one)
  --etcd-servers A,B         use this etcd instead of the bundled store
  --etcd BINARY              run this etcd binary as the members of the store
  --control SOCKET           socket at which other programs inject faults (fixtures/control/control.h)
  --store-only               start only the members of the store; --member-flags FLAG,... passes flags to each
  --timeout T                how long the nodes may take to become ready (60s; 3m with --kubernetes)
  --log-level LEVEL          of the components, which log to DIR/<component>.log: debug, info, warning (default) or
                             error
  --logging-format FORMAT    of these logs: text (default) or json

With --store-only, --etcd or --control, each member of the store listens on a port of 127.0.0.1 for etcdctl and other
clients, also while faults are injected.
)";

constexpr std::string_view kBehaviours = R"(usage: kubeproof behaviours [-o json] [--results FILE]
Lists the behaviours of the catalogue with their tests and latest results (from runs/latest, or from FILE), and
the releases of Kubernetes that have confirmed each of them.

kubeproof behaviours --official [-o json]
Lists the tests of Kubernetes' own conformance suite, with the behaviours that cover them, or what covering them needs.

kubeproof behaviours --uncited [-o json]
Lists the statements of the roadmap and of Kubernetes that no behaviour cites, with another test or with what is missing.
)";

constexpr std::string_view kMutants = R"(usage: kubeproof mutants [flags]
Enables the deliberate bugs one at a time and prints which tests detect each. Exits with 1 when one is not detected.

  --name NAME,...            only these mutants
  --id ID,...                only these behaviours and properties
  --likely                   only the tests that the mutant's entry names
  --full                     every behaviour with every mutant
  --crashes                  count a crash or a hang as a detection, which ends the trials of that mutant
  --seeds N                  seeds for each test that runs under faults
  --jobs N                   tests to run in parallel
  -o json                    machine-readable output

kubeproof mutants --generate N [--seed S] [--folder FOLDER] [--suite COMMAND] [-o json]
Draws N random one-line changes of the sources below FOLDER (reference), builds a program with all of them, and prints
the share that behaviours and unit tests detect, with the changes that none detected. Needs a clone of the repository.

  --suite COMMAND            judge this test suite instead: a shell command that passes by exiting with 0.
                             $KUBEPROOF_PROGRAM is the program with the changes, $KUBEPROOF_MUTANT the enabled one
)";

constexpr std::string_view kProperties = R"(usage: kubeproof properties [--id ID,...] [--seed FIRST] [--seeds N]
Checks invariants of the core components (Raft, write-ahead log, store, HTTP/2) on random inputs and schedules.
)";

constexpr std::string_view kBench =
    R"(usage: kubeproof bench [BENCH...] [flags]
Measures the project against its own targets and prints a table; the exit code does not depend on the figures. BENCH is
one of up, sim, deployment, statefulset, jobs, nodes, scale, conform, scheduler, node, proxy, dns, network, run, store,
check, custom, envtest, cel, generators, chaos; default: all of them.

  --rounds N                 measure each N times
  --quick                    a short run: shows that the benchmark works, not how fast the code is
  --peer etcd                also measure this machine's etcd, in turn with the store
  --part PART                only a part: single, cluster or watch of the store benchmark; basic, affinity or
                             preemption of the scheduler's
  -o json                    machine-readable output
)";

constexpr std::string_view kTorture = R"(usage: kubeproof torture store [flags]
Kills, pauses and power-cuts members of a store of real processes under load, and checks that no acknowledged write is
lost.

  --cycles N, --members N    number of faults, and of members
  --writers N, --watchers N  the load
  --seed N                   decides which faults are injected and when
  --verbose                  report every cycle
)";

constexpr std::string_view kChaos = R"(usage: kubeproof chaos run FILE|NAME... [flags]
Carries out experiments: what must hold while a cluster is being broken. An experiment is a file, or one of the library.
Files of Chaos Mesh and Litmus are read as well.

  --backend sim|process      the bundled cluster, in the simulator (default) or as local processes
  --kubeconfig FILE, --context NAME
                             a cluster of yours, which needs --allow-disruptive, or the context in the experiment
  --namespace NAME, -n NAME  the namespace of the experiment, its journal and its history
  --target KIND/NAME         point a library experiment at your Deployment, StatefulSet or DaemonSet
  --kubernetes VERSION|DIR   the control plane of this release of Kubernetes, as local processes
  --stock COMPONENT,...      then: only these are stock: apiserver, controller-manager, scheduler
  --feature-gates NAME=BOOL,...
                             for the stock components
  --etcd BINARY              with --backend process: a stock etcd in place of the bundled store
  --seed N                   decides targets and times that are drawn (default: that of the file)
  --new-seed                 draw a seed, and print it
  --hold                     with --kubeconfig: keep the faults until Enter or the end of the input, at most their `for`
  --seeds N                  up to N runs with consecutive seeds; stops at the first that does not pass
  --run-id NAME              of the run on a cluster of yours; `chaos clean` with it undoes this run alone
  --output DIR               folder for the report (default: runs/TIME)
  --conform AREA             instead of the steady state, check the behaviours of this area of the catalogue
                             (see kubeproof conform --help) while the faults come; refused with --kubeconfig
  --pods [NAMESPACE:]LABELS, --nodes LABELS
                             the targets of a ChaosEngine of Litmus that names none, such as shop:app=web

kubeproof chaos plan FILE|NAME... [flags]
Shows what would be broken, and how it is undone. Changes nothing.

kubeproof chaos init KIND/NAME [-n NAMESPACE] [--kubeconfig FILE] [--output FILE]
Writes a first experiment for a workload, such as deployment/web, to NAME-pod-loss.yaml. The file - is standard output.

kubeproof chaos audit KIND/NAME [-n NAMESPACE] --kubeconfig FILE [--allow-disruptive] [-o json] [flags]
Injects faults into a workload under traffic to its Service, and reports each outage with the setting that explains it.

  --plan                     print the plan, and exit with 0
  --checks NAME,...          default, which is slow-dependency, dns-outage, pod-loss, eviction and rollout. The checks
                             drain and node-loss affect a whole node, and run only if you name them
  --service NAME             the Service (default: the only one that selects the pods)
  --port PORT                the name or number of its port (default: the first)
  --path PATH                the path of the GET requests (/)
  --tcp                      only open connections, for protocols other than plain HTTP
  --rate N                   requests per second (50)
  --request-timeout TIME     a slower request has failed (3s)
  --tolerate TIME            the longest outage that passes (0s)
  --dependency NAME,...      Services, addresses or hosts to slow down (default: the namespace's other Services)
  --latency TIME             the delay of packets to them (500ms)
  --duration TIME            the length of slow-dependency, dns-outage and drain (40s)
  --recover-within TIME      how long the workload may take to recover from each fault (5m)
  --image IMAGE              an image of kubeproof for the traffic pod (default: that of the agents)

kubeproof chaos schedule FILE|NAME --cron SCHEDULE --image IMAGE [flags]
Prints a CronJob that runs the experiment inside a cluster, with the rights that it needs.

  --cron SCHEDULE            such as "0 10 * * mon-fri" (default: that of a Schedule of Chaos Mesh)
  --image IMAGE              one that has the program kubeproof
  --time-zone ZONE           such as Europe/Paris (default: that of the cluster)
  --namespace NAME           one that exists (default: a new one)
  --run-as-user UID|auto     the pod's user (65532); OpenShift needs auto, which leaves the choice to the platform
  --arch NAME                run only on nodes with the image's architecture, such as amd64

kubeproof chaos convert FILE [--pods [NAMESPACE:]LABELS] [--nodes LABELS]
Prints the experiment that a file of Chaos Mesh or Litmus is read as.

kubeproof chaos list|clean|history [--kubeconfig FILE] [--context NAME]
Lists the experiments that have not ended on a cluster of yours, undoes what they did, or shows who has run what there.

kubeproof chaos stop [NAME...] [--kubeconfig FILE] [--context NAME]
Ends experiments early: those on this machine, or those on a cluster of yours.

kubeproof chaos compare OLD [NEW]
Compares the recovery times and failures of two runs, by their folders (NEW: runs/latest).

kubeproof chaos coverage [--json] [FILE|NAME...]
Shows which faults of which components the library covers, or these experiments.

kubeproof chaos library|faults|schema
Prints the experiments of the library, the faults that each back end has, or a JSON schema of the files for editors.

exit code: 0 pass, 1 fail, 2 usage error, 3 problem of the environment, 4 no verdict
)";

constexpr std::string_view kUpgrade = R"(usage: kubeproof upgrade [FILE|NAME] [flags] [-- COMMAND...]
Upgrades the bundled cluster one component at a time, and goes back. Shows what broke, and at which step.
The experiment in FILE, or one of `chaos library`, says what must hold and which programs run meanwhile. COMMAND is a
test that must pass before the upgrade and after each step.

  --from 1.35                the release at the start (default: the one before --to)
  --to 1.37                  the release at the end (default: the newest)
  --kubernetes VERSION|DIR   start with the control plane of this release of Kubernetes; --to then names the version
                             or directory of the next one
  --stock COMPONENT,...      then: only these are stock: apiserver, controller-manager, scheduler
  --feature-gates NAME=BOOL,...
                             for the stock components
  --backend sim|process      the simulator, or local processes, which are the default with programs and commands
  --manifests PATH           objects in a file or a folder: they are created first, and must stay valid
  --nodes N                  nodes of the cluster (default: those of the experiment)
  --apiservers N             API servers (1)
  --drain=false              restart kubelets without draining their nodes
  --drain-timeout TIME       how long the drain of a node may take (2m)
  --pause TIME               between a step and its checks (1s)
  --rollback=false           do not go back
  --during                   run COMMAND during each step as well
  --conform AREA             instead of an experiment, check the behaviours of this area of the catalogue meanwhile
  --plan                     print the steps, and change nothing
  --seed N                   decides the order of events in the simulator (default: that of the file)
  --seeds N                  up to N runs with consecutive seeds; stops at the first that does not pass
  --output DIR               folder for the report (default: runs/TIME)

kubeproof upgrade [FILE|NAME] --kubeconfig FILE [flags] [-- COMMAND...]
Watches a cluster of yours while you upgrade it. It upgrades nothing itself.

  --context NAME             of the kubeconfig
  --to 1.37                  the watch ends when all components have this release (default: any newer one)
  --rollback                 it ends only when they are back at their first release
  --timeout TIME             it ends without a verdict after this (2h)

exit code: 0 pass, 1 fail, 2 usage error, 3 problem of the environment, 4 no verdict
)";

constexpr std::string_view kAgent = R"(usage: kubeproof agent --node NAME [flags]
Carries out the faults that experiments order for this node. It speaks with the API server only, and opens no port.

  --kubeconfig FILE, --context NAME
                             the cluster; in a pod, its service account is the default
  --network PATH             network namespace of the node, if it is not that of the agent. The node then shares its
                             machine, and faults that would hit all of that are refused
  --iptables PROGRAM         make rules with this, such as iptables-legacy (default: only where nf_tables is lacking)
  --journal DIR              remembers what has to be undone (/run/kubeproof-agent)
  --log-level LEVEL          debug, info (default), warning or error

kubeproof agent install --kubeconfig FILE --image IMAGE [flags]
Builds an image of this binary, pushes it, runs an agent on each node, and prints the faults that each node supports.

  --image IMAGE              the name of the image, such as registry.example.com/team/kubeproof:1
  --load COMMAND             do not push; pass an archive to this command, such as "kind load image-archive"
  --archive FILE             do not push; write an archive for you to load. Without a cluster, nothing is installed
  --build=false              use an image that already exists
  --faults NAME,...          grant only the capabilities that these faults need
  --pull-secret NAME         an image pull Secret in the namespace kubeproof-agents
  --docker-config FILE, --ca-file FILE, --hosts-dir DIR
                             access to the registry, as for `kubeproof image push`
  --timeout TIME             how long to wait for the agents (3m)

kubeproof agent status|uninstall --kubeconfig FILE
Prints the state of each node's agent, or removes the agents and their namespace.

kubeproof agent --manifest --image IMAGE [--faults NAME,...]
Prints the objects that run an agent on each node, with the privileges that these faults need (default: all faults).
The image must have the program kubeproof. Without --image, there is no DaemonSet.

kubeproof agent clean [--journal DIR]
Ends all faults of agents on this machine, and undoes what killed ones have left.

kubeproof agent inject --fault JSON
Carries out one fault until its time is over, or standard input closes.
)";

constexpr std::string_view kHunt = R"(usage: kubeproof hunt etcd|store [flags]
Searches for bugs in a store of real members: first it tries to reproduce known bugs, then it runs random workloads
under faults; as root these include power cuts. Exits with 1 when it finds a bug. Each finding gets a folder with its
history, the verdict and the command that reproduces it.

  --binary PATH              the etcd to test (the installed one)
  --seconds N                duration of the random workloads (600)
  --seed N                   decides what is done and when
  --only NAME,...            only these reproducers and workloads; --list prints their names
  --no-recipes               only random workloads; --no-workloads: only the known bugs
  --output DIR               where to put the folders (runs/hunt)

kubeproof hunt operator [flags] -- COMMAND [arguments...]
Searches for bugs in an operator that only show when the API is slow, stale or refuses something, or when the operator
is killed between two writes. {} in the command stands for a kubeconfig, which is also in KUBECONFIG. Objects are
created, changed and deleted in a new cluster, without faults first, and then with a fault at each moment. It is a bug
if the cluster does not end up the same, if it does not come to rest, or if objects of another owner are touched.

  --crds DIR                 definitions of the operator's kinds (config/crd)
  --objects A,B              files or folders: the objects in A are applied, later those in B, which may change them;
                             in the end, all are deleted (config/samples)
  --only NAME,...            only these faults; --list prints all
  --plan FAULT@STEP.WRITE,.. exactly these faults, as a finding names them
  --patience T               how long the operator may take for its first request, and for a step (20s)
  --nodes N                  simulated nodes, on which its pods run (1)
  --log FILE                 what the operator prints (runs/hunt/operator.log)
  --seconds N, --seed N      when to stop (120); the order of the search

Turn off the operator's leader election, or it waits for its lease after each restart.
)";

constexpr std::string_view kImage =
    R"(usage: kubeproof image pull|import|export|push|list|build|remove [arguments] [flags]
Manages the container images of this user's clusters, and copies them to other clusters.

  pull NAME                  from its registry; --docker-config FILE has credentials, --ca-file FILE the CAs to trust
  import FILE|FOLDER...      archives of `docker save`, OCI archives and layouts; --name NAME renames the image
  export NAME FILE           for docker load, ctr -n k8s.io images import, kind load image-archive and others; --name
                             NAME renames the image, FILE may be -
  push NAME REGISTRY/NAME    --docker-config FILE has credentials (default: ~/.docker/config.json), --ca-file as above
  build NAME                 from files: --add FILE[:PATH]..., --from IMAGE, --entrypoint WORD..., --env NAME=VALUE...
  remove NAME...
  --image-store FOLDER       instead of the user's own store
  --hosts-dir FOLDER         pull and push: registry mirrors and how to reach them, in containerd's format:
                             FOLDER/HOST/hosts.toml (/etc/containerd/certs.d)
)";

constexpr std::string_view kScenario = R"(usage: kubeproof scenario NAME... | --list
Reproduces a common problem on a throwaway cluster: causes it, diagnoses it with kubectl, and fixes it.
)";

constexpr std::string_view kCompletion = R"(usage: kubeproof completion bash|zsh|fish
Prints a script with which the shell completes command lines of kubeproof. To use it:

  bash                       source <(kubeproof completion bash)
  zsh                        source <(kubeproof completion zsh), after compinit
  fish                       kubeproof completion fish | source
)";

constexpr std::string_view kEnvtest = R"(usage: kubeproof envtest [flags]
Prints a folder with programs named etcd, kube-apiserver and kubectl, which start in milliseconds. With

  export KUBEBUILDER_ASSETS=$(kubeproof envtest)  # for controller-runtime's envtest

the test suites of operators run as they are. Frameworks for Java take KUBE_API_TEST_DIR=$(kubeproof envtest)/../.. .

  --controllers              also run the controllers, the scheduler and simulated nodes: Deployments get pods, and pods
                             run
  --nodes N                  the number of simulated nodes (1)
  --emulated-version 1.33    play this older release of Kubernetes (1.30 and later)
  --dir FOLDER               make the programs there, for example in /usr/local/kubebuilder/bin, where they are found
                             without a variable

The programs are links: they stay right when kubeproof is updated. kubectl is the one of this machine.
)";

}  // namespace

std::string UsageOf(std::string_view subcommand) {
  static const std::map<std::string_view, std::string_view> kTools = {
      {"up", kUp},
      {"behaviours", kBehaviours},
      {"mutants", kMutants},
      {"properties", kProperties},
      {"bench", kBench},
      {"torture", kTorture},
      {"hunt", kHunt},
      {"chaos", kChaos},
      {"upgrade", kUpgrade},
      {"agent", kAgent},
      {"image", kImage},
      {"scenario", kScenario},
      {"doctor",
       "usage: kubeproof doctor\nShows which features this host has for nodes with real containers, and what is "
       "missing.\n"},
      {"guard",
       "usage: kubeproof guard --remove DIR\nRemoves a temporary folder of kubeproof when standard input closes.\n"},
      {"child",
       "usage: kubeproof child [--folder=DIR ...] PROGRAM [ARGUMENT...]\nRuns a program that exits when its parent "
       "does.\n"},
      {"enclosure",
       "usage: kubeproof enclosure\nOwns the networks and disks of store members under fault injection.\n"},
      {"relay", "usage: kubeproof relay --servers A,B [flags]\nCarries the connections into and out of API servers.\n"},
      {"stock-node",
       "usage: kubeproof stock-node start|enter ...\nOwns the namespaces of a node with a stock kubelet.\n"},
      {"completion", kCompletion},
      {"envtest", kEnvtest},
      {"python-core",
       "usage: kubeproof python-core [--die-with-parent]\nHolds the clusters of a Python program, which it serves at "
       "standard input.\n"},
      {"version", "usage: kubeproof version\n"},
  };
  if (const auto tool = kTools.find(subcommand); tool != kTools.end()) return std::string(tool->second);
  return UsageOfComponent(subcommand);
}

}  // namespace kp::cli

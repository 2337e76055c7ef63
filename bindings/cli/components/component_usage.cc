#include "bindings/cli/components/component_usage.h"

#include <map>

namespace kp::cli {
namespace {

// Flags that components share.
constexpr std::string_view kProcessFlags = R"(  --name NAME                used in logs and leases
  --log-level LEVEL          debug, info (default), warning or error
  --logging-format FORMAT    text (default) or json
  --ready-fd FD              file descriptor that receives {"pid": ..., "port": ...} when the server is ready
  --die-with-parent          exit when the parent process exits
)";

constexpr std::string_view kSecurePort =
    R"(  --secure-port N            serve /metrics, /healthz, /livez and /readyz there, 0 for nowhere. Default, if it is free:
                             10259 for the scheduler, 10257 for the controller manager, 10258 for that of a cloud
  --bind-address IP          of this port (127.0.0.1)
  --tls-cert-file, --tls-private-key-file FILE
                             its certificate (a self-signed one)
  --authentication-kubeconfig FILE
                             the API server that checks tokens, and names the authorities of client certificates
  --client-ca-file FILE      trust these authorities instead
  --authorization-kubeconfig FILE
                             the API server that says who may read a path; without it only system:masters may
  --authorization-always-allow-paths PATH,...
                             everybody may read these (/healthz,/readyz,/livez)
)";

constexpr std::string_view kApiserver = R"(usage: kubeproof apiserver --etcd-servers URL,... [flags]
Serves the Kubernetes API, backed by an etcd v3 store. Flags are those of kube-apiserver; those without a meaning here
are accepted and ignored.

  --etcd-cafile, --etcd-certfile, --etcd-keyfile FILE
  --bind-address IP, --secure-port PORT, --advertise-address IP
  --network-namespace FILE                          also listen at the advertised address in this network namespace
  --tls-cert-file, --tls-private-key-file FILE      without them the server speaks cleartext, or uses
  --cert-dir DIR                                    apiserver.crt and apiserver.key in this folder
  --client-ca-file FILE, --token-auth-file FILE, --anonymous-auth=BOOL
  --basic-auth-file FILE                            lines of password,user,uid[,"groups"]; Kubernetes has removed it
  --enable-bootstrap-token-auth                     accept the tokens by which nodes join (Secrets in kube-system)
  --authorization-mode MODE,...                     Node, RBAC, Webhook, AlwaysAllow, AlwaysDeny
  --authorization-webhook-config-file FILE          the webhook's kubeconfig; or all in --authorization-config
  --oidc-issuer-url URL, --oidc-client-id ID        accept this issuer's tokens; or several in --authentication-config
  --authentication-token-webhook-config-file FILE   a kubeconfig of a server that reviews tokens
  --service-account-issuer URL, --api-audiences NAME,...
  --service-account-key-file, --service-account-signing-key-file FILE
  --service-cluster-ip-range CIDR[,CIDR], --service-node-port-range FROM-TO
                             two ranges are of different families; the first is the primary one
  --max-requests-inflight N
  --encryption-provider-config FILE                 encrypt what is stored: aescbc, aesgcm, secretbox
  --encryption-provider-config-automatic-reload     read this file again when it has changed
  --admission-control-config-file FILE              defaults and exemptions of the Pod Security Standards
  --allow-privileged=false                          refuse privileged containers; they are allowed by default
  --kubelet-preferred-address-types TYPE,...        where kubelets are asked (InternalDNS,InternalIP,ExternalIP)
  --enable-admission-plugins NAME,...               the default ones and NodeRestriction always run; others are named
                                                    in the log as having no effect
  --disable-admission-plugins NAME,...              PodSecurity and ServiceAccount can be disabled
  --audit-policy-file FILE                          which requests are recorded, and how much of them
  --audit-log-path FILE                             where: a file, or - for the standard output
  --audit-log-format FORMAT                         json (default) or legacy
  --audit-log-maxsize MB, --audit-log-maxbackup N, --audit-log-maxage DAYS, --audit-log-compress
                                                    when the file is put aside (100), and which old ones stay (100, 366)
  --audit-webhook-config-file FILE                  also or instead: a kubeconfig of a server that gets the events
  --emulated-version VERSION                        play an older release, 1.30 or later: 1.33 or kube=1.33
)";

constexpr std::string_view kControllerManager = R"(usage: kubeproof controller-manager --kubeconfig FILE [flags]
Runs the controllers. Flags are those of kube-controller-manager; those without a meaning here are accepted and ignored.

  --controllers NAME,...     '*' for all but bootstrapsigner, tokencleaner and local-provisioner; '-NAME' leaves one out
  --leader-elect=BOOL        only one of several instances is active (true)
  --identity NAME            name of this instance in the leader election; only for one that never runs twice: it
                             resumes its leadership immediately after a restart
  --cluster-cidr CIDR[,CIDR] ranges from which nodes get their subnets: a /24 of IPv4, a /64 of IPv6
  --root-ca-file FILE        published to every namespace
  --service-account-private-key-file FILE
                             signs the tokens of Secrets of the type kubernetes.io/service-account-token
  --cluster-signing-cert-file, --cluster-signing-key-file FILE
                             sign certificates with this authority; or one for each signer, such as
                             --cluster-signing-kubelet-client-cert-file
  --cluster-signing-duration T
                             the longest time that certificates are valid (8760h)
  --csi-driver unix:///PATH  do the work of the usual sidecar containers for this storage driver: provision, attach,
                             resize
  --node-monitor-period T, --node-monitor-grace-period T
  --horizontal-pod-autoscaler-sync-period T
                             how often replicas follow their metrics (15s)
  --horizontal-pod-autoscaler-downscale-stabilization T
                             how long a lower number must have been due (5m)
  --horizontal-pod-autoscaler-tolerance FRACTION
                             distance from the target that changes nothing (0.1)
  --horizontal-pod-autoscaler-cpu-initialization-period, --horizontal-pod-autoscaler-initial-readiness-delay T
                             how long the CPU of new pods is left out (5m, 30s)
  --terminated-pod-gc-threshold N  pods that have ended and are kept, of all namespaces (12500)
)";

constexpr std::string_view kCloudControllerManager =
    R"(usage: kubeproof cloud-controller-manager --kubeconfig FILE --cloud-config FILE [flags]
Connects a cluster with a local cloud, which is a file. It may change at any time: the nodes of instances that are gone
are deleted. Flags are those of cloud-controller-manager; those without a meaning here are accepted and ignored.

  region: here
  loadBalancers: 192.0.2.0/28            addresses for Services of type LoadBalancer
  instances:                             for nodes of kubelets with --cloud-provider external
    - {name: node-1, id: i-1, type: small, zone: a, addresses: {InternalIP: 10.0.0.1, ExternalIP: 198.51.100.1}}
    - {name: node-2, zone: b, addresses: {InternalIP: 10.0.0.2}, shutdown: true}

  --controllers NAME,...                 cloud-node, cloud-node-lifecycle, service, route; '*' for all, '-NAME' to
                                         leave one out
  --leader-elect=BOOL                    only one of several instances is active (true)
  --identity NAME                        name of this instance in the leader election
  --node-monitor-period T                how often the instances of nodes that are not Ready are looked for (5s)
  --node-status-update-frequency T       how often addresses of nodes are brought up to date (5m)
  --configure-cloud-routes=BOOL          report whether the pods of a node can be reached (true)
)";

constexpr std::string_view kCsiDriver = R"(usage: kubeproof csi-driver --endpoint unix:///PATH --folder DIR [flags]
Serves a folder of this machine as a storage driver (CSI v1) to test with: each volume is a folder in DIR/volumes.

  --driver-name NAME         (folder.csi.kubeproof.dev)
  --node-id ID               the node's name for the driver (node)
  --kubelet-dir DIR          register with the kubelet whose folder this is, such as /var/lib/kubelet
  --topology KEY=VALUE,...   labels of the node that say where its volumes can be reached
  --max-volumes N            that the node can have

A file DIR/FAIL/METHOD makes it refuse a call, for instance "RESOURCE_EXHAUSTED no room" in DIR/FAIL/CreateVolume, or
"NO_ANSWER". DIR/calls lists the calls.
)";

constexpr std::string_view kDeviceDriver = R"(usage: kubeproof device-driver --kubelet-dir DIR [flags]
Prepares the devices that pods claim (dynamic resource allocation), to test with. They are none that a machine has:
containers get the device /dev/claimed, which is full of zeros, and the environment variable CLAIMED_DEVICE, with the
name of their ResourceClaim. A claim whose name begins with "refused" is never prepared.

  --kubelet-dir DIR          register with the kubelet whose --root-dir this is
  --driver-name NAME         as ResourceSlices name it (devices.kubeproof.dev)
  --cdi-dir DIR              where the node looks for CDI files (the folder cdi in --kubelet-dir)
)";

constexpr std::string_view kScheduler = R"(usage: kubeproof scheduler --kubeconfig FILE [flags]
Assigns pods to nodes. Flags are those of kube-scheduler; those without a meaning here are accepted and ignored.

  --config FILE              a KubeSchedulerConfiguration: profiles, plugins, extenders
                             (reference/scheduler/README.md)
  --scheduler-name NAME      schedule the pods with this schedulerName (default-scheduler)
  --leader-elect=BOOL        only one of several instances is active (true)
  --identity NAME            name of this instance in the leader election; only for one that never runs twice: it
                             resumes its leadership immediately after a restart
  --bind-by-patch            write spec.nodeName instead of creating a Binding
)";

constexpr std::string_view kKubelet = R"(usage: kubeproof kubelet --kubeconfig FILE --hostname-override NODE [flags]
Runs a node. Without --runtime process its containers are simulated: their command line scripts what they do.

  --config FILE              a KubeletConfiguration; flags take precedence, and fields without a flag here are ignored
  --node-ip IP[,IP], --node-labels KEY=VALUE,...
  --capacity RESOURCE=QUANTITY,...
  --register-with-taints KEY=VALUE:EFFECT,...
  --pod-manifest-path DIR    run the static pods in this folder, with or without an API server
  --bootstrap-kubeconfig FILE
                             join with the token in this file where --kubeconfig is missing or has expired: the cluster
                             issues a certificate, and --kubeconfig is written
  --cert-dir DIR             certificates that the cluster has issued (/var/lib/kubelet/pki)
  --rotate-certificates      renew the certificate for the API server before it expires
  --rotate-server-certificates
                             have the certificate of the kubelet's port issued by the cluster; somebody must approve it
  --cloud-provider external  the cloud controller manager sets the addresses of the node, and pods wait until then
  --cluster-dns IP,...       name servers in the resolv.conf of pods; --cluster-domain NAME (cluster.local)
  --resolv-conf FILE         resolver configuration of the node itself (/etc/resolv.conf)
  --seccomp-profile-root DIR folder of the seccomp profiles that pods refer to (/var/lib/kubelet/seccomp)
  --allowed-unsafe-sysctls A,B
                             sysctls that pods may set besides the safe ones: net.core.somaxconn, net.*
  --container-runtime-endpoint unix:///PATH
                             run containers with containerd or another runtime that speaks CRI v1
  --container-log-links DIR  keep links to the logs there for log collectors, as in /var/log/containers
  --stand-ins                replace images that are missing by a program of kubeproof/testpod
  --csi-driver unix:///PATH  use this storage driver; others register in the folder plugins_registry of --root-dir
  --cdi-spec-dirs DIR,...    files that say what containers get of devices (/etc/cdi,/var/run/cdi), besides those in
                             the folder cdi of --root-dir
  --hosts-dir FOLDER         registry mirrors and how to reach them, in containerd's format: FOLDER/HOST/hosts.toml
                             (/etc/containerd/certs.d)
  --image-gc-high-threshold, --image-gc-low-threshold PERCENT
                             when the disk is fuller than the first (85), delete pulled images until it is down to the
                             second (80)
  --minimum-image-ttl-duration T
                             but keep images that were used within this time (2m)
  --eviction-hard SIGNAL<LIMIT,...
                             evict pods when less is left than this, an amount or a percentage (memory.available<100Mi,
                             nodefs.available<10%, imagefs.available<15%, and 5% of the inodes of both); other signals:
                             pid.available. With 0% there is no limit
  --eviction-soft SIGNAL<LIMIT,..., --eviction-soft-grace-period SIGNAL=T,...
                             the same once it has lasted for this time; --eviction-max-pod-grace-period SECONDS (0)
  --eviction-minimum-reclaim SIGNAL=AMOUNT,...
                             then evict until so much more is free
  --eviction-pressure-transition-period T
                             how long the node's condition outlasts its cause (5m)
  --tls-cert-file, --tls-private-key-file, --client-ca-file FILE
                             serve logs to the API server, at --address IP (127.0.0.1) and --port N (10250)
  --read-only-port N         also serve pods and /stats/summary to everybody, without encryption (0: no); --cadvisor-port
                             N for the metrics of containers alone
  --proxy-mode MODE          also run the node's proxy, with --metrics-bind-address IP:PORT; see kubeproof proxy
  --network-kubeconfig FILE  credentials for NetworkPolicies, and for the network of simulated containers: a node may
                             not list all pods
  --cni-conf-dir DIR         connect pods by the first CNI configuration there, and enforce no NetworkPolicies
  --cni-bin-dir DIR,...      where the plugins are (/opt/cni/bin,/usr/lib/cni)
  --network-attachments      give pods the further networks that they ask for, as Multus; needs --network-kubeconfig
)";

constexpr std::string_view kProxy =
    R"(usage: kubeproof proxy --kubeconfig FILE --hostname-override NODE --node-ip IP[,IP] [flags]
Maintains a node's rules for Services: connections to a Service's address go to one of its ready endpoints. It
serves the address families of --node-ip, and removes the rules that another mode has left.

  --proxy-mode MODE          nftables, iptables or userspace (TCP only); auto (default) picks the first that works here;
                             ipvs where the kernel supports it, with nftables for IPv6
  --masquerade-all           endpoints see the node's address instead of the client's
  --cleanup                  remove the rules of all modes, and exit
  --network-namespace FILE   the node's network namespace, if it is not the caller's
  --print                    print the rules in the syntax of the mode, and change nothing
  --ipvs-scheduler NAME      how ipvs balances connections: rr (default), wrr, lc, wlc, sh ...
  --metrics-bind-address IP:PORT
                             serve /metrics there, to everybody (127.0.0.1:10249, if it is free); empty for nowhere
)";

constexpr std::string_view kDns = R"(usage: kubeproof dns --kubeconfig FILE --listen IP:PORT,... [flags]
Resolves the names of a cluster's Services and pods over UDP and TCP, and forwards all other queries.

  --cluster-domain NAME      cluster.local
  --forward IP:PORT,...      upstream resolvers; default: those in --resolv-conf FILE (/etc/resolv.conf)
  --network-namespace PATH   where to listen; queries are forwarded from the caller's network
  --metrics-bind-address IP:PORT
                             serve /metrics there, to everybody; CoreDNS uses the port 9153
)";

constexpr std::string_view kFederation =
    R"(usage: kubeproof federation --kubeconfig FILE --member NAME[=FILE],... [flags]
Places the template of each Placement in the cluster of --kubeconfig on the members that it lists, and writes what these
report into its status (reference/addons/federation/README.md).

  --member NAME[=FILE],...   clusters by the names that Placements use: contexts of --kubeconfig, or other kubeconfigs
  --context NAME             of the cluster with the Placements (the current one)
  --sync-period T            how often objects are applied again, and their status is read (10s)
)";

constexpr std::string_view kStateMetrics = R"(usage: kubeproof state-metrics --kubeconfig FILE [flags]
Serves the state of any cluster's nodes, pods and Deployments at /metrics, under the names of kube-state-metrics.

  --host IP, --port N        where everybody can read it (127.0.0.1, 8080)
)";

constexpr std::string_view kIngress = R"(usage: kubeproof ingress --kubeconfig FILE [flags]
Serves the Ingresses whose class has the controller kubeproof.dev/ingress, and writes its address into their status.
kubeproof up starts it for the first Ingress, or when the kinds of the Gateway API are installed.

  --proxy KIND               bundled (default); haproxy or nginx, which serve the controller kubeproof.dev/KIND
  --bind-address IP          where to listen (127.0.0.1)
  --http-port PORT           80
  --https-port PORT          443
  --advertise-address IP     the address in the status; default: --bind-address
  --network-namespace PATH   from where endpoints are reached; default: the caller's network
  --network-address IP       also listen at the ports 80 and 443 of this address in that network
  --gateway-addresses RANGE  also serve the Gateways of the controller kubeproof.dev/gateway, each at an address of this
                             range, such as 127.80.0.0/24
  --gateway-interface NAME   add these addresses to this interface of --network-namespace; default: the caller's network
                             has them
  --simulated-pods           connect to no endpoint, because the addresses of the pods do not exist
)";

constexpr std::string_view kLoadBalancer =
    R"(usage: kubeproof load-balancer --kubeconfig FILE --addresses CIDR --network-namespace PATH [flags]
Serves the addresses that kubeproof cloud-controller-manager gives to Services. It routes them to nodes, or connects
their clients with pods by the algorithm that a Service names. kubeproof up --load-balancers starts it.

  --addresses CIDR           the range that it serves
  --network-namespace PATH   where packets for this range arrive, and from where nodes and pods are reached; forwarding
                             is switched on there, and routes are added
)";

constexpr std::string_view kBgpSpeaker =
    R"(usage: kubeproof bgp-speaker --kubeconfig FILE --hostname-override NODE --bgp-peer IP [flags]
Announces the load balancer addresses and external IPs of those Services for which a node can take traffic.

  --bgp-peer IP[:PORT],...   the routers (port 179)
  --bgp-as N                 the node's AS number (64512)
  --bgp-peer-as N            that of the routers (64513)
  --network-namespace PATH   the node's network; default: the caller's
)";

constexpr std::string_view kNodes = R"(usage: kubeproof nodes --kubeconfig FILE [flags]
Simulates nodes and their pods for any cluster, to test schedulers, autoscalers and operators at scale. It also
simulates existing nodes that have KWOK's annotation kwok.x-k8s.io/node: fake. For their pods, only warning events are
recorded.

  --count N                  number of nodes to create (0), named node-1, node-2, ...; --prefix PREFIX for other names
  --rules FILE               how their pods behave, see below
  --cluster-dns IP,...       name servers in the resolv.conf of pods; --cluster-domain NAME
  --tls-cert-file, --tls-private-key-file, --client-ca-file FILE
                             for `kubectl logs` and `exec`, on ports of --address (127.0.0.1)
)";

constexpr std::string_view kRules = R"(
Rules are a YAML list. The first rule that matches a pod applies. Every key is optional:

  - pods: {app: web}         # labels to match
    namespace: shop
    chance: 10%              # share of the matching pods; the others go on to the next rule
    start: 2s                # until a container runs; 1s-3s draws a time for each container, here and below
    ready: 5s                # from then on until its probes succeed
    end: 10m                 # from its start until it exits
    exitCode: 1              # exit code, instead of 0
    cpu: 250m                # resource usage
    memory: 128Mi
    load: {0s: 1, 5m: 3}     # CPUs that all these pods use together, each an equal part: one at first, later three
    metrics: {jobs: 30, requests_total: 0+5}
                             # what it serves for Prometheus; the second one grows by 5 each second
)";

}  // namespace

std::string UsageOfComponent(std::string_view subcommand) {
  static const std::map<std::string_view, std::string_view> kComponents = {
      {"apiserver", kApiserver},
      {"controller-manager", kControllerManager},
      {"cloud-controller-manager", kCloudControllerManager},
      {"scheduler", kScheduler},
      {"kubelet", kKubelet},
      {"proxy", kProxy},
      {"dns", kDns},
      {"state-metrics", kStateMetrics},
      {"federation", kFederation},
      {"ingress", kIngress},
      {"load-balancer", kLoadBalancer},
      {"bgp-speaker", kBgpSpeaker},
      {"nodes", kNodes},
      {"csi-driver", kCsiDriver},
      {"device-driver", kDeviceDriver},
  };
  const auto component = kComponents.find(subcommand);
  if (component == kComponents.end()) return "";
  const bool has_port = subcommand == "scheduler" || subcommand.ends_with("controller-manager");
  return std::string(component->second) + std::string(has_port ? kSecurePort : "") + std::string(kProcessFlags) +
         std::string(subcommand == "nodes" ? kRules : "");
}

}  // namespace kp::cli

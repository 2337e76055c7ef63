#include "bindings/cli/envtest/apiserver_other_flags.h"

namespace kp::cli {
namespace {

constexpr const char* kApiserverSettings[] = {
    "admission-control",
    "allow-metric-labels",
    "allow-metric-labels-manifest",
    "apiserver-count",
    "authorization-always-allow-paths",
    "coordinated-leadership-lease-duration",
    "coordinated-leadership-renew-deadline",
    "coordinated-leadership-retry-period",
    "cors-allowed-origins",
    "debug-socket-path",
    "default-watch-cache-size",
    "delete-collection-workers",
    "disabled-metrics",
    "endpoint-reconciler-type",
    "etcd-compaction-interval",
    "etcd-count-metric-poll-period",
    "etcd-db-metric-poll-interval",
    "etcd-healthcheck-timeout",
    "etcd-readycheck-timeout",
    "event-ttl",
    "external-hostname",
    "goaway-chance",
    "http2-max-streams-per-connection",
    "kubelet-timeout",
    "kubernetes-service-node-port",
    "lease-reuse-duration-seconds",
    "livez-grace-period",
    "log-flush-frequency",
    "log-json-info-buffer-size",
    "log-text-info-buffer-size",
    "max-connection-bytes-per-sec",
    "max-mutating-requests-inflight",
    "min-compatibility-version",
    "min-request-timeout",
    "peer-advertise-ip",
    "peer-advertise-port",
    "peer-ca-file",
    "request-timeout",
    "service-account-max-token-expiration",
    "show-hidden-metrics-for-version",
    "shutdown-delay-duration",
    "shutdown-watch-termination-grace-period",
    "storage-backend",
    "storage-initialization-timeout",
    "storage-media-type",
    "strict-transport-security-directives",
    "tls-cipher-suites",
    "tls-curve-preferences",
    "tls-min-version",
    "tracing-config-file",
    "v",
    "vmodule",
    "watch-cache-sizes",
};

constexpr const char* kApiserverSwitches[] = {
    "aggregator-reject-forwarding-redirect",
    "authentication-skip-lookup",
    "authentication-tolerate-lookup-failure",
    "contention-profiling",
    "disable-http2-serving",
    "emulation-forward-compatible",
    "enable-aggregator-routing",
    "enable-garbage-collector",
    "enable-logs-handler",
    "enable-priority-and-fairness",
    "log-json-split-stream",
    "log-text-split-stream",
    "permit-address-sharing",
    "permit-port-sharing",
    "profiling",
    "runtime-config-emulation-forward-compatible",
    "service-account-extend-token-expiration",
    "service-account-lookup",
    "shutdown-send-retry-after",
    "watch-cache",
};

constexpr const char* kApiserverNotSupported[] = {
    "authentication-kubeconfig",
    "authorization-kubeconfig",
    "authorization-policy-file",
    "egress-selector-config-file",
    "etcd-prefix",
    "etcd-servers-overrides",
    "kubeconfig",
    "oidc-signing-algs",
    "service-account-signing-endpoint",
    "tls-sni-cert-key",
};

}  // namespace

void AddOtherApiserverFlags(Flags& flags) {
  for (const char* name : kApiserverSettings) flags.Ignored(name);
  for (const char* name : kApiserverSwitches) flags.IgnoredSwitch(name);
  for (const char* name : kApiserverNotSupported) flags.Refused(name);
}

}  // namespace kp::cli

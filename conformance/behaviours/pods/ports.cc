// Ports of a node that lead to one of its pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

// Nobody else's: tests share their nodes.
int64_t AnyPort(Context& t) { return t.random().Between(10000, 29999); }

// A pod that answers with its name; `port` says more about its port.
void Serve(Context& t, std::string_view name, const Value& port) {
  const Value ports = Arr({port.With("containerPort", 80)});
  t.MustCreate(kPods, PodOf(name, {Container("c", {"http"}).With("ports", ports)}));
  AwaitReadyPod(t, name);
}

// Asks for the page at `port` of the node that pod `server` is on.
Value Asker(Context& t, std::string_view name, std::string_view server, int64_t port) {
  const std::string node = t.MustGet(kPods, std::string(server))["status"]["hostIP"].str();
  const std::string host = node.find(':') == std::string::npos ? node : "[" + node + "]";
  return PodOf(name, {Container("c", {"tell", "get", host + ":" + std::to_string(port)})});
}

}  // namespace

BEHAVIOUR("pods/host-port/leads-to-the-pod") {
  t.KeepContainersAlive();
  const int64_t port = AnyPort(t);
  Serve(t, "server", Obj({{"hostPort", port}}));
  // The node may hear of the pod a moment later than we.
  t.MustCreate(kPods, WithPolicy(Asker(t, "client", "server", port), "OnFailure"));
  t.Cite("10b3b3b00f 5ad0d68131");
  const Value client = AwaitPhase(t, "client", "Succeeded");
  t.ExpectEq(StatusOf(client, "c")["state"]["terminated"]["message"], "200\nserver\n", "the response at the host port");
}

BEHAVIOUR("pods/host-port/is-at-one-address-when-asked") {
  t.KeepContainersAlive();
  const int64_t port = AnyPort(t);
  Serve(t, "server", Obj({{"hostPort", port}, {"hostIP", "192.0.2.1"}}));
  t.MustCreate(kPods, WithPolicy(Asker(t, "client", "server", port), "Never"));
  AwaitPhase(t, "client", "Failed");
}

}  // namespace kp::conformance

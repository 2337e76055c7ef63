#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("pods/probes/reach-ports-by-number-and-by-name") {
  t.KeepContainersAlive();
  const Value ports =
      Arr({Obj({{"name", "web"}, {"containerPort", 8080}}), Obj({{"name", "idle"}, {"containerPort", 8081}})});
  const auto create = [&](std::string_view name, std::string_view kind, const Value& port) {
    const Value probe = Obj({{kind, Obj({{"port", port}})}, {"periodSeconds", 1}});
    const Value server = Container("c", {"http", "--port=8080"}).With("ports", ports);
    t.MustCreate(kPods, PodOf(name, {server.With("readinessProbe", probe)}));
  };
  create("http-number", "httpGet", 8080);
  create("http-name", "httpGet", "web");
  create("tcp-number", "tcpSocket", 8080);
  create("tcp-name", "tcpSocket", "web");
  create("idle", "tcpSocket", "idle");
  t.Cite(
      "0007dffe59 08e9634b3e 0f3c0b65f7 198d1ee8a5 39acf060ac 5f20467017 6324a5f08e 7b72b6b2d7 7fcede3286 b38031c83a "
      "d690d9c5da ed5f655589");
  for (const char* name : {"http-number", "http-name", "tcp-number", "tcp-name"}) AwaitReadyPod(t, name);
  t.Cite("0007dffe59 198d1ee8a5 39acf060ac 5f20467017 d690d9c5da d708e43ed9 ed5f655589");
  t.Expect(!IsReady(t.MustGet(kPods, "idle")), "a pod is not ready if nothing listens on the port of its probe");
}

}  // namespace kp::conformance

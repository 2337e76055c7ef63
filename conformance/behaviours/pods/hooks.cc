// Lifecycle hooks that others notice.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/proxied.h"

namespace kp::conformance {

using client::kPods;

namespace {

// By which a hook tells the server that it ran: /NAME is answered with 202 from then on.
std::string OrderOf(const std::string& name) { return "/set/" + name + "/202"; }

Value ByCommand(const std::string& address, const std::string& name) {
  const std::string host = address.find(':') == std::string::npos ? address : "[" + address + "]";
  return Obj({{"exec", Obj({{"command", Arr({"/testpod", "get", host + ":80" + OrderOf(name)})}})}});
}

Value ByRequest(const std::string& address, const std::string& name) {
  return Obj({{"httpGet", Obj({{"host", address}, {"port", 80}, {"path", OrderOf(name)}})}});
}

bool Ran(Context& t, const std::string& name) { return Visit(t, kPods, "server", "/" + name).status == 202; }

}  // namespace

BEHAVIOUR("pods/hooks/run-after-the-start-and-before-the-end") {
  NeedPodNetwork(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, PodOf("server", {Container("c", {"http", "--port=80"})}));
  const std::string address = AwaitReadyPod(t, "server")["status"]["podIP"].str();
  AwaitPage(t, kPods, "server", "/");
  const std::pair<std::string, Value (*)(const std::string&, const std::string&)> ways[] = {{"command", ByCommand},
                                                                                            {"request", ByRequest}};
  for (const auto& [name, hook] : ways) {
    const Value hooks =
        Obj({{"postStart", hook(address, name + "-start")}, {"preStop", hook(address, name + "-stop")}});
    t.MustCreate(kPods, PodOf(name, {Container("c").With("lifecycle", hooks)}));
  }
  t.Cite("5ec82497fa 77a4adaca3 7b72b6b2d7 c45a9acd06");
  for (const auto& [name, hook] : ways) {
    t.Cite("44f8421ab8 5ec82497fa 6385972439 77a4adaca3 7b72b6b2d7 95cfecb3e4 c45a9acd06 ccc78fae6f");
    AwaitReadyPod(t, name);
    t.Expect(Ran(t, name + "-start"), "the postStart hook has run: " + name);
    t.Cite("5ec82497fa 6385972439 77a4adaca3 7b72b6b2d7 c45a9acd06 ccc78fae6f");
    t.Expect(!Ran(t, name + "-stop"), "the preStop hook has not run yet: " + name);
    t.Step("delete the pod");
    t.Cite("5ec82497fa 6385972439 77a4adaca3 7b72b6b2d7 c45a9acd06 ccc78fae6f d7aa262482 dc0c0ac834");
    t.MustDelete(kPods, name);
    t.EventuallyGone(kPods, name, 60s);
    t.Expect(Ran(t, name + "-stop"), "the preStop hook has run: " + name);
    t.Cite("5ec82497fa 77a4adaca3 7b72b6b2d7 c45a9acd06");
  }
}

}  // namespace kp::conformance

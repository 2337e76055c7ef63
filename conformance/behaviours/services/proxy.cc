// The proxy subresources of pods and Services.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/proxied.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kPods;
using client::kReplicaSets;
using client::kReplicationControllers;
using client::kServices;

namespace {

Value Web() { return Obj({{"app", "web"}}); }

// Of the test image alone: a busybox has no pages that answer for a request.
Value Server(std::string_view name, int port) {
  const std::string flag = "--port=" + std::to_string(port);
  return Container(name, {"http", flag}).With("ports", Arr({Obj({{"name", name}, {"containerPort", port}})}));
}

// A pod "p" that serves two ports, and a Service "s" before them.
void StartServers(Context& t) {
  NeedPodNetwork(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithLabels(PodOf("p", {Server("first", 80), Server("second", 8080)}), Web()));
  const Value ports = Arr({Obj({{"name", "one"}, {"port", 80}, {"targetPort", 80}}),
                           Obj({{"name", "two"}, {"port", 81}, {"targetPort", "second"}})});
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "ports"}, ports));
  AwaitReadyPod(t, "p");
  AwaitPage(t, kPods, "p", "/");
  AwaitPage(t, kServices, "s:one", "/");
}

// Each of its pods answers with its own name.
void ExpectEachAnswers(Context& t, const client::Resource& resource, const Value& workload) {
  NeedPodNetwork(t);
  t.KeepContainersAlive();
  t.MustCreate(resource, workload);
  std::vector<Value> pods;
  t.Eventually("its 2 pods are ready", [&] {
    pods = ActivePods(t, "app=web");
    return pods.size() == 2 && IsReady(pods[0]) && IsReady(pods[1]);
  });
  for (const Value& pod : pods) {
    t.ExpectEq(AwaitPage(t, kPods, NameOf(pod), "/").text, NameOf(pod) + "\n", "what the pod answers");
  }
}

}  // namespace

BEHAVIOUR("services/proxy/reaches-each-port") {
  StartServers(t);
  t.Step("the server of the second port answers /mark with 202 from now on");
  t.ExpectEq(Visit(t, kPods, "p:8080", "/set/mark/202").status, 200, "the answer to the order");
  t.Cite("6af7e810d2 a91640fb58 e8a3636bbf ec88b9dde2");
  for (const char* name : {"p", "p:80", "http:p:80"}) {
    t.ExpectEq(Visit(t, kPods, name, "/mark").status, 200, std::string("the first port, as ") + name);
  }
  for (const char* name : {"p:8080", "http:p:8080"}) {
    t.ExpectEq(Visit(t, kPods, name, "/mark").status, 202, std::string("the second port, as ") + name);
  }
  t.Cite("12b936afb4 68f04a39b0 6af7e810d2 888c05d23f a91640fb58 b52dbdf264 e8a3636bbf ec88b9dde2 ed8735b387");
  for (const char* name : {"s:one", "http:s:one", "s:80"}) {
    t.ExpectEq(Visit(t, kServices, name, "/mark").status, 200, std::string("the Service's first port, as ") + name);
  }
  for (const char* name : {"s:two", "http:s:two", "s:81"}) {
    t.ExpectEq(Visit(t, kServices, name, "/mark").status, 202, std::string("the Service's second port, as ") + name);
  }
  t.EndCitation();
  t.ExpectEq(Visit(t, kPods, "p", "/").text, "p\n", "what the pod answers");
  t.ExpectEq(Visit(t, kPods, "nobody", "/").status, 404, "the answer for a pod that does not exist");
}

BEHAVIOUR("services/proxy/passes-each-method-on") {
  StartServers(t);
  const std::pair<const client::Resource*, std::string> ways[] = {{&kPods, "p"}, {&kServices, "s:one"}};
  for (const auto& [resource, name] : ways) {
    for (const std::string method : {"DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT"}) {
      const std::string what = method + " of " + std::string(resource->plural);
      t.Cite("888c05d23f");
      const Exchange page = Visit(t, *resource, name, "/request?a=" + method, method);
      t.ExpectEq(page.status, 200, what);
      const std::string head = method == "HEAD" ? "" : method + " /request?a=" + method + " ";
      t.Expect(page.text.starts_with(head), what + " arrives as it was sent, not as " + page.text);
      t.EndCitation();
      t.Step("the same without a path");
      const Exchange root = Visit(t, *resource, name, "?a=" + method, method);
      const bool leads_on = method == "GET" || method == "HEAD";
      t.ExpectEq(root.status, leads_on ? 301 : 200, what + " without a path");
      const std::string location = ProxyPath(t, *resource, name) + "/?a=" + method;
      if (leads_on) t.ExpectEq(std::string(root.headers.Get("location")), location, "where it leads");
    }
  }
}

BEHAVIOUR("services/proxy/links-lead-through-it") {
  StartServers(t);
  const Exchange page = Visit(t, kPods, "p", "/links");
  if (page.text == "p\n") t.NotApplicable(TestImage() + " is of an earlier release: it has no page with links");
  t.ExpectEq(page.text, "<a href=\"" + ProxyPath(t, kPods, "p") + "/rewriteme\">test</a>", "a link on a page");
  const Exchange redirect = Visit(t, kServices, "s:one", "/redirect?loc=/healthz");
  t.ExpectEq(redirect.status, 302, "a redirect");
  t.ExpectEq(std::string(redirect.headers.Get("location")), ProxyPath(t, kServices, "s:one") + "/healthz",
             "where it leads");
}

BEHAVIOUR("apps/replicaset/each-replica-serves") {
  const Value set = ReplicaSet("web", 2, Web()).With({"spec", "template"}, PodTemplate(Web(), {"http"}));
  ExpectEachAnswers(t, kReplicaSets, set);
}

BEHAVIOUR("apps/replicationcontroller/each-replica-serves") {
  const Value spec = Obj({{"replicas", 2}, {"selector", Web()}, {"template", PodTemplate(Web(), {"http"})}});
  ExpectEachAnswers(t, kReplicationControllers, Named("web").With("spec", spec));
}

// The kubelet is the one server of a node that speaks HTTPS everywhere, and a pod on the node's network has its
// address.
BEHAVIOUR("services/proxy/speaks-https-where-asked") {
  NeedPodNetwork(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithLabels(Pod("p"), Web()).With({"spec", "hostNetwork"}, true));
  const std::string node = AwaitReadyPod(t, "p")["spec"]["nodeName"].str();
  const int64_t kubelet =
      t.MustGet(client::kNodes, node)["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"].AsInt();
  const std::string pod = "p:" + std::to_string(kubelet);
  const Value ports = Arr({Obj({{"name", "secure"}, {"port", 443}, {"targetPort", kubelet}})});
  t.MustCreate(kServices, Service("s", Web()).With({"spec", "ports"}, ports));
  // Whether it lets strangers in is its own affair.
  const auto is_answered = [&](const client::Resource& resource, const std::string& name) {
    const int status = Visit(t, resource, name, "/healthz").status;
    return status == 200 || status == 401 || status == 403;
  };
  t.Cite("10364b0848 3a71af448c");
  t.Eventually("the pod answers over HTTPS", [&] { return is_answered(kPods, "https:" + pod); });
  t.Cite("32abc0f67c 6af7e810d2 888c05d23f 9f4b658d4e");
  for (const char* name : {"https:s:secure", "https:s:443"}) {
    t.Eventually(std::string("the Service answers over HTTPS as ") + name,
                 [&] { return is_answered(kServices, name); });
  }
  t.EndCitation();
  // The proxy's error cannot be told from that of a fault.
  t.Once([&] { t.Expect(!is_answered(kPods, "http:" + pod), "its port does not answer in cleartext"); });
}

}  // namespace kp::conformance

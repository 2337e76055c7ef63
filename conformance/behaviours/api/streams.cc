// What libraries other than client-go, and browsers, do over WebSockets.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/forgotten_past.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/socket.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::PatchType;

namespace {

Value OfData(std::string_view value) { return Obj({{"data", Obj({{"k", value}})}}); }

std::string WatchFrom(Context& t, const std::string& version) {
  return PathTo(t, kConfigMaps) + "?watch=true&fieldSelector=metadata.name%3Da&resourceVersion=" + version;
}

std::string ListVersion(Context& t) { return VersionOf(t.Must(t.List(kConfigMaps), "list")); }

// "ADDED 1, MODIFIED 2": types and data.
std::string TextOf(Context& t, const std::vector<std::string>& events) {
  std::string text;
  for (const std::string& line : events) {
    const Result<Value> event = api::ParseJson(line);
    if (!event.ok()) t.Fail("an event is not JSON: " + line);
    text += (text.empty() ? "" : ", ") + (*event)["type"].str() + " " + event->At({"object", "data", "k"}).str();
  }
  return text;
}

// A pod with one container that answers on the port 80 with what it is sent.
void StartEcho(Context& t) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, PodOf("p", {Container("c", {"tcp"})}));
  AwaitReadyPod(t, "p");
}

std::string PodPath(Context& t, const std::string& rest) { return PathTo(t, kPods, "p") + "/" + rest; }
std::string ExecPath(Context& t) { return PodPath(t, OnlyContainer().empty() ? "exec?" : "exec?container=c&"); }

// One that must be accepted.
std::unique_ptr<client::Socket> Open(Context& t, const std::string& target, const std::string& protocols = "",
                                     client::KubeClient* client = nullptr) {
  client::KubeClient& asking = client != nullptr ? *client : t.cluster().client();
  auto socket = std::make_unique<client::Socket>(t.cluster().env(), asking, target, protocols);
  t.Eventually("the server answers", [&] { return socket->answer().has_value(); });
  if (!socket->answer()->ok()) t.CheckRefusal(*socket->answer());
  if (!socket->answer()->ok()) t.Fail(target + " is refused: " + socket->answer()->ToString());
  return socket;
}

const std::vector<std::string>& Await(Context& t, const client::Socket& socket, size_t count) {
  t.Eventually(std::to_string(count) + " messages come", [&] { return socket.messages().size() >= count; });
  return socket.messages();
}

void AwaitEnd(Context& t, const client::Socket& socket) {
  t.Eventually("the server ends the conversation", [&] { return socket.ended(); });
}

// Attaches to a container that runs `cat`, has two texts echoed, and disconnects.
void TalkTo(Context& t, const std::string& container) {
  const auto cat = Open(t, PodPath(t, "attach?stdin=true&stdout=true&container=" + container), "v4.channel.k8s.io");
  for (const std::string text : {"one\n", "two\n"}) {
    // The runtime may connect the output after the input, so the first echo can be lost.
    t.Eventually(container + " echoes its input", [&] {
      if (cat->Received(1).ends_with(text)) return true;
      cat->Send(0, text);
      t.Sleep(500ms);
      return cat->Received(1).ends_with(text);
    });
  }
}

// The containers `once` and `kept` of the pod p, which run `cat`.
Value Readers() {
  const auto reader = [](std::string_view name) { return Container(name, {"cat"}).With("stdin", true); };
  return Arr({reader("once").With("stdinOnce", true), reader("kept")});
}

Value StatusIn(Context& t, std::string_view list, std::string_view container) {
  const Value pod = t.MustGet(kPods, "p");
  for (const Value& status : pod["status"][list].items()) {
    if (status["name"].AsString() == container) return status;
  }
  return {};
}

// Each reader gets a client. Only `once` then reads the end of its input.
void ExpectInputEndsOnce(Context& t, std::string_view list) {
  const auto is_first_run = [&](std::string_view name) {
    const Value status = StatusIn(t, list, name);
    return status["state"].Has("running") && status["restartCount"].AsInt() == 0;
  };
  const auto both_run = [&] { return is_first_run("once") && is_first_run("kept"); };
  t.Eventually("both containers run", both_run, 120s);
  t.Always("both wait for input", both_run, 2s);
  TalkTo(t, "kept");
  TalkTo(t, "once");
  t.Eventually("the container with stdinOnce reads the end of its input", [&] {
    const Value status = StatusIn(t, list, "once");
    return status[status["state"].Has("terminated") ? "state" : "lastState"]["terminated"]["exitCode"] == Value(0);
  });
  TalkTo(t, "kept");
  t.Always(
      "the other container still waits for input", [&] { return is_first_run("kept"); }, 3s);
}

}  // namespace

BEHAVIOUR("api/streams/watch-by-websocket-tells-the-same") {
  t.Cite("1ceb4837dc");
  t.Once([&] {
    const std::string start = ListVersion(t);
    const auto socket = Open(t, WatchFrom(t, start));
    t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "1"}})));
    t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("2"));
    t.MustDelete(kConfigMaps, "a");
    const std::vector<std::string> messages = Await(t, *socket, 3);
    t.ExpectEq(TextOf(t, messages), "ADDED 1, MODIFIED 2, DELETED 2", "one event a message");
    t.Step("watch the same over HTTP");
    const Exchange plain = MustSend(t, "GET", WatchFrom(t, start) + "&timeoutSeconds=3", 200);
    std::vector<std::string> lines;
    for (std::string_view line : Split(plain.text, '\n')) {
      if (!line.empty()) lines.emplace_back(line);
    }
    t.ExpectEq(lines.size(), messages.size(), "the events over HTTP");
    for (size_t i = 0; i < lines.size(); ++i) {
      t.ExpectEq(*api::ParseJson(messages[i]), *api::ParseJson(lines[i]), "an event");
    }
  });
}

BEHAVIOUR("api/streams/watch-by-websocket-goes-on-from-a-version") {
  t.Once([&] {
    t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "1"}})));
    const Value second = t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("2"));
    t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("3"));
    const auto socket = Open(t, WatchFrom(t, VersionOf(second)) + "&timeoutSeconds=2");
    t.ExpectEq(TextOf(t, Await(t, *socket, 1)), "MODIFIED 3", "the first event");
    t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("4"));
    t.ExpectEq(TextOf(t, Await(t, *socket, 2)), "MODIFIED 3, MODIFIED 4", "the events");
    AwaitEnd(t, *socket);
  });
}

BEHAVIOUR("api/streams/watch-by-websocket-tells-of-a-forgotten-version") {
  const Value old = t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "1"}})));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("2"));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("3"));
  ForgetThePast(t);
  const auto socket = Open(t, WatchFrom(t, VersionOf(old)));
  const Result<Value> event = api::ParseJson(Await(t, *socket, 1).front());
  t.Expect(event.ok() && (*event)["type"] == Value("ERROR"), "the event is ERROR");
  t.ExpectEq(event->At({"object", "code"}), 410, "its code");
  AwaitEnd(t, *socket);
}

BEHAVIOUR("api/streams/a-token-may-come-as-a-protocol") {
  t.Once([&] {
    t.MustCreate(client::kServiceAccounts, Obj({{"metadata", Obj({{"name", "browser"}})}}));
    Grant(t, "system:serviceaccount:" + t.ns() + ":browser", "watcher",
          Arr({Rule({"get", "watch"}, {""}, {"configmaps"})}));
    const std::string token = RequestToken(t, "browser").At({"status", "token"}).str();
    auto nobody = t.cluster().ClientAs({.anonymous = true});
    if (!nobody.ok()) t.NotApplicable(nobody.status().message());
    const std::string path = WatchFrom(t, ListVersion(t));
    const std::string protocols = "base64url.bearer.authorization.k8s.io." + Base64UrlEncode(token) + ", mine";
    t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "1"}})));
    t.As({.bearer_token = token},
         [&] { t.Eventually("the role takes effect", [&] { return t.Get(kConfigMaps, "a").ok(); }); });
    const auto socket = Open(t, path, protocols, nobody->get());
    t.ExpectEq(socket->protocol(), "mine", "the protocol that is answered");
    t.ExpectEq(TextOf(t, Await(t, *socket, 1)), "ADDED 1", "the events");
  });
}

BEHAVIOUR("api/streams/exec-speaks-each-protocol") {
  StartEcho(t);
  t.Once([&] {
    const std::string run = ExecPath(t) + "stdout=true&stderr=true&command=";
    for (const char* protocol : {"v5.channel.k8s.io", "v4.channel.k8s.io", "v4.base64.channel.k8s.io", "channel.k8s.io",
                                 "base64.channel.k8s.io", ""}) {
      const std::string named = protocol;
      const bool whole = named.starts_with("v");  // the Status that ends it, else only the message of a failure
      const auto good = Open(t, run + "echo&command=hi", named);
      AwaitEnd(t, *good);
      t.ExpectEq(good->protocol(), named, "the protocol that is answered");
      t.ExpectEq(good->Received(1), "hi\n", "the output by " + named);
      t.ExpectEq(good->Received(3).find("\"Success\"") != std::string::npos, whole, "a Status by " + named);
      t.Expect(whole || good->Received(3).empty(), "success is silent by " + named);
      const auto bad = Open(t, run + "sh&command=-c&command=exit%203", named);
      AwaitEnd(t, *bad);
      const std::string end = bad->Received(3);
      t.Expect(end.find(whole ? "\"ExitCode\"" : "exit") != std::string::npos, "the failure is reported: " + end);
    }
  });
}

BEHAVIOUR("api/streams/reading-is-no-permission-to-exec") {
  StartEcho(t);
  const std::string user = NewUser(t);
  Grant(t, user, "reader", Arr({Rule({"get"}, {""}, {"pods", "pods/exec", "pods/attach", "pods/portforward"})}));
  AwaitMayGet(t, user, {kPods, t.ns(), "p", ""}, true, "the user may get the pod");
  const auto reader = t.cluster().ClientAs({.user = user});
  if (!reader.ok()) t.NotApplicable(reader.status().message());
  t.Once([&] {
    for (const char* rest :
         {"exec?container=c&stdout=true&command=true", "attach?container=c&stdout=true", "portforward?ports=80"}) {
      const client::Socket socket(t.cluster().env(), **reader, PodPath(t, rest), "v4.channel.k8s.io");
      t.Eventually("the server answers", [&] { return socket.answer().has_value(); });
      t.ExpectEq(socket.answer()->code(), 403, std::string("the answer to ") + rest);
    }
  });
}

BEHAVIOUR("api/streams/exec-takes-input-by-channel") {
  StartEcho(t);
  t.Once([&] {
    for (const char* protocol : {"v4.channel.k8s.io", "base64.channel.k8s.io"}) {
      const auto cat = Open(t, ExecPath(t) + "stdin=true&stdout=true&command=cat", protocol);
      cat->Send(0, "text");
      t.Eventually("the text comes back", [&] { return cat->Received(1) == "text"; });
    }
  });
}

BEHAVIOUR("api/streams/stdin-once-ends-with-the-first-client") {
  if (t.cluster().Has("simulated-runtime")) t.NotApplicable("needs real containers");
  t.KeepContainersAlive();
  const Value readers = Readers();
  t.MustCreate(kPods, PodOf("p", {readers[0], readers[1]}));
  t.Cite("e51a5cfc38 45afc28188 8fce3f7e19 24e93ba4c8");
  t.Once([&] {
    ExpectInputEndsOnce(t, "containerStatuses");
    t.EventuallyObject(
        kPods, "p", "the container runs again",
        [](const Value& pod) { return RestartsOf(pod, "once") == 1 && StatusOf(pod, "once")["state"].Has("running"); },
        60s);
    TalkTo(t, "once");
  });
}

BEHAVIOUR("api/streams/stdin-once-of-an-ephemeral-container") {
  if (t.cluster().Has("simulated-runtime")) t.NotApplicable("needs real containers");
  StartEcho(t);
  const Value patch = Obj({{"spec", Obj({{"ephemeralContainers", Readers()}})}});
  t.Must(t.Patch(kPods, "p", PatchType::kStrategic, patch, "ephemeralcontainers"), "add the containers");
  t.Cite("6fb6a210de 6a130a46a8 21370409e2 7e05e80589");
  t.Once([&] { ExpectInputEndsOnce(t, "ephemeralContainerStatuses"); });
}

BEHAVIOUR("api/streams/ports-are-forwarded-by-channels") {
  StartEcho(t);
  t.Cite("b79c35024f");
  t.Once([&] {
    for (const char* protocol : {"v4.channel.k8s.io", "v4.base64.channel.k8s.io"}) {
      const auto ports = Open(t, PodPath(t, "portforward?ports=80&ports=80"), protocol);
      const std::string number("P\0", 2);  // 80, its lower byte first
      t.Eventually("each channel begins with the port", [&] {
        return ports->Received(0) == number && ports->Received(1) == number && ports->Received(2) == number &&
               ports->Received(3) == number;
      });
      ports->Send(0, "one");
      ports->Send(2, "two");
      t.Eventually("each connection answers on its own channel",
                   [&] { return ports->Received(0) == number + "one" && ports->Received(2) == number + "two"; });
    }
  });
}

BEHAVIOUR("api/streams/a-node-proxy-reaches-its-kubelet") {
  const std::vector<Value> nodes = t.MustList(client::kNodes);
  const auto ready = std::ranges::find_if(nodes, [](const Value& node) { return HasCondition(node, "Ready", "True"); });
  if (ready == nodes.end()) t.NotApplicable("no node is ready");
  const std::string node = NameOf(*ready);
  const auto at = [&](const std::string& path) { return "/api/v1/nodes/" + node + "/proxy/" + path; };
  t.Cite("22e4e11ed3 7bbad6e4fc a91640fb58 e8a3636bbf ec88b9dde2 fd0ae10945");
  t.Once([&] {
    t.ExpectEq(MustSend(t, "GET", at("healthz"), 200).text, "ok", "healthz");
    const Exchange metrics = MustSend(t, "GET", at("metrics"), 200, {.accept = "text/plain"});
    t.Expect(metrics.text.find("\nkubelet_") != std::string::npos,
             "the kubelet's metrics: " + metrics.text.substr(0, 99));
    t.ExpectEq(MustSend(t, "GET", at("stats/summary"), 200).body.At({"node", "nodeName"}), node, "the node's name");
    t.ExpectEq(MustSend(t, "GET", at("pods"), 200).body["kind"], "PodList", "the kind of pods");
    MustSend(t, "GET", "/api/v1/nodes/" + t.UniqueName("none") + "/proxy/healthz", 404);
  });
  t.EndCitation();
  const std::string user = NewUser(t);
  t.As({.user = user}, [&] { MustSend(t, "GET", at("healthz"), 403); });
}

BEHAVIOUR("api/streams/logs-come-by-websocket") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, PodOf("p", {Container("c", {"sh", "-c", "echo I am alive; sleep infinity"})}));
  AwaitReadyPod(t, "p");
  const std::string path = PodPath(t, "log?container=c");
  t.Eventually("the log has what it wrote",
               [&] { return Send(t, "GET", path, {.accept = "*/*"}).text == "I am alive\n"; });
  t.Once([&] {
    for (const std::string protocol : {"", "binary.k8s.io", "base64.binary.k8s.io"}) {
      const auto log = Open(t, path, protocol);
      AwaitEnd(t, *log);
      t.ExpectEq(log->protocol(), protocol, "the protocol that is answered");
      std::string text;
      for (const std::string& message : log->messages()) {
        text += protocol.starts_with("base64") ? Base64Decode(message).value_or("not in base64") : message;
      }
      t.ExpectEq(text, "I am alive\n", "the log by " + protocol);
    }
    const client::Socket other(t.cluster().env(), t.cluster().client(), path, "chat");
    t.Eventually("the server answers", [&] { return other.answer().has_value(); });
    t.Expect(!other.answer()->ok(), "no other protocol is spoken");
  });
}

}  // namespace kp::conformance

// The step `plugin`: the case is a CSI node plugin, a DRA driver or a device plugin, or a client of the kubelet.
//
// `options.pod` runs the test image with the kubelet's directory, and `options.socket` is a path there.
//
// - With `options.call`, the step calls that method of the kubelet with `options.request`. The variable is
//   {ok, response}.
// - Otherwise the plugin serves the socket, as long as the expression `options.while` is true. `answer` maps methods to
//   their responses, or to expressions over `request` and the case's variables. `run` in a response is a command that
//   the pod runs first. The variable has the requests so far by method, and `calls`, a list of {method, seconds}.
#include <charconv>
#include <map>
#include <set>

#include "conformance/behaviours/cases/peers.h"
#include "conformance/behaviours/pods/run_in.h"
#include "conformance/test_image.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/servers/node_plugin.h"
#include "fixtures/servers/pod_relay.h"
#include "reference/base/strings.h"

namespace kp::conformance::cases {
namespace {

constexpr Duration kConditionPeriod = 200ms;
constexpr Duration kCallBudget = 60s;
constexpr Duration kCleanupRequestBudget = 10s;
constexpr Duration kCleanupBudget = 90s;

class Plugin final : public Peer {
 public:
  Plugin(Context& t, Variables& variables, std::string own, const Value& step)
      : t_(t),
        variables_(variables),
        own_(std::move(own)),
        answer_(step["answer"]),
        options_(step["options"]),
        node_(t.MustGet(client::kPods, options_["pod"].str())["spec"]["nodeName"].str()),
        timer_(t.cluster().env()) {
    auto server = fixtures::NodePlugin::Start(
        t.cluster().env(), {[this](const std::string& method, const Value& request,
                                   const Completion<Result<Value>>& reply) { OnCall(method, request, reply); },
                            [this](const std::string& method) { return ResponseTo(method, Value()); }});
    if (!server.ok()) t.Inconclusive("the plugin cannot listen: " + server.status().message());
    server_ = std::move(*server);
    for (const std::string& method : fixtures::NodePlugin::Methods()) record_ = record_.With(method, Arr({}));
    FollowCondition();
    t.Eventually("the plugin's relay starts", [&] { return !relay_ || relay_->listening() || relay_->end(); });
    if (const auto end = relay_ ? relay_->end() : std::nullopt) {
      t.CheckRefusal(*end);
      t.Inconclusive("exec cannot start the plugin's relay: " + end->message() + " " + relay_->errors());
    }
    variables.SetReader(step["plugin"].str(), [this] { return record_; });
  }

  // A kubelet cannot finish a pod without the pod's plugins, so this also runs after a failure.
  ~Plugin() override {
    timer_.Stop();
    if (relay_ && relay_->end()) {
      t_.Step("the exec stream to the plugin's relay was lost: " + relay_->end()->message(),
              reports::Reason::kRelayLost);
      relay_.reset();
    }
    const Time deadline = t_.cluster().env().Now() + kCleanupBudget;
    while ((DeleteOtherPods() || !staged_.empty()) && t_.cluster().env().Now() < deadline) {
      if (!relay_) OpenSocket();
      Pause(500ms);
    }
    relay_.reset();
    Pause(1s);  // the relay removes its socket, upon which the kubelet unregisters the plugin
    RemoveTopologyLabels();
    RemoveStagingDirectory();
  }

 private:
  void OpenSocket() {
    relay_ = std::make_unique<fixtures::PodRelay>(
        t_.cluster().env(), t_.cluster().client(),
        fixtures::PodRelayOptions{t_.ns(), options_["pod"].str(), 0, server_->Address(), options_["socket"].str()});
  }

  void FollowCondition() {
    const Result<Value> holds = variables_.Evaluate(options_["while"].AsString("true"));
    if (!holds.ok() || *holds != Value(true)) {
      relay_.reset();
    } else if (!relay_) {
      OpenSocket();
    }
    timer_.Start(kConditionPeriod, [this] { FollowCondition(); });
  }

  Result<Value> ResponseTo(const std::string& method, const Value& request) const {
    if (!answer_[method].is_string()) return Value(answer_[method]);
    Variables variables = variables_;
    variables.Set("request", request);
    return variables.Evaluate(answer_[method].AsString());
  }

  void Record(const std::string& key, const Value& item) {
    std::vector<Value> items(record_[key].items().begin(), record_[key].items().end());
    items.push_back(item);
    record_ = record_.With(key, Value::Array(std::move(items)));
  }

  void OnCall(const std::string& method, const Value& request, const Completion<Result<Value>>& reply) {
    const int64_t seconds = (t_.cluster().env().Now() - started_) / 1s;
    Record("calls", Obj({{"method", method}, {"seconds", seconds}}));
    Record(method, request);
    if (method == "NodeStageVolume") staged_.insert(request["volume_id"].str());
    if (method == "NodeUnstageVolume") staged_.erase(request["volume_id"].str());
    const Result<Value> response = ResponseTo(method, request);
    if (!response.ok() || !response->Has("run")) return reply(response);
    std::vector<std::string> command = {"/testpod"};
    for (const Value& word : (*response)["run"].items()) command.push_back(word.str());
    client::Exec(
        t_.cluster().client(), {t_.ns(), options_["pod"].str(), "c", command, ""},
        alive_.Wrap([reply, rest = response->Without("run")](const Context::ApiResult& result) {
          if (result.ok() && (*result)["exitCode"] == Value(0)) return reply(rest);
          reply(Status(Code::kUnavailable, result.ok() ? (*result)["errors"].str() : result.error().message()));
        }));
  }

  // The calls of a Context may throw, which a destructor must not.
  Context::ApiResult Send(const std::function<void(client::KubeClient&, client::ObjectDone)>& call) {
    return fixtures::AwaitResponse(t_.cluster(), kCleanupRequestBudget,
                                   [&](client::ObjectDone done) { call(t_.cluster().client(), std::move(done)); });
  }

  void Pause(Duration time) {
    t_.cluster().Pump([] { return false; }, time);
  }

  // Returns whether there are any.
  bool DeleteOtherPods() {
    const client::ListOptions others{.field_selector = "metadata.name!=" + options_["pod"].str()};
    const auto pods = Send([&](auto& api, auto done) { api.List({client::kPods, t_.ns(), "", ""}, others, done); });
    if (!pods.ok()) return true;
    for (const Value& pod : (*pods)["items"].items())
      (void)Send([&](auto& api, auto done) { api.Delete({client::kPods, t_.ns(), NameOf(pod), ""}, {}, done); });
    return !(*pods)["items"].empty();
  }

  // The kubelet adds them for a CSI driver, and never removes them.
  void RemoveTopologyLabels() {
    const client::ObjectRef ref{client::kNodes, "", node_, ""};
    const auto node = Send([&](auto& api, auto done) { api.Get(ref, done); });
    if (!node.ok()) return;
    std::vector<api::Member> removed;
    for (const auto& [key, value] : (*node)["metadata"]["labels"].members()) {
      if (key.text().starts_with(own_)) removed.push_back({key, Value()});
    }
    if (removed.empty()) return;
    const Value patch = Obj({{"metadata", Obj({{"labels", Value::Object(std::move(removed))}})}});
    (void)Send([&](auto& api, auto done) { api.Patch(ref, client::PatchType::kMerge, patch, {}, done); });
  }

  // The kubelet leaves it behind, empty. It is named for the driver.
  void RemoveStagingDirectory() {
    const std::string path = record_["NodeStageVolume"][0]["staging_target_path"].str();
    const size_t name = path.find("/" + own_);
    if (name == std::string::npos) return;
    const std::vector<std::string> command = {"/testpod", "remove", path.substr(0, path.find('/', name + 1))};
    (void)Send([&](auto& api, auto done) {
      client::Exec(api, {t_.ns(), options_["pod"].str(), "c", command, ""}, done);
    });
  }

  Context& t_;
  const Variables& variables_;
  const std::string own_;
  const Value answer_;
  const Value options_;
  const std::string node_;
  const Time started_ = t_.cluster().env().Now();
  Value record_ = Obj({{"calls", Arr({})}});
  std::set<std::string> staged_;  // the IDs of CSI volumes
  std::unique_ptr<fixtures::NodePlugin> server_;
  std::unique_ptr<fixtures::PodRelay> relay_;  // null while the condition is false
  runtime::Timer timer_;
  Alive alive_;
};

Value CallKubelet(Context& t, const Value& options) {
  const Result<fixtures::KubeletCall> call = fixtures::EncodeKubeletCall(options["call"].str(), options["request"]);
  if (!call.ok()) t.Fail("the test's call is invalid: " + call.status().message());
  const std::vector<std::string> command = {"/testpod", "call", options["socket"].str(), call->path,
                                            HexEncode(call->request)};
  // RunIn would repeat the call while the kubelet still waits for a plugin's socket.
  const Context::ApiResult ran = fixtures::AwaitResponse(t.cluster(), kCallBudget, [&](client::ObjectDone done) {
    client::Exec(t.cluster().client(), {t.ns(), options["pod"].str(), "c", command, ""}, std::move(done));
  });
  if (!ran.ok()) t.Inconclusive("exec cannot call the kubelet: " + ran.error().message());
  const Value& result = *ran;
  if (result["exitCode"] != Value(0)) return Obj({{"ok", false}});
  const std::string_view hex = result["output"].AsString();
  std::string bytes;
  for (size_t i = 0; i + 1 < hex.size(); i += 2) {
    unsigned char byte = 0;
    std::from_chars(&hex[i], &hex[i] + 2, byte, 16);
    bytes += static_cast<char>(byte);
  }
  const Result<Value> response = call->decode(bytes);
  if (!response.ok()) t.Fail("the kubelet has sent a " + response.status().message());
  return Obj({{"ok", true}, {"response", *response}});
}

}  // namespace

std::unique_ptr<Peer> StartPlugin(Context& t, Variables& variables, const std::string& own, const Value& step) {
  const Value& options = step["options"];
  if (IsBusybox(TestImage())) t.NotApplicable("needs the test image; a busybox lacks its commands");
  if (options.Has("call")) {
    variables.Set(step["plugin"].str(), CallKubelet(t, options));
    return nullptr;
  }
  const Value probe = t.Must(RunIn(t, options["pod"].str(), "c", {"/testpod", "mkdir", "/"}), "run a command");
  if (probe["exitCode"] != Value(0)) t.NotApplicable(TestImage() + " is of an earlier release on these nodes");
  return std::make_unique<Plugin>(t, variables, own, step);
}

}  // namespace kp::conformance::cases

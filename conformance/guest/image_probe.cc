#include "conformance/guest/image_probe.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "conformance/test_image.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kNodes;
using client::kPods;

constexpr size_t kMostPods = 20;
constexpr Duration kPatience = 90s;  // the image is small, but its registry may be far away
constexpr Duration kLookEvery = 250ms;
constexpr int kCode = 7;  // no other program ends by this one when it is told "exit 7"
constexpr size_t kLongestReason = 400;

// "linux/arm64"; a shared image may be for some platforms alone.
std::string PlatformOf(const Value& node) {
  const Value& info = node["status"]["nodeInfo"];
  return info["operatingSystem"].str() + "/" + info["architecture"].str();
}

// The first of each platform, then the second of each, and so on.
std::vector<Value> Chosen(const std::vector<Value>& nodes) {
  std::map<std::string, int> seen;
  std::vector<std::pair<int, Value>> ranked;
  for (const Value& node : nodes) ranked.emplace_back(seen[PlatformOf(node)]++, node);
  std::ranges::stable_sort(ranked, {}, &std::pair<int, Value>::first);
  std::vector<Value> chosen;
  for (const auto& [rank, node] : ranked) {
    if (chosen.size() < kMostPods) chosen.push_back(node);
  }
  return chosen;
}

// "reason: message" on one line, without what gRPC adds.
// text of: the container runtime
std::string Words(const Value& state) {
  std::string text = state["message"].str();
  if (const size_t at = text.find(" desc = "); text.starts_with("rpc error: ") && at != std::string::npos) {
    text.erase(0, at + std::string_view(" desc = ").size());
  }
  std::ranges::replace(text, '\n', ' ');
  if (text.size() > kLongestReason) text = text.substr(0, kLongestReason) + "...";
  const std::string reason = state["reason"].str();
  return reason + (reason.empty() || text.empty() ? "" : ": ") + text;
}

Value OwnStatus(const Value& pod) {
  const auto statuses = pod["status"]["containerStatuses"].items();
  // Beside it there may be what the cluster puts into each pod.
  const auto own = std::ranges::find_if(statuses, [](const Value& status) { return status["name"] == Value("c"); });
  return own == statuses.end() ? Value() : *own;
}

// The state that says that the runtime could not create or start the container, or null.
Value StartFailure(const Value& status) {
  for (const Value& state :
       {status["state"]["terminated"], status["state"]["waiting"], status["lastState"]["terminated"]}) {
    for (const char* reason : {"StartError", "ContainerCannotRun", "CreateContainerError", "RunContainerError"}) {
      if (state["reason"].AsString() == reason && status["state"]["running"].is_null()) return state;
    }
  }
  return {};
}

// A runtime that works reports these for an image that lacks the command, or that is for another architecture.
// text of: the container runtime
bool BlamesImage(std::string_view error) {
  const auto has = [&](std::string_view words) { return error.find(words) != std::string_view::npos; };
  return has("exec: ") || has("executable file") || has("xec format error") || has("no command specified");
}

// An error is the node's if it does not concern the image, or if the image runs on another node of the platform.
std::string BrokenNodes(const std::vector<Value>& nodes, const std::vector<PodTrouble>& troubles) {
  std::set<std::string> working;
  for (size_t i = 0; i < nodes.size(); ++i) {
    if (troubles[i].text.empty()) working.insert(PlatformOf(nodes[i]));
  }
  std::vector<std::string> broken;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const std::string& error = troubles[i].start_error;
    if (error.empty() || (BlamesImage(error) && !working.contains(PlatformOf(nodes[i])))) continue;
    const std::string name = nodes[i]["metadata"]["name"].str();
    broken.push_back((name.empty() ? "a node" : name) + " (" + error + ")");
  }
  return Join(broken, ", ");
}

std::string Probe(Context& t, const std::string& pod, const Value& node) {
  Value spec = TestPodSpec(Arr({TestContainer("c", {"exit", std::to_string(kCode)})}))
                   .With("restartPolicy", "Never")
                   .With("terminationGracePeriodSeconds", 0);
  if (const Value& name = node["metadata"]["name"]; !name.is_null()) spec = spec.With("nodeName", name);
  const auto made =
      t.Create(kPods, Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", Obj({{"name", pod}})}, {"spec", spec}}));
  return made.ok() ? "" : made.error().message();
}

// One reason, where all have the same; else each node that has one.
std::string Summary(const std::vector<Value>& nodes, const std::vector<PodTrouble>& troubles) {
  if (std::ranges::adjacent_find(troubles, std::ranges::not_equal_to(), &PodTrouble::text) == troubles.end())
    return troubles[0].text;
  std::vector<std::string> parts;
  for (size_t i = 0; i < nodes.size(); ++i) {
    if (troubles[i].text.empty()) continue;
    parts.push_back(nodes[i]["metadata"]["name"].str() + " (" + PlatformOf(nodes[i]) + "): " + troubles[i].text);
  }
  return Join(parts, "; ") + "; cordon these nodes to test on the others";
}

// Whoever may not see nodes leaves them to the scheduler, as one without a name.
std::vector<Value> NodesThatTakePods(Context& t) {
  std::vector<Value> nodes;
  try {
    nodes = t.MustList(kNodes);
  } catch (const TestEnd&) {
    return {Value::EmptyObject()};
  }
  std::erase_if(nodes, [](const Value& node) { return !TakesTestPods(node); });
  return nodes;
}

}  // namespace

// Source: the errors of pkg/kubelet/images/types.go in Kubernetes.
// text of: the kubelet
bool CannotPull(const std::string& trouble) {
  constexpr std::string_view kReasons[] = {"ErrImagePull", "ErrImageNeverPull", "ImagePullBackOff",
                                           "RegistryUnavailable", "SignatureValidationFailed"};
  return std::ranges::any_of(kReasons,
                             [&](std::string_view reason) { return trouble.find(reason) != std::string::npos; });
}

bool RuntimeHasFailed(const Value& pod) {
  const Value failure = StartFailure(OwnStatus(pod));
  return !failure.is_null() && !BlamesImage(failure["message"].AsString());
}

std::optional<PodTrouble> TroubleOf(const Value& pod) {
  const Value status = OwnStatus(pod);
  if (const Value failure = StartFailure(status); !failure.is_null())
    return PodTrouble{"the container cannot be started: " + Words(failure), Words(failure)};
  const Value& state = status["state"];
  if (const Value& ended = state["terminated"]; !ended.is_null()) {
    if (ended["exitCode"].AsInt() == kCode) return PodTrouble();
    return PodTrouble{"it behaves differently from the test image: exit code " +
                      std::to_string(ended["exitCode"].AsInt()) + ", " + Words(ended)};
  }
  if (pod["status"]["phase"].AsString() == "Failed") return PodTrouble{Words(pod["status"])};
  const std::string_view reason = state["waiting"]["reason"].AsString();
  if (reason.empty() || reason == "ContainerCreating" || reason == "PodInitializing") return std::nullopt;
  return PodTrouble{Words(state["waiting"])};
}

ImageProbe JudgeImage(const std::vector<Value>& all, const std::vector<Value>& tried,
                      const std::vector<PodTrouble>& troubles) {
  std::map<std::string, std::string> trouble_of;  // by platform
  for (size_t i = 0; i < tried.size(); ++i) {
    std::string& trouble = trouble_of[PlatformOf(tried[i])];
    if (trouble.empty()) trouble = troubles[i].text;
  }
  std::map<std::string, int> able;
  for (const Value& node : all) {
    if (trouble_of[PlatformOf(node)].empty()) ++able[PlatformOf(node)];
  }
  ImageProbe probe{static_cast<int>(all.size())};
  probe.broken = BrokenNodes(tried, troubles);
  probe.has_run = std::ranges::count(troubles, "", &PodTrouble::text) > 0;
  if (able.empty()) probe.trouble = Summary(tried, troubles);
  if (able.empty() || able.size() == trouble_of.size()) return probe;
  const auto& [platform, nodes] = *std::ranges::max_element(able, {}, [](const auto& entry) { return entry.second; });
  const size_t slash = platform.find('/');
  probe.nodes = nodes;
  probe.selector =
      Obj({{"kubernetes.io/os", platform.substr(0, slash)}, {"kubernetes.io/arch", platform.substr(slash + 1)}});
  for (const auto& [other, trouble] : trouble_of) {
    if (trouble.empty()) continue;
    probe.others += (probe.others.empty() ? "" : "; ") + other + ": " + trouble;
  }
  return probe;
}

ImageProbe ProbeTestImage(Context& t, const std::function<bool()>& patient) {
  const std::vector<Value> all = NodesThatTakePods(t);
  if (all.empty()) return {};
  const std::vector<Value> nodes = Chosen(all);
  std::vector<PodTrouble> troubles;
  for (size_t i = 0; i < nodes.size(); ++i) troubles.push_back({Probe(t, "probe-" + std::to_string(i), nodes[i])});
  const Time deadline = t.cluster().env().Now() + kPatience;
  reports::Reason reason = {};
  for (size_t i = 0; i < nodes.size(); ++i) {
    while (troubles[i].text.empty()) {
      const Value pod = t.MustGet(kPods, "probe-" + std::to_string(i));
      if (const auto trouble = TroubleOf(pod)) {
        troubles[i] = *trouble;
        break;
      }
      if (!patient()) troubles[i].text = "the time ran out before the pod could start";
      if (t.cluster().env().Now() > deadline) {
        troubles[i].text = "the pod did not start within " + FormatDuration(kPatience);
        reason = reports::Reason::kTimeout;
      }
      if (troubles[i].text.empty()) t.Sleep(kLookEvery);
    }
  }
  ImageProbe probe = JudgeImage(all, nodes, troubles);
  probe.reason = reason;
  return probe;
}

}  // namespace kp::conformance

// Fields that the API server drops from a request.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/validation/pods.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// Each value is invalid, so a server that validates the field before it drops it fails too.
struct GatedSample {
  std::string_view gate;
  std::string_view field;
  std::string_view spec;
  std::string_view container = "{}";
};

constexpr GatedSample kGatedSamples[] = {
    {"AtomicWriteVolumeUserFields", "defaultUser",
     R"({"volumes": [{"name": "v", "configMap": {"name": "a", "defaultUser": -1}}]})"},
    {"ContainerStopSignals", "stopSignal", "{}", R"({"lifecycle": {"stopSignal": "none"}})"},
    {"EmptyDirVolumeMode", "mode", R"({"volumes": [{"name": "v", "emptyDir": {"mode": -1}}]})"},
    {"EvictionRequestAPI", "evictionResponders", R"({"evictionResponders": [{}]})"},
    {"GRPCContainerProbeTLS", "mode", "{}", R"({"startupProbe": {"grpc": {"port": 80, "mode": "none"}}})"},
    {"GenericWorkload", "schedulingGroup", R"({"schedulingGroup": {}})"},
    {"H2CContainerProbe", "protocol", "{}", R"({"startupProbe": {"httpGet": {"port": 80, "protocol": "none"}}})"},
    {"VolumeBindMountOptions", "bindMountOptions", R"({"volumes": [{"name": "v", "emptyDir": {}}]})",
     R"({"volumeMounts": [{"name": "v", "mountPath": "/v", "bindMountOptions": ["none"]}]})"},
};

bool IsReportedAsDisabled(std::string_view metrics, std::string_view gate) {
  const size_t start = metrics.find("kubernetes_feature_enabled{name=" + Quote(gate));
  return start != std::string_view::npos && metrics.substr(start, metrics.find('\n', start) - start).ends_with(" 0");
}

}  // namespace

BEHAVIOUR("validation/feature-gates/disabled-fields-are-dropped") {
  const std::string metrics = Send(t, "GET", "/metrics", {.accept = "*/*"}).text;
  const Value plain = Obj({{"template", PodTemplate(Obj({{"app", "a"}}))}});
  t.MustCreate(client::kPodTemplates, Named("stored").With("template", plain["template"]));
  bool has_checked = false;
  for (const GatedSample& sample : kGatedSamples) {
    if (!IsReportedAsDisabled(metrics, sample.gate)) continue;
    has_checked = true;
    const Value spec = Json(sample.spec).With("containers", ContainerWith(sample.container)["spec"]["containers"]);
    const Value sent = plain.With({"template", "spec"}, spec);
    const auto expect_dropped = [&](const Context::ApiResult& answer) {
      const std::string text = api::ToJson(t.Must(answer, sample.gate)["template"]);
      t.Expect(text.find(Quote(sample.field)) == std::string::npos, std::string(sample.field) + " is dropped: " + text);
    };
    expect_dropped(t.Create(client::kPodTemplates, sent.With({"metadata", "name"}, "new"), {.dry_run = true}));
    expect_dropped(t.Patch(client::kPodTemplates, "stored", client::PatchType::kMerge, sent, "", {.dry_run = true}));
  }
  if (!has_checked) t.NotApplicable("the metrics of the API server show none of these feature gates as disabled");
}

BEHAVIOUR("validation/endpointslices/deprecated-topology-is-ignored") {
  const Value endpoints = Json(R"([{"addresses": ["192.0.2.1"], "deprecatedTopology": {"a": "b"}}])");
  const Value slice =
      t.MustCreate(client::kEndpointSlices, Named("a").With("addressType", "IPv4").With("endpoints", endpoints));
  t.ExpectEq(slice["endpoints"][0]["deprecatedTopology"], Value(), "deprecatedTopology of a new EndpointSlice");
  const Value patched =
      t.MustPatch(client::kEndpointSlices, "a", client::PatchType::kMerge, Obj({{"endpoints", endpoints}}));
  t.ExpectEq(patched["endpoints"][0]["deprecatedTopology"], Value(), "deprecatedTopology after a patch");
}

}  // namespace kp::conformance

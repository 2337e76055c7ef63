#include "reference/addons/ingress/gateway/custom_kind.h"

#include "reference/addons/ingress/gateway/views.h"
#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"

namespace kp::ingress::gateway {
namespace {

// An API server may learn of a definition a moment after this controller.
constexpr Duration kMaxKindBackoff = 1s;

// "": none.
std::string ServedVersion(const api::Value& definition) {
  if (!api::HasCondition(definition, "Established", "True")) return "";
  for (const char* wanted : {"v1", "v1beta1"}) {
    for (const api::Value& version : definition["spec"]["versions"].items()) {
      if (version["name"].AsString() == wanted && version["served"].AsBool()) return wanted;
    }
  }
  return "";
}

}  // namespace

CustomKind::CustomKind(runtime::Env& env, client::KubeClient& client, const std::string& plural,
                       std::function<void()> on_change)
    : env_(env),
      client_(client),
      plural_(plural),
      on_change_(std::move(on_change)),
      definitions_(env, client, client::kCustomResourceDefinitions,
                   {.field_selector = "metadata.name=" + plural + "." + kGroup}) {
  definitions_.AddHandler([this](const api::Value&, const api::Value& now) { OnDefinition(now); });
  definitions_.OnProgress(on_change_);
  definitions_.Start();
}

void CustomKind::OnDefinition(const api::Value& definition) {
  const std::string version = ServedVersion(definition);
  if (version.empty()) return objects_.reset();
  if (is_defined() && resource().version == version) return;
  const client::Resource served{kGroup, version, plural_, definition["spec"]["scope"].AsString() == "Namespaced"};
  objects_ = std::make_unique<client::Informer>(env_, client_, served,
                                                client::InformerOptions{.max_backoff = kMaxKindBackoff});
  objects_->OnProgress(on_change_);
  objects_->Start();
}

}  // namespace kp::ingress::gateway

#include "reference/addons/ingress/controller.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/endpoints.h"
#include "reference/api/views/ingress.h"
#include "reference/client/resources.h"

namespace kp::ingress {

using api::Obj;
using api::Value;

namespace {

constexpr Duration kStatusRetry = 1s;
constexpr size_t kMaxStatusWrites = 16;  // at a time

Value StatusOf(const std::vector<PublicAddress>& addresses) {
  const auto port = [](int number) { return Obj({{"port", number}, {"protocol", "TCP"}}); };
  std::vector<Value> all;
  for (const PublicAddress& address : addresses) {
    all.push_back(Obj({{"ip", address.ip}, {"ports", api::Arr({port(address.http_port), port(address.https_port)})}}));
  }
  return all.empty() ? Value() : Value::Array(std::move(all));
}

}  // namespace

Controller::Controller(runtime::Env& env, client::KubeClient& client, const ControllerOptions& options,
                       std::function<void(Table)> apply)
    : env_(env),
      client_(client),
      name_(options.name),
      addresses_(StatusOf(options.addresses)),
      apply_(std::move(apply)),
      ingresses_(env, client, client::kIngresses),
      classes_(env, client, client::kIngressClasses),
      services_(env, client, client::kServices),
      slices_(env, client, client::kEndpointSlices),
      secrets_(env, client, [this] { Schedule(); }),
      events_(env, client, "ingress-controller"),
      sync_(env),
      retry_(env) {
  ingresses_.AddHandler([this](const Value&, const Value&) { Schedule(); });
  classes_.AddHandler([this](const Value&, const Value&) { Schedule(); });
  services_.AddHandler([this](const Value& old, const Value& now) {
    if (used_services_.contains(client::KeyOf(now.is_null() ? old : now))) Schedule();
  });
  slices_.AddHandler([this](const Value& old, const Value& now) {
    for (const Value& slice : {old, now}) {
      if (used_services_.contains(api::EndpointSliceView(slice).ServiceKey())) Schedule();
    }
  });
  for (client::Informer* informer : {&ingresses_, &classes_, &services_, &slices_}) {
    informer->OnProgress([this] {
      if (!applied_) Schedule();
    });
    informer->Start();
  }
}

// Changes that arrive together make one table.
void Controller::Schedule() {
  if (!sync_.pending()) sync_.Start(Duration(0), [this] { Sync(); });
}

void Controller::Sync() {
  if (!ingresses_.synced() || !classes_.synced() || !services_.synced() || !slices_.synced()) return;
  const std::vector<Value> own = IngressesOf(name_, ingresses_.objects(), classes_.objects());
  std::set<std::string> secrets;
  for (const Value& ingress : own) secrets.merge(SecretsOf(ingress));
  secrets_.Watch(secrets);
  // After a restart, no client must get the wrong certificate.
  if (!applied_ && !secrets_.synced()) return;
  applied_ = true;
  Translation translation = Translate(own, services_.objects(), slices_.objects(), secrets_.read());
  apply_(std::move(translation.table));
  used_services_ = std::move(translation.services);
  for (const Problem& problem : translation.problems) {
    if (reported_.contains(problem)) continue;
    events_.Record(ingresses_.Get(problem.ingress), "Warning", problem.reason, problem.message);
  }
  reported_ = std::move(translation.problems);
  WriteStatuses(own);
}

// An address says that the Ingress is served, so it waits for the certificates. It goes when the class changes.
void Controller::WriteStatuses(const std::vector<Value>& ingresses) {
  std::set<std::string> own;
  for (const Value& ingress : ingresses) {
    own.insert(client::KeyOf(ingress));
    const bool is_served =
        std::ranges::all_of(SecretsOf(ingress), [this](const auto& key) { return secrets_.read().contains(key); });
    if (is_served) WriteStatus(ingress, addresses_);
  }
  for (const auto& [key, ingress] : ingresses_.objects()) {
    if (!own.contains(key) && api::IngressView(ingress).Addresses() == addresses_) WriteStatus(ingress, Value());
  }
}

void Controller::WriteStatus(const Value& ingress, const Value& addresses) {
  const api::IngressView view(ingress);
  if (view.Addresses() == addresses || writing_.size() >= kMaxStatusWrites) return;
  const std::string key = view.NamespacedName();
  if (!writing_.insert(key).second) return;
  const Value patch = Obj({{"metadata", Obj({{"resourceVersion", view.ResourceVersion()}})},
                           {"status", Obj({{"loadBalancer", Obj({{"ingress", addresses}})}})}});
  client_.Patch(client::RefTo(client::kIngresses, ingress, "status"), client::PatchType::kMerge, patch, {},
                alive_.Wrap([this, key](const api::ApiResult<Value>& written) {
                  writing_.erase(key);
                  if (!written.ok() && written.error().code() != 409 && written.error().code() != 404) {
                    env_.Log(runtime::Severity::kWarning, "ingress",
                             "status of " + key + ": " + written.error().ToString());
                  }
                  // Also after a success: its event may have come before this answer, and others may be waiting.
                  if (!retry_.pending()) retry_.Start(kStatusRetry, [this] { Schedule(); });
                }));
}

}  // namespace kp::ingress

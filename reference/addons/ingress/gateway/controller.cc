#include "reference/addons/ingress/gateway/controller.h"

#include <utility>

#include "reference/api/views/endpoints.h"
#include "reference/client/resources.h"

namespace kp::ingress::gateway {
namespace {

constexpr Duration kRetry = 1s;  // of a status, and of a port
constexpr size_t kMaxWritesAtOnce = 32;

}  // namespace

Controller::Controller(runtime::Env& env, client::KubeClient& client, ControllerOptions options)
    : env_(env),
      client_(client),
      options_(std::move(options)),
      proxy_(env, options_.dial),
      classes_(env, client, "gatewayclasses", [this] { Schedule(); }),
      gateways_(env, client, "gateways", [this] { Schedule(); }),
      routes_(env, client, "httproutes", [this] { Schedule(); }),
      grants_(env, client, "referencegrants", [this] { Schedule(); }),
      namespaces_(env, client, client::kNamespaces),
      services_(env, client, client::kServices),
      slices_(env, client, client::kEndpointSlices),
      secrets_(env, client, [this] { Schedule(); }),
      sync_(env),
      retry_(env) {
  const auto on_service = [this](const std::string& key) {
    if (used_services_.contains(key)) Schedule();
  };
  services_.AddHandler([on_service](const api::Value& old, const api::Value& now) {
    on_service(client::KeyOf(now.is_null() ? old : now));
  });
  slices_.AddHandler([on_service](const api::Value& old, const api::Value& now) {
    on_service(api::EndpointSliceView(old).ServiceKey());
    on_service(api::EndpointSliceView(now).ServiceKey());
  });
  namespaces_.OnProgress([this] { Schedule(); });
  for (client::Informer* informer : {&services_, &slices_}) {
    informer->OnProgress([this, listed = false]() mutable {
      if (!std::exchange(listed, true)) Schedule();
    });
  }
}

// Changes that arrive together make one table.
void Controller::Schedule() {
  if (!sync_.pending()) sync_.Start(Duration(0), [this] { Sync(); });
}

void Controller::Sync() {
  if (gateways_.is_defined() && !std::exchange(started_, true)) {
    for (client::Informer* informer : {&namespaces_, &services_, &slices_}) informer->Start();
  }
  if (!HasReadAll()) return;
  Translation translation = Translated();
  secrets_.Watch(translation.secrets);
  if (!secrets_.synced()) return;
  assigned_ = translation.assigned;
  // The status says whether a port could be opened.
  ByName<Status> unavailable = options_.listen(proxy_, translation.table.ports);
  if (std::exchange(unavailable_, unavailable) != unavailable) translation = Translated();
  if (!unavailable_.empty()) retry_.Start(kRetry, [this] { Schedule(); });
  proxy_.Apply(std::move(translation.table));
  used_services_ = std::move(translation.services);
  const ByName<StatusChange> written = std::exchange(written_, {});
  WriteStatuses(classes_, translation.classes, written);
  WriteStatuses(gateways_, translation.gateways, written);
  WriteStatuses(routes_, translation.routes, written);
}

bool Controller::HasReadAll() const {
  return classes_.synced() && gateways_.synced() && routes_.synced() && grants_.synced() && namespaces_.synced() &&
         services_.synced() && slices_.synced();
}

Translation Controller::Translated() const {
  return Translate({classes_.objects(), gateways_.objects(), routes_.objects(), grants_.objects(),
                    namespaces_.objects(), services_.objects(), slices_.objects(), secrets_.read(), options_.pool,
                    assigned_, unavailable_, env_.Wall()});
}

void Controller::WriteStatuses(const CustomKind& kind, const std::vector<StatusChange>& changes,
                               const ByName<StatusChange>& written) {
  for (const StatusChange& change : changes) {
    const std::string uid(api::MetadataView(change.object).Uid());
    const StatusChange* last = Lookup(written, uid);
    const bool is_written = last != nullptr && last->object == change.object && last->status == change.status;
    if (!is_written && (writing_.size() >= kMaxWritesAtOnce || !writing_.insert(uid).second)) continue;
    written_[uid] = change;
    if (is_written) continue;
    const client::ObjectRef ref = client::RefTo(kind.resource(), change.object, "status");
    client_.Update(ref, change.object.With("status", change.status), {},
                   alive_.Wrap([this, uid, ref](const api::ApiResult<api::Value>& answer) {
                     writing_.erase(uid);
                     if (answer.ok()) return Schedule();
                     written_.erase(uid);
                     if (!retry_.pending()) retry_.Start(kRetry, [this] { Schedule(); });
                     if (answer.error().code() == 409 || answer.error().code() == 404) return;
                     env_.Log(runtime::Severity::kWarning, "gateway",
                              "status of " + ref.resource.plural + " " + ref.name + ": " + answer.error().ToString());
                   }));
  }
}

}  // namespace kp::ingress::gateway

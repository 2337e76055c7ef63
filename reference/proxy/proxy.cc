#include "reference/proxy/proxy.h"

#include "reference/api/views/endpoints.h"
#include "reference/base/strings.h"
#include "reference/client/renewal.h"
#include "reference/client/resources.h"
#include "reference/proxy/host_ports.h"

namespace kp::proxy {

using api::Value;

namespace {

constexpr Duration kRetry = 1s;
// Of a pod's key in the book; a Service has its key alone there.
constexpr std::string_view kPod = "pod ";

}  // namespace

Result<std::unique_ptr<Proxy>> Proxy::Create(runtime::Env& env, const client::KubeClientOptions& client, Node node,
                                             std::unique_ptr<Backend> backend) {
  auto made = client::KubeClient::Create(env, client);
  if (!made.ok()) return made.status();
  return std::unique_ptr<Proxy>(new Proxy(env, std::move(*made), std::move(node), std::move(backend)));
}

Status Proxy::RenewCertificate(const transport::TlsOptions& tls) { return client::RenewCertificate(*client_, tls); }

Proxy::Proxy(runtime::Env& env, std::unique_ptr<client::KubeClient> client, Node node, std::unique_ptr<Backend> backend)
    : env_(env),
      client_(std::move(client)),
      node_(std::move(node)),
      backend_(std::move(backend)),
      services_(env, *client_, client::kServices),
      slices_(env, *client_, client::kEndpointSlices),
      pods_(env, *client_, client::kPods, {.field_selector = "spec.nodeName=" + node_.name}),
      own_node_(env, *client_, client::kNodes, {.field_selector = "metadata.name=" + node_.name}),
      retry_(env) {
  services_.AddHandler([this](const Value& old, const Value& now) {
    ++stats_.service_changes;
    Wake(client::KeyOf(now.is_null() ? old : now));
  });
  slices_.AddHandler([this](const Value& old, const Value& now) { OnSlice(old, now); });
  pods_.AddHandler([this](const Value& old, const Value& now) {
    Wake(std::string(kPod) + client::KeyOf(now.is_null() ? old : now));
  });
  own_node_.AddHandler([this](const Value&, const Value& now) { OnOwnNode(now); });
  // The first rules wait for these two lists: without its slices a Service would be refused.
  services_.OnProgress([this] { Wake(""); });
  slices_.OnProgress([this] { Wake(""); });
  services_.Start();
  slices_.Start();
  pods_.Start();
  own_node_.Start();
}

void Proxy::OnSlice(const Value& old, const Value& now) {
  ++stats_.endpoint_changes;
  const std::string before = api::EndpointSliceView(old).ServiceKey();
  const std::string after = api::EndpointSliceView(now).ServiceKey();
  slices_of_.erase({before, client::KeyOf(old)});
  if (!now.is_null()) slices_of_.insert({after, client::KeyOf(now)});
  Wake(before);
  Wake(after);
}

// Its zone says which endpoints are near, its range of addresses which clients are its pods.
void Proxy::OnOwnNode(const Value& node) {
  if (status_) status_->OnNode(node);
  if (node.is_null() || Described(node_, node) == node_) return;
  node_ = Described(node_, node);
  for (const auto& [key, service] : services_.objects()) changed_.insert(key);
  Wake("");
}

// Once for all that comes in one turn.
void Proxy::Wake(const std::string& claimant) {
  if (!claimant.empty()) {
    changed_.insert(claimant);
    stats_.queued_at = env_.Wall();
  }
  if (posted_ || busy_ || retry_.pending()) return;
  posted_ = true;
  env_.Post(alive_.Wrap([this] {
    posted_ = false;
    Work();
  }));
}

Difference Proxy::Update(const std::string& claimant) {
  std::string_view pod = claimant;
  if (ConsumePrefix(pod, kPod)) return book_.Set(claimant, HostPortsOf(pods_.Get(pod), node_));
  const Value& object = services_.Get(claimant);
  std::vector<Value> slices;
  for (auto own = slices_of_.lower_bound({claimant, ""}); own != slices_of_.end() && own->first == claimant; ++own) {
    slices.push_back(slices_.Get(own->second));
  }
  if (health_) health_->Set(claimant, object, slices);
  return book_.Set(claimant, object.is_null() ? Rules() : RulesOf(object, slices, node_));
}

void Proxy::Work() {
  if (!services_.synced() || !slices_.synced()) return;
  Difference difference;
  for (const std::string& claimant : std::exchange(changed_, {})) difference.Add(Update(claimant));
  if (difference.empty() && !whole_) {
    stats_.synced_at = env_.Wall();
    if (health_) health_->OnRulesSet(Status::Ok());
    return;
  }
  busy_ = true;
  auto done = alive_.Wrap([this, began = env_.Now()](const Status& status) {
    stats_.times.Observe(env_.Now() - began);
    OnDone(status);
  });
  if (whole_) return backend_->Replace(book_.All(), std::move(done));
  backend_->Change(book_, difference, std::move(done));
}

void Proxy::OnDone(const Status& status) {
  busy_ = false;
  whole_ = !status.ok();
  if (health_) health_->OnRulesSet(status);
  if (status_) status_->OnRulesSet(status);
  if (status.ok()) return Wake("");
  env_.Log(runtime::Severity::kError, "proxy", status.message());
  retry_.Start(kRetry, [this] { Wake(""); });
}

}  // namespace kp::proxy

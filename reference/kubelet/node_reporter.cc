#include "reference/kubelet/node_reporter.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/node.h"
#include "reference/client/object_key.h"
#include "reference/client/resources.h"
#include "reference/kubelet/csi/csi_mounts.h"
#include "reference/kubelet/node_status.h"

namespace kp::kubelet {

using api::NodeView;
using api::Value;
using client::kLeases;
using client::kNodes;

namespace {

// Most kubelets start before their server does: the first waits are part of every start.
constexpr Duration kFirstRegisterWait = 20ms;
constexpr Duration kLongestRegisterWait = 500ms;
// As upstream's nodeStatusUpdateRetry.
constexpr int kMostStatusTries = 5;
constexpr char kLeaseNamespace[] = "kube-node-lease";

client::InformerOptions ThisNode(const std::string& name) {
  client::InformerOptions options;
  options.field_selector = "metadata.name=" + name;
  return options;
}

// With a comma between them.
std::string SubnetsOf(const NodeView& node) {
  const std::string first(node.PodCidr());
  return node.PodCidrs().size() < 2 ? first : first + "," + node.PodCidrs()[1].str();
}

}  // namespace

NodeReporter::NodeReporter(const Context& context, std::function<void()> on_registered)
    : context_(context),
      on_registered_(std::move(on_registered)),
      informer_(context.env, context.client, kNodes, ThisNode(context.options.node.name)),
      register_wait_(kFirstRegisterWait),
      register_timer_(context.env),
      lease_timer_(context.env),
      status_timer_(context.env),
      repair_timer_(context.env) {
  informer_.AddHandler([this](const Value&, const Value& now) { OnNode(now); });
}

void NodeReporter::Start() {
  ReadImages([this] { Register(); });
}

Value NodeReporter::Node() const {
  const Value& known = informer_.Get(context_.options.node.name);
  return known.is_null() ? NewNode(context_.options.node) : known;
}

void NodeReporter::Register() {
  const std::string& name = context_.options.node.name;
  context_.client.Get({kNodes, "", name, ""}, alive_.Wrap([this](const api::ApiResult<Value>& node) {
    if (node.ok() || node.error().code() != 404) return OnRegistered(node);
    context_.client.Create({kNodes, "", "", ""}, NewNode(context_.options.node), {},
                           alive_.Wrap([this](const api::ApiResult<Value>& created) { OnRegistered(created); }));
  }));
}

void NodeReporter::OnRegistered(const api::ApiResult<Value>& node) {
  if (!node.ok()) {
    context_.Log(runtime::Severity::kDebug, "register: " + node.error().ToString());
    register_timer_.Start(register_wait_, [this] { Register(); });
    register_wait_ = std::min(register_wait_ * 3 / 2, kLongestRegisterWait);
    return;
  }
  const NodeView view(*node);
  uid_ = view.Uid();
  // The first pods need it, and may come before the node is read again.
  context_.runtime.SetPodCidr(SubnetsOf(view));
  WriteStatus();
  RenewLease();
  on_registered_();
  informer_.Start();
}

void NodeReporter::ReadImages(std::function<void()> then) {
  context_.runtime.images().ListImages(alive_.Wrap([this, then = std::move(then)](std::vector<NodeImage> images) {
    images_ = NodeImages(std::move(images));
    then();
  }));
}

void NodeReporter::OnImagesChanged() {
  // Mostly a pulled one was there before.
  ReadImages([this, before = images_] {
    if (images_ != before) OnNode(informer_.Get(context_.options.node.name));
  });
}

void NodeReporter::SetPressures(const Pressures& pressures) {
  if (pressures == pressures_) return;
  pressures_ = pressures;
  WriteStatus();
}

Value NodeReporter::StatusOf(const Value& node) const {
  Value status = NodeStatus(node, context_.options.node, context_.runtime.Version(), pressures_, context_.env.Wall());
  if (const Value features = DeclaredFeatures(context_.options.node.release); !features.empty())
    status = status.With("declaredFeatures", features);
  constexpr int kFirstWithGroupsPolicy = 33;
  if (context_.options.node.release >= kFirstWithGroupsPolicy && context_.runtime.containers().ReportsUsers())
    status = status.With({"features", "supplementalGroupsPolicy"}, true);
  if (!images_.empty()) status = status.With("images", images_);
  if (!volumes_in_use_.empty()) status = status.With("volumesInUse", volumes_in_use_);
  // The control plane's part.
  const Value& attached = node["status"]["volumesAttached"];
  return attached.empty() ? status : status.With("volumesAttached", attached);
}

void NodeReporter::ReportVolumes(const Value& names, std::function<void()> then) {
  volumes_in_use_ = names;
  waiting_.push_back(std::move(then));
  WriteStatus();
}

void NodeReporter::WriteStatus() {
  const std::string& name = context_.options.node.name;
  // A conflict says that the copy is old.
  const Value& known = informer_.Get(name);
  if (!known.is_null() && conflicts_ == 0) return WriteStatus(known);
  context_.client.Get({kNodes, "", name, ""}, alive_.Wrap([this](const api::ApiResult<Value>& node) {
    if (node.ok()) return WriteStatus(*node);
    // Whoever deleted the Node wants it gone: it registers again only after a restart.
    status_timer_.Start(2s, [this] { WriteStatus(); });
  }));
}

void NodeReporter::WriteStatus(const Value& node) {
  const std::string subnet = SubnetsOf(NodeView(node));
  context_.runtime.SetPodCidr(subnet);
  context_.client.Update({kNodes, "", context_.options.node.name, "status"}, node.With("status", StatusOf(node)), {},
                         alive_.Wrap([this, has_subnet = !subnet.empty(),
                                      waiting = std::exchange(waiting_, {})](const api::ApiResult<Value>& written) {
                           if (!written.ok()) waiting_.insert(waiting_.begin(), waiting.begin(), waiting.end());
                           for (const auto& then : written.ok() ? waiting : std::vector<std::function<void()>>())
                             then();
                           // Controllers write to a new node just when it first reports that it is ready.
                           if (!written.ok() && written.error().IsConflict() && ++conflicts_ < kMostStatusTries)
                             return WriteStatus();
                           conflicts_ = 0;
                           // Mounts also wait if a concurrent write has failed.
                           const bool must_retry = !written.ok() || !waiting_.empty();
                           // The subnet comes from the control plane a moment later.
                           const Duration wait = must_retry   ? Duration(500ms)
                                                 : has_subnet ? context_.options.status_period
                                                              : Duration(100ms);
                           status_timer_.Start(wait, [this] { WriteStatus(); });
                         }));
}

// A control plane that did not hear from this node for a while has marked it Unknown; a status that nothing
// here has changed would stay so until it is due again.
void NodeReporter::OnNode(const Value& node) {
  if (node.is_null()) return;
  context_.csi.OnNode(node);
  uid_ = NodeView(node).Uid();  // another one, if it was deleted and created again
  if (SameNodeStatus(node["status"], StatusOf(node))) return repair_timer_.Stop();
  if (!repair_timer_.pending()) repair_timer_.Start(context_.options.mend_period, [this] { WriteStatus(); });
}

void NodeReporter::RenewLease() {
  const NodeOptions& node = context_.options.node;
  const Value fresh = NodeLease(node, uid_, context_.env.Wall());
  const Value sent = lease_.is_null() ? fresh : lease_.With("spec", fresh["spec"]);
  auto done = alive_.Wrap([this, sent](const api::ApiResult<Value>& lease) {
    OnLease(lease.ok() ? client::AfterWrite(sent, *lease) : lease);
  });
  if (lease_.is_null()) return context_.client.Create({kLeases, kLeaseNamespace, "", ""}, fresh, {}, std::move(done));
  context_.client.Update({kLeases, kLeaseNamespace, node.name, ""}, sent, {.compact = true}, std::move(done));
}

void NodeReporter::OnLease(const api::ApiResult<Value>& lease) {
  if (lease.ok()) {
    lease_ = *lease;
    return lease_timer_.Start(context_.options.lease_period, [this] { RenewLease(); });
  }
  // Unknown, gone or changed by somebody: it is read before the next try.
  lease_ = Value();
  const bool exists = lease.error().IsAlreadyExists() || lease.error().IsConflict();
  if (!exists) return lease_timer_.Start(1s, [this] { RenewLease(); });
  context_.client.Get({kLeases, kLeaseNamespace, context_.options.node.name, ""},
                      alive_.Wrap([this](const api::ApiResult<Value>& now) {
                        if (now.ok()) lease_ = *now;
                        lease_timer_.Start(now.ok() ? Duration(1ms) : Duration(1s), [this] { RenewLease(); });
                      }));
}

}  // namespace kp::kubelet

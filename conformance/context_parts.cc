// The parts of a test that run concurrently, each with a Context of its own, and the record of their writes.
#include <algorithm>

#include "conformance/context.h"

namespace kp::conformance {

using api::Value;

Context::Context(Context& parent, fixtures::Cluster& cluster, uint64_t seed)
    : Context(cluster, parent.id_, seed, parent.settings()) {
  root_ = parent.root_;
  started_ = parent.started_;
  (void)parent.Pods();
  pods_ = parent.pods_;
  ns_ = parent.ns_;
  creations_ = parent.creations_;
  gate_ = parent.gate_;
  wording_ = parent.wording_;
  generation_ = parent.generation_;
}

void Context::Adopt(const std::vector<StepRecord>& steps, std::vector<Creation> creations) {
  steps_.insert(steps_.end(), steps.begin(), steps.end());
  creations_ = std::move(creations);
}

void Context::AwaitTurn() {
  if (root_ == this || cluster_.backend() == fixtures::Backend::kSim) return;
  const Time now = cluster_.env().Now();
  const Time turn = std::max(now, root_->next_turn_);
  root_->next_turn_ = turn + Duration(1s) / kMostRequestsPerSecond;
  if (turn > now) Sleep(turn - now);
}

void Context::Record(Write write, const ApiResult& result) {
  write.user = user_;
  if (!result.ok()) write.refusal = result.error().ToString();
  const Value& metadata = result.ok() ? (*result)["metadata"] : write.body["metadata"];
  const bool is_stored = write.target.find("dryRun=All") == std::string::npos && write.ref.subresource.empty();
  // A write without an answer may have been carried out. Reviews have no name.
  const bool may_exist = result.ok() || result.error().code() >= 500;
  if ((write.method == "POST" || write.is_apply) && is_stored && may_exist && !write.ref.resource.plural.empty()) {
    write.created = {write.ref.resource, write.ref.ns, metadata["name"].str(), ""};
    const auto is_same = [&](const Write& earlier) { return PathOf(earlier.created) == PathOf(write.created); };
    if (write.is_apply && std::ranges::any_of(writes_, is_same)) write.created = {};
  }
  write.is_gone = write.method == "DELETE" && is_stored && result.ok() && metadata["finalizers"].empty() &&
                  metadata["deletionGracePeriodSeconds"].AsInt() == 0;
  writes_.push_back(std::move(write));
}

Write WriteOf(std::string method, const client::ObjectRef& ref, Value body, const client::WriteOptions& options) {
  return {.method = std::move(method),
          .target = client::PathOf(ref) + (options.dry_run ? "?dryRun=All" : ""),
          .ref = ref,
          .body = std::move(body)};
}

Write PatchOf(const client::ObjectRef& ref, client::PatchType type, Value body, const client::WriteOptions& options) {
  constexpr const char* kFlags[] = {"--type json", "--type merge", "--type strategic", "--server-side"};
  Write write = WriteOf("PATCH", ref, std::move(body), options);
  write.is_apply = type == client::PatchType::kApply;
  write.flags = kFlags[static_cast<size_t>(type)];
  if (!options.field_manager.empty()) write.flags += " --field-manager " + options.field_manager;
  if (options.force) write.flags += " --force-conflicts";
  if (options.dry_run) write.flags += " --dry-run=server";
  return write;
}

Write DeletionOf(const client::ObjectRef& ref, const client::DeleteOptions& options) {
  constexpr const char* kPolicies[] = {"", "Background", "Foreground", "Orphan"};
  Value body;
  if (options.propagation != client::Propagation::kDefault) {
    body = body.With("propagationPolicy", kPolicies[static_cast<size_t>(options.propagation)]);
  }
  if (options.grace_period_seconds >= 0) body = body.With("gracePeriodSeconds", options.grace_period_seconds);
  if (!options.precondition_uid.empty()) body = body.With({"preconditions", "uid"}, options.precondition_uid);
  if (!options.precondition_resource_version.empty()) {
    body = body.With({"preconditions", "resourceVersion"}, options.precondition_resource_version);
  }
  return WriteOf("DELETE", ref, std::move(body), {});
}

}  // namespace kp::conformance

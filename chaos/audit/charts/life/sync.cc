// The sync of a release by kubectl, Flux or Argo CD: its order, hooks and pruning, and the method for each object.
#include <algorithm>

#include "chaos/audit/charts/checks/changes.h"
#include "chaos/audit/charts/checks/diagnosis.h"
#include "chaos/audit/charts/checks/responses.h"
#include "chaos/audit/charts/inputs/result_or.h"
#include "chaos/audit/charts/inputs/stand_ins.h"
#include "chaos/audit/charts/life/differences.h"
#include "chaos/audit/charts/life/installer.h"
#include "chaos/audit/charts/life/phases.h"
#include "chaos/audit/charts/life/settling.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Entries = std::vector<const Entry*>;
using Method = Deployment::Method;
using Tool = Deployment::Tool;

constexpr char kSyncOptions[] = "argocd.argoproj.io/sync-options";
constexpr size_t kMostAnnotationBytes = 256 * 1024UL;

int RankOf(const Entry* entry) { return entry->is_custom() ? 2 : entry->pod_template().is_null() ? 0 : 1; }

bool HasFluxSwitch(const Entry& entry, const std::string& name, const char* value) {
  const Value& metadata = entry.object["metadata"];
  const std::string key = "kustomize.toolkit.fluxcd.io/" + name;
  return Lower(metadata["annotations"][key].AsString()) == value || Lower(metadata["labels"][key].AsString()) == value;
}

// text of: the API server, which quotes neither a Secret nor a value of the wrong type
bool IsDueToStandIn(const Entry& entry, const Write& refused) {
  const std::string message = Or(api::ParseJson(refused.refusal))["message"].str();
  if (message.find("unknown field") != std::string::npos || message.find("not declared in schema") != std::string::npos)
    return false;
  return entry.kind() == "Secret" || entry.is_custom() || refused.status != 422 || QuotesStandIn(message);
}

class Sync : public Installer {
 public:
  Sync(ReleaseCluster& cluster, Surroundings& surroundings, Deployment deployment)
      : cluster_(cluster), surroundings_(surroundings), deployment_(std::move(deployment)) {}

  Applied Install(const Version& version) override {
    first_ = version.manifest;
    Applied applied = Apply(first_);
    is_installed_ = true;
    // A refusal without an explanation must not get lost.
    applied.has_failed |= !refused_.empty() && std::ranges::none_of(applied.findings, &Finding::fails);
    return applied;
  }
  Applied Upgrade(const Version& version) override { return Apply(version.manifest); }
  Applied Reapply(const Version& version) override {
    const auto again = version.render_again ? version.render_again() : version.manifest;
    if (!again.ok()) return {.error = again.status()};
    const Findings unstable = version.render_again ? CheckRendering(*again) : Findings();
    // Argo CD starts no sync for a difference that it ignores.
    const bool respects = std::exchange(deployment_.respects_ignored, true);
    Applied applied = Apply(*again);
    deployment_.respects_ignored = respects;
    Append(applied.differences, unstable);
    return applied;
  }
  Applied RollBack() override { return Apply(first_); }
  Applied Uninstall() override {
    Prune(nullptr);
    return {};
  }
  const Manifest& manifest() const override { return manifest_; }

 private:
  // The identity of an object in the cluster.
  static std::string IdOf(const Entry& entry) {
    return entry.group() + "/" + KeyOf(entry.kind(), entry.ns, entry.name());
  }

  bool IsArgo() const { return deployment_.tool == Tool::kArgo; }
  bool IsFlux() const { return deployment_.tool == Tool::kFlux; }
  // What only client-side apply gets wrong is a risk as long as nobody has said that it is used.
  Severity OfMethod() const { return deployment_.method == Method::kUnstated ? Severity::kRisk : Severity::kFailure; }

  Applied Apply(const Manifest& next) {
    const bool has_phases =
        IsArgo() || deployment_.is_for_helm || (deployment_.method == Method::kUnstated && HasArgoAnnotations(next));
    manifest_ = has_phases ? WithPhases(next, !deployment_.is_for_helm ? ""
                                              : applied_.empty()       ? "install"
                                                                       : "upgrade")
                           : next;
    outcome_ = {.findings = FindDuplicates(manifest_)};
    // Argo CD only warns, and applies the last one.
    for (Finding& finding : outcome_.findings) finding.severity = IsArgo() ? Severity::kRisk : finding.severity;
    writes_.clear();
    for (const Entry& entry : manifest_.entries) {
      if (fixtures::IsPrerequisite(entry.object) && !entry.is_test()) Put(entry);
    }
    surroundings_.Prepare(manifest_);
    const std::vector<Entries> waves = WavesOf(manifest_);
    for (size_t i = 0; i < waves.size() && (i == 0 || !outcome_.has_failed); ++i)
      ApplyWave(waves[i], i + 1 == waves.size());
    Append(outcome_.findings, ExplainRefusals(manifest_, writes_));
    Append(outcome_.findings, ExplainWarnings(manifest_, writes_, deployment_));
    const auto refused = std::ranges::find_if(writes_, [](const Write& write) { return write.status >= 400; });
    if (refused != writes_.end())
      outcome_.unexplained = refused->path + ": " + Or(api::ParseJson(refused->refusal))["message"].str();
    std::erase_if(manifest_.entries, [this](const Entry& entry) { return left_out_.contains(IdOf(entry)); });
    if (outcome_.has_failed) return outcome_;
    for (const Entry& hook : manifest_.entries) {
      if (hook.phase && !hook.hook().empty() && HasDeletePolicy(hook, "HookSucceeded", "hook-succeeded")) Delete(hook);
    }
    if (deployment_.prunes) Prune(&manifest_);
    return outcome_;
  }

  // The next wave waits until this one is healthy.
  void ApplyWave(Entries wave, bool is_last) {
    std::ranges::stable_sort(wave, {}, RankOf);
    for (const Entry* entry : wave) {
      if (!fixtures::IsPrerequisite(entry->object)) Put(*entry);
    }
    std::erase_if(
        wave, [&](const Entry* each) { return each->pod_template().is_null() || (is_last && each->hook().empty()); });
    if (wave.empty() || outcome_.has_failed || !wave.front()->phase) return;
    for (const Entry* stuck : Settle(cluster_, surroundings_, wave)) {
      outcome_.has_failed = true;
      outcome_.unexplained = "the sync waits forever for " + stuck->ToString();
      Append(outcome_.findings, Diagnose(cluster_, manifest_, *stuck));
    }
  }

  std::optional<client::ObjectRef> RefOf(const Entry& entry) {
    if (entry.is_custom() && !cluster_.ResourceOf(entry.object) && !DefinesKind(manifest_, entry) &&
        !IsMisspeltKind(cluster_, entry))
      surroundings_.AssumeKind(entry.object["apiVersion"].str(), entry.kind());
    return cluster_.AwaitRef(entry);
  }

  void Refuse(Finding finding) {
    outcome_.has_failed |= finding.fails();
    outcome_.findings.push_back(std::move(finding));
  }

  void Put(const Entry& entry) {
    if (const auto known = refused_.find(IdOf(entry)); known != refused_.end() && known->second == entry.object) return;
    const bool had_failed = outcome_.has_failed;
    Try(entry);
    if (!deployment_.goes_on || had_failed || !outcome_.has_failed || is_installed_) return;
    refused_[IdOf(entry)] = entry.object;
    outcome_.has_failed = false;
  }

  void Try(const Entry& entry) {
    if (IsFlux() && (HasFluxSwitch(entry, "reconcile", "disabled") || HasFluxSwitch(entry, "ssa", "ignore")))
      return void(left_out_.insert(IdOf(entry)));
    const auto ref = RefOf(entry);
    if (!ref) return Refuse(ExplainUnknownKind(manifest_, entry, cluster_.release()));
    if (deployment_.needs_namespaces && ref->resource.namespaced && entry.object["metadata"]["namespace"].empty() &&
        !surroundings_.IsAssumed(entry)) {
      return Refuse(entry.Found("refused", "Flux refuses it, because it has no namespace", "metadata.namespace",
                                "Give it a namespace, or give its Kustomization a targetNamespace."));
    }
    if (entry.name().empty() && entry.hook().empty() && entry.object["metadata"].Has("generateName")) {
      Refuse(entry.Found("refused", "it cannot be applied, because it has only a generateName", "metadata.generateName",
                         "Give it a name, or use kubectl create.", IsArgo() ? Severity::kRisk : OfMethod()));
    }
    const bool has_other_policy = HasDeletePolicy(entry, "HookSucceeded", "hook-succeeded") ||
                                  HasDeletePolicy(entry, "HookFailed", "hook-failed");
    if (entry.phase && !entry.hook().empty() &&
        (!has_other_policy || HasDeletePolicy(entry, "BeforeHookCreation", "before-hook-creation")))
      Delete(entry);
    Write write = Send(*ref, entry);
    if (write.status == 422 && applied_.contains(IdOf(entry)) && IsForced(entry)) {
      Delete(entry);
      write = Send(*ref, entry);
    }
    if (write.status >= 400 && entry.has_stand_ins && IsDueToStandIn(entry, write)) {
      cluster_.Assume("a valid " + entry.ToString() +
                      ", which the server refuses with stand-ins for its unknown values");
      left_out_.insert(IdOf(entry));
      return;
    }
    outcome_.has_failed |= write.status >= 400;
    if (write.status < 400 && !entry.name().empty()) applied_[IdOf(entry)] = entry;
    if (write.status >= 400 || !write.warnings.empty()) writes_.push_back(std::move(write));
  }

  bool IsForced(const Entry& entry) const {
    // Argo CD reconciles roles and bindings first, which replaces a binding whose role changes.
    return deployment_.forces || (IsArgo() && entry.kind().ends_with("RoleBinding")) ||
           (IsFlux() && HasFluxSwitch(entry, "force", "enabled")) ||
           (IsArgo() && IsAnnotated(entry, kSyncOptions, "Force=true"));
  }

  bool IsServerSide(const Entry& entry) const {
    if (IsArgo() && IsAnnotated(entry, kSyncOptions, "ServerSideApply=false")) return false;
    return deployment_.method == Method::kServerSide ||
           (IsArgo() && IsAnnotated(entry, kSyncOptions, "ServerSideApply=true"));
  }

  // Source: fluxcd/pkg, ssa/normalize. Flux passes most built-in kinds through their Go types.
  Value Normalized(const Entry& entry) {
    const api::Kind* kind = api::BuiltinRegistry().KindOf(entry.object);
    if (kind == nullptr || entry.kind().ends_with("Role") || entry.kind() == "CustomResourceDefinition")
      return entry.object;
    std::vector<std::string> dropped;
    const Value known = WithoutUnknown(entry.object.Without("status"), *kind->message, "", dropped);
    for (const std::string& field : dropped) {
      outcome_.findings.push_back(entry.Found("refused", "Flux drops a field: unknown field " + Quote(field), field,
                                              "Correct the name or the indentation of this field.", Severity::kRisk));
    }
    return known;
  }

  fixtures::ApplyOptions OptionsFor(const Entry& entry) const {
    using enum fixtures::ApplyMethod;
    const bool replaces = deployment_.replaces || (IsArgo() && IsAnnotated(entry, kSyncOptions, "Replace=true"));
    const auto last = applied_.find(IdOf(entry));
    return {.method = replaces                                       ? kReplace
                      : IsServerSide(entry) && !entry.name().empty() ? kServerSide
                                                                     : kClientSide,
            .field_manager = "kubectl",
            .field_validation = IsArgo() || deployment_.is_for_helm ? "Warn" : "Strict",
            .last_applied = last == applied_.end() ? Value() : last->second.object};
  }

  Write Send(const client::ObjectRef& ref, const Entry& entry) {
    const bool keeps_live = IsFlux() && HasFluxSwitch(entry, "ssa", "ifnotpresent");
    const bool needs_live = keeps_live || (deployment_.respects_ignored && !deployment_.ignored.empty());
    const Value live = needs_live && !entry.name().empty() ? cluster_.applier().At(client::PathOf(ref)) : Value();
    if (!live.is_null() && keeps_live) return {.status = 200};
    Value wanted = live.is_null() ? entry.object : WithIgnoredOf(live, entry, deployment_.ignored);
    if (IsFlux() && !deployment_.is_for_helm) wanted = Normalized(entry);
    const fixtures::ApplyOptions options = OptionsFor(entry);
    const bool is_by_kubectl = options.method == fixtures::ApplyMethod::kClientSide && !deployment_.is_for_helm;
    if (is_by_kubectl && api::ToJson(wanted).size() > kMostAnnotationBytes) {
      Refuse(entry.Found("refused", "client-side apply fails, because its copy in an annotation exceeds 256 KiB", "",
                         "Use server-side apply.", OfMethod()));
    }
    const auto [method, path, body, response] = cluster_.applier().Apply(ref, wanted, options);
    Write write{method, path, body, response.ok() ? response->status : response.error().code()};
    if (!response.ok() || method == "GET") return write;
    for (const std::string_view warning : response->headers.All("warning")) write.warnings.emplace_back(warning);
    if (write.status >= 400) write.refusal = response->body;
    if (is_by_kubectl && method == "PATCH" && write.status < 400 && write.warnings.empty())
      CheckStored(entry, Or(api::ParseJson(response->body)));
    return write;
  }

  // A lost item is the fault of the patch. Anything else is how the server stores the value.
  void CheckStored(const Entry& entry, const Value& stored) {
    const std::string field = FirstLost(WithIgnoredOf(stored, entry, deployment_.ignored), stored);
    if (field.empty() || (!field.ends_with(']') && !IsArgo())) return;
    outcome_.differences.push_back(
        entry.Found("never-in-sync", "after each apply, the stored object still differs from the manifest", field,
                    field.ends_with(']') ? "Client-side apply cannot merge items with equal keys, such as one port of "
                                           "two protocols. Use server-side apply."
                                         : "Write the field as the server stores it, or leave it out.",
                    field.ends_with(']') ? OfMethod() : Severity::kRisk));
  }

  // Secrets and pod templates have rules of their own.
  Findings CheckRendering(const Manifest& again) const {
    Findings found;
    for (const Entry& entry : again.entries) {
      const auto last = applied_.find(IdOf(entry));
      if (last == applied_.end() || entry.kind() == "Secret" || !entry.pod_template().is_null() ||
          !last->second.hook().empty())
        continue;
      const Value compared = WithIgnoredOf(last->second.object, entry, deployment_.ignored);
      if (compared == last->second.object) continue;
      found.push_back(entry.Found("never-in-sync", "each rendering gives another value, so a difference always remains",
                                  FirstDifference(last->second.object, compared, "").substr(1),
                                  "Take the value from the values, or list the field in ignoreDifferences.",
                                  Severity::kRisk));
    }
    return found;
  }

  void Delete(const Entry& entry) {
    const auto ref = applied_.erase(IdOf(entry)) == 0 ? std::nullopt : cluster_.AwaitRef(entry);
    if (!ref) return;
    (void)cluster_.Delete(*ref, {.propagation = client::Propagation::kBackground});
    cluster_.Sync();
  }

  // The tools leave an object alone once another release has taken it over.
  // `kept` is null for an uninstall.
  void Prune(const Manifest* kept) {
    std::set<std::string> wanted;
    if (kept != nullptr) std::ranges::transform(kept->entries, std::inserter(wanted, wanted.end()), IdOf);
    std::vector<Entry> unwanted;
    for (const auto& [id, entry] : applied_) {
      const bool is_protected = (IsFlux() && HasFluxSwitch(entry, "prune", "disabled")) ||
                                (IsArgo() && IsAnnotated(entry, kSyncOptions, "Prune=false")) ||
                                cluster_.neighbours().objects.Find(entry.kind(), entry.ns, entry.name()) != nullptr;
      if (!wanted.contains(id) && (kept == nullptr || !is_protected)) unwanted.push_back(entry);
    }
    std::ranges::stable_sort(unwanted, {}, [](const Entry& entry) { return fixtures::IsPrerequisite(entry.object); });
    for (const Entry& entry : unwanted) {
      applied_.erase(IdOf(entry));
      if (const auto ref = cluster_.AwaitRef(entry))
        (void)cluster_.Delete(*ref, {.propagation = client::Propagation::kBackground});
    }
  }

  ReleaseCluster& cluster_;
  Surroundings& surroundings_;
  Deployment deployment_;
  Manifest first_;
  Manifest manifest_;
  std::map<std::string, Entry> applied_;  // the version of each object that the server has last accepted
  std::set<std::string> left_out_;
  std::map<std::string, Value> refused_;  // by the install, which has gone on without them
  bool is_installed_ = false;
  Applied outcome_;  // of the current operation, like the next one
  std::vector<Write> writes_;
};

}  // namespace

std::unique_ptr<Installer> MakeSync(ReleaseCluster& cluster, Surroundings& surroundings, const Deployment& deployment) {
  return std::make_unique<Sync>(cluster, surroundings, deployment);
}

}  // namespace kp::chaos::charts

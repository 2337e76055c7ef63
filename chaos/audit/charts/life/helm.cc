// Installs a chart with the real Helm. Helm stores a revision before it applies it, so the audit reads the manifests
// from there, and prepares the cluster before it lets the next request through.
#include "fixtures/install/helm.h"

#include <algorithm>

#include "chaos/audit/charts/checks/diagnosis.h"
#include "chaos/audit/charts/checks/responses.h"
#include "chaos/audit/charts/checks/workloads.h"
#include "chaos/audit/charts/life/installer.h"
#include "chaos/audit/charts/life/settling.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;
using fixtures::Gateway;
using fixtures::HelmProcess;
using Words = std::vector<std::string>;

bool Contains(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

// The texts between each `start` and the next quotation mark.
Words QuotedAfter(std::string_view text, std::string_view start) {
  Words found;
  for (size_t at = text.find(start); at != std::string_view::npos; at = text.find(start, at + 1)) {
    const size_t begin = at + start.size();
    found.emplace_back(text.substr(begin, text.find('"', begin) - begin));
  }
  return found;
}

Value OwnershipOf(const Deployment& deployment) {
  return Obj({{"labels", Obj({{"app.kubernetes.io/managed-by", "Helm"}})},
              {"annotations", Obj({{"meta.helm.sh/release-name", deployment.release},
                                   {"meta.helm.sh/release-namespace", deployment.ns}})}});
}

class Helm : public Installer {
 public:
  Helm(ReleaseCluster& cluster, Surroundings& surroundings, Deployment options, std::string scratch,
       std::unique_ptr<Gateway> gateway)
      : cluster_(cluster),
        surroundings_(surroundings),
        options_(std::move(options)),
        scratch_(std::move(scratch)),
        gateway_(std::move(gateway)) {}

  Applied Install(const Version& version) override { return Deploy("install", version); }
  Applied Upgrade(const Version& version) override { return Deploy("upgrade", version); }
  Applied RollBack() override { return Run({"rollback", options_.release, std::to_string(first_revision_)}); }
  Applied Uninstall() override { return Run({"uninstall", options_.release}); }
  const Manifest& manifest() const override { return manifest_; }

 private:
  Applied Deploy(const std::string& verb, const Version& version) {
    const int64_t before = revision_;
    Words words = fixtures::ChartArguments(verb, options_.release, version.chart);
    if (options_.skips_crds) words.emplace_back("--skip-crds");
    DefineKinds(verb, version.manifest);
    Applied applied = Run(words);
    if (applied.has_failed && revision_ == before && applied.findings.empty() && applied.error.ok())
      applied = ExplainEarlyFailure(verb, version, applied);
    if (verb == "install") first_revision_ = revision_;
    return applied;
  }

  // `rendered` is empty unless the release is declared. Helm would otherwise have to fail once for its kinds.
  void DefineKinds(const std::string& verb, const Manifest& rendered) {
    for (const Entry& entry : rendered.entries) {
      // Helm adopts a CRD that turns out to be a template.
      if (entry.kind() == "CustomResourceDefinition" && verb == "upgrade" && options_.upgrades_crds &&
          manifest_.Find(entry.kind(), "", entry.name()) == nullptr)
        (void)cluster_.applier().Apply(Merged(entry.object, Obj({{"metadata", OwnershipOf(options_)}})));
      if (entry.is_custom() && !cluster_.ResourceOf(entry.object) && !DefinesKind(rendered, entry) &&
          !IsMisspeltKind(cluster_, entry))
        Assume(entry);
    }
  }

  // Helm has stopped before it stored a revision.
  Applied ExplainEarlyFailure(const std::string& verb, const Version& version, Applied failed) {
    const std::string why = failed.unexplained;
    // text of: Helm
    const bool is_rendered = Contains(why, "unable to build kubernetes objects") ||
                             Contains(why, "resource mapping not found") ||
                             Contains(why, "invalid ownership metadata") || Contains(why, "failed to create: ");
    failed.unexplained = fixtures::WithoutValuesOf(version.chart, why);
    if (!is_rendered && verb == "upgrade") return ExplainUnrendered(failed);
    if (!is_rendered)
      return {.error = {Code::kInvalidArgument, "Helm cannot render " + version.path + ": " + failed.unexplained},
              .wants_values = WantsValues(why)};
    Render(verb, version);
    const Words kinds = QuotedAfter(why, "no matches for kind \"");
    const Words versions = QuotedAfter(why, "\" in version \"");
    bool has_assumed = false;
    for (size_t i = 0; i < std::min(kinds.size(), versions.size()); ++i) {
      Entry entry{Obj({{"apiVersion", versions[i]}, {"kind", kinds[i]}})};
      for (const Entry* each : manifest_.OfKind(kinds[i])) entry = each->group() == entry.group() ? *each : entry;
      if (entry.is_custom() && !DefinesKind(manifest_, entry) && !IsMisspeltKind(cluster_, entry) && Assume(entry)) {
        has_assumed = true;
      } else if (!cluster_.ResourceOf(entry.object)) {
        const bool is_new = verb == "upgrade" && DefinesKind(manifest_, entry);
        failed.findings.push_back(is_new ? ExplainNewKind(entry)
                                         : ExplainUnknownKind(manifest_, entry, cluster_.release()));
      }
    }
    if (has_assumed && failed.findings.empty()) return Deploy(verb, version);
    if (failed.findings.empty()) failed.findings.push_back(ExplainMessage(why));
    return failed;
  }

  static Finding ExplainNewKind(const Entry& entry) {
    return entry.Found("hook-order",
                       "the upgrade fails, because the cluster does not have " + entry.kind() + " in " +
                           entry.object["apiVersion"].str() + " yet",
                       "apiVersion",
                       "Helm installs the crds directory only with the first install. Apply the CRD before the "
                       "upgrade, and pass it with --with.");
  }

  // A template may demand values for an upgrade, such as the passwords that the install has generated.
  static Applied ExplainUnrendered(Applied failed) {
    const std::string why = std::string(Trim(failed.unexplained.substr(0, failed.unexplained.find('\n', 200))));
    failed.wants_values = WantsValues(why);
    failed.unexplained = reports::PrintableProse(why);
    const size_t start = why.find('/') + 1;
    const std::string file = why.substr(start, why.find_first_of(": )", start) - start);
    if (!failed.wants_values) {
      failed.findings.push_back({.rule = "refused",
                                 .location = {Contains(file, "templates/") ? file : ""},
                                 .message = "Helm cannot render the upgrade: " + failed.unexplained,
                                 .fix = "Let the template handle what `lookup` and .Release return in an upgrade."});
    }
    return failed;
  }

  bool Assume(const Entry& entry) {
    if (!assumed_.insert(entry.object["apiVersion"].str() + "/" + entry.kind()).second) return false;
    surroundings_.AssumeKind(entry.object["apiVersion"].str(), entry.kind());
    return cluster_.ResourceOf(entry.object).has_value();
  }

  // text of: Helm
  Finding ExplainMessage(const std::string& why) const {
    const bool is_too_large = Contains(why, "failed to create: ");
    Finding finding{.rule = "refused",
                    .message = "Helm refuses the release: " + why,
                    .fix = is_too_large ? "Make the chart smaller, for example with .helmignore."
                                        : "Correct the object that Helm names."};
    for (const Entry& entry : manifest_.entries) {
      const bool lacks_type = entry.object["kind"].empty() || entry.object["apiVersion"].empty();
      if ((lacks_type && Contains(why, "not set")) || Contains(why, entry.kind() + " " + Quote(entry.name())))
        finding = entry.Found(finding.rule, finding.message, "", finding.fix);
    }
    return finding;
  }

  // Only to learn the files of the objects.
  void Render(const std::string& verb, const Version& version) {
    const bool is_upgrade = verb == "upgrade";
    const bool has_crds = is_upgrade && !options_.skips_crds;
    const fixtures::RenderOptions options{options_.release, options_.ns, cluster_.release(), is_upgrade, has_crds};
    const auto text = fixtures::RenderChart(version.chart, options);
    if (const auto rendered = ParseRendered(text.ok() ? *text : "", options_.ns); rendered.ok()) manifest_ = *rendered;
  }

  void ReadRevision() {
    const std::vector<Write>& writes = gateway_->writes();
    const auto may_be_revision = [](const Write& write) {
      return write.method == "POST" && write.path.ends_with("/secrets") && write.status < 400;
    };
    const bool has_news =
        std::any_of(writes.begin() + static_cast<ptrdiff_t>(seen_writes_), writes.end(), may_be_revision);
    seen_writes_ = writes.size();
    if (!has_news) return;
    const Value secret = cluster_.applier().At("/api/v1/namespaces/" + options_.ns + "/secrets/sh.helm.release.v1." +
                                               options_.release + ".v" + std::to_string(revision_ + 1));
    if (secret.is_null()) return;
    ++revision_;
    const auto stored = ParseStoredRelease(secret);
    if (!stored.ok()) return void(error_ = stored.status());
    manifest_ = *stored;
    for (const Entry& entry : manifest_.entries) {
      const bool needs_kind =
          !entry.hook().empty() && !entry.is_test() && entry.is_custom() && !DefinesKind(manifest_, entry);
      if (needs_kind && !cluster_.ResourceOf(entry.object)) Assume(entry);
    }
    if (manifest_.Find("Namespace", "", options_.ns) != nullptr)
      cluster_.Assume("the namespace " + options_.ns +
                      " with Helm's labels of ownership; Helm 3 cannot install a chart into its own new namespace");
    surroundings_.Prepare(manifest_);
  }

  // The hooks that Helm may be waiting for.
  std::vector<const Entry*> PendingHooks() const {
    std::vector<const Entry*> pending;
    for (const Entry& entry : manifest_.entries) {
      if (entry.hook().empty() || entry.is_custom()) continue;
      const bool runs = entry.kind() == "Job" || entry.kind() == "Pod";
      if ((runs && !IsSettled(cluster_, Owner::Of(entry))) ||
          (entry.kind() == "PersistentVolumeClaim" &&
           IsTerminating(cluster_.Get(entry.kind(), entry.ns, entry.name())))) {
        pending.push_back(&entry);
      }
    }
    return pending;
  }

  // Simulated time passes only while Helm waits for the cluster. Returns the hooks that are stuck, if it does not end.
  std::vector<const Entry*> Attend(HelmProcess& process) {
    Time waiting_since = cluster_.env().Now();
    while (process.Running()) {
      gateway_->Serve(1ms, [this] { ReadRevision(); });
      surroundings_.Tend();
      cluster_.HoldTasks(!gateway_->Watches("/jobs") && !gateway_->Watches("/pods"));
      std::vector<const Entry*> pending = PendingHooks();
      // Helm 3 polls for the deletion of a hook.
      const auto is_claim = [](const Entry* hook) { return hook->kind() == "PersistentVolumeClaim"; };
      const bool waits_for_hook =
          std::ranges::any_of(pending, is_claim) || (!pending.empty() && !cluster_.holds_tasks());
      if (!waits_for_hook) waiting_since = cluster_.env().Now();
      if (cluster_.is_simulated() && (waits_for_hook || gateway_->Watches("")))
        cluster_.Wait(waits_for_hook ? 100ms : 5ms);
      if (cluster_.env().Now() - std::max(waiting_since, cluster_.last_change()) > kPatience) {
        process.Kill();
        return pending;
      }
    }
    return {};
  }

  Applied Run(Words words) {
    auto environment = fixtures::HelmEnvironmentAt(gateway_->url(), scratch_, options_.ns);
    if (!environment.ok()) return {.error = environment.status()};
    (*environment)["HELM_PLUGINS"] = scratch_ + "/plugins";
    words.emplace_back("--timeout=5m");
    auto process = HelmProcess::Start(words, *environment);
    if (!process.ok()) return {.error = process.status()};
    const int64_t before = revision_;
    seen_writes_ = 0;
    const std::vector<const Entry*> stuck = Attend(*process);
    cluster_.HoldTasks(false);
    ReadRevision();
    const std::vector<Write> writes = gateway_->Reset();
    Applied applied{.error = error_, .has_failed = !process->Succeeded()};
    if (revision_ != before) applied.findings = FindDuplicates(manifest_);
    if (applied.has_failed) {
      applied.unexplained =
          stuck.empty() ? process->Error() : "the hook " + stuck.front()->ToString() + " does not end";
      Append(applied.findings, stuck.empty() ? ExplainRefusals(manifest_, writes) : Findings());
      for (const Entry* hook : stuck.empty() ? PendingHooks() : stuck) Append(applied.findings, ExplainStuck(*hook));
      if (applied.findings.empty() && revision_ != before) ExplainHookKinds(applied);
      if (applied.findings.empty()) return applied;
    }
    Append(applied.findings, ExplainWarnings(manifest_, writes, options_));
    return applied;
  }

  Findings ExplainStuck(const Entry& hook) {
    if (hook.kind() != "PersistentVolumeClaim") return Diagnose(cluster_, manifest_, hook);
    return {hook.Found("hook-order", "Helm waits forever to delete this hook, because pods use its volume",
                       "metadata.annotations.helm.sh/hook", "Make the claim an ordinary object.")};
  }

  // Helm looks up the kind of a hook only when it runs the hook.
  void ExplainHookKinds(Applied& applied) {
    for (const std::string& kind : QuotedAfter(applied.unexplained, "no matches for kind \"")) {
      for (const Entry* hook : manifest_.OfKind(kind))
        applied.findings.push_back(ExplainUnknownKind(manifest_, *hook, cluster_.release()));
    }
  }

  ReleaseCluster& cluster_;
  Surroundings& surroundings_;
  const Deployment options_;
  const std::string scratch_;
  const std::unique_ptr<Gateway> gateway_;
  Manifest manifest_;
  Status error_;
  int64_t revision_ = 0;
  int64_t first_revision_ = 0;
  size_t seen_writes_ = 0;
  std::set<std::string> assumed_;
};

}  // namespace

// text of: Helm
bool WantsValues(const std::string& error) {
  return Contains(error, "execution error at") || Contains(error, "don't meet the specifications of the schema");
}

Result<std::unique_ptr<Installer>> MakeHelm(ReleaseCluster& cluster, Surroundings& surroundings,
                                            const Deployment& options, const std::string& scratch) {
  auto gateway = Gateway::Open(cluster.cluster(), cluster.host(), {.admin = cluster.admin(), .hides_build = true});
  if (!gateway.ok()) return Status(Code::kUnavailable, gateway.status().message());
  // A chart may have its own namespace as a template, which Helm then adopts.
  surroundings.EnsureNamespace(options.ns, OwnershipOf(options));
  return std::unique_ptr<Installer>(
      std::make_unique<Helm>(cluster, surroundings, options, scratch, std::move(*gateway)));
}

}  // namespace kp::chaos::charts

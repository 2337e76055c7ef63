#include "chaos/audit/charts/repository/comparison.h"

#include <algorithm>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/loose_files.h"
#include "chaos/audit/charts/repository/revision.h"
#include "fixtures/host/files/whole_file.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Objects = std::map<std::string, const Entry*>;  // by key

Status Bad(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }

// The directory in which the revision has a chart with the same name, and which no longer has one; "" if there is none.
std::string FormerPlaceOf(const std::string& chart, const Revision& revision) {
  const Value name = MetadataOf(chart)["name"];
  for (const std::string& file : name.is_null() ? std::vector<std::string>() : FilesBelow(revision.copy)) {
    if (FileName(file) == "Chart.yaml" && !Exists(revision.InWorkTree(file)) && YamlOf(file)["name"] == name)
      return ParentOf(file);
  }
  return "";
}

const Release* WithKey(const Plan& plan, const std::string& key) {
  const auto found = std::ranges::find(plan.releases, key, &Release::key);
  return found == plan.releases.end() ? nullptr : &*found;
}

// The name of a cluster changes if its directory moves, or if a second one is added.
void MatchClusters(const Plan& today, const Revision& revision, Plan& base) {
  for (Release& release : base.releases) {
    if (!release.is_declared() || WithKey(today, release.key) != nullptr) continue;
    const Release* match = nullptr;
    for (const Release& other : today.releases) {
      const bool has_same_file =
          fixtures::Absolute(other.declaration.file) == revision.InWorkTree(release.declaration.file);
      if (other.id == release.id && WithKey(base, other.key) == nullptr && (match == nullptr || has_same_file))
        match = &other;
    }
    if (match != nullptr) std::tie(release.key, release.cluster) = std::tie(match->key, match->cluster);
  }
}

// Its keys are those that the releases have today, even if a chart has moved.
Result<Plan> PlanOf(const Revision& revision, const Plan& today, PlanOptions options, Builder& builder) {
  std::map<std::string, std::string> moved;
  for (std::string& path : options.paths) path = revision.InCopy(path);
  for (const Release& release : today.releases) {
    const std::string& path = release.current.path;
    const std::string former =
        release.is_declared() || Exists(revision.InCopy(path)) ? "" : FormerPlaceOf(path, revision);
    if (former.empty()) continue;
    options.paths.push_back(former);
    moved["chart " + Relative(former, revision.copy)] = "chart " + Relative(path, revision.root);
  }
  std::erase_if(options.paths, [](const std::string& path) { return !Exists(path); });
  if (options.paths.empty()) return Plan();
  for (std::string& file : options.values_files) file = Exists(revision.InCopy(file)) ? revision.InCopy(file) : file;
  for (std::string& pattern : options.excluded) pattern = revision.InCopy(pattern);
  for (std::string& root : options.tree.roots) root = revision.InCopy(root);
  options.building.twin_of = [revision](const std::string& path) { return revision.InWorkTree(path); };
  auto plan = MakePlan(options, builder);
  if (!plan.ok()) return plan;
  MatchClusters(today, revision, *plan);
  for (Release& release : plan->releases) {
    const size_t end = std::min(release.key.find('\n'), release.key.size());
    if (const auto found = moved.find(release.key.substr(0, end)); found != moved.end())
      release.key.replace(0, end, found->second);
    for (Entry& entry : release.current.manifest.entries) entry.file = Relative(revision.InWorkTree(entry.file), ".");
    if (release.title.starts_with(revision.copy)) release.title = Relative(revision.InWorkTree(release.title), ".");
  }
  return plan;
}

void AddEarlier(const Release* earlier, const std::string& name, Release& release) {
  if (earlier == nullptr || earlier->current.form != release.current.form) {
    release.why_no_earlier = earlier == nullptr ? "it does not exist at " + name : "another tool deploys it at " + name;
  } else if (!earlier->trouble.ok()) {
    release.why_no_earlier = "at " + name + ", " + earlier->trouble.message();
  } else {
    release.earlier = earlier->current;
    std::ranges::copy(release.invented, std::back_inserter(release.earlier->chart.flags));
  }
}

Status AddFromPath(const std::string& path, PlanOptions options, Builder& builder, Plan& plan) {
  options.paths = {path};
  options.uses_ci_values = options.follows_declarations = false;
  options.values_files = options.settings = options.helm_flags = {};
  const auto found = MakePlan(options, builder);
  if (!found.ok()) return found.status();
  if (!found->errors.empty()) return found->errors.front();
  if (found->releases.size() != 1)
    return Bad(path + (found->releases.empty() ? " has no chart, kustomization or Kubernetes object"
                                               : " has several charts or kustomizations; name one of them"));
  const Release& earlier = found->releases.front();
  if (!earlier.trouble.ok())
    return earlier.trouble.code() == Code::kNotFound ? Bad(earlier.trouble.message()) : earlier.trouble;
  for (Release& release : plan.releases) {
    if (release.current.path != plan.releases.front().current.path)
      return Bad("a path is the earlier version of one chart; use a git revision for several");
    if (earlier.current.form != release.current.form) return Bad("both versions must be Helm charts, or neither");
    release.earlier = earlier.current;
    release.earlier->chart = release.current.chart;
    release.earlier->chart.path = earlier.current.chart.path;
  }
  return Status::Ok();
}

Objects ObjectsOf(const Release& release) {
  Objects objects;
  for (const Entry& entry : release.current.manifest.entries)
    objects[KeyOf(entry.kind(), entry.ns, entry.name())] = &entry;
  return objects;
}

bool IsUnchanged(const Release& now, const Release& before) {
  if (now.deployment != before.deployment || now.needs != before.needs || now.trouble.code() != before.trouble.code())
    return false;
  if (!now.current.digest.empty() && now.current.digest == before.current.digest) return true;
  if (!now.trouble.ok())
    return now.current.digest.empty() && now.current.digest_of_files == before.current.digest_of_files &&
           now.declaration.object == before.declaration.object;
  // Helm has not rendered such a chart yet.
  if (now.current.form == Version::Form::kChart && !now.is_declared()) return false;
  return now.current.manifest.entries.size() == before.current.manifest.entries.size() &&
         std::ranges::equal(ObjectsOf(now), ObjectsOf(before),
                            [](const auto& a, const auto& b) { return a.second->object == b.second->object; });
}

bool Names(const Value& value, const std::string& name) {
  return value.AsString() == name ||
         std::ranges::any_of(value.items(), [&](const Value& each) { return Names(each, name); }) ||
         std::ranges::any_of(value.members(), [&](const api::Member& each) { return Names(each.value, name); });
}

bool MayConcern(const Entry& changed, const Entry& entry) {
  const std::string kind = changed.kind();
  if (kind == "CustomResourceDefinition") return changed.object["spec"]["names"]["kind"].str() == entry.kind();
  if (kind == "Namespace") return changed.name() == entry.ns;
  if (kind == "ResourceQuota" || kind == "LimitRange" || kind == "NetworkPolicy") return changed.ns == entry.ns;
  if (IsDeclaration(changed)) return false;
  const bool selects = entry.pod_template().is_null() &&
                       (entry.object["spec"].Has("selector") || entry.object["spec"].Has("podSelector"));
  if (!changed.pod_template().is_null() && selects) return changed.ns == entry.ns;
  return Names(entry.object.Without("metadata"), changed.name());
}

// A new image concerns no other release.
Value Interface(const Entry& entry) {
  if (entry.pod_template().is_null()) return entry.object;
  Value seen = api::Arr({entry.pod_template()["metadata"]["labels"]});
  for (const Value& container : entry.pod_template()["spec"]["containers"].items())
    seen = seen.Append(container["ports"]);
  return seen;
}

void FindAffected(const std::string& cluster, const Plan& plan, Comparison& comparison) {
  Objects before;
  Objects now;
  bool is_known = true;
  for (const Release& release : comparison.base.releases) {
    const Release* today = WithKey(plan, release.key);
    if (release.cluster != cluster || (today != nullptr && !comparison.changed.contains(release.key))) continue;
    is_known &= today == nullptr || today->trouble.ok();
    // What is not pruned stays, although a new cluster would lack it.
    if (today == nullptr || today->trouble.ok()) before.merge(ObjectsOf(release));
  }
  for (const Release& release : plan.releases) {
    if (release.cluster == cluster) now.merge(ObjectsOf(release));
  }
  std::vector<const Entry*> changes;
  for (const auto& [key, entry] : before) {
    if (!now.contains(key) && is_known) comparison.withdrawn[cluster].insert(key);
    if (!now.contains(key) || Interface(*now[key]) != Interface(*entry)) changes.push_back(entry);
  }
  for (const Release& release : plan.releases) {
    for (const auto& [key, entry] :
         release.cluster == cluster && comparison.changed.contains(release.key) ? ObjectsOf(release) : Objects()) {
      if (!before.contains(key)) changes.push_back(entry);
    }
  }
  for (const Release& release : plan.releases) {
    const auto is_concerned = [&](const Entry& entry) {
      return std::ranges::any_of(changes, [&](const Entry* each) { return MayConcern(*each, entry); });
    };
    const auto is_removed = [&](const Release& other) {
      return other.cluster == cluster && std::ranges::count(release.needs, other.id) > 0;
    };
    if (release.cluster == cluster && !comparison.changed.contains(release.key) &&
        (std::ranges::any_of(release.current.manifest.entries, is_concerned) ||
         std::ranges::any_of(comparison.removed, is_removed)))
      comparison.affected.insert(release.key);
  }
}

}  // namespace

Status AddEarlierVersions(const std::string& name, const PlanOptions& options, Builder& builder, Plan& plan) {
  const bool is_itself = std::ranges::any_of(
      options.paths, [&](const std::string& path) { return fixtures::Absolute(path) == fixtures::Absolute(name); });
  if (Exists(name) && is_itself && IsRevision(name, name))
    return Bad(name + " is both a path and a git revision; write ./" + name + " or " + name + "^0");
  if (Exists(name)) return AddFromPath(name, options, builder, plan);
  if (std::ranges::count(options.paths, "-") > 0) return Bad("the standard input has no git revision");
  std::map<std::string, std::vector<std::string>> repositories;
  for (const std::string& path : options.paths) repositories[GitRootOf(path)].push_back(path);
  for (const auto& [root, paths] : repositories) {
    const auto revision = CheckOut(paths.front(), name, options.building.fetching.scratch);
    PlanOptions of_repository = options;
    of_repository.paths = paths;
    const auto base = revision.ok() ? PlanOf(*revision, plan, of_repository, builder) : revision.status();
    if (!base.ok()) return base.status();
    if (!base->errors.empty()) return base->errors.front();
    for (Release& release : plan.releases) {
      const Release* earlier = WithKey(*base, release.key);
      if (earlier != nullptr && !earlier->is_declared() && !earlier->trouble.ok() &&
          earlier->trouble.code() != Code::kNotFound)
        return earlier->trouble;
      if (!release.earlier) AddEarlier(earlier, name, release);
    }
  }
  return Status::Ok();
}

const Release* Comparison::InBase(const Release& release) const { return WithKey(base, release.key); }

Result<Comparison> Compare(const std::string& base, const PlanOptions& options, Builder& builder, Plan& plan) {
  const std::string& first = options.paths.front();
  if (std::ranges::count(options.paths, "-") > 0) return Bad("the standard input has no git revision");
  if (!IsRevision(first, base))
    return Bad(base + " is no revision of the git repository of " + first + "; a shallow clone may lack it");
  const auto revision = CheckOut(first, MergeBaseOf(first, base), options.building.fetching.scratch);
  if (!revision.ok()) return revision.status();
  PlanOptions of_base = options;
  std::erase_if(of_base.values_files, [&](const std::string& file) { return !Exists(revision->InCopy(file)); });
  auto before = PlanOf(*revision, plan, of_base, builder);
  if (!before.ok()) return before.status();
  Comparison comparison{std::move(*before)};
  std::set<std::string> clusters;
  for (Release& release : plan.releases) {
    const Release* earlier = comparison.InBase(release);
    release.why_no_earlier = "it is unchanged";
    if (earlier != nullptr && IsUnchanged(release, *earlier)) continue;
    comparison.changed.insert(release.key);
    AddEarlier(earlier, base, release);
    if (release.is_declared()) clusters.insert(release.cluster);
  }
  for (const Release& release : comparison.base.releases) {
    if (WithKey(plan, release.key) != nullptr) continue;
    comparison.removed.push_back(release);
    if (release.is_declared()) clusters.insert(release.cluster);
  }
  for (const std::string& cluster : clusters) FindAffected(cluster, plan, comparison);
  for (const auto& [path, error] : plan.unparsed) {
    if (!ReadLooseFile(revision->InCopy(path), "").entries.empty()) plan.errors.push_back(error);
  }
  // A file that was wrong before is no new finding.
  std::erase_if(plan.errors, [&](const Status& error) {
    return std::ranges::any_of(comparison.base.errors,
                               [&](const Status& old) { return old.message().ends_with(error.message()); });
  });
  return comparison;
}

}  // namespace kp::chaos::charts

#include "chaos/audit/charts/repository/plan.h"

#include <algorithm>
#include <list>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/following.h"
#include "chaos/audit/charts/repository/guesses.h"
#include "chaos/audit/charts/repository/input_errors.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Paths = std::set<std::string>;

bool Meet(const Paths& some, const Paths& others) {
  return std::ranges::any_of(some, [&](const std::string& each) { return others.contains(each); });
}

bool HasDeclarations(const std::vector<Entry>& entries) { return std::ranges::any_of(entries, IsDeclaration); }

// text of: the user's templates
bool MayRenderApplications(const std::string& chart) {
  return std::ranges::any_of(FilesBelow(chart + "/templates"), [](const std::string& file) {
    const std::string text = TextOf(file);
    return text.find("argoproj.io/v1alpha1") != std::string::npos &&
           text.find("kind: Application") != std::string::npos;
  });
}

std::vector<std::string> OtherValuesOf(const std::string& chart) {
  std::vector<std::string> files = ChildrenOf(chart);
  std::erase_if(files, [](const std::string& file) {
    return FileName(file).find("values") == std::string::npos || FileName(file) == "values.yaml" ||
           !(file.ends_with(".yaml") || file.ends_with(".yml"));
  });
  return files;
}

class Planner {
 public:
  Planner(PlanOptions options, Builder& builder) : options_(std::move(options)), builder_(builder) {}

  Result<Plan> Run() {
    for (const auto step :
         {&Planner::Search, &Planner::ReadOwnDeclarations, &Planner::FollowDeclarations, &Planner::Guess}) {
      if (Status done = (this->*step)(); !done.ok()) return done;
    }
    Account();
    return std::move(plan_);
  }

 private:
  bool IsUsed(const std::string& file) const { return used_.contains(fixtures::Absolute(file)); }
  bool IsChartUsed(const std::string& chart) const {
    return IsUsed(IsDirectory(chart) ? chart + "/Chart.yaml" : chart);
  }

  Status Search() {
    for (const std::string& file : options_.values_files) {
      const auto text = fixtures::ReadText(file);
      if (!text.ok()) return {Code::kInvalidArgument, "--values: " + text.status().message()};
    }
    const bool has_values =
        !options_.values_files.empty() || !options_.settings.empty() || !options_.helm_flags.empty();
    options_.follows_declarations &= !has_values;
    for (const std::string& path : options_.paths) {
      const std::string file = FileName(path) == kReleasesFile ? path : Below(path, kReleasesFile);
      if (!Exists(file) || !options_.follows_declarations) continue;
      auto read = ReadReleasesFile(file);
      if (!read.ok()) return read.status();
      std::ranges::move(read->releases, std::back_inserter(own_));
      std::ranges::move(read->excluded, std::back_inserter(options_.excluded));
      used_.insert(fixtures::Absolute(file));
    }
    auto found = TakeInventory(options_.paths, options_.excluded,
                               options_.deployment.ns.empty() ? "default" : options_.deployment.ns);
    if (!found.ok()) return found.status();
    found_ = std::move(*found);
    if (found_.charts.empty() && has_values) return {Code::kInvalidArgument, "--values and --set need a Helm chart"};
    tops_ = TopKustomizations(found_, parts_);
    for (const LooseFile& file : found_.files) std::ranges::copy(file.entries, std::back_inserter(repository_.entries));
    options_.tree.is_named_by_remote = std::ranges::any_of(repository_.entries, [&](const Entry& entry) {
      const Value& spec =
          entry.kind() == "ApplicationSet" ? entry.object["spec"]["template"]["spec"] : entry.object["spec"];
      return options_.tree.remotes.contains(
          NameOfRepository(spec["url"].AsString(spec["source"]["repoURL"].AsString())));
    });
    return Status::Ok();
  }

  Status Build(std::vector<Declared>& all) {
    std::vector<Declared*> pointers;
    for (Declared& each : all) pointers.push_back(&each);
    return builder_.Build(pointers, options_.building);
  }

  void Take(Declared declared) {
    for (const Source& source : declared.sources) {
      used_.merge(FilesOf(source));
      for (const std::string& file : source.ignored) ignored_.insert(fixtures::Absolute(file));
    }
    Release& release = declared.release;
    for (const std::string& file : release.current.values_places) values_.insert(fixtures::Absolute(file));
    // Without the tool or the true values, an error proves nothing.
    const bool is_excused = !release.doubt.empty() || release.may_lack_values ||
                            (release.is_declared() && release.trouble.code() == Code::kUnavailable);
    if (!release.trouble.ok() && release.trouble.code() != Code::kNotFound && is_excused)
      release.trouble = {Code::kNotFound, release.doubt.empty() ? release.trouble.message() : release.doubt};
    AddErrors(UnreadablePartsOf(declared));
    plan_.releases.push_back(std::move(release));
  }

  void AddErrors(const std::vector<Status>& errors) {
    for (const Status& error : errors) {
      if (std::ranges::count(plan_.errors, error) == 0) plan_.errors.push_back(error);
    }
  }

  // A helmfile that another one includes is read with that one, which is nearer to the root.
  Status ReadOwnDeclarations() {
    std::vector<std::string> helmfiles(found_.helmfiles.begin(), found_.helmfiles.end());
    std::ranges::stable_sort(helmfiles, {}, [](const std::string& path) { return std::ranges::count(path, '/'); });
    for (const std::string& path : options_.follows_declarations ? helmfiles : std::vector<std::string>()) {
      if (!IsUsed(path))
        std::ranges::move(ReadHelmfile(path, options_.tree, options_.building.fetching.scratch, used_),
                          std::back_inserter(own_));
    }
    if (Status built = Build(own_); !built.ok()) return built;
    for (Declared& declared : own_) {
      const Release& release = declared.release;
      if (HasDeclarations(release.current.manifest.entries))
        roots_.push_back({release.cluster, release.current.manifest, {}});
      Take(std::move(declared));
    }
    return Status::Ok();
  }

  std::string ClusterAt(const std::string& directory) const {
    const std::string path =
        Relative(FileName(directory) == "flux-system" ? ParentOf(directory) : directory, options_.tree.roots.front());
    return path == "." ? "in-cluster" : path;
  }

  // The files of one directory are applied together.
  void AddRootsOfFiles() {
    std::map<std::string, Root> by_directory;
    for (const LooseFile& file : found_.files) {
      if (parts_.contains(fixtures::Absolute(file.path)) || IsUsed(file.path) ||
          !KustomizationAround(file.path).empty())
        continue;
      Root& root = by_directory[ParentOf(file.path)];
      root.cluster = ClusterAt(ParentOf(file.path));
      for (Entry entry : file.entries) {
        if (!IsDeclaration(entry)) ReplacePlaceholders(entry);
        root.objects.entries.push_back(entry);
      }
      if (HasDeclarations(file.entries)) root.own_files.insert(fixtures::Absolute(file.path));
    }
    for (auto& [directory, root] : by_directory) {
      if (!root.own_files.empty()) roots_.push_back(std::move(root));
    }
  }

  // They are built as they would be by hand.
  Status AddRootsOfBuilds(const Paths& claimed) {
    Paths declaring;
    for (const Entry& entry : repository_.entries) {
      if (IsDeclaration(entry)) declaring.insert(fixtures::Absolute(entry.file));
    }
    std::vector<Declared> builds;
    for (const std::string& directory : tops_) {
      Declared guess = GuessOfKustomization(directory, options_);
      const std::string file = fixtures::Absolute(fixtures::KustomizationFile(directory));
      if (!claimed.contains(file) && !used_.contains(file) && Meet(declaring, FilesOf(guess.sources.front())) &&
          tried_.insert(file).second)
        builds.push_back(guess);
    }
    for (const std::string& chart : found_.charts) {
      if (IsChartUsed(chart) || found_.named.contains(chart) || !MayRenderApplications(chart) ||
          !tried_.insert(chart).second)
        continue;
      for (const std::string& values :
           OtherValuesOf(chart).empty() ? std::vector<std::string>{""} : OtherValuesOf(chart)) {
        builds.push_back(GuessOfChart(chart, values, found_, options_));
        builds.back().release.deployment.method = Deployment::Method::kClientSide;
      }
    }
    if (Status built = Build(builds); !built.ok()) return built;
    for (const Declared& each : builds) {
      const Version& version = each.release.current;
      const Source& source = each.sources.front();
      if (!HasDeclarations(version.manifest.entries)) continue;
      if (source.form != Source::Form::kChart) {
        roots_.push_back({ClusterAt(version.path),
                          version.manifest,
                          {fixtures::Absolute(fixtures::KustomizationFile(version.path))}});
        continue;
      }
      const std::string file = source.values.empty() ? "" : source.values.back().file;
      const std::string cluster = ClusterAt(file.empty() ? version.path : file.substr(0, file.rfind('.')));
      values_.insert(fixtures::Absolute(file));
      // Terraform or a script may give such a chart other values.

      roots_.push_back({cluster, version.manifest, {fixtures::Absolute(version.path + "/Chart.yaml")}, file.empty()});
    }
    return Status::Ok();
  }

  // Whether another root deploys this one. Of two that deploy each other, the one that deploys more is kept.
  static bool IsCovered(const Root& root, const std::vector<Root>& all) {
    return std::ranges::any_of(all, [&](const Root& other) {
      const bool is_mutual = std::ranges::includes(root.files, other.own_files) && !other.own_files.empty();
      return &other != &root && !root.own_files.empty() && std::ranges::includes(other.files, root.own_files) &&
             (!is_mutual || std::pair(other.files.size(), &other) > std::pair(root.files.size(), &root));
    });
  }

  Status FollowRoots() {
    for (Root& root : roots_)
      root.files = !root.may_lack_values ? FilesClaimedBy(root.objects, repository_, options_) : Paths();
    std::vector<Root> first;
    std::vector<Root> later;
    for (const Root& root : roots_) (IsCovered(root, roots_) ? later : first).push_back(root);
    if (first.empty()) std::swap(first, later);
    for (Root& root : first) root.files.clear();
    if (Status followed = Follow(first, repository_, options_, builder_); !followed.ok()) return followed;
    for (const Root& root : first) {
      if (IsCovered(root, first)) continue;
      used_.insert(root.files.begin(), root.files.end());
      followed_.push_back(root);
      for (const Declared& each : root.releases) {
        if (each.release.trouble.ok() && IsDirectory(each.release.current.path) &&
            each.release.deployment.tool == Deployment::Tool::kFlux)
          deployed_.insert(each.release.current.path);
      }
    }
    std::erase_if(later, [&](const Root& root) { return std::ranges::includes(used_, root.own_files); });
    roots_ = later;
    return Status::Ok();
  }

  Status FollowDeclarations() {
    if (!options_.follows_declarations) return Status::Ok();
    AddRootsOfFiles();
    // Kustomizations that a declaration deploys need not be built by themselves.
    Paths claimed = FilesClaimedBy(repository_, repository_, options_);
    for (const Entry& entry : repository_.entries) {
      if (entry.kind() != "Kustomization" && entry.kind() != "Application") continue;
      const Paths own = FilesClaimedBy({{entry}}, repository_, options_);
      if (!own.contains(fixtures::Absolute(entry.file)) || !parts_.contains(fixtures::Absolute(entry.file))) continue;
      roots_.push_back({ClusterAt(ParentOf(entry.file)), {{entry}}, {fixtures::Absolute(entry.file)}});
    }
    for (const bool is_last : {false, true}) {
      if (is_last) std::erase_if(tops_, [&](const std::string& top) { return IsLeftOut(top); });
      if (Status added = AddRootsOfBuilds(is_last ? Paths() : claimed); !added.ok()) return added;
      while (!roots_.empty()) {
        if (Status followed = FollowRoots(); !followed.ok()) return followed;
      }
    }
    TakeFollowed();
    return Status::Ok();
  }

  // Roots share a cluster unless they declare the same release, as environments do.
  void TakeFollowed() {
    std::map<std::string, std::string> clusters;
    bool are_separate = false;
    for (const Root& root : followed_) {
      for (const Declared& each : root.releases) {
        if (each.release.cluster == root.cluster)
          are_separate |= clusters.emplace(each.release.id, root.cluster).first->second != root.cluster;
      }
    }
    Paths seen;
    for (Root& root : followed_) {
      for (Declared& each : root.releases) {
        Release& release = each.release;
        if (!are_separate && release.cluster == root.cluster && !root.own_files.empty()) release.cluster = "in-cluster";
        if (seen.insert(release.cluster + " " + release.id + " " + release.current.path).second) Take(std::move(each));
      }
      for (const std::string& file : root.own_files) {
        const auto is_other = [&](const Entry& entry) {
          return fixtures::Absolute(entry.file) == file && !entry.is_custom();
        };
        if (!parts_.contains(file) && FileName(file) != "Chart.yaml" &&
            std::ranges::none_of(root.objects.entries, is_other))
          used_.insert(file);
      }
    }
  }

  // In a repository that declares its releases, a rest that does not build is mostly an example or a template to copy.
  bool IsSpare(const std::string& path) const {
    return !found_.named.contains(path) && std::ranges::any_of(plan_.releases, &Release::is_declared);
  }

  // Flux deploys the directory around it, but without it.
  bool IsLeftOut(const std::string& path) const {
    return !found_.named.contains(path) &&
           std::ranges::any_of(deployed_, [&](const std::string& each) { return IsInside(path, each); });
  }

  std::string KustomizationAround(const std::string& file) const {
    for (std::string directory = ParentOf(file); !found_.named.contains(file); directory = ParentOf(directory)) {
      if (found_.kustomizations.contains(directory)) return directory;
      if (found_.named.contains(directory) || !IsInside(ParentOf(directory), options_.tree.roots.front()) ||
          directory == "/")
        break;
    }
    return "";
  }

  // A chart whose defaults do not render stands for the values that lie beside it.
  Status AddGuessesOfCharts(std::vector<Declared>& guesses) {
    std::vector<Declared> probes;
    for (const std::string& chart : found_.charts) {
      const bool is_dependency = std::ranges::none_of(plan_.releases, [&](const Release& each) {
        return fixtures::Absolute(each.current.path) == fixtures::Absolute(chart);
      });
      if (IsChartUsed(chart) && (!is_dependency || !found_.named.contains(chart))) continue;
      std::ranges::move(GuessesOfChart(chart, found_, options_), std::back_inserter(guesses));
      if (guesses.back().release.title != chart || !options_.follows_declarations || OtherValuesOf(chart).empty())
        continue;
      if (options_.uses_all_values) {
        guesses.back().release.may_need_values = true;
        for (const std::string& file : OtherValuesOf(chart))
          guesses.emplace_back(GuessOfChart(chart, file, found_, options_)).release.may_need_values = true;
        continue;
      }
      probes.push_back(guesses.back());
      probes.back().release.deployment.method = Deployment::Method::kClientSide;
    }
    if (Status built = Build(probes); !built.ok()) return built;
    for (const Declared& probe : probes) {
      if (probe.release.trouble.code() != Code::kInvalidArgument) continue;
      const std::string& chart = probe.release.title;
      std::ranges::find(guesses, chart, [](const Declared& each) {
        return each.release.title;
      })->release.may_need_values = true;
      for (const std::string& file : OtherValuesOf(chart))
        guesses.push_back(GuessOfChart(chart, file, found_, options_));
    }
    return Status::Ok();
  }

  Status Guess() {
    std::vector<Declared> guesses;
    for (const std::string& directory : tops_) {
      if (!IsUsed(fixtures::KustomizationFile(directory))) guesses.push_back(GuessOfKustomization(directory, options_));
    }
    for (const Declared& guess : guesses) used_.merge(FilesOf(guess.sources.front()));
    const size_t kustomizations = guesses.size();
    if (Status added = AddGuessesOfCharts(guesses); !added.ok()) return added;
    std::rotate(guesses.begin(), guesses.begin() + static_cast<ptrdiff_t>(kustomizations), guesses.end());
    if (Status built = Build(guesses); !built.ok()) return built;
    for (Declared& guess : guesses) {
      guess.release.is_named = found_.named.contains(guess.release.current.path);
      if (Status& trouble = guess.release.trouble;
          trouble.code() == Code::kInvalidArgument && IsSpare(guess.release.current.path))
        trouble = {Code::kNotFound, "nothing declares it, and " + trouble.message()};
      for (Entry& entry : guess.release.current.manifest.entries) {
        if (guess.sources.front().form != Source::Form::kChart) ReplacePlaceholders(entry);
      }
      Take(std::move(guess));
    }
    std::vector<const LooseFile*> loose;
    for (const LooseFile& file : found_.files) {
      if (IsUsed(file.path) || !WhySkipped(file).empty()) continue;
      // A file that cannot be parsed may be a declaration itself.
      if (!file.error.ok() && !file.is_unreadable && IsSpare(file.path)) {
        found_.skipped[file.path] = "no release deploys it, and it is wrong: " + file.error.message();
        continue;
      }
      const bool is_found = file.is_unreadable && !found_.named.contains(file.path);
      const std::string hint = is_found ? "; if it is no manifest, leave it out with --exclude" : "";
      file.error.ok() ? loose.push_back(&file) : AddErrors({{file.error.code(), file.error.message() + hint}});
      used_.insert(fixtures::Absolute(file.path));
    }
    std::ranges::move(GuessesOfFiles(loose, found_, options_), std::back_inserter(plan_.releases));
    return Status::Ok();
  }

  std::string WhySkipped(const LooseFile& file) const {
    if (file.entries.empty() && file.error.ok()) return file.why_none;
    if (file.is_unreadable && ignored_.contains(fixtures::Absolute(file.path))) return "its Application excludes it";
    if (IsLeftOut(file.path) || parts_.contains(fixtures::Absolute(file.path))) return "no release includes it";
    return KustomizationAround(file.path).empty() ? "" : "the kustomization around it does not include it";
  }

  void Account() {
    plan_.skipped = found_.skipped;
    std::erase_if(plan_.skipped, [&](const auto& each) { return IsUsed(each.first); });
    for (const LooseFile& file : found_.files) {
      if (!IsUsed(file.path)) plan_.skipped.emplace(file.path, WhySkipped(file));
      if (!IsUsed(file.path) && file.is_unreadable) plan_.unparsed[file.path] = file.error;
    }
    for (const std::string& directory : found_.kustomizations) {
      if (const std::string file = fixtures::KustomizationFile(directory); !IsUsed(file))
        plan_.skipped[file] = "no release includes it";
    }
    plan_.used_files = used_.size();
    for (const Release& release : plan_.releases) AddErrors(MisspelledKindsIn(release.current.manifest));
    for (const std::string& chart : found_.charts) {
      for (const std::string& file : OtherValuesOf(chart)) {
        if (!values_.contains(fixtures::Absolute(file)))
          plan_.skipped[file] = "no release has these values; name the file to audit them";
      }
      for (const auto& file : fixtures::ManifestsBelow(chart + "/crds"))
        std::ranges::copy(ReadLooseFile(file, "").entries, std::back_inserter(repository_.entries));
    }
    // Where the repository has several versions of a CRD, it is not known which one the cluster has.
    std::map<std::string, Value> definitions;
    for (const Entry* entry : repository_.OfKind("CustomResourceDefinition")) {
      if (entry->object["spec"]["versions"].empty()) continue;
      Value& known = definitions.emplace(entry->name(), entry->object).first->second;
      if (known["spec"]["versions"] != entry->object["spec"]["versions"]) known = {};
    }
    for (const auto& [name, definition] : definitions) {
      if (!definition.is_null()) plan_.definitions.push_back(definition);
    }
    Name();
  }

  void Name() {
    Paths clusters;
    std::map<std::string, int> titles;
    for (const Release& release : plan_.releases) {
      if (release.is_declared()) clusters.insert(release.cluster);
      ++titles[release.cluster + "/" + release.title];
    }
    std::map<std::string, int> keys;
    for (Release& release : plan_.releases) {
      if (!release.is_declared()) continue;
      const bool is_ambiguous = titles[release.cluster + "/" + release.title] > 1;
      if (is_ambiguous) release.title = release.id;
      const auto has_same_name = [&](const std::string& other) { return FileName(other) == FileName(release.cluster); };
      if (clusters.size() > 1)
        release.title =
            (std::ranges::count_if(clusters, has_same_name) > 1 ? release.cluster : FileName(release.cluster)) + "/" +
            release.title;
      release.key = release.cluster + " " + release.id;
      if (++keys[release.key] == 1) continue;
      release.key += " " + Relative(release.current.path, options_.tree.roots.front());
      release.title += " in " + release.current.path;
    }
  }

  PlanOptions options_;
  Builder& builder_;
  Inventory found_;
  Manifest repository_;        // the objects of all files, as they are written
  Paths tops_;                 // the kustomizations that no other one includes
  Paths parts_;                // the files that any kustomization includes
  Paths used_;                 // the files that a release reads
  Paths values_;               // those among them that are values
  Paths ignored_;              // the files that an Application excludes
  Paths deployed_;             // the directories of Flux's Kustomizations
  Paths tried_;                // the builds that may be roots
  std::vector<Declared> own_;  // by helmfile and by the file of releases
  std::vector<Root> roots_;
  std::vector<Root> followed_;
  Plan plan_;
};

}  // namespace

Result<Plan> MakePlan(PlanOptions options, Builder& builder) { return Planner(std::move(options), builder).Run(); }

}  // namespace kp::chaos::charts

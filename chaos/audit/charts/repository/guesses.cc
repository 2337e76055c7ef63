#include "chaos/audit/charts/repository/guesses.h"

#include <algorithm>

#include "chaos/audit/charts/inputs/kustomization.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/kustomize.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

Release Guess(const std::string& path, const std::string& form, const PlanOptions& options) {
  Release release{.title = path,
                  .key = form + " " + Relative(path, options.tree.roots.front()),
                  .current = {.path = path},
                  .deployment = options.deployment};
  // A chart that only works in the namespace default should not pass by accident.
  if (release.deployment.ns.empty()) release.deployment.ns = form == "chart" ? "audit" : "default";
  return release;
}

// Files that nothing applies as they are often wait for envsubst or sed.
void AddFiles(const std::vector<const LooseFile*>& files, const Inventory& inventory, Release& release) {
  for (const LooseFile* file : files) {
    for (Entry entry : file->entries) {
      inventory.named.contains(file->path) ? void(release.is_named = true) : ReplacePlaceholders(entry);
      release.current.manifest.entries.push_back(std::move(entry));
    }
  }
  release.deployment.goes_on = !release.is_named;
}

}  // namespace

Declared GuessOfChart(const std::string& chart, const std::string& values_file, const Inventory& inventory,
                      const PlanOptions& options) {
  Declared guess{
      Guess(chart, "chart", options),
      {{.form = Source::Form::kChart, .paths = {chart}, .settings = options.settings, .flags = options.helm_flags}}};
  guess.release.is_named = inventory.named.contains(chart);
  if (const api::Value stand_ins = guess.release.is_named ? api::Value() : StandInsFor(YamlOf(chart + "/values.yaml"));
      !stand_ins.is_null())
    guess.sources.front().values.push_back({.content = stand_ins});
  for (const std::string& file : options.values_files) guess.sources.front().values.push_back({file});
  if (values_file.empty()) return guess;
  guess.sources.front().values.push_back({values_file});
  guess.release.title += " with " + Relative(values_file, chart);
  guess.release.key += "\n" + Relative(values_file, chart);
  return guess;
}

std::vector<Declared> GuessesOfChart(const std::string& chart, const Inventory& inventory, const PlanOptions& options) {
  std::vector<Declared> guesses = {GuessOfChart(chart, "", inventory, options)};
  for (const std::string& file : ChildrenOf(chart + "/ci")) {
    if (file.ends_with("-values.yaml") && options.uses_ci_values && options.values_files.empty())
      guesses.push_back(GuessOfChart(chart, file, inventory, options));
  }
  if (const auto named = inventory.values.find(chart); named != inventory.values.end()) {
    for (const std::string& file : named->second) guesses.push_back(GuessOfChart(chart, file, inventory, options));
  }
  guesses.front().release.may_need_values = guesses.size() > 1;
  return guesses;
}

Declared GuessOfKustomization(const std::string& directory, const PlanOptions& options) {
  return {Guess(directory, "kustomization", options), {{Source::Form::kKustomization, {directory}}}};
}

std::vector<Release> GuessesOfFiles(const std::vector<const LooseFile*>& files, const Inventory& inventory,
                                    const PlanOptions& options) {
  std::vector<std::string> arguments;
  std::vector<Release> releases;
  std::vector<const LooseFile*> together;
  std::vector<const LooseFile*> rest = files;
  for (const std::string& given : options.paths) {
    const std::string path = Tidy(given);
    std::vector<const LooseFile*> inside;
    std::erase_if(rest, [&](const LooseFile* file) {
      return IsInside(file->path, path) && inside.emplace_back(file) != nullptr;
    });
    const std::vector<FileGroup> groups = Grouped(path, inside);
    for (const FileGroup& group : groups.size() > 1 ? groups : std::vector<FileGroup>()) {
      releases.push_back(Guess(group.path, "files", options));
      AddFiles(group.files, inventory, releases.back());
    }
    if (groups.size() != 1) continue;
    arguments.push_back(given);
    together.insert(together.end(), inside.begin(), inside.end());
  }
  if (together.empty()) return releases;
  releases.push_back(Guess(Tidy(arguments.front()), "files", options));
  releases.back().title = arguments == std::vector<std::string>{"-"} ? "the standard input" : Join(arguments, " ");
  AddFiles(together, inventory, releases.back());
  return releases;
}

std::set<std::string> TopKustomizations(const Inventory& inventory, std::set<std::string>& parts) {
  std::set<std::string> tops;
  std::set<std::string> included;
  for (const std::string& directory : inventory.kustomizations) {
    const std::string file = fixtures::KustomizationFile(directory);
    Reach reach;
    reach.Add(directory);
    parts.insert(reach.files.begin(), reach.files.end());
    reach.files.erase(fixtures::Absolute(file));
    included.merge(reach.files);
    if (YamlOf(file)["kind"] != api::Value("Component")) tops.insert(directory);
  }
  std::erase_if(tops, [&](const std::string& each) {
    return included.contains(fixtures::Absolute(fixtures::KustomizationFile(each)));
  });
  return tops;
}

}  // namespace kp::chaos::charts

#include "chaos/audit/charts/repository/following.h"

#include <algorithm>
#include <list>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/inventory.h"
#include "fixtures/host/files/whole_file.h"

namespace kp::chaos::charts {
namespace {

// A generator that reads its own output would never end.
constexpr size_t kMostReleases = 5000;

class Follower {
 public:
  Follower(Root& root, const Manifest& repository, const PlanOptions& options)
      : root_(root), repository_(repository), options_(options) {
    Add(root.objects, root.cluster);
  }

  // Returns the releases that can be built now. One that lacks an input waits while others may still bring it.
  std::vector<Declared*> Next() {
    round_.clear();
    for (int patience = 2; patience >= 0 && round_.empty(); --patience) {
      std::erase_if(waiting_, [&](const Waiting& each) { return Read(each, patience); });
    }
    std::vector<Declared*> next;
    for (Declared& declared : round_) next.push_back(&declared);
    return next;
  }

  void TakeResults() {
    for (Declared& declared : round_) {
      for (const Source& source :
           declared.release.trouble.ok() || !root_.may_lack_values ? declared.sources : std::vector<Source>())
        root_.files.merge(FilesOf(source));
      if (root_.releases.size() < kMostReleases) Add(declared.release.current.manifest, declared.release.cluster);
      root_.releases.push_back(std::move(declared));
    }
  }

 private:
  struct Waiting {
    Entry entry;
    std::string cluster;
  };

  void Add(const Manifest& manifest, const std::string& cluster) {
    for (const Entry& entry : manifest.entries) {
      if (IsDeclaration(entry) && !entry.is_test()) waiting_.push_back({entry, cluster});
    }
    // Of two objects with one name, the later one has been through more overlays, and Find returns it.
    std::ranges::copy(manifest.entries, std::back_inserter(objects_.entries));
  }

  // Only Kustomizations and Applications bring further objects, so HelmReleases are the last to give up.
  bool Read(const Waiting& waiting, int patience) {
    if (patience == 1 && waiting.entry.kind() == "HelmRelease") return false;
    std::vector<Declared> all = ReadDeclaration(
        waiting.entry, {options_.tree, objects_, patience == 2 ? nullptr : &repository_, options_.building.fetching});
    if (patience == 2 && std::ranges::any_of(all, &Declared::lacks_input)) return false;
    for (Declared& declared : all) {
      Release& release = declared.release;
      release.may_lack_values = root_.may_lack_values;
      if (release.cluster.empty()) release.cluster = waiting.cluster;
      const std::string place =
          release.current.path + (declared.sources.empty() || declared.sources.front().paths.empty()
                                      ? ""
                                      : declared.sources.front().paths.front());
      if (!seen_.insert(release.cluster + " " + release.id + " " + place).second) continue;
      const auto is_excluded = [&](const Source& source) {
        return !source.paths.empty() && IsExcluded(source.paths.front(), options_.excluded);
      };
      if (IsExcluded(release.declaration.file, options_.excluded) ||
          std::ranges::any_of(declared.sources, is_excluded)) {
        release.trouble = {Code::kNotFound, "it is excluded"};
        declared.is_excluded = true;
        declared.unreadable = {};
      }
      round_.push_back(std::move(declared));
    }
    return true;
  }

  Root& root_;
  const Manifest& repository_;
  const PlanOptions& options_;
  Manifest objects_;
  std::vector<Waiting> waiting_;
  std::list<Declared> round_;
  std::set<std::string> seen_;
};

}  // namespace

Status Follow(std::vector<Root>& roots, const Manifest& repository, const PlanOptions& options, Builder& builder) {
  std::list<Follower> followers;
  for (Root& root : roots) followers.emplace_back(root, repository, options);
  for (;;) {
    std::vector<Declared*> round;
    for (Follower& follower : followers) std::ranges::copy(follower.Next(), std::back_inserter(round));
    if (round.empty()) return Status::Ok();
    if (Status built = builder.Build(round, options.building); !built.ok()) return built;
    for (Follower& follower : followers) follower.TakeResults();
  }
}

std::set<std::string> FilesClaimedBy(const Manifest& objects, const Manifest& repository, const PlanOptions& options) {
  std::set<std::string> files;
  for (const Entry& entry : objects.entries) {
    if (!IsDeclaration(entry) || entry.kind() == "HelmRelease") continue;
    for (const Declared& declared :
         ReadDeclaration(entry, {options.tree, objects, &repository, options.building.fetching})) {
      for (const Source& source : declared.sources) files.merge(FilesOf(source));
    }
  }
  return files;
}

}  // namespace kp::chaos::charts

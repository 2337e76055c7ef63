#include "conformance/catalogue.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "conformance/cases.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::conformance {

// Generated from conformance/catalogue/*.yaml, as JSON (kp_embed).
std::vector<CatalogueFile> EmbeddedCatalogue();

namespace {

constexpr std::array<std::string_view, 3> kBackends = {"sim", "process", "remote"};
constexpr std::array<std::string_view, 2> kProfiles = {"roadmap", "upstream"};

// Reads one file's list of mappings; collects problems instead of stopping at the first.
class FileReader {
 public:
  FileReader(const CatalogueFile& file, std::vector<std::string>& problems)
      : name_(file.first), text_(file.second), problems_(problems) {}

  template <typename ReadItem>
  void ForEach(ReadItem read) {
    std::vector<std::string> repeated;
    Result<api::Value> root = api::ParseJson(text_, {.duplicate_keys = &repeated});
    if (!root.ok()) root = api::ParseYaml(text_, {.duplicate_keys = &repeated});
    if (!root.ok()) return Problem(root.error().message());
    for (const std::string& key : repeated) Problem("key '" + key + "' occurs twice");
    if (root->is_null()) return;
    if (!root->is_array()) return Problem("must be a list");
    for (size_t i = 0; i < root->size(); ++i) {
      item_ = (*root)[i];
      id_ = item_["id"].is_string() ? item_["id"].str() : "item " + std::to_string(i + 1);
      if (!item_.is_object()) {
        Problem(id_ + ": must be a mapping");
        continue;
      }
      known_.clear();
      read();
      CheckKeys();
    }
  }

  std::string Text(const char* key, bool required) {
    known_.insert(key);
    const api::Value& value = item_[key];
    if (value.is_null()) {
      if (required) Problem(id_ + ": " + key + " is missing");
      return "";
    }
    if (!value.is_string() || Trim(value.AsString()).empty()) {
      Problem(id_ + ": " + key + " must be a string");
      return "";
    }
    return std::string(Trim(value.AsString()));
  }

  std::vector<std::string> List(const char* key, bool required) {
    known_.insert(key);
    const api::Value& value = item_[key];
    std::vector<std::string> list;
    if (item_.Has(key) && !value.is_array()) {
      Problem(id_ + ": " + key + " must be a list");
    } else {
      for (const api::Value& element : value.items()) {
        if (element.is_string()) {
          list.push_back(element.str());
        } else {
          Problem(id_ + ": " + key + " must be a list of strings");
        }
      }
    }
    if (required && list.empty()) Problem(id_ + ": " + key + " is missing");
    return list;
  }

  void Problem(const std::string& what) { problems_.push_back(std::string(name_) + ": " + what); }
  const std::string& id() const { return id_; }

 private:
  // An unknown key is most often a misspelt known one, whose rule would then silently not hold.
  void CheckKeys() {
    for (const auto& member : item_.members()) {
      const std::string key(member.key.text());
      if (!known_.contains(key)) Problem(id_ + ": unknown key '" + key + "'");
    }
  }

  std::string_view name_;
  std::string_view text_;
  std::vector<std::string>& problems_;
  api::Value item_;
  std::string id_;
  std::set<std::string> known_;
};

bool IsBehaviourId(std::string_view id) {
  const auto parts = Split(id, '/');
  return parts.size() == 3 && std::ranges::all_of(parts, [](std::string_view part) {
           return !part.empty() && part.front() != '-' && part.back() != '-' &&
                  part.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
         });
}

Level ReadLevel(FileReader& in) {
  const std::string text = in.Text("level", true);
  for (Level level : {Level::kMust, Level::kShould, Level::kMay}) {
    if (text == LevelName(level)) return level;
  }
  if (!text.empty()) in.Problem(in.id() + ": level '" + text + "' is not must, should or may");
  return Level::kMay;
}

std::vector<Need> ReadNeeds(FileReader& in) {
  std::vector<Need> needs;
  for (const std::string& text : in.List("needs", false)) {
    Result<Need> need = ParseNeed(text);
    if (need.ok()) {
      needs.push_back(std::move(need).value());
    } else {
      in.Problem(in.id() + ": " + need.error().message());
    }
  }
  return needs;
}

std::optional<Basis> ReadBasis(FileReader& in) {
  const std::string text = in.Text("basis", false);
  if (text.empty()) return std::nullopt;
  const Result<Basis> basis = ParseBasis(text);
  if (basis.ok()) return *basis;
  in.Problem(in.id() + ": " + basis.error().message());
  return std::nullopt;
}

Entry ReadEntry(FileReader& in) {
  Entry entry;
  entry.id = in.Text("id", true);
  if (!entry.id.empty() && !IsBehaviourId(entry.id))
    in.Problem(entry.id + ": an id must be area/topic/fact, in [a-z0-9-]");
  entry.level = ReadLevel(in);
  entry.sources = in.List("source", true);
  entry.basis = ReadBasis(in);
  entry.since = in.Text("since", false);
  entry.until = in.Text("until", false);
  entry.maps_to = in.List("maps_to", false);
  entry.given = in.Text("given", true);
  entry.when = in.Text("when", true);
  entry.then = in.Text("then", true);
  entry.needs = ReadNeeds(in);
  entry.runs_on = in.List("runs_on", true);
  for (const std::string& backend : entry.runs_on) {
    if (std::ranges::find(kBackends, backend) == kBackends.end()) {
      in.Problem(in.id() + ": runs_on '" + backend + "' is not sim, process or remote");
    }
  }
  entry.profile = in.Text("profile", false);
  if (!entry.profile.empty() && std::ranges::find(kProfiles, entry.profile) == kProfiles.end()) {
    in.Problem(in.id() + ": profile '" + entry.profile + "' is not roadmap or upstream");
  }
  entry.untested = in.Text("untested", false);
  return entry;
}

void ReadFile(const CatalogueFile& file, Catalogue& catalogue, std::vector<std::string>& problems) {
  FileReader in(file, problems);
  const std::string_view name = file.first.substr(file.first.rfind('/') + 1);
  if (name == "sources.yaml" || name.starts_with("sources-")) {
    in.ForEach([&] {
      Source source{in.Text("id", true), in.Text("words", true), in.Text("page", true)};
      const std::string id = source.id;
      if (!catalogue.sources.emplace(id, std::move(source)).second) in.Problem(id + ": explained twice");
    });
  } else if (name == "retired.yaml") {
    in.ForEach([&] { catalogue.retired[in.Text("id", true)] = in.Text("reason", true); });
  } else if (name == "official.yaml") {
    in.ForEach([&] {
      const std::string needs = in.Text("needs", false);
      for (const std::string& test : in.List("tests", true)) {
        if (!catalogue.official.emplace(test, needs).second) in.Problem(test + ": listed twice");
      }
    });
  } else {
    in.ForEach([&] {
      Entry entry = ReadEntry(in);
      const std::string id = entry.id;
      const std::string area(entry.area());
      if (name != area + ".yaml" && !name.starts_with(area + "-")) {
        in.Problem(id + ": belongs in the file of its area");
      }
      if (!catalogue.entries.emplace(id, std::move(entry)).second) in.Problem(id + ": the id occurs twice");
    });
  }
}

// An entry has the basis of its strongest source, unless it declares a weaker one.
void DeriveBases(Catalogue& catalogue, std::vector<std::string>& problems) {
  std::map<std::string_view, Basis> of_source;
  for (const auto& [id, source] : catalogue.sources) {
    const Result<Basis> basis = BasisOfPage(source.page);
    if (basis.ok()) {
      of_source[id] = *basis;
    } else {
      problems.push_back(id + ": " + basis.error().message());
    }
  }
  for (auto& [id, entry] : catalogue.entries) {
    Basis strongest = Basis::kRoadmap;
    for (const std::string& source : entry.sources) {
      if (const auto found = of_source.find(source); found != of_source.end()) {
        strongest = std::max(strongest, found->second);
      }
    }
    // Kubernetes does not have such a behaviour, so its other sources only describe the topic.
    if (entry.profile == "roadmap") strongest = Basis::kRoadmap;
    if (entry.basis && *entry.basis >= strongest) {
      problems.push_back(id + ": basis must be weaker than the derived one, " + std::string(BasisName(strongest)));
    }
    entry.basis = entry.basis.value_or(strongest);
  }
}

}  // namespace

std::string_view LevelName(Level level) {
  switch (level) {
    case Level::kMust: return "must";
    case Level::kShould: return "should";
    case Level::kMay: return "may";
  }
  UNREACHABLE();
}

std::string Need::ToString() const { return at_least == 1 ? capability : capability + ">=" + std::to_string(at_least); }

Result<Need> ParseNeed(std::string_view text) {
  Need need;
  const size_t operator_at = text.find(">=");
  need.capability = text.substr(0, operator_at);
  const bool named =
      !need.capability.empty() && need.capability.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == std::string::npos;
  std::optional<int64_t> number = 1;
  if (operator_at != std::string_view::npos) number = ParseInt(text.substr(operator_at + 2));
  if (!named || !number || *number < 1) {
    return Status(Code::kInvalidArgument, "need '" + std::string(text) + "' is not NAME or NAME>=NUMBER");
  }
  need.at_least = *number;
  return need;
}

Result<Catalogue> ParseCatalogue(const std::vector<CatalogueFile>& files) {
  Catalogue catalogue;
  std::vector<std::string> problems;
  for (const CatalogueFile& file : files) ReadFile(file, catalogue, problems);
  for (const auto& [id, entry] : catalogue.entries) {
    for (const std::string& source : entry.sources) {
      if (source.starts_with("https://")) catalogue.sources.emplace(source, Source{.id = source, .page = source});
      if (!catalogue.sources.contains(source)) problems.push_back(id + ": sources.yaml does not explain " + source);
    }
    if (catalogue.retired.contains(id)) problems.push_back(id + ": the id is retired");
  }
  DeriveBases(catalogue, problems);
  if (!problems.empty()) return Status(Code::kInvalidArgument, Join(problems, "\n"));
  return catalogue;
}

const Catalogue& BuiltinCatalogue() {
  static const Catalogue catalogue = [] {
    Result<Catalogue> parsed = ParseCatalogue(EmbeddedCatalogue());
    CHECK(parsed.ok()) << parsed.error().message();
    const std::string source(kCaseSource);
    parsed->sources.emplace(source, Source{.id = source, .page = source});
    for (const auto& [id, test] : BuiltinCases().by_id) parsed->entries.emplace(id, EntryOf(test));
    return std::move(parsed).value();
  }();
  return catalogue;
}

}  // namespace kp::conformance

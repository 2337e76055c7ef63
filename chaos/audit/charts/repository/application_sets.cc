// Argo CD's ApplicationSets. Source: its operator manual (ApplicationSet, Generators and Go Template).
#include <algorithm>
#include <cctype>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/declared.h"
#include "chaos/audit/charts/repository/go_templates.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;
using Rows = std::vector<Value>;  // the parameters of each Application

std::string Normalized(std::string name) {
  name = Lower(name);
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '.'; }, '-');
  name.erase(0, name.find_first_not_of("-."));
  return name.substr(0, name.find_last_not_of("-.") + 1);
}

// The parameters under the names that templates without goTemplate use.
Value Flat(const Value& value, const std::string& name = "", Value flat = Value::EmptyObject()) {
  if (!value.is_object() && !value.is_array()) return flat.With(name, Spelled(value));
  for (size_t i = 0; i < value.items().size(); ++i) {
    const bool is_segment = name.ends_with("path.segments");
    flat = Flat(
        value[i],
        is_segment ? name.substr(0, name.rfind('.')) + "[" + std::to_string(i) + "]" : name + "." + std::to_string(i),
        flat);
  }
  for (const auto& [key, member] : value.members()) {
    const bool is_path = key.text() == "path" && value.Has("segments");
    flat = Flat(member, is_path ? name : name + (name.empty() ? "" : ".") + std::string(key.text()), flat);
  }
  return flat;
}

// An unknown parameter stays as it is.
std::string Filled(std::string text, const Value& flat) {
  for (size_t at = 0, end = 0;
       (at = text.find("{{", at)) != std::string::npos && (end = text.find("}}", at)) != std::string::npos;) {
    const Value& value = flat[Trim(std::string_view(text).substr(at + 2, end - at - 2))];
    if (!value.is_null()) text.replace(at, end + 2 - at, value.str());
    at += value.is_null() ? 2 : value.str().size();
  }
  return text;
}

Value Filled(const Value& value, const Value& flat) {
  if (value.is_string()) return Filled(value.str(), flat);
  Value result = value.is_object() ? Value::EmptyObject() : value;
  for (size_t i = 0; i < value.items().size(); ++i) result = result.WithItem(i, Filled(value[i], flat));
  for (const auto& [key, member] : value.members())
    result = result.With(Filled(std::string(key.text()), flat), Filled(member, flat));
  return result;
}

class Generators {
 public:
  Generators(const Entry& entry, const Context& context)
      : entry_(entry), spec_(entry.object["spec"]), context_(context) {}

  Result<Rows> Evaluate(const Value& document, const Rows& rows) const {
    if (spec_["goTemplate"].AsBool()) return EvaluateTemplates(document, rows, context_.fetching.scratch);
    Rows documents;
    for (const Value& row : rows) documents.push_back(Filled(document, Flat(row)));
    return documents;
  }

  Result<Rows> Run(const Value& generator) {
    auto rows = Generate(generator);
    const auto selector = api::Selector::FromLabelSelector(generator["selector"]);
    if (rows.ok() && !generator["selector"].empty() && selector.ok())
      std::erase_if(*rows, [&](const Value& row) { return !selector->Matches(Flat(row)); });
    return rows;
  }

  // The clusters are registered elsewhere, so a stand-in has been used.
  bool has_guessed() const { return has_guessed_; }
  // The mistake in the input that has made the generators fail, if there is one.
  const Status& unreadable() const { return unreadable_; }

  Result<Rows> ApplicationsOf(const Value& document, const Rows& rows) {
    auto documents = Evaluate(document, rows);
    for (size_t i = 0; documents.ok() && i < documents->size(); ++i) {
      Value& each = (*documents)[i];
      const Result<Value> patch = api::ParseYaml(each["templatePatch"].AsString());
      if (!patch.ok() || !(patch->is_object() || patch->is_null()))
        return Unreadable("templatePatch: " + (patch.ok() ? "expected a mapping" : patch.status().message()));
      each = patch->is_null() ? each["template"] : api::ApplyMergePatch(each["template"], *patch);
    }
    return documents;
  }

 private:
  // If the text was made from a stand-in, that may be the cause.
  Status Unreadable(const std::string& what) {
    if (!has_guessed_) unreadable_ = ErrorIn(entry_, what);
    return {Code::kNotFound, what};
  }

  Result<Rows> Generate(const Value& generator) {
    if (generator.Has("list")) {
      const Value& list = generator["list"];
      const Result<Value> more = api::ParseYaml(list["elementsYaml"].AsString());
      if (!more.ok() || !(more->is_array() || more->is_null()))
        return Unreadable("elementsYaml: " + (more.ok() ? "expected a list" : more.status().message()));
      Rows rows(list["elements"].items().begin(), list["elements"].items().end());
      rows.insert(rows.end(), more->items().begin(), more->items().end());
      return rows;
    }
    if (generator.Has("git")) return WithValues(generator["git"], OfGit(generator["git"]));
    if (generator.Has("clusters")) return WithValues(generator["clusters"], OfClusters(generator["clusters"]));
    if (generator.Has("matrix")) return OfMatrix(generator["matrix"]["generators"]);
    if (generator.Has("merge")) return OfMerge(generator["merge"]);
    const Value unknown = generator.Without("selector");
    const std::string name(unknown.members().empty() ? "" : unknown.members()[0].key.text());
    return Status(Code::kNotFound, "its generator " + name + " needs another system");
  }

  Result<Rows> WithValues(const Value& generator, Result<Rows> rows) const {
    const auto values = rows.ok() && !generator["values"].empty() ? Evaluate(generator["values"], *rows) : Rows();
    if (!values.ok()) return values.status();
    for (size_t i = 0; i < values->size(); ++i) (*rows)[i] = (*rows)[i].With("values", (*values)[i]);
    return rows;
  }

  static Value PathOf(const std::string& directory) {
    Value segments;
    for (const std::string_view segment : Split(directory, '/')) segments = segments.Append(segment);
    return Obj({{"path", directory},
                {"basename", FileName(directory)},
                {"basenameNormalized", Normalized(FileName(directory))},
                {"segments", segments}});
  }

  // The patterns of files are git's pathspecs, in which * also matches a slash.
  static bool Selects(const Value& patterns, const std::string& path, bool is_deep) {
    bool is_selected = false;
    for (const Value& each : patterns.items()) {
      const bool matches =
          MatchesGlob(Below(".", each["path"].str()), path, is_deep ? Star::kCrossesDirectories : Star::kStays);
      if (matches && each["exclude"].AsBool()) return false;
      is_selected |= matches;
    }
    return is_selected;
  }

  Result<Rows> OfGit(const Value& git) {
    const bool has_files = !git["files"].empty();
    const Value& patterns = git[has_files ? "files" : "directories"];
    const std::string first = patterns[0]["path"].str();
    const std::string root =
        context_.tree.RootOf(git["repoURL"].str(), ParentOf(first.substr(0, first.find('*')) + "x"));
    if (root.empty()) return Status(Code::kNotFound, "its generator reads " + NameOfRepository(git["repoURL"].str()));
    std::set<std::string> paths;
    for (const std::string& file : FilesBelow(root)) {
      for (std::string path = Relative(has_files ? file : ParentOf(file), root); path != ".";
           path = has_files ? "." : ParentOf(path)) {
        if (has_files || !(path.starts_with('.') || path.find("/.") != std::string::npos)) paths.insert(path);
      }
    }
    Rows rows;
    for (const std::string& path : paths) {
      if (!Selects(patterns, path, has_files)) continue;
      const Value place = !has_files ? PathOf(path)
                                     : PathOf(ParentOf(path))
                                           .With("filename", FileName(path))
                                           .With("filenameNormalized", Normalized(FileName(path)));
      const Result<Value> content = has_files ? ReadYaml(Below(root, path)) : Value();
      if (!content.ok()) return unreadable_ = content.status();
      const Value contents = content->is_array() ? *content : api::Arr({*content});
      const std::string prefix = git["pathParamPrefix"].str();
      for (const Value& row : contents.items())
        rows.push_back(prefix.empty() ? row.With("path", place) : row.With({prefix, "path"}, place));
    }
    return rows;
  }

  Result<Rows> OfClusters(const Value& generator) {
    const auto selector = api::Selector::FromLabelSelector(generator["selector"]);
    const auto row = [](const std::string& name, const std::string& server, const Value& metadata) {
      const auto or_empty = [](const Value& map) { return map.is_null() ? Value::EmptyObject() : map; };
      return Obj({{"name", name},
                  {"nameNormalized", Normalized(name)},
                  {"server", server},
                  {"project", ""},
                  {"metadata", Obj({{"labels", or_empty(metadata["labels"])},
                                    {"annotations", or_empty(metadata["annotations"])}})}});
    };
    Rows rows;
    for (const Entry* secret :
         (context_.repository == nullptr ? context_.cluster : *context_.repository).OfKind("Secret")) {
      const Value& metadata = secret->object["metadata"];
      if (metadata["labels"]["argocd.argoproj.io/secret-type"] == Value("cluster") &&
          (generator["selector"].empty() || (selector.ok() && selector->Matches(metadata["labels"]))))
        rows.push_back(row(DataOf(*secret, "name").value_or(""), DataOf(*secret, "server").value_or(""), metadata));
    }
    const auto is_own = [](const Value& each) {
      return each["server"].str().starts_with("https://kubernetes.default");
    };
    has_guessed_ |= rows.empty();
    if (rows.empty() || (generator["selector"].empty() && std::ranges::none_of(rows, is_own)))
      rows.push_back(
          row("in-cluster", "https://kubernetes.default.svc", Obj({{"labels", generator["selector"]["matchLabels"]}})));
    return rows;
  }

  // The second generator may use the parameters of the first.
  Result<Rows> OfMatrix(const Value& generators) {
    const auto firsts = Run(generators[0]);
    const auto seconds = firsts.ok() ? Evaluate(generators[1], *firsts) : firsts;
    if (!seconds.ok()) return seconds;
    Rows rows;
    for (size_t i = 0; i < seconds->size(); ++i) {
      const auto others = Run((*seconds)[i]);
      if (!others.ok()) return others;
      for (const Value& other : *others) rows.push_back(api::ApplyMergePatch(other, (*firsts)[i]));
    }
    return rows;
  }

  Result<Rows> OfMerge(const Value& merge) {
    auto rows = Run(merge["generators"][0]);
    for (size_t i = 1; i < merge["generators"].size() && rows.ok(); ++i) {
      const auto others = Run(merge["generators"][i]);
      if (!others.ok()) return others;
      for (Value& row : *rows) {
        for (const Value& other : *others) {
          const auto agrees = [&](const Value& key) {
            return Flat(row)[key.AsString()] == Flat(other)[key.AsString()];
          };
          if (std::ranges::all_of(merge["mergeKeys"].items(), agrees)) row = api::ApplyMergePatch(row, other);
        }
      }
    }
    return rows;
  }

  const Entry& entry_;
  const Value& spec_;
  const Context& context_;
  bool has_guessed_ = false;
  Status unreadable_;
};

}  // namespace

std::vector<Declared> ReadApplicationSet(const Entry& entry, const Context& context) {
  const Value& spec = entry.object["spec"];
  std::vector<Declared> all;
  for (const Value& generator : spec["generators"].items()) {
    Generators generators(entry, context);
    Value document = Obj({{"template", spec["template"]}, {"templatePatch", spec["templatePatch"]}});
    for (const auto& [kind, settings] : generator.members()) {
      if (!settings["template"].empty())
        document = api::ApplyMergePatch(document, Obj({{"template", settings["template"]}}));
    }
    const auto rows = generators.Run(generator);
    const auto documents = rows.ok() ? generators.ApplicationsOf(document, *rows) : rows;
    if (!documents.ok()) {
      all.push_back({{.title = entry.name(),
                      .deployment = {.tool = Deployment::Tool::kArgo},
                      .id = "ApplicationSet/" + entry.name(),
                      .declaration = entry}});
      if (!generators.unreadable().ok()) all.back().Unreadable(generators.unreadable());
      all.back().NotAtHand(documents.status().message());
      continue;
    }
    for (const Value& each : *documents) {
      Entry application = entry;
      application.object = each.With("apiVersion", entry.object["apiVersion"]).With("kind", "Application");
      application.has_stand_ins |= generators.has_guessed();
      if (generators.has_guessed()) ReplacePlaceholders(application);
      all.push_back(ReadApplication(application, context));
      all.back().release.declaration = entry;
      all.back().lacks_input = generators.has_guessed();
    }
  }
  return all;
}

}  // namespace kp::chaos::charts

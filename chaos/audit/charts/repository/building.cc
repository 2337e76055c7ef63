#include "chaos/audit/charts/repository/building.h"

#include <algorithm>

#include "chaos/audit/charts/inputs/kustomization.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/inputs/result_or.h"
#include "chaos/audit/charts/jobs.h"
#include "chaos/audit/charts/repository/loose_files.h"
#include "fixtures/host/files/bounded_read.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/input_size.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/schema.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;
using Words = std::vector<std::string>;

bool IsForHelm(const Declared& declared) {
  const Deployment& deployment = declared.release.deployment;
  return declared.sources.size() == 1 && declared.sources.front().form == Source::Form::kChart &&
         (deployment.method == Deployment::Method::kHelm ||
          (deployment.method == Deployment::Method::kUnstated && !declared.release.is_declared()));
}

// It does not depend on where the files are. It is "" unless the only source is a chart.
std::string DigestOf(const Declared& declared) {
  if (declared.sources.size() != 1 || declared.sources.front().form != Source::Form::kChart) return "";
  const Source& source = declared.sources.front();
  const Deployment& deployment = declared.release.deployment;
  Sha256Stream digest;
  const auto add = [&](const std::string& text) { digest.Add(std::to_string(text.size()) + ":" + text); };
  for (const std::string& file : FilesOf(source)) {
    add(source.remote ? FileName(file) : Relative(file, source.paths.front()));
    add(Or(fixtures::ReadAtMost(file, api::kLargestInput)));
  }
  for (const ValuesLayer& layer : source.values)
    add(layer.is_in_chart ? layer.file : TextOf(layer.file) + api::ToJson(layer.content));
  add(api::ToJson(Value::Array(source.post_renderers)));
  add(source.remote ? source.remote->ToString() : "");
  add(Join({Join(source.settings, ","), Join(source.flags, " "), source.release, deployment.release, deployment.ns},
           "\n"));
  add({static_cast<char>(deployment.tool), static_cast<char>(deployment.method),
       static_cast<char>(deployment.skips_crds)});
  return HexEncode(digest.Finish());
}

Value ValueOf(const Words& words) { return Value::Array({words.begin(), words.end()}); }

Words WordsOf(const Value& list) {
  Words words;
  for (const Value& word : list.items()) words.push_back(word.str());
  return words;
}

// The work of one release. It runs in a process of its own.
class Building {
 public:
  Building(const Declared& declared, const BuildOptions& options) : declared_(declared), options_(options) {}

  Status Run() {
    for (const Source& source : declared_.sources) {
      const size_t before = manifest_.entries.size();
      if (Status added = Add(source); !added.ok()) return added;
      if (before > 0) RemoveOverridden(before);
    }
    for (Entry& entry : manifest_.entries) {
      const Value plain = Decrypted(entry.object);
      entry.has_stand_ins |= plain != entry.object;
      entry.object = plain;
      if (!declared_.variables) continue;
      if (Status substituted = Substitute(*declared_.variables, entry); !substituted.ok()) return substituted;
    }
    return Status::Ok();
  }

  const Manifest& manifest() const { return manifest_; }

  Value ToValue(const Status& status) const {
    Value entries = Value::EmptyArray();
    for (const Entry& entry : manifest_.entries)
      entries =
          entries.Append(api::Arr({entry.object, entry.file, entry.ns, entry.has_stand_ins, entry.unset_variable}));
    return api::Arr({static_cast<int>(status.code()), status.message(), doubt_, chart_.path,
                     ValueOf(chart_.values_files), entries});
  }

  static void Take(const Value& result, Declared& declared) {
    Release& release = declared.release;
    if (result[0] != Value(0)) declared.Fails({static_cast<Code>(result[0].AsInt()), result[1].str()});
    if (release.doubt.empty()) release.doubt = result[2].str();
    release.current.chart.path = result[3].str();
    release.current.chart.values_files = WordsOf(result[4]);
    for (const Value& each : result[5].items()) {
      release.current.manifest.entries.push_back({.object = each[0],
                                                  .file = each[1].str(),
                                                  .ns = each[2].str(),
                                                  .has_stand_ins = each[3].AsBool(),
                                                  .unset_variable = each[4].str()});
    }
  }

 private:
  // Of several sources of an Application, the last one that has an object counts.
  void RemoveOverridden(size_t count) {
    const Manifest last{{manifest_.entries.begin() + static_cast<ptrdiff_t>(count), manifest_.entries.end()}};
    manifest_.entries.resize(count);
    std::erase_if(manifest_.entries,
                  [&](const Entry& each) { return last.Find(each.kind(), each.ns, each.name()) != nullptr; });
    Append(last);
  }

  void Append(const Manifest& more) {
    manifest_.entries.insert(manifest_.entries.end(), more.entries.begin(), more.entries.end());
  }

  Status Add(const Source& source) {
    const std::string& ns = declared_.release.deployment.ns;
    if (source.form == Source::Form::kChart) return AddChart(source);
    if (source.form == Source::Form::kKustomization) {
      const auto built = BuildKustomization(source.paths, source.overlay, ns, options_.fetching);
      if (built.ok()) Append(*built);
      return built.status();
    }
    for (const std::string& path : source.paths) {
      const LooseFile file = ReadLooseFile(path, ns);
      if (!file.error.ok()) return file.error;
      Append({file.entries});
    }
    return Status::Ok();
  }

  Status AddValues(const ValuesLayer& layer, const std::string& chart) {
    const std::string file = layer.is_in_chart ? Below(chart, layer.file) : layer.file;
    if (!file.empty() && !Exists(file))
      return layer.is_optional ? Status::Ok()
                               : Status(Code::kInvalidArgument, "its values file " + file + " does not exist");
    const auto text = file.empty() ? Result<std::string>("") : fixtures::ReadText(file);
    if (!text.ok()) return {Code::kInvalidArgument, text.status().message()};
    const auto written = file.empty() ? layer.content : api::ParseYaml(*text);
    const bool is_encrypted = written.ok() && Decrypted(*written) != *written;
    if (is_encrypted) doubt_ = "the values in " + file + " are encrypted";
    const bool is_usable = !file.empty() && !is_encrypted;
    chart_.values_files.push_back(is_usable ? file : NewDirectoryIn(options_.fetching.scratch) + "/values.yaml");
    return is_usable ? Status::Ok() : fixtures::WriteFile(chart_.values_files.back(), api::ToYaml(Decrypted(*written)));
  }

  Status AddChart(const Source& source) {
    const Release& release = declared_.release;
    const auto found = source.remote ? Fetch(*source.remote, options_.fetching) : source.paths.front();
    if (!found.ok()) return found.status();
    const CompleteChart complete = Complete(*found, source.remote ? "" : options_.twin_of(*found), options_.fetching);
    if (!complete.lacking.empty() && release.is_named)
      return {options_.fetching.is_dry_run ? Code::kNotFound : Code::kInvalidArgument,
              *found + ": " + complete.lacking.front()};
    if (!complete.lacking.empty()) doubt_ = complete.lacking.front();
    chart_ = {complete.path, {}, source.settings, source.flags};
    for (const ValuesLayer& layer : source.values) {
      if (Status added = AddValues(layer, *found); !added.ok()) return added;
    }
    if (IsForHelm(declared_) && !release.is_declared()) return Status::Ok();
    auto rendered = Render(source);
    if (!rendered.ok()) return rendered.status();
    if (rendered->entries.empty() && !complete.lacking.empty()) return {Code::kNotFound, doubt_};
    // The files of a remote chart are not the user's.
    for (Entry& entry : rendered->entries) entry.file = source.remote ? "" : entry.file;
    Append(*rendered);
    return Status::Ok();
  }

  Result<Manifest> Render(const Source& source) const {
    const Deployment& deployment = declared_.release.deployment;
    const auto text =
        fixtures::RenderChart(chart_, {.release = source.release.empty() ? deployment.release : source.release,
                                       .ns = deployment.ns,
                                       .kubernetes = options_.kubernetes,
                                       .includes_crds = !deployment.skips_crds,
                                       .api_versions = ApiVersionsOf(options_.kubernetes)});
    if (!text.ok())
      return AsksTheCluster(text.status())
                 ? Status(Code::kNotFound, "it needs something of its cluster: " + text.status().message())
                 : text.status();
    auto manifest = ParseRendered(*text, deployment.ns);
    for (const Value& overlay : source.post_renderers) {
      if (manifest.ok() && !manifest->entries.empty()) manifest = PostRendered(*manifest, overlay);
    }
    if (manifest.ok()) manifest->values = {};
    return manifest;
  }

  // text of: Helm, which names the template that has called `fail` or `required`
  bool AsksTheCluster(const Status& error) const {
    constexpr std::string_view kStart = "execution error at (";
    const std::string& message = error.message();
    const size_t at = message.find(kStart);
    if (at == std::string::npos) return false;
    const size_t begin = message.find('/', at) + 1;
    const std::string text = TextOf(Below(chart_.path, message.substr(begin, message.find(':', begin) - begin)));
    return text.empty() || text.find("APIVersions") != std::string::npos || text.find("lookup ") != std::string::npos;
  }

  Result<Manifest> PostRendered(const Manifest& manifest, const Value& overlay) const {
    const std::string file = NewDirectoryIn(options_.fetching.scratch) + "/all.yaml";
    std::string text;
    for (const Entry& entry : manifest.entries) text += "---\n" + api::ToYaml(entry.object);
    if (Status written = fixtures::WriteFile(file, text); !written.ok()) return written;
    auto built = BuildKustomization({file}, overlay, declared_.release.deployment.ns, options_.fetching);
    if (!built.ok()) return built;
    for (Entry& entry : built->entries) {
      const Entry* before = manifest.Find(entry.kind(), entry.ns, entry.name());
      entry.file = before == nullptr ? "" : before->file;
    }

    return built;
  }

  const Declared& declared_;
  const BuildOptions& options_;
  Manifest manifest_;
  fixtures::HelmChart chart_;
  std::string doubt_;
};

// The files of a chart's objects are relative to it until here, so that a result serves any copy of the chart.
void PlaceFiles(const Declared& declared, Manifest& manifest) {
  for (Entry& entry : manifest.entries) {
    for (const Source& source : declared.sources) {
      const bool is_local_chart = source.form == Source::Form::kChart && !source.remote && !entry.file.empty();
      if (is_local_chart && (declared.sources.size() == 1 || Exists(Below(source.paths.front(), entry.file))))
        entry.file = Below(source.paths.front(), entry.file);
    }
    if (entry.file.empty()) entry.file = declared.release.declaration.file;
  }
}

void Finish(Declared& declared, const BuildOptions& options) {
  Version& version = declared.release.current;
  version.form = IsForHelm(declared) ? Version::Form::kChart : Version::Form::kObjects;
  PlaceFiles(declared, version.manifest);
  for (const Source& source : declared.release.trouble.ok() ? std::vector<Source>() : declared.sources) {
    for (const std::string& file : FilesOf(source))
      version.digest_of_files += HexEncode(Sha1(FileName(file) + Or(fixtures::ReadAtMost(file, api::kLargestInput))));
  }
  for (const Source& source : declared.sources) {
    if (source.form == Source::Form::kKustomization && IsDirectory(source.paths.front())) {
      for (const std::string& file : FilesOf(source)) {
        if (IsInside(file, source.paths.front()))
          version.values_places.push_back(Below(source.paths.front(), Relative(file, source.paths.front())));
      }
    }
    if (source.form != Source::Form::kChart) continue;
    version.chart.settings = source.settings;
    version.chart.flags = source.flags;
    if (!source.remote) version.path = source.paths.front();
    for (const ValuesLayer& layer : source.values) {
      if (!layer.file.empty() && !layer.is_in_chart) version.values_places.push_back(layer.file);
    }
    if (declared.release.deployment.method == Deployment::Method::kUnstated || IsForHelm(declared)) continue;
    version.render_again =
        [recipe = Declared{{.deployment = declared.release.deployment, .declaration = declared.release.declaration},
                           declared.sources},
         options]() -> Result<Manifest> {
      Building building(recipe, options);
      if (Status built = building.Run(); !built.ok()) return built;
      Manifest manifest = building.manifest();
      PlaceFiles(recipe, manifest);
      return manifest;
    };
  }
  if (declared.release.is_declared()) version.values_places.push_back(declared.release.declaration.file);
  if (version.path.empty()) version.path = declared.release.declaration.file;
}

}  // namespace

std::vector<std::string> ApiVersionsOf(int kubernetes) {
  std::set<std::string> versions;
  for (const api::Kind* kind : api::RegistryOf(kubernetes).kinds()) {
    if (kind->served) versions.insert({kind->api_version(), kind->api_version() + "/" + kind->gvk.kind});
  }
  return {versions.begin(), versions.end()};
}

std::set<std::string> FilesOf(const Source& source) {
  Reach reach;
  for (const Value& component : source.overlay["components"].items()) reach.Add(component.str());
  for (const ValuesLayer& layer : source.values) {
    if (!layer.is_in_chart && Exists(layer.file)) reach.Add(layer.file);
  }
  for (const std::string& path : source.paths) {
    if (source.form != Source::Form::kChart || !IsDirectory(path)) reach.Add(path);
    Words charts = source.form == Source::Form::kChart ? LocalDependenciesOf(path) : Words();
    if (source.form == Source::Form::kChart) charts.push_back(path);
    for (const std::string& chart : charts) {
      for (const std::string& file : FilesBelow(chart)) reach.files.insert(fixtures::Absolute(file));
      // Charts in one repository often link to common templates or subcharts.
      for (const std::string& linked : LinkedDirectoriesIn(chart)) reach.Add(linked);
    }
  }
  return reach.files;
}

Status Builder::Build(const std::vector<Declared*>& all, const BuildOptions& options) {
  std::vector<Declared*> wanted;
  std::set<std::string> begun;
  for (Declared* declared : all) {
    // The place of a source may not have been found.
    std::erase_if(declared->sources, [](const Source& each) { return each.paths.empty() && !each.remote; });
    std::string& digest = declared->release.current.digest = DigestOf(*declared);
    if (declared->release.trouble.ok() && !results_.contains(digest) && (digest.empty() || begun.insert(digest).second))
      wanted.push_back(declared);
  }
  const auto work = [&](size_t i) {
    Building building(*wanted[i], options);
    return building.ToValue(building.Run());
  };
  const auto take = [&](size_t i, const Result<Value>& result) {
    const Value value =
        result.ok() ? *result : api::Arr({static_cast<int>(Code::kUnavailable), result.status().message()});
    const std::string& digest = wanted[i]->release.current.digest;
    digest.empty() ? Building::Take(value, *wanted[i]) : void(results_[digest] = value);
  };
  if (Status ran = RunJobs(options.jobs, UpTo(wanted.size()), work, take); !ran.ok()) return ran;
  for (Declared* declared : all) {
    const auto result = results_.find(declared->release.current.digest);
    if (result != results_.end() && declared->release.trouble.ok()) Building::Take(result->second, *declared);
    Finish(*declared, options);
  }
  return Status::Ok();
}

}  // namespace kp::chaos::charts

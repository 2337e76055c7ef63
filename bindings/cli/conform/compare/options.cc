#include "bindings/cli/conform/compare/options.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "bindings/cli/invocation/flags.h"
#include "fixtures/host/files/bounded_read.h"
#include "fixtures/install/manifests.h"
#include "properties/requests/fields/samples.h"
#include "properties/requests/fields/sweep.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

Result<std::string> Text(runtime::Disk& disk, const std::string& path) {
  return path.empty() ? Result<std::string>(std::string()) : fixtures::ReadTextFrom(disk, path);
}

Status Invalid(const std::string& what) { return {Code::kInvalidArgument, what}; }

Status CheckOnly(const CompareOptions& options, conformance::SequenceOptions& inputs) {
  // A drawn sequence ends with a list of what is there.
  const size_t size = options.requests.empty() ? static_cast<size_t>(options.steps) + 1 : inputs.sequence.size();
  for (const std::string& word : options.only) {
    const std::optional<int64_t> index = ParseInt(word);
    if (!index || *index < 0) return Invalid("--only: expected numbers, got " + Quote(word));
    if (static_cast<size_t>(*index) >= size) {
      return Invalid("--only: there is no request " + word + ", the last one is " + std::to_string(size - 1));
    }
    inputs.only.push_back(static_cast<size_t>(*index));
  }
  return {};
}

// Checks that each flag belongs to the mode.
Status CheckMode(const CompareOptions& options) {
  const CompareOptions unset;
  if (!options.fields) {
    const bool needs_fields = !options.field.empty() || !options.phases.empty() || options.allow_disruptive;
    return needs_fields ? Invalid("--field, --phases and --allow-disruptive need --fields") : Status();
  }
  const bool draws = options.seed != unset.seed || options.seeds != unset.seeds || options.steps != unset.steps;
  if (draws || !options.requests.empty()) {
    return Invalid("--seed, --seeds, --steps and --requests cannot be used with --fields");
  }
  for (const std::string& phase : options.phases) {
    if (requests::SweepOptions().phases.contains(phase)) continue;
    return Invalid("--phases: expected create, update, status or controllers, got " + Quote(phase));
  }
  return {};
}

Status RefuseIdleFlags(const Flags& parser, const CompareOptions& options) {
  if (options.phases == std::vector<std::string>{"controllers"} && parser.Given("field")) {
    return parser.CheckExceptions({.name = "with --phases controllers", .refuses = {"field"}});
  }
  if (options.fields || !options.requests.empty()) {
    return parser.CheckExceptions(
        {.name = options.fields ? "with --fields" : "with --requests", .refuses = {"seed", "seeds", "steps"}});
  }
  if (options.only.empty() || options.seeds == 1) return Status::Ok();
  return parser.CheckExceptions({.name = "with --only", .refuses = {"seeds"}});
}

// The documents of a manifest file, with a List replaced by its items.
Result<std::vector<api::Value>> ReadObjects(runtime::Disk& disk, const std::string& file) {
  const Result<std::string> text = Text(disk, file);
  const Result<std::vector<api::Value>> documents = text.ok() ? fixtures::ObjectsIn(*text) : text.status();
  if (!documents.ok()) return Invalid(conformance::AboutFile(file, documents.status()));
  std::vector<api::Value> objects;
  for (const api::Value& object : *documents) {
    if (object["apiVersion"].AsString().empty() || object["kind"].AsString().empty() ||
        object["metadata"]["name"].AsString().empty()) {
      return Invalid(file + ": object " + std::to_string(objects.size() + 1) +
                     " needs apiVersion, kind and metadata.name");
    }
    // An object that was exported from a cluster has these, and cannot be created with them.
    objects.push_back(
        object.With("metadata", object["metadata"].Without("resourceVersion").Without("uid").Without("managedFields")));
  }
  if (objects.empty()) return Invalid(file + ": contains no objects");
  return objects;
}

Result<std::vector<api::Value>> ObjectsForFields(runtime::Disk& disk, const CompareOptions& options) {
  Result<std::vector<api::Value>> all =
      options.manifest.empty() ? requests::BuiltinSamples() : ReadObjects(disk, options.manifest);
  if (!all.ok() || options.kind.empty()) return all;
  std::vector<api::Value> selected;
  for (std::string_view kind : Split(options.kind, ',')) {
    const size_t before = selected.size();
    std::ranges::copy_if(*all, std::back_inserter(selected),
                         [&](const api::Value& object) { return Lower(object["kind"].AsString()) == Lower(kind); });
    if (selected.size() == before)
      return Invalid("no object has the kind " + Quote(kind) + "; write it as in a manifest, such as Deployment");
  }
  return selected;
}

std::string Flag(std::string_view flag, const std::string& value) {
  return value.empty() ? "" : " --" + std::string(flag) + " " + reports::ShellWord(value);
}

std::string CommandWithServers(const CompareOptions& options) {
  return "kubeproof conform compare" +
         Flag(options.starts_releases ? "kubernetes" : "kubeconfig", options.kubeconfigs[0]) +
         Flag("context", options.contexts[0]) + Flag("with", options.kubeconfigs[1]) +
         Flag("with-context", options.contexts[1]);
}

}  // namespace

Result<CompareOptions> ParseCompareOptions(int argc, char** argv) {
  CompareOptions options;
  Flags parser("conform compare");
  parser.Text("out", &options.out);
  parser.Text("o", &options.output);
  parser.Text("kubeconfig", &options.kubeconfigs[0]);
  std::string release;
  parser.Text("kubernetes", &release);
  parser.Text("with", &options.kubeconfigs[1]);
  parser.Text("context", &options.contexts[0]);
  parser.Text("with-context", &options.contexts[1]);
  parser.Text("kind", &options.kind);
  parser.Text("manifest", &options.manifest);
  parser.Text("requests", &options.requests);
  parser.Text("known", &options.known);
  parser.List("only", &options.only);
  parser.Boolean("dry-run", &options.dry_run);
  parser.Boolean("fields", &options.fields);
  parser.Text("field", &options.field);
  parser.List("phases", &options.phases);
  parser.Boolean("allow-disruptive", &options.allow_disruptive);
  parser.Integer("seed", &options.seed);
  parser.Integer("seeds", &options.seeds);
  parser.Integer("steps", &options.steps);
  if (Status status = parser.Parse(argc, argv); !status.ok()) return status;
  if (options.fields && !options.only.empty()) {
    if (!options.kind.empty()) return Invalid("with --fields, --only is the same as --kind; give one of them");
    options.kind = Join(std::exchange(options.only, {}), ",");
  }
  options.starts_releases = !release.empty();
  if (options.starts_releases) {
    if (!options.kubeconfigs[0].empty() || !options.contexts[0].empty()) {
      return Invalid("--kubernetes cannot be used with --kubeconfig or --context");
    }
    if (options.kubeconfigs[1].empty()) return Invalid("--kubernetes needs --with: a second release, or a kubeconfig");
    options.kubeconfigs[0] = release;
  }
  if (options.kubeconfigs[0].empty() || options.kubeconfigs[1].empty()) {
    return Invalid("--kubeconfig FILE and --with FILE are required, one for each server");
  }
  if (!options.output.empty() && options.output != "json") return Invalid("-o must be json");
  if (options.seed < 0 || options.seeds < 1 || options.steps < 1) {
    return Invalid("--seeds and --steps must be at least 1, and --seed must not be negative");
  }
  if (Status status = CheckMode(options); !status.ok()) return status;
  if (Status status = RefuseIdleFlags(parser, options); !status.ok()) return status;
  return options;
}

Result<conformance::ComparisonOptions> ReadComparisonOptions(runtime::Disk& disk, const CompareOptions& options,
                                                             WallTime now) {
  conformance::ComparisonOptions comparison{
      .sequences = {.kinds = options.kind, .seed = options.seed, .seeds = options.seeds, .steps = options.steps}};
  for (size_t side : {0, 1}) {
    const std::string& file = options.kubeconfigs[side];
    const std::string& context = options.contexts[side];
    const std::string& started = options.started[side];
    comparison.servers[side] = {.name = context.empty() ? file : file + " (" + context + ")",
                                .kubeconfig = started.empty() ? file : started,
                                .context = context,
                                .is_temporary = !started.empty()};
  }
  const auto about = [](const std::string& file, const Status& status) {
    return Invalid(conformance::AboutFile(file, status));
  };
  const Result<std::string> yaml = Text(disk, options.known);
  Result<conformance::KnownDifferences> known =
      yaml.ok() ? conformance::ParseKnownDifferences(*yaml, now) : yaml.status();
  if (!known.ok()) return about(options.known, known.status());
  comparison.known = *std::move(known);
  if (options.fields) {
    Result<std::vector<api::Value>> objects = ObjectsForFields(disk, options);
    if (!objects.ok()) return objects.status();
    comparison.fields = {.objects = *std::move(objects), .store_cluster_scoped = options.allow_disruptive};
    if (!options.phases.empty()) comparison.fields.phases = {options.phases.begin(), options.phases.end()};
    if (!options.field.empty()) comparison.fields.field = options.field;
    return comparison;
  }
  conformance::SequenceOptions& inputs = comparison.sequences;
  Result<std::string> manifest = Text(disk, options.manifest);
  Result<api::Value> object = manifest.ok() ? api::ParseYamlFile(*manifest) : manifest.status();
  if (!object.ok()) return about(options.manifest, object.status());
  inputs.manifest = *std::move(object);
  if (!options.manifest.empty() && (inputs.manifest["apiVersion"].empty() || inputs.manifest["kind"].empty())) {
    return Invalid(options.manifest + ": expected one object with apiVersion and kind");
  }
  if (!options.requests.empty()) {
    Result<std::string> text = Text(disk, options.requests);
    Result<requests::Sequence> sequence = text.ok() ? requests::ParseSequence(*text) : text.status();
    if (!sequence.ok()) return about(options.requests, sequence.status());
    if (sequence->empty()) return Invalid(options.requests + ": contains no requests");
    inputs.sequence = *std::move(sequence);
  }
  if (Status only = CheckOnly(options, inputs); !only.ok()) return only;
  return comparison;
}

std::string CommandOf(const CompareOptions& options, const std::vector<size_t>& only,
                      const requests::Reproducer& finding) {
  std::string text = CommandWithServers(options);
  const auto add = [&](std::string_view flag, const std::string& value) { text += Flag(flag, value); };
  add("kind", options.kind);
  add("manifest", options.manifest);
  add("known", options.known);
  add("requests", options.requests);
  const bool drawn = options.requests.empty();
  if (drawn && options.steps != CompareOptions().steps) add("steps", std::to_string(options.steps));
  if (drawn) add("seed", std::to_string(finding.seed));
  std::vector<std::string> kept;
  for (size_t index : finding.kept) kept.push_back(std::to_string(only.empty() ? index : only[index]));
  add("only", Join(kept, ","));
  return text;
}

std::string CommandOf(const CompareOptions& options, const requests::Trial& trial) {
  return CommandWithServers(options) + " --fields" + (options.allow_disruptive ? " --allow-disruptive" : "") +
         Flag("manifest", options.manifest) + Flag("kind", trial.kind) + Flag("phases", trial.phase) +
         Flag("field", trial.change.Field());
}

}  // namespace kp::cli

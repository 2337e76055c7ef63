// The files of a project that `hunt operator` reads.
#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/hunt/hunt_operator_flags.h"
#include "bindings/cli/invocation/judging_flags.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/kubelet/simulated/sim_rules.h"
#include "reports/replay_command.h"
#include "reports/runs/own_directory.h"

namespace kp::cli {
namespace {

using api::Value;

// As kubebuilder lays them out.
constexpr char kUsualDefinitions[] = "config/crd";
constexpr char kUsualSamples[] = "config/samples";

Status BadInput(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

bool IsThere(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path, error);
}

// The same objects, larger: a change that most kinds know. Nothing if there is none.
std::vector<Value> Grown(const std::vector<Value>& objects) {
  std::vector<Value> grown;
  for (const Value& object : objects) {
    for (const char* field : {"replicas", "size"}) {
      const Value& now = object["spec"][field];
      if (now.is_int()) grown.push_back(object.With({"spec", field}, now.AsInt() + 1));
    }
  }
  return grown;
}

std::vector<Value> DefinitionsOf(const operators::HuntedOperator& hunted) {
  std::vector<Value> definitions = hunted.definitions;
  if (!hunted.release.shipped) return definitions;
  std::ranges::copy_if(hunted.release.shipped->objects, std::back_inserter(definitions),
                       [](const Value& object) { return object["kind"] == Value("CustomResourceDefinition"); });
  return definitions;
}

// A plan or a change without a scenario was printed by a release that knew neither manifests nor samples.
bool IsEarlierReplay(const HuntOperatorFlags& wanted) { return wanted.IsReplay() && wanted.hunt.scenario.empty(); }

Status ReadInstall(HuntOperatorFlags& wanted) {
  operators::OperatorRelease& release = wanted.hunt.hunted.release;
  operators::ShippedSource source = wanted.install;
  source.program = release.command.front();
  if (!source.paths.empty()) {
    const auto shipped = operators::ReadShippedOperator(source);
    if (!shipped.ok()) return {shipped.status().code(), "--install: " + shipped.status().message()};
    release.shipped = *shipped;
    return Status::Ok();
  }
  if (!source.values.empty()) return BadInput("--values needs a chart in --install");
  // Hunts with --crds or --objects alone run the operator as an administrator.
  if (!wanted.definitions.empty() || !wanted.objects.empty() || IsEarlierReplay(wanted)) return Status::Ok();
  Status first;
  for (const std::string& path : operators::UsualInstallPaths()) {
    source.paths = {path};
    const auto shipped = operators::ReadShippedOperator(source);
    if (shipped.ok()) return release.shipped = *shipped, Status::Ok();
    if (first.ok()) first = shipped.status();
  }
  if (!first.ok()) {
    std::fprintf(stderr, "kubeproof: warning: the operator runs without its manifests, as an administrator: %s\n",
                 first.message().c_str());
  }
  return Status::Ok();
}

Status ReadDefinitions(const HuntOperatorFlags& wanted, operators::HuntedOperator& hunted) {
  std::string path = wanted.definitions;
  if (path.empty() && DefinitionsOf(hunted).empty() && IsThere(kUsualDefinitions)) path = kUsualDefinitions;
  for (const auto& file : fixtures::ManifestsBelow(path)) {
    const auto text = fixtures::ReadText(file);
    const auto found = text.ok() ? fixtures::DefinitionsIn(*text) : text.status();
    if (!found.ok()) return BadInput("--crds: " + file.string() + ": " + found.status().message());
    hunted.definitions.insert(hunted.definitions.end(), found->begin(), found->end());
  }
  const bool is_missing = !wanted.definitions.empty() && hunted.definitions.empty();
  return is_missing ? BadInput("--crds: there are no CRDs in " + wanted.definitions) : Status::Ok();
}

Status ReadObjects(const HuntOperatorFlags& wanted, const std::vector<std::string>& paths,
                   std::vector<std::vector<Value>>& lists) {
  for (const std::string& path : paths) {
    const auto objects = fixtures::ObjectsBelow(path);
    if (!objects.ok()) return BadInput("--objects: " + objects.status().message());
    if (objects->empty()) return BadInput("--objects: there are no objects in " + path);
    lists.push_back(*objects);
  }
  if (lists.size() > 1 || wanted.generate || !wanted.upgrade_from.empty()) return Status::Ok();
  if (std::vector<Value> grown = Grown(lists[0]); !grown.empty()) lists.push_back(std::move(grown));
  return Status::Ok();
}

Status ReadScenarios(HuntOperatorFlags& wanted) {
  operators::OperatorHunt& hunt = wanted.hunt;
  if (!wanted.objects.empty()) return ReadObjects(wanted, wanted.objects, hunt.objects);
  std::vector<std::string> paths = wanted.samples;
  if (paths.empty() && !IsThere(kUsualSamples)) {
    return BadInput(
        "there is no config/samples, so --samples or --objects is required: files or directories with the "
        "custom resources that the operator reconciles");
  }
  if (paths.empty() && IsEarlierReplay(wanted)) return ReadObjects(wanted, {kUsualSamples}, hunt.objects);
  if (paths.empty()) paths = {kUsualSamples};
  for (const std::string& path : paths) {
    if (!IsThere(path)) return BadInput("--samples: " + path + ": no such file or directory");
  }
  operators::Samples read = operators::ReadSamples(paths, DefinitionsOf(hunt.hunted));
  for (const std::string& note : read.notes) std::fprintf(stderr, "kubeproof: warning: %s\n", note.c_str());
  hunt.samples = std::move(read.samples);
  if (hunt.samples.empty())
    return BadInput("no file in " + Join(paths, ", ") +
                    " has a custom resource of the operator's CRDs; name others with --samples");
  hunt.all_samples = hunt.samples;
  const std::string example = hunt.samples.front().name;
  std::erase_if(hunt.samples, [&](const operators::Sample& sample) {
    return !hunt.scenario.empty() && !(hunt.scenario + ":").starts_with(sample.name + ":");
  });
  if (hunt.samples.empty()) return BadInput("--scenario: no such sample; expected a name such as " + example);
  const bool is_ambiguous = !wanted.plan.empty() && !wanted.IsSurvey() && hunt.scenario.empty();
  return is_ambiguous ? BadInput("with --samples, --plan needs --scenario") : Status::Ok();
}

Status ReadEarlierRelease(const HuntOperatorFlags& wanted, operators::HuntedOperator& hunted) {
  if (wanted.upgrade_from.empty()) return Status::Ok();
  operators::OperatorRelease& earlier = hunted.earlier.emplace(hunted.release);
  // A single word replaces only the program.
  const bool is_program = IsThere(wanted.upgrade_from) || wanted.upgrade_from.find(' ') == std::string::npos;
  earlier.command.front() = wanted.upgrade_from;
  if (!is_program) {
    earlier.command.clear();
    for (const std::string_view word : Split(wanted.upgrade_from, ' ')) {
      if (!word.empty()) earlier.command.emplace_back(word);
    }
  }
  if (wanted.old_install.empty()) return Status::Ok();
  if (!hunted.release.shipped) return BadInput("--old-install needs --install");
  const auto shipped =
      operators::ReadShippedOperator({wanted.old_install, wanted.install.values, wanted.install.workload,
                                      earlier.command.front(), wanted.install.may_download});
  if (!shipped.ok()) return {shipped.status().code(), "--old-install: " + shipped.status().message()};
  earlier.shipped = *shipped;
  return Status::Ok();
}

Status ReadScripts(const HuntOperatorFlags& wanted, operators::HuntedOperator& hunted) {
  if (!wanted.accept.empty()) {
    if (Status loaded = LoadAcceptedFindings(wanted.accept, /*allows_patterns=*/true); !loaded.ok()) return loaded;
    hunted.acceptance = AcceptedFindings();
  }
  if (!wanted.pod_rules.empty()) {
    const Result<std::string> rules = fixtures::ReadText(wanted.pod_rules);
    const Status valid = rules.ok() ? kubelet::SimRules::Parse(*rules).status() : rules.status();
    if (!valid.ok()) return BadInput("--pod-rules: " + valid.message());
    const std::vector<Value> lists = *api::ParseYamlDocuments(*rules);
    if (!lists.empty()) hunted.pod_rules = api::ToJson(lists[0]);
  }
  if (wanted.answers.empty()) return Status::Ok();
  const Result<std::string> text = fixtures::ReadText(wanted.answers);
  const Result<operators::PodAnswers> answers = text.ok() ? operators::PodAnswers::Parse(*text) : text.status();
  if (!answers.ok()) return BadInput("--answers: " + answers.status().message());
  hunted.answers = *answers;
  return Status::Ok();
}

// Earlier releases applied all of config/samples together.
bool ResumesEarlierRelease(HuntOperatorFlags wanted) {
  if (!wanted.resume || !wanted.objects.empty() || !wanted.samples.empty() || !wanted.install.paths.empty())
    return false;
  wanted.objects = {kUsualSamples};
  return ReadDefinitions(wanted, wanted.hunt.hunted).ok() && ReadScenarios(wanted).ok() &&
         search::LoadLedger(wanted.out.empty() ? reports::OwnDirectory(kUsualHuntDirectory) : wanted.out,
                            SettingsOf(wanted))
             .ok();
}

}  // namespace

Status ReadHuntInputs(HuntOperatorFlags& wanted) {
  if (ResumesEarlierRelease(wanted)) wanted.objects = {kUsualSamples};
  operators::HuntedOperator& hunted = wanted.hunt.hunted;
  Status status = ReadScripts(wanted, hunted);
  if (status.ok()) status = ReadInstall(wanted);
  if (status.ok()) status = ReadDefinitions(wanted, hunted);
  if (status.ok()) status = ReadScenarios(wanted);
  if (status.ok()) status = ReadEarlierRelease(wanted, hunted);
  if (!status.ok()) return status;
  const Result<fixtures::StockOptions> stock = wanted.stock.Resolve();
  if (!stock.ok()) return {Code::kUnavailable, stock.status().message()};
  hunted.stock = *stock;
  return Status::Ok();
}

std::string SettingsOf(const HuntOperatorFlags& wanted) {
  const operators::OperatorHunt& hunt = wanted.hunt;
  std::string objects = api::ToJson(Value::Array(hunt.hunted.definitions));
  for (const std::vector<Value>& step : hunt.objects) objects += api::ToJson(Value::Array(step));
  for (const operators::Sample& sample : hunt.samples)
    objects += sample.name + api::ToJson(Value::Array(sample.objects));
  const auto flag = [](const std::string& name, const std::vector<std::string>& values) {
    return Join(values, ",").empty() ? "" : " --" + name + " " + Join(values, ",");
  };
  const std::vector<std::string> accepted = hunt.hunted.acceptance.Conditions();
  std::vector<std::string> command = {"--"};
  command.append_range(hunt.hunted.release.command);
  // A chart may render random values, so only its name is a setting.
  const std::string install = hunt.hunted.release.shipped ? hunt.hunted.release.shipped->source : "";
  return "hunt operator --nodes " + std::to_string(wanted.nodes) + (wanted.generate ? " --generate" : "") +
         (wanted.IsSurvey() ? " --plan none" : "") + flag("only", wanted.only) + flag("fields", wanted.changes.fields) +
         flag("skip-fields", wanted.changes.skipped_fields) + flag("install", {install}) +
         flag("values", wanted.install.values) + flag("scenario", {hunt.scenario}) +
         flag("upgrade-from", {fixtures::PublicArguments({"--upgrade-from", wanted.upgrade_from}).back()}) +
         flag("shard", {wanted.shard}) + flag("old-install", wanted.old_install) +
         flag("deployment", {wanted.install.workload}) + flag("ready", {wanted.ready}) +
         flag("stand-in", wanted.stand_ins) + flag("pod-rules", {wanted.pod_rules}) +
         flag("answers", {wanted.answers}) + flag("accept", accepted) +
         (wanted.stock.given() ? " " + Join(wanted.stock.Words(), " ") : "") + " " +
         reports::ShellLine(fixtures::PublicArguments(command)) + ", with the CRDs and objects " +
         HexEncode(Sha256(objects)).substr(0, 12) + (ActiveMutant().empty() ? "" : " and the mutant " + ActiveMutant());
}

}  // namespace kp::cli

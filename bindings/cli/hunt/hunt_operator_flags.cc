#include "bindings/cli/hunt/hunt_operator_flags.h"

#include <algorithm>

#include "bindings/cli/hunt/hunt_duration.h"
#include "bindings/cli/hunt/stand_in_images.h"
#include "bindings/cli/invocation/flags.h"
#include "fixtures/host/environment/user_network.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/redaction.h"
#include "fixtures/injection/faults/fault_table.h"
#include "reference/base/strings.h"
#include "reports/runs/own_directory.h"

namespace kp::cli {
namespace {

constexpr int kMostHuntJobs = 1000;

Status Wrong(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

Status CheckCombinations(const HuntOperatorFlags& wanted, const Flags& flags) {
  const operators::ChangeSelection& changes = wanted.changes;
  if (!wanted.generate && !(changes.fields.empty() && changes.skipped_fields.empty() && changes.change.empty() &&
                            !flags.Given("embedded-fields"))) {
    return Wrong("--fields, --skip-fields, --embedded-fields and --change need --generate");
  }
  if (wanted.generate && !(wanted.only.empty() && wanted.plan.empty())) {
    return Wrong("--generate injects no faults, so it cannot be used with --only or --plan");
  }
  if (flags.Given("upgrade-from") && (wanted.generate || !wanted.only.empty() || !wanted.plan.empty()))
    return Wrong("--upgrade-from cannot be used with --generate, --only or --plan");
  if (flags.Given("upgrade-from") && Trim(wanted.upgrade_from).empty())
    return Wrong("--upgrade-from: expected a command");
  if (!wanted.old_install.empty() && wanted.upgrade_from.empty()) return Wrong("--old-install needs --upgrade-from");
  if (!wanted.objects.empty() && !(wanted.samples.empty() && wanted.hunt.scenario.empty()))
    return Wrong("--objects has its own steps, so it cannot be used with --samples or --scenario");
  const operators::HuntedOperator& hunted = wanted.hunt.hunted;
  const bool runs_programs = hunted.has_real_containers || !wanted.stand_ins.empty();
  if (runs_programs && !wanted.answers.empty())
    return Wrong("real containers give their own answers, so --answers cannot be used with them");
  if (runs_programs && !wanted.pod_rules.empty())
    return Wrong("--pod-rules is for simulated pods, not for real containers");
  if (!runs_programs && !hunted.image_stores.empty()) return Wrong("--image-store needs --real-containers");
  if (!wanted.stand_ins.empty() && flags.Given("nodes") && wanted.nodes == 0) return Wrong("--stand-in needs a node");
  return CheckStandIns(wanted.stand_ins);
}

Status CheckModes(const HuntOperatorFlags& wanted, const Flags& flags) {
  if (wanted.list) return flags.CheckMode({.name = "with --list", .uses = {"list"}});
  if (Status checked = CheckCombinations(wanted, flags); !checked.ok() || !wanted.IsReplay()) return checked;
  // The replay commands of earlier releases have the flags of their search.
  return flags.CheckExceptions({.name = wanted.generate ? "with --change" : "with --plan",
                                .ignores = {"duration", "seed", "only", "fields", "skip-fields", "embedded-fields"},
                                .refuses = {"resume", "shard"}});
}

void AddFlags(Flags& flags, HuntOperatorFlags& wanted) {
  operators::HuntedOperator& hunted = wanted.hunt.hunted;
  flags.List("install", &wanted.install.paths);
  flags.List("values", &wanted.install.values);
  flags.Text("deployment", &wanted.install.workload);
  flags.Boolean("shipped-args", &hunted.takes_shipped_arguments);
  flags.List("samples", &wanted.samples);
  flags.Text("scenario", &wanted.hunt.scenario);
  flags.Text("upgrade-from", &wanted.upgrade_from);
  flags.List("old-install", &wanted.old_install);
  flags.Text("ready", &wanted.ready);
  flags.List("stand-in", &wanted.stand_ins);
  flags.Text("pod-rules", &wanted.pod_rules);
  flags.Text("answers", &wanted.answers);
  flags.Text("accept", &wanted.accept);
  flags.Boolean("confine", &hunted.is_confined);
  flags.List("allow-host", &wanted.allowed_hosts);
  flags.List("pass-env", &hunted.passed_variables);
  flags.Boolean("real-containers", &hunted.has_real_containers);
  flags.List("image-store", &hunted.image_stores);
  flags.Integer("jobs", &wanted.hunt.jobs);
  flags.Text("shard", &wanted.shard);
  flags.Boolean("embedded-fields", &wanted.changes.has_embedded);
  wanted.stock.AddTo(flags);
  flags.Text("crds", &wanted.definitions);
  flags.List("objects", &wanted.objects);
  flags.DurationText("duration", &wanted.duration);
  flags.Integer("seed", &wanted.seed);
  flags.Integer("nodes", &wanted.nodes);
  flags.DurationText("patience", &wanted.patience);
  flags.List("only", &wanted.only);
  flags.Text("plan", &wanted.plan);
  flags.Text("log", &wanted.log);
  flags.Text("out", &wanted.out);
  flags.Boolean("resume", &wanted.resume);
  flags.Boolean("list", &wanted.list);
  flags.Boolean("dry-run", &wanted.dry_run);
  flags.Boolean("generate", &wanted.generate);
  flags.List("fields", &wanted.changes.fields);
  flags.List("skip-fields", &wanted.changes.skipped_fields);
  flags.Text("change", &wanted.changes.change);
}

Status ParseShard(const std::string& text, operators::OperatorHunt& hunt) {
  const std::vector<std::string_view> parts = Split(text, '/');
  const int64_t number = ParseInt(parts.front()).value_or(0);
  const int64_t count = parts.size() == 2 ? ParseInt(parts.back()).value_or(0) : 0;
  if (number < 1 || number > count || count > kMostHuntJobs) return Wrong("--shard: expected I/N, such as 2/4");
  hunt.shard = static_cast<int>(number) - 1;
  hunt.shards = static_cast<int>(count);
  return Status::Ok();
}

Status ParseSurroundings(HuntOperatorFlags& wanted) {
  operators::HuntedOperator& hunted = wanted.hunt.hunted;
  if (!hunted.is_confined && !wanted.allowed_hosts.empty())
    return Wrong("--allow-host cannot be used with --confine=false, which allows all hosts");
  for (const std::string& text : wanted.allowed_hosts) {
    const auto host = operators::AllowedHost::Parse(text);
    if (!host.ok()) return Wrong("--allow-host: " + host.status().message());
    hunted.allowed_hosts.push_back(*host);
  }
  for (const std::string& name : hunted.passed_variables) {
    if (name.contains('=')) return Wrong("--pass-env takes the names of variables, without their values");
    if (fixtures::Variable(name.c_str()).empty()) return Wrong("--pass-env: the variable " + name + " is not set");
    fixtures::Redaction::OfProcess().Hide(fixtures::Variable(name.c_str()));
  }
  return Status::Ok();
}

Status ParseFaults(HuntOperatorFlags& wanted) {
  for (const std::string& name : wanted.only) {
    const fixtures::FaultInfo* known = FindFault(name, fixtures::Scope::kRequest);
    wanted.faults.only.emplace_back(known == nullptr ? name : known->name);
    if (std::ranges::count(operators::FaultNames(), wanted.faults.only.back()) == 0)
      return Wrong("--only: unknown fault " + Quote(name) + "; --list prints them");
  }
  if (wanted.plan == "none") wanted.faults.plan.emplace();
  if (wanted.plan.empty() || wanted.faults.plan) return Status::Ok();
  const auto plan = operators::ParsePlan(wanted.plan);
  if (!plan.ok()) return Wrong("--plan: " + plan.status().message());
  wanted.faults.plan = *plan;
  return Status::Ok();
}

}  // namespace

Status ParseHuntOperatorFlags(int argc, char** argv, HuntOperatorFlags& wanted) {
  operators::OperatorHunt& hunt = wanted.hunt;
  Flags flags("hunt operator");
  AddFlags(flags, wanted);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return parsed;
  if (Status checked = CheckModes(wanted, flags); !checked.ok() || wanted.list) return checked;
  // Samples have several scenarios, each of which begins with runs without faults.
  const Result<Duration> time = ParseHuntDuration(wanted.duration, wanted.objects.empty() ? 300s : 120s);
  if (!time.ok()) return time.status();
  if (wanted.nodes < 0) return Wrong("--nodes must be 0 or more");
  const Result<Duration> patience = ParseDuration(wanted.patience);
  if (!patience.ok() || *patience <= Duration(0)) return Wrong("--patience must be a duration, such as 20s");
  hunt.hunted.patience = *patience;
  if (Status faults = ParseFaults(wanted); !faults.ok()) return faults;
  if (Status surroundings = ParseSurroundings(wanted); !surroundings.ok()) return surroundings;
  wanted.install.may_download = !wanted.dry_run;
  if (wanted.IsReplay() || wanted.changes.is_explicit())
    hunt.selection = wanted.plan == "none" ? operators::Selection::kSteps : operators::Selection::kTrials;
  if (flags.Given("ready")) {
    const auto ready = operators::ReadyCondition::Compile(wanted.ready);
    if (!ready.ok()) return Wrong("--ready: " + ready.status().message());
    hunt.hunted.ready = *ready;
  }
  if (flags.Given("nodes")) hunt.hunted.nodes = wanted.nodes;
  const std::string usual_log =
      (wanted.out.empty() ? reports::OwnDirectory(kUsualHuntDirectory) : wanted.out) + "/operator.log";
  hunt.hunted.log = fixtures::Absolute(flags.Given("log") ? wanted.log : usual_log);
  wanted.time = *time;
  hunt.seed = static_cast<uint64_t>(wanted.seed);
  if (flags.Given("jobs") && (hunt.jobs < 1 || hunt.jobs > kMostHuntJobs)) return Wrong("--jobs: expected 1 to 1000");
  if (Status shard = flags.Given("shard") ? ParseShard(wanted.shard, hunt) : Status::Ok(); !shard.ok()) return shard;
  for (std::string& store : hunt.hunted.image_stores) store = fixtures::Absolute(store);
  return wanted.stock.Check(false);
}

}  // namespace kp::cli

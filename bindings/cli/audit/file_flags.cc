#include "bindings/cli/audit/file_flags.h"

#include <algorithm>

#include "reference/base/emulated_version.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

Status Bad(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }

}  // namespace

void FileAudit::AddTo(Flags& parser) {
  parser.List("values", &options.plan.values_files);
  parser.List("set", &options.plan.settings);
  parser.List("set-string", &string_settings);
  parser.Boolean("ci-values", &options.plan.uses_ci_values);
  parser.Text("release", &options.plan.deployment.release);
  parser.Boolean("skip-crds", &options.plan.deployment.skips_crds);
  parser.Choice("apply", {"helm", "client-side", "server-side"}, &method);
  parser.Text("upgrade-from", &options.upgrade_from);
  parser.Text("base", &options.base);
  parser.DurationText("explore", &explore);
  parser.List("exclude", &options.plan.excluded);
  parser.Boolean("offline", &is_offline);
  parser.Boolean("charts-of-files", &takes_charts_of_files);
  parser.List("with", &options.platform);
  parser.Integer("nodes", &options.life.nodes);
  parser.Integer("jobs", &jobs);
  parser.List("emulated-version", &emulated);
  stock.AddTo(parser);
}

Status FileAudit::CheckSteps(const std::vector<std::string>& checks) {
  chaos::charts::LifeOptions& life = options.life;
  const std::string& upgrade_from = options.upgrade_from;
  if (!upgrade_from.empty() && !options.base.empty()) return Bad("--base and --upgrade-from cannot be used together");
  const auto steps = chaos::charts::ParseSteps(checks);
  if (!steps.ok()) return steps.status();
  life.steps = *steps;
  const bool names_upgrade = std::ranges::count(checks, "upgrade") + std::ranges::count(checks, "rollback") > 0;
  if (names_upgrade && upgrade_from.empty() && options.base.empty())
    return Bad("the checks upgrade and rollback need --upgrade-from");
  if (life.steps.contains(chaos::charts::Step::kRollback)) life.steps.insert(chaos::charts::Step::kUpgrade);
  if (!upgrade_from.empty() && !life.steps.contains(chaos::charts::Step::kUpgrade))
    return Bad("--upgrade-from needs the check upgrade");
  return Status::Ok();
}

Status FileAudit::Check(const Flags& parser, const std::vector<std::string>& checks) {
  constexpr int kMostNodes = 20;
  chaos::charts::LifeOptions& life = options.life;
  chaos::charts::PlanOptions& inputs = options.plan;
  if (Status valid = stock.Check(/*real_containers=*/false); !valid.ok()) return valid;
  if (stock.given() && !emulated.empty()) return Bad("--kubernetes and --emulated-version cannot be used together");
  if (life.nodes < 2 || life.nodes > kMostNodes)
    return Bad("--nodes: expected 2 to 20, because pods must be able to move");
  if (parser.Given("jobs") && jobs < 1) return Bad("--jobs: expected at least 1");
  if (std::ranges::count(paths, "-") + std::ranges::count(options.platform, "-") > 1 ||
      std::ranges::count(inputs.values_files, "-") > 0)
    return Bad("the standard input can be read once, and only for manifests");
  const auto release = EmulatedRelease(emulated);
  if (!release.ok()) return Bad(release.status().message());
  life.control_plane.release = *release;
  if (Status valid = CheckSteps(checks); !valid.ok()) return valid;
  // The parser has split them at their commas, which may be those of a list.
  if (!inputs.settings.empty()) inputs.settings = {Join(inputs.settings, ",")};
  if (!string_settings.empty()) inputs.helm_flags = {"--set-string=" + Join(string_settings, ",")};
  if (!method.empty()) inputs.deployment.method = *chaos::charts::MethodNamed(method);
  if (!explore.empty()) options.explore = *ParseDuration(explore);
  if (options.explore < Duration(0) && options.explore) return Bad("--explore: expected a time such as 60s, or 0s");
  if (parser.Given("base") && options.base.empty()) return Bad("--base: expected a git revision");
  return Status::Ok();
}

}  // namespace kp::cli

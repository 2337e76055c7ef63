#include "bindings/cli/conform/conform_options.h"

#include <charconv>
#include <string_view>

#include "bindings/cli/conform/conform_modes.h"
#include "bindings/cli/conform/replay_commands.h"
#include "bindings/cli/invocation/flags.h"
#include "bindings/cli/invocation/release_flag.h"
#include "bindings/cli/invocation/version.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/quick_run.h"
#include "conformance/engine/retries.h"
#include "conformance/guest/add_ons.h"
#include "conformance/guest/pod_patch.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/images/docker_config.h"
#include "reference/base/emulated_version.h"
#include "reference/base/strings.h"
#include "reference/containers/registry/reference.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

using fixtures::Backend;

Status Invalid(std::string message) { return Status(Code::kInvalidArgument, std::move(message)); }

// The flags' raw texts, before they are made sense of.
struct Texts {
  std::string backend;
  std::string seed;
  std::string shard;
  std::string timeout;
  std::string duration;
  std::string job_timeout;
  std::string rerun;
  std::string log_level;
  std::string tls;
  std::string clean_up = "none";
  std::vector<std::string> labels;
  std::vector<std::string> versions;
  std::string upgrade_to;
};

void Define(Flags& flags, ConformCommand& options, Texts& texts) {
  flags.Text("backend", &texts.backend);
  flags.Text("kubeconfig", &options.shape.kubeconfig);
  flags.Text("context", &options.shape.context);
  flags.OptionalText("clean-up", std::string(conformance::kAllRuns), &texts.clean_up);
  flags.Text("image", &options.image);
  flags.Text("docker-config", &options.docker_config);
  flags.List("namespace-labels", &texts.labels);
  flags.Boolean("fresh-namespaces", &options.shape.fresh_namespaces);
  flags.Text("pod-patch", &options.pod_patch_file);
  flags.Integer("seeds", &options.seeds);
  flags.Text("seed", &texts.seed);
  flags.DurationText("for", &texts.duration);
  flags.Boolean("strict", &options.strict);
  flags.Boolean("faults", &options.shape.faults);
  flags.Text("experiment", &options.shape.experiment);
  flags.List("only", &options.selection.focus);
  flags.List("skip", &options.selection.skip);
  flags.List("area", &options.selection.areas);
  flags.List("basis", &options.selection.bases);
  flags.List("page", &options.selection.pages);
  flags.Boolean("complete", &options.selection.is_complete);
  flags.List("tests", &options.tests);
  flags.List("id", &options.selection.ids);
  flags.Text("profile", &options.selection.profile);
  flags.OptionalText("rerun-failed", "runs/latest", &texts.rerun);
  flags.Text("worlds", &options.worlds);
  flags.Text("shard", &texts.shard);
  flags.Boolean("list", &options.list);
  flags.Boolean("dry-run", &options.dry_run);
  flags.Boolean("print-rbac", &options.print_rbac);
  flags.Boolean("check-determinism", &options.check_determinism);
  flags.Boolean("transcripts", &options.transcripts);
  flags.Boolean("quick", &options.shape.quick);
  flags.List("reach", &options.shape.reach);
  flags.Boolean("slow", &options.shape.slow);
  flags.List("require-add-ons", &options.shape.required_add_ons);
  flags.Boolean("allow-no-pods", &options.shape.allow_no_pods);
  flags.Boolean("allow-disruptive", &options.shape.allow_disruptive);
  flags.Integer("jobs", &options.jobs);
  flags.DurationText("timeout", &texts.timeout);
  flags.DurationText("job-timeout", &texts.job_timeout);
  flags.Text("out", &options.out);
  flags.Text("log-level", &texts.log_level);
  flags.Text("tls", &texts.tls);
  flags.Integer("members", &options.shape.members);
  flags.Integer("nodes", &options.shape.nodes);
  flags.List("emulated-version", &texts.versions);
  options.stock.AddTo(flags);
  flags.Integer("apiservers", &options.shape.apiservers);
  flags.Text("upgrade-to", &texts.upgrade_to);
  flags.Text("etcd-servers", &options.shape.etcd_servers);
  flags.Boolean("real-containers", &options.shape.real_containers);
  flags.Choice("ip-family", {"ipv4", "dual"}, &options.shape.ip_family);
  flags.Text("cni", &options.shape.cni);
  options.etcd.AddTo(flags);
  flags.Text("etcd", &options.shape.etcd_binary);
  flags.Text("expected-failures", &options.expected_failures);
  flags.Text("extra-expected-failures", &options.extra_expected_failures);
  flags.Choice("messages", {"exact", "any"}, &options.messages);
  flags.Text("baseline", &options.baseline);
  flags.Integer("retries", &options.retries);
}

Result<uint64_t> ParseSeed(std::string_view text) {
  uint64_t seed = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seed);
  if (error != std::errc() || end != text.data() + text.size())
    return Invalid("--seed: expected a number, got " + Quote(text));
  return seed;
}

Result<std::vector<Backend>> ParseBackends(const std::string& text, bool kubeconfig) {
  if (text.empty() && kubeconfig) return std::vector{Backend::kRemote};
  if (text.empty() || text == "both") return std::vector{Backend::kSim, Backend::kProcess};
  for (Backend backend : {Backend::kSim, Backend::kProcess, Backend::kRemote}) {
    if (text == fixtures::BackendName(backend)) return std::vector{backend};
  }
  return Invalid("--backend: expected sim, process, remote or both, got " + Quote(text));
}

Status ParseTime(std::string_view flag, const std::string& text, Duration& into) {
  if (text.empty()) return Status::Ok();
  const Result<Duration> duration = ParseDuration(text);
  if (!duration.ok() || *duration <= Duration(0)) {
    return Invalid("--" + std::string(flag) + ": expected a duration such as 90s, got " + Quote(text));
  }
  into = *duration;
  return Status::Ok();
}

Status ParseLogLevel(const std::string& text, runtime::Severity& into) {
  if (text.empty()) return Status::Ok();
  for (auto [name, severity] : {std::pair("debug", runtime::Severity::kDebug),
                                {"info", runtime::Severity::kInfo},
                                {"warning", runtime::Severity::kWarning},
                                {"error", runtime::Severity::kError}}) {
    if (text != name) continue;
    into = severity;
    return Status::Ok();
  }
  return Invalid("--log-level: expected debug, info, warning or error, got " + Quote(text));
}

Status ParseTls(const std::string& text, conformance::TlsChoice& into) {
  if (text.empty()) return Status::Ok();
  for (auto [name, choice] : {std::pair("drawn", conformance::TlsChoice::kDrawn),
                              {"always", conformance::TlsChoice::kAlways},
                              {"never", conformance::TlsChoice::kNever}}) {
    if (text != name) continue;
    into = choice;
    return Status::Ok();
  }
  return Invalid("--tls: expected drawn, always or never, got " + Quote(text));
}

// One that is empty comes of a variable that is not set: it must neither start tests nor remove what others have made.
Status ParseCleanUp(const std::string& text, std::string& into) {
  if (text == Texts().clean_up) return Status::Ok();
  if (text != conformance::kAllRuns && (text.empty() || conformance::MarkIn(text + "-") != text)) {
    return Invalid("--clean-up: expected the name of a run, such as kubeproof-7x2kfq, got " + Quote(text));
  }
  into = text;
  return Status::Ok();
}

Status ParseLabels(const std::vector<std::string>& labels, api::Value& into) {
  for (const std::string& label : labels) {
    const size_t equals = label.find('=');
    if (equals == 0 || equals == std::string::npos) {
      return Invalid("--namespace-labels: expected KEY=VALUE, got " + Quote(label));
    }
    into = into.With(std::string_view(label).substr(0, equals), label.substr(equals + 1));
  }
  return Status::Ok();
}

Status ReadPodPatch(ConformCommand& options) {
  const std::string& file = options.pod_patch_file;
  if (file.empty()) return Status::Ok();
  if (options.backends[0] != Backend::kRemote) return Invalid("--pod-patch works only with --kubeconfig");
  const Result<std::string> text = fixtures::ReadText(file);
  if (!text.ok()) return Invalid("--pod-patch: " + text.status().message());
  const Result<api::Value> patch = conformance::ParsePodPatch(*text);
  if (!patch.ok()) return Invalid("--pod-patch " + file + ": " + patch.status().message());
  options.shape.pod_patch = *patch;
  return Status::Ok();
}

Status MakeSense(const Texts& texts, ConformCommand& options) {
  const bool elsewhere = !options.shape.kubeconfig.empty() || !options.shape.context.empty() || options.print_rbac;
  Result<std::vector<Backend>> backends = ParseBackends(texts.backend, elsewhere);
  if (!backends.ok()) return backends.error();
  options.backends = *backends;
  const bool foreign_store = options.etcd.given() || !options.shape.etcd_binary.empty();
  const bool is_stock = options.stock.given();
  const bool on_processes = foreign_store || ((is_stock || options.shape.apiservers != 1) && !elsewhere);
  if (texts.backend.empty() && on_processes) options.backends = {Backend::kProcess};
  if (!texts.seed.empty()) {
    Result<uint64_t> seed = ParseSeed(texts.seed);
    if (!seed.ok()) return seed.error();
    options.seed = *seed;
  }
  if (!texts.shard.empty()) {
    Result<conformance::Shard> shard = conformance::ParseShard(texts.shard);
    if (!shard.ok()) return Invalid("--shard: " + shard.error().message());
    options.selection.shard = *shard;
  }
  if (Status status = ParseTime("timeout", texts.timeout, options.timeout); !status.ok()) return status;
  if (Status status = ParseTime("for", texts.duration, options.duration); !status.ok()) return status;
  if (!texts.job_timeout.empty()) {
    if (Status status = ParseTime("job-timeout", texts.job_timeout, options.chosen_job_timeout.emplace()); !status.ok())
      return status;
  }
  if (Status status = ParseLogLevel(texts.log_level, options.shape.log_level); !status.ok()) return status;
  if (Status status = ParseTls(texts.tls, options.shape.tls); !status.ok()) return status;
  if (Status status = ParseCleanUp(texts.clean_up, options.clean_up); !status.ok()) return status;
  if (Status status = ParseLabels(texts.labels, options.shape.namespace_labels); !status.ok()) return status;
  const Result<int> release = EmulatedRelease(texts.versions);
  if (!release.ok()) return release.status();
  options.shape.release = *release;
  if (!texts.upgrade_to.empty()) {
    const Result<int> next = ReleaseOf("upgrade-to", texts.upgrade_to);
    if (!next.ok()) return next.status();
    options.shape.upgrade_to = *next;
  }
  options.rerun_from = texts.rerun;
  return Status::Ok();
}

void SetDefaults(ConformCommand& options) {
  const bool is_remote = options.backends[0] == Backend::kRemote;
  const bool is_upstream = is_remote || options.stock.given();
  // There tests wait longer for single things than ours may take as a whole.
  if (is_upstream) options.job_timeout = 10min;
  if (options.shape.slow) options.job_timeout = 15min;
  // A test includes its recoveries, each of which may take six minutes.
  if (is_remote && options.shape.faults) options.job_timeout = 30min;
  options.job_timeout = options.chosen_job_timeout.value_or(options.job_timeout);
  if (options.shape.quick) options.selection.quick = conformance::QuickSelection(options.shape.required_add_ons);
  // What others have never promised is no fault of theirs. Whoever names a behaviour means it.
  const bool named = !options.selection.ids.empty() || !options.rerun_from.empty() || !options.worlds.empty();
  if (is_upstream && options.selection.profile.empty() && !named) options.selection.profile = "upstream";
}

Status ChooseImage(ConformCommand& options) {
  conformance::ImageSettings& chosen = options.shape.image;
  if (!options.image.empty()) chosen = {.name = options.image, .is_named = true};
  const auto image = containers::ParseImageReference(chosen.name);
  if (!image.ok()) return Invalid("--image " + Quote(options.image) + ": " + image.status().message());
  if (options.docker_config.empty()) return Status::Ok();
  const auto login = fixtures::PullSecretFor(*image, options.docker_config);
  if (!login.ok()) return Invalid(login.status().message());
  chosen.login = *login;
  return login->empty() ? Invalid(options.docker_config + " has no credentials for " + image->host) : Status::Ok();
}

Status CheckForeignStore(const ConformCommand& options) {
  const bool running = options.etcd.given();
  if (options.stock.given()) return Status::Ok();
  if (!running && options.shape.etcd_binary.empty()) return Status::Ok();
  if (running && !options.shape.etcd_binary.empty())
    return Invalid("--etcd-endpoints and --etcd cannot be used together");
  const std::string flag = running ? "--etcd-endpoints" : "--etcd";
  if (options.selection.areas != std::vector{std::string(conformance::kStoreArea)})
    return Invalid(flag + " works only with --area store");
  if (options.backends != std::vector{Backend::kProcess}) return Invalid(flag + " works only with --backend process");
  if (options.shape.faults) return Invalid("--faults cannot be used with an external store");
  return Status::Ok();
}

Status CheckUpgrade(const ConformCommand& options) {
  const conformance::ClusterShape& shape = options.shape;
  if (shape.upgrade_to == 0) return Status::Ok();
  const bool has_other_store = options.etcd.given() || !shape.etcd_binary.empty() || !shape.etcd_servers.empty();
  if (has_other_store) return Invalid("--upgrade-to cannot be used with --etcd, --etcd-endpoints or --etcd-servers");
  if (options.backends[0] == Backend::kRemote) {
    return Invalid("--upgrade-to works only on the bundled cluster; use --backend sim or process");
  }
  if (shape.faults || !shape.experiment.empty() || shape.real_containers || options.check_determinism ||
      options.transcripts) {
    return Invalid(
        "--upgrade-to cannot be used with --faults, --experiment, --real-containers, --check-determinism or "
        "--transcripts");
  }
  return shape.upgrade_to > shape.release ? Status::Ok() : Invalid("--upgrade-to needs an older --emulated-version");
}

Status CheckStock(const ConformCommand& options) {
  const conformance::ClusterShape& shape = options.shape;
  if (shape.apiservers < 1 || shape.apiservers > 5) return Invalid("--apiservers: expected 1 to 5");
  if (!options.stock.given() && shape.apiservers == 1) return Status::Ok();
  if (options.backends != std::vector{Backend::kProcess}) {
    return Invalid("--kubernetes and --apiservers work only with --backend process");
  }
  if (!options.stock.given()) return Status::Ok();
  if (shape.release != kNewestRelease || shape.upgrade_to != 0 || options.etcd.given()) {
    return Invalid("--kubernetes cannot be used with --emulated-version, --upgrade-to or --etcd-endpoints");
  }
  if (!shape.etcd_binary.empty() && !shape.etcd_servers.empty()) {
    return Invalid("--etcd and --etcd-servers cannot be used together");
  }
  const bool has_own_plugins = options.stock.Has(fixtures::StockComponent::kKubelet) && !shape.cni.empty();
  return has_own_plugins ? Invalid("--cni works only with the bundled kubelet") : Status::Ok();
}

Status CheckTogether(const ConformCommand& options) {
  if (Status status = CheckStock(options); !status.ok()) return status;
  if (!options.shape.cni.empty() && !options.shape.real_containers) return Invalid("--cni needs --real-containers");
  if (Status status = CheckUpgrade(options); !status.ok()) return status;
  const bool remote = options.backends[0] == Backend::kRemote;
  if (Status status = CheckForeignStore(options); !status.ok()) return status;
  const std::string& profile = options.selection.profile;
  if (!remote && !options.shape.kubeconfig.empty()) return Invalid("--kubeconfig works only with --backend remote");
  if (!remote && !options.shape.context.empty()) return Invalid("--context works only with --backend remote");
  if (remote && options.shape.release != kNewestRelease) {
    return Invalid("--emulated-version works only on the bundled cluster; use --backend sim or process");
  }
  if (!remote && !options.clean_up.empty()) return Invalid("--clean-up works only with --kubeconfig");
  if (!remote && options.shape.quick && !options.list) return Invalid("--quick works only with --kubeconfig");
  if (!options.shape.quick && !options.shape.reach.empty()) return Invalid("--reach works only with --quick");
  for (const std::string& text : options.shape.reach) {
    const auto target = conformance::ParseReachTarget(text);
    if (!target.ok()) return Invalid("--reach: " + target.status().message());
  }
  if (!remote && options.print_rbac) return Invalid("--print-rbac works only with --backend remote");
  if (options.duration > Duration(0) && options.backends.size() > 1) return Invalid("--for needs one --backend");
  if (options.seeds < 1) return Invalid("--seeds: expected at least 1");
  if (options.retries < 0 || options.retries > conformance::kMostRetries)
    return Invalid("--retries: expected 0 to " + std::to_string(conformance::kMostRetries));
  if (options.jobs < 0) return Invalid("--jobs: expected at least 1");
  if (options.shape.members < 1 || options.shape.members > 7) return Invalid("--members: expected 1 to 7");
  if (options.shape.nodes < 0 || options.shape.nodes > 100) return Invalid("--nodes: expected 0 to 100");
  if (!remote && !options.shape.namespace_labels.empty())
    return Invalid("--namespace-labels works only with --kubeconfig");
  if (!remote && options.shape.fresh_namespaces) return Invalid("--fresh-namespaces works only with --kubeconfig");
  if (!remote && options.shape.allow_no_pods) return Invalid("--allow-no-pods works only with --kubeconfig");
  if (!remote && !options.shape.required_add_ons.empty())
    return Invalid("--require-add-ons works only with --kubeconfig");
  for (const std::string& add_on : options.shape.required_add_ons) {
    if (std::ranges::count(conformance::kAddOns, add_on) > 0) continue;
    const std::vector<std::string> known(std::begin(conformance::kAddOns), std::end(conformance::kAddOns));
    return Invalid("--require-add-ons: expected some of " + Join(known, ", ") + ", got " + Quote(add_on));
  }
  if (options.shape.faults && remote && !options.shape.allow_disruptive && !options.dry_run && !options.list) {
    return Invalid(
        "--faults kills, pauses and partitions parts of your cluster; add --allow-disruptive to consent, or --dry-run "
        "to see these faults");
  }
  if (!options.shape.experiment.empty() && (remote || options.shape.faults || options.etcd.given())) {
    return Invalid(
        "--experiment works only with --backend sim or process, and cannot be used with --faults or --etcd-endpoints");
  }
  if (!profile.empty() && profile != "roadmap" && profile != "upstream") {
    return Invalid("--profile: expected roadmap or upstream, got " + Quote(profile));
  }
  if ((options.transcripts || options.check_determinism) && !options.shape.experiment.empty()) {
    return Invalid("--experiment cannot be used with --check-determinism or --transcripts");
  }
  if (options.transcripts && options.backends != std::vector{Backend::kSim}) {
    return Invalid("--transcripts works only with --backend sim");
  }
  if (options.check_determinism && options.backends != std::vector{Backend::kSim}) {
    return Invalid("--check-determinism works only with --backend sim");
  }
  return Status::Ok();
}

Status Validate(ConformCommand& options) {
  if (Status status = options.stock.Check(options.shape.real_containers); !status.ok()) return status;
  options.shape.stock = options.stock;
  const Result<fixtures::ForeignStoreOptions> store = options.etcd.Resolve();
  if (!store.ok()) return store.status();
  if (options.etcd.given()) options.shape.etcd = *store;
  SetDefaults(options);
  return CheckTogether(options);
}

Result<ConformCommand> Finished(ConformCommand options, const std::vector<std::string>& arguments) {
  if (Status status = ReadPodPatch(options); !status.ok()) return status;
  if (Status status = ChooseImage(options); !status.ok()) return status;
  if (options.backends[0] == Backend::kRemote) options.shape.real_containers = false;
  options.tool = "kubeproof " + std::string(Version());
  options.command = "kubeproof " + reports::ShellLine(fixtures::PublicArguments(arguments));
  const auto given = std::make_shared<const ConformCommand>(options);
  options.shape.replay_command = [given](const conformance::Job& job) { return ConformReplayCommand(*given, job); };
  options.shape.clean_up_command = [given](const std::string& mark) {
    return ConformCleanUpCommand(given->shape, mark);
  };
  return options;
}

}  // namespace

Result<ConformCommand> CompleteConformCommand(ConformCommand options, const std::vector<std::string>& arguments) {
  if (Status status = Validate(options); !status.ok()) return status;
  return Finished(std::move(options), arguments);
}

Result<ConformCommand> ParseConformCommand(int argc, char** argv) {
  ConformCommand options;
  Texts texts;
  Flags flags("conform");
  Define(flags, options, texts);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return status;
  if (flags.Given("baseline") && options.baseline.empty()) return Invalid("--baseline must not be empty");
  if (flags.Given("tests") && options.tests.empty()) return Invalid("--tests must not be empty");
  if (Status status = MakeSense(texts, options); !status.ok()) return status;
  if (options.shape.faults && !flags.Given("members")) options.shape.members = kMembersUnderFaults;
  if (Status status = Validate(options); !status.ok()) return status;
  if (Status status = CheckModes(flags, options); !status.ok()) return status;
  return Finished(std::move(options), {argv, argv + argc});
}

}  // namespace kp::cli

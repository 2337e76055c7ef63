#include "bindings/cli/chaos/workload_flags.h"

#include <algorithm>
#include <set>

#include "chaos/audit/workloads/plan.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"

namespace kp::cli {

namespace audit = chaos::audit;

namespace {

Status BadFlag(const std::string& why) { return {Code::kInvalidArgument, why}; }

void AddClusterFlags(Flags& parser, chaos::Ground& ground) {
  parser.Text("kubeconfig", &ground.kubeconfig);
  parser.Text("context", &ground.context);
  parser.Text("namespace", &ground.ns);
}

// Returns the words that are neither flags nor their values.
Result<std::vector<std::string>> ParseAroundOperands(int argc, char** argv, Flags& parser) {
  std::vector<char*> rest = {argv[0]};
  std::vector<std::string> operands;
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    if (!word.starts_with('-') || word == "-") {
      operands.push_back(word);
      continue;
    }
    rest.push_back(argv[i]);
    if (parser.TakesValue(word) && i + 1 < argc) rest.push_back(argv[++i]);
    // An unset variable of a script must not mean the default cluster, namespace or checks.
    if (Trim(rest.back()).empty() || word.find('=') + 1 == word.size()) return BadFlag(word + " must not be empty");
  }
  if (Status parsed = parser.Parse(static_cast<int>(rest.size()), rest.data()); !parsed.ok()) return parsed;
  return operands;
}

Result<audit::Target> OnlyWorkload(const Result<std::vector<std::string>>& words, const chaos::Ground& ground,
                                   decltype(&audit::Target::Parse) parse) {
  if (!words.ok()) return words.status();
  if (words->size() != 1) return BadFlag("expected one workload, such as deployment/web");
  return parse(words->front(), chaos::NamespaceOf(ground));
}

struct TimeFlag {
  std::string name;
  Duration* value;
  Duration least;
  Duration most;
  std::string text;

  Status Apply() const {
    if (text.empty()) return Status::Ok();
    const auto time = ParseDuration(text);
    if (!time.ok() || *time < least || *time > most) {
      return BadFlag("--" + name + ": expected a duration from " + FormatDuration(least) + " to " +
                     FormatDuration(most));
    }
    *value = *time;
    return Status::Ok();
  }
};

class TrafficFlags {
 public:
  TrafficFlags(Flags& parser, chaos::TrafficSpec& spec) : parser_(parser), spec_(spec) {
    parser.Text("service", &spec.service);
    parser.Text("port", &spec.port);
    parser.Text("ingress", &spec.ingress);
    parser.Choice("protocol", {"http", "https", "h2c", "grpc", "grpcs", "tcp"}, &protocol_);
    parser.Boolean("tcp", &tcp_);
    parser.Text("path", &spec.path);
    parser.Text("method", &spec.method);
    parser.Text("expect", &spec.expected);
    parser.Text("body-file", &body_file_);
    parser.Text("health-service", &spec.health_service);
    parser.List("header", &headers_);
    parser.List("header-from-env", &variables_);
    parser.Text("headers-from-secret", &spec.header_secret);
    parser.Text("tls-secret", &spec.tls_secret);
    parser.Text("server-name", &spec.server_name);
    parser.Choice("connections", {"both", "new", "persistent"}, &spec.connections);
    parser.Integer("rate", &spec.rate);
    parser.Text("image", &spec.image);
    parser.List("pod-labels", &labels_);
    parser.Text("command-image", &spec.command_image);
    parser.Text("env-from-secret", &spec.command_secret);
  }

  Status Apply() {
    if (Status valid = ChooseProtocol(); !valid.ok()) return valid;
    if (Status valid = TakePairs("header", headers_, spec_.headers); !valid.ok()) return valid;
    if (Status valid = TakePairs("header-from-env", variables_, spec_.header_variables); !valid.ok()) return valid;
    for (const std::string& label : labels_) {
      const size_t equals = label.find('=');
      if (equals == std::string::npos) return BadFlag("--pod-labels: expected KEY=VALUE");
      spec_.labels[label.substr(0, equals)] = label.substr(equals + 1);
    }
    if (!body_file_.empty()) {
      const auto body = fixtures::ReadFile(body_file_);
      if (!body.ok()) return BadFlag("--body-file: " + body.status().message());
      spec_.body = *body;
    }
    return spec_.Check(chaos::TrafficSpec::Names::kFlags);
  }

 private:
  // List has split a value at its commas.
  static Status TakePairs(const std::string& flag, const std::vector<std::string>& parts,
                          std::map<std::string, std::string>& pairs) {
    std::string last;
    for (const std::string& part : parts) {
      const size_t at = part.find_first_of(":=");
      const bool is_pair = at != std::string::npos && part.find_first_of(" ;/") > at;
      if (!is_pair && last.empty()) return BadFlag("--" + flag + ": expected NAME=VALUE");
      if (is_pair) last = Lower(part.substr(0, at));
      pairs[last] = is_pair ? std::string(Trim(std::string_view(part).substr(at + 1))) : pairs[last] + "," + part;
    }
    return Status::Ok();
  }

  Status ChooseProtocol() {
    using enum chaos::Protocol;
    const std::vector<std::string> of_requests = {
        "path",           "method",      "expect",          "body-file",
        "health-service", "header",      "header-from-env", "headers-from-secret",
        "tls-secret",     "server-name", "connections",     "ingress"};
    if (!spec_.command.empty()) {
      spec_.protocol = kCommand;
      if (!parser_.Given("rate")) spec_.rate = chaos::kDefaultCommandRate;
      if (tcp_ || !protocol_.empty()) return BadFlag("a command cannot be combined with --protocol or --tcp");
      return parser_.CheckExceptions({.name = "with a command", .refuses = of_requests});
    }
    if (!spec_.command_image.empty() || !spec_.command_secret.empty())
      return BadFlag("--command-image and --env-from-secret need a command after `--`");
    if (tcp_ || protocol_ == "tcp") {
      if (!spec_.path.empty() && spec_.path != "/") return BadFlag("--tcp and --path cannot be used together");
      if (!protocol_.empty() && protocol_ != "tcp") return BadFlag("--tcp and --protocol cannot be used together");
      spec_.protocol = kTcp;
      return parser_.CheckExceptions({.name = "with --tcp", .refuses = {of_requests.begin() + 1, of_requests.end()}});
    }
    const bool is_grpc =
        protocol_.starts_with("grpc") || spec_.method.starts_with('/') || !spec_.health_service.empty();
    const bool is_http = protocol_.starts_with('h') || !spec_.path.empty() || !spec_.expected.empty() ||
                         (!spec_.method.empty() && !spec_.method.starts_with('/'));
    if (is_grpc && is_http)
      return BadFlag("these flags mix HTTP and gRPC; a gRPC call is named like --method /shop.Cart/Get");
    spec_.protocol = is_grpc ? kGrpc : is_http || !body_file_.empty() ? kHttp : kUnknown;
    if (!protocol_.empty()) spec_.tls = protocol_.ends_with('s');
    if (protocol_ == "h2c") spec_.version = "2";
    return Status::Ok();
  }

  const Flags& parser_;
  chaos::TrafficSpec& spec_;
  std::string protocol_;
  bool tcp_ = false;
  std::string body_file_;
  std::vector<std::string> headers_;
  std::vector<std::string> variables_;
  std::vector<std::string> labels_;
};

Status TakeObjective(const std::string& success_rate, const std::string& p99, chaos::Objective& objective) {
  if (Status valid = success_rate.empty() ? Status::Ok() : objective.SetSuccessRate(success_rate); !valid.ok())
    return BadFlag("--success-rate: " + valid.message());
  if (Status valid = p99.empty() ? Status::Ok() : objective.SetPercentile(99, p99); !valid.ok())
    return BadFlag("--p99: " + valid.message());
  // A limit on latency must not allow failures that the default does not.
  if (!objective.empty() && !objective.success_rate) objective.success_rate = 100;
  return Status::Ok();
}

Status TakeAbortCondition(const std::string& text, audit::AuditOptions& options) {
  chaos::Objective parsed;
  if (text == "0" || text == "0%") {
    options.abort_below = 0;
  } else if (!text.empty() && !parsed.SetSuccessRate(text).ok()) {
    return BadFlag("--abort-below: expected a percentage such as 95%, or 0% for no abort condition");
  } else {
    options.abort_below = parsed.success_rate;
  }
  return Status::Ok();
}

// Prometheus gets one query a second, whatever the limits of other traffic are.
Status TakeQuery(const Flags& parser, audit::AuditOptions& options) {
  if (options.query.empty() != options.prometheus.empty()) return BadFlag("--query and --prometheus need each other");
  if (options.query.empty()) return Status::Ok();
  chaos::TrafficSpec& traffic = options.traffic;
  if (traffic.protocol > chaos::Protocol::kHttp)
    return BadFlag("--query uses HTTP, and cannot be combined with a command");
  traffic.protocol = chaos::Protocol::kHttp;
  traffic.rate = 1;
  return parser.CheckExceptions(
      {.name = "with --query",
       .refuses = {"service", "ingress", "method", "body-file", "connections", "rate", "p99", "expect", "peak-rate"}});
}

Status CheckPeakRate(const audit::AuditOptions& options) {
  if (options.peak_rate <= options.traffic.rate)
    return BadFlag("--peak-rate must be higher than --rate, which is " + std::to_string(options.traffic.rate));
  chaos::TrafficSpec peak = options.traffic;
  peak.rate = options.peak_rate;
  const Status valid = peak.Check();
  return valid.ok() ? valid : BadFlag("--peak-" + valid.message());
}

// The flags of the checks and their verdicts.
class OptionFlags {
 public:
  OptionFlags(Flags& parser, audit::AuditOptions& options)
      : parser_(parser),
        options_(options),
        times_{{"latency", &options.latency, 1ms, 10s},
               {"duration", &duration_, 1s, 1h},
               {"budget", &budget_, 30s, 24h},
               {"tolerate", &options.tolerated, 0s, 1h},
               {"recover-within", &options.recover_within, 1s, 1h},
               {"request-timeout", &options.traffic.timeout, 100ms, 1min}} {
    for (TimeFlag& time : times_) parser.DurationText(time.name, &time.text);
    parser.Text("success-rate", &success_rate_);
    parser.Text("abort-below", &abort_below_);
    parser.DurationText("p99", &p99_);
    parser.Text("query", &options.query);
    parser.Text("prometheus", &options.prometheus);
    parser.Integer("peak-rate", &options.peak_rate);
    parser.List("only", &options.checks);
    parser.List("dependency", &options.dependencies);
    parser.Boolean("optional-dependencies", &options.are_dependencies_optional);
    parser.Boolean("replace-dependencies", &options.replaces_dependencies);
    parser.Boolean("skip-trial-pod", &options.skips_trial_pod);
  }

  // The check of the traffic's flags needs the timeout, and a query needs the protocol.
  Status ApplyTimes() {
    for (const TimeFlag& time : times_) {
      if (Status valid = time.Apply(); !valid.ok()) return valid;
    }
    if (duration_ > 0s) options_.duration = duration_;
    options_.must_survive_latency = parser_.Given("latency");
    if (budget_ > 0s) options_.budget = budget_;
    if (parser_.Given("recover-within") || !options_.query.empty()) options_.serve_within = options_.recover_within;
    return Status::Ok();
  }

  Status ApplyVerdicts() {
    if (Status valid = TakeQuery(parser_, options_); !valid.ok()) return valid;
    if (Status valid = TakeAbortCondition(abort_below_, options_); !valid.ok()) return valid;
    if (Status valid = parser_.Given("peak-rate") ? CheckPeakRate(options_) : Status::Ok(); !valid.ok()) return valid;
    return TakeObjective(success_rate_, p99_, options_.objective);
  }

 private:
  const Flags& parser_;
  audit::AuditOptions& options_;
  Duration duration_{};
  Duration budget_{};
  std::vector<TimeFlag> times_;
  std::string success_rate_;
  std::string abort_below_;
  std::string p99_;
};

// Warns about the flags that the chosen checks do not use.
Status CheckAuditMode(const Flags& parser, const AuditCommand& command) {
  using enum audit::Check;
  const audit::AuditOptions& options = command.options;
  const auto checks = audit::ParseChecks(options.checks);
  if (!checks.ok()) return checks.status();
  if (checks->contains(kSlowDependency) && options.duration && options.latency >= *options.duration)
    return BadFlag(
        "--latency must be shorter than --duration, because delayed packets are released when the fault ends");
  if (parser.Given("tolerate") && !options.objective.empty())
    return BadFlag("--tolerate cannot be combined with --success-rate or --p99");
  std::vector<std::string> unused;
  if (!checks->contains(kSlowDependency)) unused.emplace_back("latency");
  if (!checks->contains(kPeakTraffic)) unused.emplace_back("peak-rate");
  if (std::ranges::none_of(*checks, audit::HitsDependencies)) unused.emplace_back("dependency");
  if (std::ranges::none_of(*checks, [](auto check) { return HitsDependencies(check) && check != kSlowDependency; }))
    unused.emplace_back("optional-dependencies");
  if (std::ranges::none_of(*checks, audit::ReplacesDependencies)) unused.emplace_back("replace-dependencies");
  if (std::ranges::none_of(*checks, audit::Widens) && !checks->contains(kDrain) && !checks->contains(kSlowPod) &&
      !checks->contains(kPeakTraffic) && options.query.empty())
    unused.emplace_back("duration");
  const Status checked = parser.CheckExceptions({.name = "with these checks", .ignores = unused});
  if (!checked.ok() || !command.plan) return checked;
  return parser.CheckExceptions({.name = "with --dry-run",
                                 .ignores = {"allow-disruptive", "allow-data-loss", "out", "accept", "request-timeout",
                                             "tolerate", "success-rate", "p99", "optional-dependencies", "budget"}});
}

void AddAuditFlags(Flags& parser, AuditCommand& command) {
  parser.Choice("o", {"text", "json"}, &command.format);
  parser.Text("out", &command.output);
  parser.Text("accept", &command.accepted);
  parser.Boolean("dry-run", &command.plan);
}

}  // namespace

Result<audit::Target> ParseWorkloadCommand(int argc, char** argv, Flags& parser, chaos::Ground& ground) {
  AddClusterFlags(parser, ground);
  return OnlyWorkload(ParseAroundOperands(argc, argv, parser), ground, audit::Target::Parse);
}

Result<AuditCommand> ParseAuditCommand(int argc, char** argv) {
  AuditCommand command;
  audit::AuditOptions& options = command.options;
  char** const dashes = std::find(argv, argv + argc, std::string_view("--"));
  if (dashes + 1 == argv + argc) return BadFlag("expected a command after `--`");
  if (dashes != argv + argc) options.traffic.command.assign(dashes + 1, argv + argc);
  Flags parser("chaos audit");
  TrafficFlags traffic(parser, options.traffic);
  OptionFlags own(parser, options);
  AddAuditFlags(parser, command);
  parser.Boolean("allow-disruptive", &command.allow_disruptive);
  parser.Boolean("allow-data-loss", &command.allow_data_loss);
  AddClusterFlags(parser, command.ground);
  const auto words = ParseAroundOperands(static_cast<int>(dashes - argv), argv, parser);
  if (words.ok() && !command.ground.foreign())
    return BadFlag("name the cluster with --kubeconfig or --context; for a chart or manifests, use `kubeproof audit`");
  // A script whose variable for the workload is not set must not get the exit code 0.
  if (words.ok() && words->empty() && !command.allow_disruptive && options.traffic.command.empty()) {
    const Status valid = parser.CheckMode(
        {.name = "without a workload", .uses = {"kubeconfig", "context", "namespace", "dry-run", "o", "out"}});
    if (!valid.ok()) return valid;
  } else {
    const auto target = OnlyWorkload(words, command.ground, audit::Target::ParseWithPods);
    if (!target.ok()) return target.status();
    command.target = *target;
    if (Status valid = own.ApplyTimes(); !valid.ok()) return valid;
    if (Status valid = traffic.Apply(); !valid.ok()) return valid;
    if (Status valid = own.ApplyVerdicts(); !valid.ok()) return valid;
    options.allows_data_loss = command.allow_data_loss;
    if (Status valid = CheckAuditMode(parser, command); !valid.ok()) return valid;
  }
  return command;
}

Result<AuditCommand> ParseFileAuditCommand(int argc, char** argv) {
  AuditCommand command;
  FileAudit& files = command.files.emplace();
  Flags parser("audit");
  AddAuditFlags(parser, command);
  parser.Text("namespace", &command.ground.ns);
  parser.List("only", &command.options.checks);
  files.AddTo(parser);
  const auto paths = ParseAroundOperands(argc, argv, parser);
  if (!paths.ok()) return paths.status();
  if (paths->empty()) return BadFlag("name a chart or manifests");
  files.paths = *paths;
  if (Status valid = files.Check(parser, command.options.checks); !valid.ok()) return valid;
  return command;
}

}  // namespace kp::cli

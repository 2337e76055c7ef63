#include "reference/scheduler/configuration.h"

#include <algorithm>
#include <set>

#include "reference/api/codecs/yaml.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema_parser.h"
#include "reference/base/strings.h"

namespace kp::scheduler {
namespace {

using api::FieldCauses;
using api::Value;

constexpr char kGroup[] = "kubescheduler.config.k8s.io";
constexpr char kPrefix[] = "io.k8s.kube-scheduler.config.v1";

// Fields that change nothing about a scheduler with one thread, no profiles and no limits of its requests.
constexpr std::string_view kWithoutEffect[] = {"parallelism", "enableProfiling", "enableContentionProfiling",
                                               "delayCacheUntilActive"};

const api::Registry& Types() {
  static const auto* types = [] {
    std::vector<api::SchemaSource> sources = api::EmbeddedSchemas();
    sources.emplace_back("configuration_schema.cc", kConfigurationSchema);
    return new api::Registry(std::move(*api::ParseSchemas(sources)));
  }();
  return *types;
}

Status Wrong(const std::vector<std::string>& problems) { return {Code::kInvalidArgument, Join(problems, "; ")}; }

// Unknown fields, wrong types, and values out of range.
class Checked {
 public:
  Value Take(const api::Message& message, const Value& value, const std::string& path) {
    api::DecodeReport report;
    Value taken = api::CanonicalizeMessage(message, value, path, report);
    for (const std::string& error : report.StrictErrors()) problems_.push_back(error);
    for (const std::string& error : report.type_errors) problems_.push_back(error);
    return taken;
  }
  void Add(const std::string& field, const std::string& message) { problems_.push_back(field + ": " + message); }
  void Add(const FieldCauses& causes) {
    for (const api::FieldCause& cause : causes) Add(cause.field, cause.message);
  }
  const std::vector<std::string>& problems() const { return problems_; }

 private:
  std::vector<std::string> problems_;
};

// Arguments whose types are known here.
Value CheckArguments(const Value& config, const std::string& path, Checked& checked) {
  const std::string name = config["name"].str();
  const api::Message* type = Types().FindMessage(kPrefix, name + "Args");
  if (type == nullptr) return config;
  const Value given = config["args"].is_null() ? Value::EmptyObject() : config["args"];
  Value args = checked.Take(*type, given.Without("apiVersion").Without("kind"), path + ".args");
  // Bounds are checked as those of an object that has nothing else.
  api::Kind kind;
  kind.message = const_cast<api::Message*>(type);
  for (api::FieldCause cause : api::Validate(kind, args)) {
    cause.field = path + ".args." + cause.field;
    checked.Add({cause});
  }
  const Value& strategy = args["scoringStrategy"];
  const bool by_ratio = strategy["type"].AsString() == "RequestedToCapacityRatio";
  const Value& shape = strategy["requestedToCapacityRatio"]["shape"];
  if (by_ratio && shape.empty()) {
    checked.Add(path + ".args.scoringStrategy.requestedToCapacityRatio",
                "Required value: must be specified when type is RequestedToCapacityRatio");
  }
  for (const Value& points : {shape, args["shape"]}) {
    for (size_t i = 1; i < points.items().size(); ++i) {
      if (points[i]["utilization"].AsInt() > points[i - 1]["utilization"].AsInt()) continue;
      checked.Add(path + ".args", "utilization values must be sorted in increasing order");
    }
  }
  if (args["defaultingType"].AsString() != "List" && !args["defaultConstraints"].empty()) {
    checked.Add(path + ".args.defaultingType", "Invalid value: \"System\": when .defaultConstraints are not empty");
  }
  return config.With("args", args);
}

Value CheckProfile(Value profile, size_t profiles, const std::string& path, Checked& checked) {
  if (profile["schedulerName"].empty() && profiles == 1) profile = profile.With("schedulerName", "default-scheduler");
  if (profile["schedulerName"].empty()) checked.Add(path + ".schedulerName", "Required value");
  std::set<std::string> known;
  for (size_t i = 0; i < profile["pluginConfig"].items().size(); ++i) {
    const std::string at = path + ".pluginConfig[" + std::to_string(i) + "]";
    const Value& config = profile["pluginConfig"][i];
    if (!known.insert(config["name"].str()).second)
      checked.Add(at, "Duplicate value: " + Quote(config["name"].AsString()));
    profile = profile.With("pluginConfig", profile["pluginConfig"].WithItem(i, CheckArguments(config, at, checked)));
  }
  return profile;
}

Duration DurationIn(const Value& value, Duration otherwise) {
  const auto duration = ParseDuration(value.AsString());
  return duration.ok() && *duration > Duration(0) ? *duration : otherwise;
}

using FileReader = std::function<Result<std::string>(const std::string& path)>;

class ExtenderReader {
 public:
  ExtenderReader(const FileReader& read, Checked& checked) : read_(read), checked_(checked) {}

  ExtenderOptions Read(const Value& one, const std::string& path) {
    ExtenderOptions options;
    options.url = one["urlPrefix"].str();
    options.filter_verb = one["filterVerb"].str();
    options.preempt_verb = one["preemptVerb"].str();
    options.prioritize_verb = one["prioritizeVerb"].str();
    options.bind_verb = one["bindVerb"].str();
    options.weight = one["weight"].AsInt();
    options.timeout = DurationIn(one["httpTimeout"], options.timeout);
    options.knows_nodes = one["nodeCacheCapable"].AsBool();
    options.ignorable = one["ignorable"].AsBool();
    if (!options.prioritize_verb.empty() && options.weight <= 0) {
      checked_.Add(path + ".weight",
                   "Invalid value: " + std::to_string(options.weight) + ": must have a positive weight applied to it");
    }
    if (!options.bind_verb.empty() && ++binders_ == 2)
      checked_.Add("extenders", "only one extender can implement bind");
    for (const Value& resource : one["managedResources"].items()) {
      const std::string name = resource["name"].str();
      if (name.find('/') == std::string::npos) {
        checked_.Add(path + ".managedResources", Quote(name) + " is an invalid extended resource name");
      }
      if (!managed_.insert(name).second) {
        checked_.Add(path + ".managedResources", Quote(name) + ": duplicate extender managed resource name");
      }
      options.managed_resources.push_back(name);
      if (resource["ignoredByScheduler"].AsBool()) ignored_.push_back(name);
    }
    ReadTls(one, path, options);
    return options;
  }
  // Resources that extenders count in place of the scheduler.
  const std::vector<std::string>& ignored() const { return ignored_; }

 private:
  void ReadTls(const Value& one, const std::string& path, ExtenderOptions& options) {
    const Value& config = one["tlsConfig"];
    transport::TlsOptions& tls = options.tls;
    const auto take = [&](std::string_view data, std::string_view file, std::string& to) {
      if (!config[data].empty()) {
        to = Base64Decode(config[data].AsString()).value_or("");
      } else if (!config[file].empty()) {
        const auto content = read_(config[file].str());
        content.ok() ? void(to = *content)
                     : checked_.Add(path + ".tlsConfig." + std::string(file), content.status().message());
      }
    };
    take("certData", "certFile", tls.certificate_pem);
    take("keyData", "keyFile", tls.key_pem);
    take("caData", "caFile", tls.ca_pem);
    tls.server_name = config["serverName"].str();
    // As upstream, which checks nobody where it is not told by whom.
    tls.insecure = config["insecure"].AsBool() || tls.ca_pem.empty();
    if (one["enableHTTPS"].AsBool() || options.url.starts_with("https://"))
      tls.mode = transport::TlsOptions::Mode::kTls;
  }

  const FileReader& read_;
  Checked& checked_;
  int binders_ = 0;
  std::set<std::string> managed_;
  std::vector<std::string> ignored_;
};

void ReadLease(const Value& file, Configuration& configuration) {
  const Value& election = file["leaderElection"];
  client::LeaderElectionOptions& lease = configuration.lease;
  configuration.leader_elect = election["leaderElect"].AsBool(true);
  lease.name = election["resourceName"].str();
  if (!election["resourceNamespace"].empty()) lease.ns = election["resourceNamespace"].str();
  lease.lease_duration = DurationIn(election["leaseDuration"], lease.lease_duration);
  lease.renew_deadline = DurationIn(election["renewDeadline"], lease.renew_deadline);
  lease.retry_period = DurationIn(election["retryPeriod"], lease.retry_period);
}

// The arguments of a plugin in the first profile that has any.
Value FirstArgsOf(std::string_view plugin, const Value& profiles) {
  for (const Value& profile : profiles.items()) {
    for (const Value& config : profile["pluginConfig"].items()) {
      if (config["name"].AsString() == plugin) return config["args"];
    }
  }
  return {};
}

}  // namespace

Result<Configuration> ParseConfiguration(std::string_view yaml, const FileReader& read) {
  auto parsed = api::ParseYaml(yaml);
  if (!parsed.ok()) return parsed.status();
  const api::Kind* kind = Types().FindKind(api::GroupVersionKind::Of(*parsed));
  if (kind == nullptr || kind->gvk.group != kGroup) {
    return Wrong({"expected a KubeSchedulerConfiguration of " + std::string(kGroup) + "/v1, got " +
                  Quote((*parsed)["kind"].AsString()) + " of " + Quote((*parsed)["apiVersion"].AsString())});
  }
  Checked checked;
  const Value file = checked.Take(*kind->message, parsed->Without("apiVersion").Without("kind"), "");
  checked.Add(api::Validate(*kind, file));
  Configuration configuration;
  configuration.kubeconfig = file["clientConnection"]["kubeconfig"].str();
  configuration.queue.initial_backoff = file["podInitialBackoffSeconds"].AsInt(1) * 1s;
  configuration.queue.max_backoff = file["podMaxBackoffSeconds"].AsInt(10) * 1s;
  if (configuration.queue.max_backoff < configuration.queue.initial_backoff) {
    checked.Add("podMaxBackoffSeconds", "must be greater than or equal to PodInitialBackoffSeconds");
  }
  ReadLease(file, configuration);
  ExtenderReader extenders(read, checked);
  for (size_t i = 0; i < file["extenders"].items().size(); ++i) {
    configuration.extenders.push_back(extenders.Read(file["extenders"][i], "extenders[" + std::to_string(i) + "]"));
  }
  const Value profiles = file["profiles"].empty() ? api::Arr({Value::EmptyObject()}) : file["profiles"];
  configuration.volume_timeout = FirstArgsOf("VolumeBinding", profiles)["bindTimeoutSeconds"].AsInt(600) * 1s;
  configuration.device_timeout = DurationIn(FirstArgsOf("DynamicResources", profiles)["bindingTimeout"], 600s);
  std::set<std::string> names;
  for (size_t i = 0; i < profiles.items().size(); ++i) {
    const std::string path = "profiles[" + std::to_string(i) + "]";
    const Value profile = CheckProfile(profiles[i], profiles.items().size(), path, checked);
    if (!names.insert(profile["schedulerName"].str()).second) {
      checked.Add(path + ".schedulerName", "Duplicate value: " + Quote(profile["schedulerName"].AsString()));
    }
    if (!checked.problems().empty()) continue;
    auto read_profile = ReadProfile(profile, path, extenders.ignored());
    if (!read_profile.ok()) return read_profile.status();
    if (!profile.Has("percentageOfNodesToScore")) {
      read_profile->percentage_of_nodes = file["percentageOfNodesToScore"].AsInt();
    }
    configuration.profiles.push_back(std::move(*read_profile));
  }
  if (!checked.problems().empty()) return Wrong(checked.problems());
  for (const std::string_view field : kWithoutEffect) {
    if (file.Has(field)) configuration.without_effect.emplace_back(field);
  }
  return configuration;
}

}  // namespace kp::scheduler

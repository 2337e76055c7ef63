#include "chaos/experiments/schedule/schedule.h"

#include <algorithm>

#include "reference/api/codecs/yaml.h"
#include "reference/api/names.h"
#include "reference/api/policy/cron_schedule.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using api::Arr;
using api::Obj;
using api::Value;

namespace {

constexpr char kScheduleLabel[] = "chaos.kubeproof/schedule";
constexpr char kRbac[] = "rbac.authorization.k8s.io";
constexpr char kAccount[] = "/var/run/secrets/kubernetes.io/serviceaccount/";
// Of the name of a CronJob, which is 52, without "chaos-".
constexpr size_t kLongestName = 46;
// To pull the image, to reach the steady state, to wait for triggers, and to undo everything.
constexpr Duration kBesideFaults = 10min;

constexpr std::string_view kCronJobSpec = R"(
concurrencyPolicy: Forbid
startingDeadlineSeconds: 300  # a run that was missed does not come hours later
successfulJobsHistoryLimit: 3
failedJobsHistoryLimit: 3
jobTemplate:
  spec:
    backoffLimit: 0  # what has failed is not broken again
    template:
      spec:
        restartPolicy: Never
        nodeSelector: {kubernetes.io/os: linux}
        terminationGracePeriodSeconds: 60
        securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
)";

constexpr std::string_view kContainer = R"(
workingDir: /tmp
env: [{name: KUBEPROOF_PRIVATE_DIR, value: /tmp/private}]
resources: {requests: {cpu: 50m, memory: 64Mi}}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
terminationMessagePolicy: FallbackToLogsOnError
volumeMounts:
- {name: experiment, mountPath: /experiment, readOnly: true}
- {name: scratch, mountPath: /tmp}
)";

Status CheckSchedule(const Experiment& experiment, const CronJobOptions& options) {
  const auto wrong = [](const std::string& why) { return Status(Code::kInvalidArgument, why); };
  if (options.image.empty()) return wrong("--image must name an image that contains the kubeproof binary");
  if (options.cron.empty()) return wrong("--cron must be a schedule, such as \"0 10 * * mon-fri\"");
  if (const auto parsed = api::CronSchedule::Parse(options.cron); !parsed.ok()) {
    return wrong("the schedule " + Quote(options.cron) + ": " + parsed.status().message());
  }
  if (experiment.name.size() > kLongestName || !api::CheckDns1123Label(experiment.name).empty()) {
    return wrong("metadata.name: expected at most " + std::to_string(kLongestName) +
                 " lower-case letters, digits and '-'");
  }
  if (!options.ns.empty() && !api::CheckDns1123Label(options.ns).empty()) {
    return wrong("--namespace: " + Quote(options.ns) + " is not a valid name");
  }
  const int64_t user = ParseInt(options.user).value_or(0);
  if (options.user != "auto" && (user < 1 || user > INT32_MAX))
    return wrong("--run-as-user: expected auto, or a UID above 0");
  const std::vector<std::string>& named = experiment.contexts;
  if (named.empty() || std::ranges::find(named, options.context) != named.end()) return Status::Ok();
  return wrong(experiment.name + " may run only in the context " + Join(named, " and ") + "; select it with --context");
}

// Its faults spare the pod that runs them.
Value SparingRunner(const Value& source, const std::string& ns) {
  const Value& spared = source["spec"]["protected"];
  if (!spared.Has("selector")) return source.With({"spec", "protected", "selector"}, kScheduleLabel);
  const Value namespaces = spared.Has("namespaces") ? spared["namespaces"] : Arr({"kube-system"});
  return source.With({"spec", "protected", "namespaces"}, namespaces.Append(ns));
}

// A file, because the programs and commands of an experiment need one as well.
std::string KubeconfigOfPod(const std::string& context) {
  const Value cluster =
      Obj({{"server", "https://kubernetes.default.svc"}, {"certificate-authority", kAccount + std::string("ca.crt")}});
  const Value user = Obj({{"tokenFile", kAccount + std::string("token")}});
  return api::ToYaml(
      Obj({{"apiVersion", "v1"},
           {"kind", "Config"},
           {"clusters", Arr({Obj({{"name", "own"}, {"cluster", cluster}})})},
           {"users", Arr({Obj({{"name", "own"}, {"user", user}})})},
           {"contexts", Arr({Obj({{"name", context}, {"context", Obj({{"cluster", "own"}, {"user", "own"}})}})})},
           {"current-context", context}}));
}

Value RuleOf(const RightSubject& subject, const std::set<std::string>& verbs) {
  const Value rule = Obj({{"verbs", Value::Array({verbs.begin(), verbs.end()})}});
  if (subject.resource.starts_with('/')) return rule.With("nonResourceURLs", Arr({subject.resource}));
  const Value all = rule.With("apiGroups", Arr({subject.group})).With("resources", Arr({subject.resource}));
  return subject.name.empty() ? all : all.With("resourceNames", Arr({subject.name}));
}

class ScheduleBuilder {
 public:
  ScheduleBuilder(const Experiment& experiment, const CronJobOptions& options)
      : experiment_(experiment),
        options_(options),
        name_("chaos-" + experiment.name),
        ns_(options.ns.empty() ? name_ : options.ns) {}

  std::string run() const { return "schedule-" + experiment_.name; }

  std::vector<Value> Build(const Rights& rights) const {
    std::vector<Value> objects;
    if (options_.ns.empty()) {
      objects.push_back(Named("v1", "Namespace", "")
                            .With({"metadata", "labels", "pod-security.kubernetes.io/enforce"}, "restricted"));
    }
    objects.push_back(Named("v1", "ServiceAccount", ns_));
    for (const auto& [ns, subjects] : rights) {
      Value rules = Value::EmptyArray();
      for (const auto& [subject, verbs] : subjects) rules = rules.Append(RuleOf(subject, verbs));
      const std::string kind = ns.empty() ? "ClusterRole" : "Role";
      const std::string version = std::string(kRbac) + "/v1";
      objects.push_back(Named(version, kind, ns).With("rules", rules));
      objects.push_back(
          Named(version, kind + "Binding", ns)
              .With("roleRef", Obj({{"apiGroup", kRbac}, {"kind", kind}, {"name", name_}}))
              .With("subjects", Arr({Obj({{"kind", "ServiceAccount"}, {"name", name_}, {"namespace", ns_}})})));
    }
    const Value files =
        Obj({{"experiment.yaml", api::ToYaml(SparingRunner(experiment_.source, ns_))},
             {"kubeconfig", KubeconfigOfPod(options_.context.empty() ? "in-cluster" : options_.context)}});
    // An experiment can contain Secrets and passwords.
    objects.push_back(Named("v1", "Secret", ns_).With("stringData", files));
    objects.push_back(Named("batch/v1", "CronJob", ns_).With("spec", CronJobSpec()));
    return objects;
  }

 private:
  Value Labels() const { return Obj({{kScheduleLabel, experiment_.name}}); }

  Value Named(const std::string& version, const std::string& kind, const std::string& ns) const {
    const Value metadata = Obj({{"name", name_}, {"labels", Labels()}});
    return Obj({{"apiVersion", version},
                {"kind", kind},
                {"metadata", ns.empty() ? metadata : metadata.With("namespace", ns)}});
  }

  Value Container(const std::string& action, std::initializer_list<Value> more) const {
    Value command = Arr({"kubeproof", "chaos", action, "--kubeconfig=/experiment/kubeconfig", "--run-id=" + run()});
    if (!experiment_.ns.empty()) command = command.Append("--namespace=" + experiment_.ns);
    for (const Value& word : more) command = command.Append(word);
    return api::ParseYaml(kContainer)->With("name", action).With("image", options_.image).With("command", command);
  }

  Value CronJobSpec() const {
    Duration longest{};
    for (const PlannedBreak& fault : experiment_.faults) longest = std::max(longest, fault.at.most + fault.lasts.most);
    const auto deadline =
        std::chrono::ceil<std::chrono::seconds>(longest + 2 * experiment_.recover_within + kBesideFaults);
    Value spec = api::ParseYaml(kCronJobSpec)->With("schedule", options_.cron);
    if (!options_.time_zone.empty()) spec = spec.With("timeZone", options_.time_zone);
    const Value job = spec["jobTemplate"]["spec"];
    Value pod = job["template"]["spec"]
                    .With("serviceAccountName", name_)
                    // If the pod before was killed, its run is still to be undone.
                    .With("initContainers", Arr({Container("clean", {})}))
                    .With("containers", Arr({Container("run", {"--allow-disruptive", "--new-seed", "--out=/tmp/report",
                                                               "/experiment/experiment.yaml"})}))
                    .With("volumes", Arr({Obj({{"name", "experiment"}, {"secret", Obj({{"secretName", name_}})}}),
                                          Obj({{"name", "scratch"}, {"emptyDir", Value::EmptyObject()}})}));
    if (const auto user = ParseInt(options_.user)) pod = pod.With({"securityContext", "runAsUser"}, *user);
    if (!options_.architecture.empty()) pod = pod.With({"nodeSelector", "kubernetes.io/arch"}, options_.architecture);
    return spec.With({"jobTemplate", "spec"},
                     job.With("activeDeadlineSeconds", static_cast<int64_t>(deadline.count()))
                         .With("template", Obj({{"metadata", Obj({{"labels", Labels()}})}, {"spec", pod}})));
  }

  const Experiment& experiment_;
  const CronJobOptions& options_;
  const std::string name_;  // of all objects
  const std::string ns_;
};

}  // namespace

Result<std::vector<Value>> ScheduleObjects(const Experiment& experiment, const CronJobOptions& options,
                                           const FindResource& find) {
  if (Status good = CheckSchedule(experiment, options); !good.ok()) return good;
  const ScheduleBuilder builder(experiment, options);
  const Result<Rights> rights = RightsFor(experiment, builder.run(), find);
  if (!rights.ok()) return rights.status();
  return builder.Build(*rights);
}

}  // namespace kp::chaos

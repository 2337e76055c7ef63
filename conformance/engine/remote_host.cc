// The back end that is somebody else's cluster, given by a kubeconfig.
#include <algorithm>
#include <optional>

#include "conformance/engine/add_on_survey.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/cluster_survey.h"
#include "conformance/engine/exclusions.h"
#include "conformance/engine/job_order.h"
#include "conformance/engine/lease_keeper.h"
#include "conformance/engine/left_out.h"
#include "conformance/engine/quick_run.h"
#include "conformance/engine/remote_faults.h"
#include "conformance/engine/remote_offers.h"
#include "conformance/engine/server_diagnosis.h"
#include "conformance/engine/set_aside.h"
#include "conformance/guest/add_ons.h"
#include "conformance/guest/admission_changes.h"
#include "conformance/guest/guest_run.h"
#include "conformance/guest/image_probe.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/guest/refusal.h"
#include "fixtures/backends/cluster/waiting.h"
#include "fixtures/backends/kubeconfig/kubeconfig_login.h"
#include "fixtures/backends/start_cluster.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::conformance {
namespace {

using conformance::CannotPull;
using conformance::Capabilities;
using conformance::Entry;
using conformance::Job;
using conformance::RunsPods;
using containers::IsInterrupted;
using reports::TestResult;

constexpr char kProbes[] = "the probes of admission, the test image and the add-ons";

// How long a server may be away before a run gives it up.
constexpr Duration kAway = 30s;
// A load balancer chooses an API server for each connection.
constexpr int kSampledConnections = 12;
// The nodes' runtime chooses the registry for a name without one.
constexpr char kFallbackImage[] = "busybox";

// On a broken cluster, the attempt with plain pods delays the verdict by this long.
constexpr Duration kFallbackPatience = 15s;

bool BlamesAllKubelets(const HealthReport& health) {
  return health.nodes == 0 && health.outages.size() == 1 && health.outages[0].component == "kubelet";
}

reports::Lack NoPods(const reports::Lack& refusal) {
  using enum reports::Reason;
  const bool is_policy = refusal.reason == kPolicy || refusal.reason == kPolicyOfPods;
  return {is_policy                       ? kNoPodsByPolicy
          : refusal.reason == kPermission ? kNoPodsByPermission
                                          : kNoPods,
          "test pods cannot be created: " + refusal.message};
}

class RemoteHost : public BackendHost {
 public:
  explicit RemoteHost(const ClusterShape& shape) : BackendHost(fixtures::Backend::kRemote, shape) {
    options_.renew = [this] {
      login_->Refused();
      return login_->LogIn();
    };
    settings_.namespace_labels = shape.namespace_labels;
    settings_.rules = {.enabled = true, .patch = shape.pod_patch};
    facts_.is_external = true;
    facts_.kubeconfig = [this] { return login_->ForPrograms(); };
  }
  ~RemoteHost() override {
    // A run that could not start has no clean-up, and no fault either.
    if (faults_ && observed_ && !has_cleaned_up_) (void)faults_->Close(*observed_);
  }

  Status Survey() override {
    const fixtures::Waiting waiting("the API server to answer the survey of the cluster");
    if (Status read = ReadKubeconfig(); !read.ok()) return read;
    options_.nodes = 0;  // counted, which tells a stranger
    options_.capabilities = {"identities"};
    if (shape_.slow) options_.capabilities.insert("fast-time");
    if (shape_.allow_disruptive) options_.capabilities.insert("disruption");
    auto cluster = Connect();
    if (!cluster.ok()) return cluster.status();
    mark_ = DrawMark((*cluster)->env().random());
    const Result<ClusterSurvey> survey = SurveyCluster(**cluster, settings_);
    if (!survey.ok()) return survey.status();
    facts_.server = survey->Identity();
    options_.no_impersonation = survey->no_impersonation;
    options_.no_credentials = survey->no_credentials;
    dual_stack_ = survey->dual_stack;
    options_.nodes = survey->nodes < 0 ? 1 : survey->open_nodes;  // a test that finds none says so
    more_nodes_ = survey->WayToMoreNodes();
    release_ = ClusterRelease(survey->server, survey->kubelets);
    // The survey may have renewed the credentials.
    if (Status login = LogIn(); !login.ok()) return login;
    for (int i = 0; i < kSampledConnections; ++i) {
      const auto other = fixtures::StartCluster(options_);
      if (!other.ok() || IsInterrupted()) break;
      release_.AddServer((*other)->ServerIdentity());
    }
    apis_ = SurveyApis(**cluster, release_.served());
    facts_.introduction = survey->ToText();
    if (const std::string text = release_.ToText(); !text.empty()) facts_.introduction += "\n" + text;
    facts_.introduction += "\neverything that the tests create has " + mark_ +
                           " in its name; if the run is killed, clean up with: " + shape_.clean_up_command(mark_);
    return shape_.faults ? LookForFaults(**cluster) : Status::Ok();
  }

  // A look at what the cluster's own rules make of the tests' namespaces and pods.
  Status Start(const std::vector<const Entry*>& planned) override {
    const fixtures::Waiting waiting(kProbes);
    planned_ = planned;
    auto cluster = Connect();
    if (!cluster.ok()) return cluster.status();
    if (shape_.dry_run) {
      SurveyAdmissionAndRights(**cluster, "");
      return Status::Ok();
    }
    observed_ = std::move(*cluster);
    lease_.emplace(*observed_, mark_, [this] { return Connect(); });
    if (Status opened = faults_ ? faults_->Open(*observed_, shape_) : Status::Ok(); !opened.ok()) return opened;
    NewGuest();
    // Before any namespace is created, because none could be deleted.
    if (!apis_.down.empty()) {
      guest_->StopFor({"aggregated-api", apis_.Outage(), Outage::Blocks::kAll});
      return Status::Ok();
    }
    is_broken_ = is_stopped_ = guest_->FindOutageOfWrites();
    if (is_broken_) return Status::Ok();
    const auto is_broken = [this] {
      if (shape_.quick && guest_->FindOutage()) return true;
      NewGuest();  // its namespace was made before the rules were known
      return false;
    };
    if (Status rules = LearnPodRules(*observed_, settings_, is_broken); !rules.ok()) return rules;
    // Before anything else that would wait for a broken component.
    is_broken_ = shape_.quick && guest_->FindOutage();
    if (is_broken_ && BlamesAllKubelets(guest_->health()) &&
        FallBackToPlainPods(guest_->health().outages[0].evidence)) {
      is_broken_ = guest_->FindOutage();
    }
    if (is_broken_) return Status::Ok();
    Context context(*observed_, "admission", observed_->env().random().Next(), settings_);
    try {
      (void)context.ns();
      const api::Value spec = settings_.image.PodSpec(api::Arr({settings_.image.Container("c", {})}))
                                  .With("nodeSelector", api::Obj({{"kubeproof.test/no-node", "has-this"}}));
      const api::Value pod = settings_.Fit(api::Obj({{"metadata", api::Obj({{"name", "look"}})}, {"spec", spec}}));
      admission_ = ChangesByAdmission(pod, context.MustCreate(client::kPods, pod));
    } catch (const TestEnd& end) {
      is_broken_ = end.IsTimeout() && guest_->FindOutage();
      // Tests in Python report this themselves, as they do under pytest.
      if (!context.HasNamespace() && !is_broken_) return planned_.empty() ? Status::Ok() : NoNamespace(end.message);
    }
    if (!is_broken_) SurveyAdmissionAndRights(*observed_, context.ns());
    return Status::Ok();
  }

  std::string Diagnose() override { return IsInterrupted() ? "" : DiagnoseApiServer(options_.client); }

  ClusterFacts Facts() const override {
    ClusterFacts facts = WithHealth(facts_, guest_, *this);
    facts.remarks = Remarks();
    facts.version = release_.version();
    facts.release = release_;
    facts.left_out = {AllOffers(), more_nodes_};
    if (faults_) facts.limits = faults_->menu().limits;
    if (options_.nodes == 0) facts.lack_of_nodes = more_nodes_;
    return facts;
  }

  Capabilities Offers(const Entry&) const override { return AllOffers(); }

  std::optional<reports::Lack> Lacks(const Entry& entry) override {
    const fixtures::Waiting waiting(kProbes);
    if (shape_.faults && !IsGenerated(entry.id))
      return "with --faults, only properties and histories run on your cluster";
    if ((shape_.quick && is_broken_) || is_stopped_ || (!apis_.down.empty() && !shape_.dry_run)) return std::nullopt;
    if (auto lack = shape_.dry_run ? std::nullopt : LackOfImage(entry)) return lack;
    if (const auto found = exclusions_.reasons.find(entry.id); found != exclusions_.reasons.end()) return found->second;
    if (shape_.dry_run) return std::nullopt;
    return add_ons_.Lacks(entry, [this](std::string_view add_on) -> std::optional<std::string> {
      auto cluster = Connect();
      if (!cluster.ok()) return std::nullopt;
      Context context(**cluster, "add-ons", (*cluster)->env().random().Next(), settings_);
      return LackOfAddOn(context, add_on, image_ ? image_->selector : api::Value());
    });
  }

  Schedule MakeSchedule(const ScheduleRequest& request) override {
    Schedule schedule = AtPaceOf(guest_, request, *this);
    if (shape_.faults) schedule.pool.workers = 1;
    schedule.before_job = [this] { (void)LogIn(); };  // The job logs in again, and reports the error.
    return schedule;
  }

  JobReport Run(const Job& job, const Entry& entry) override {
    Job own = job;
    // A test that needs no running pod can keep commands that busybox lacks.
    if (!shape_.image.is_named && !RunsPods(entry)) own.settings.image.name = kBundledImage;
    // What is about the scheduler's choice runs no pods, and has all nodes. This process runs only that test.
    if (image_ && RunsPods(entry) && !image_->selector.is_null()) {
      own.settings.image.nodes = image_->selector;
      options_.nodes = image_->nodes;
    }
    auto cluster = Connect();
    if (!cluster.ok()) {
      TestResult result = ResultOf(job);
      result.outcome = reports::Outcome::kInconclusive;
      result.reason = reports::Reason::kClusterLost;
      result.message = "the cluster is lost: " + cluster.status().message();
      return result;
    }
    ExaminedTest test(entry, release_.served().value_or(kNewestRelease), admitted_.level, guest_->site());
    JobReport report;
    const auto run = [&](const Job& each) {
      report = faults_ ? faults_->Run(*guest_, each, entry, **cluster) : guest_->Run(each, **cluster);
      return report.result;
    };
    report.result = lease_->Checked(test.Run(own, run), **cluster);
    return report;
  }

  Status CleanUp() override {
    has_cleaned_up_ = true;
    const Status closed = faults_ && observed_ ? faults_->Close(*observed_) : Status::Ok();
    // A broken cluster may never finish deleting.
    const Status removed = RemoveObjects(shape_.quick && guest_ && guest_->has_outage() ? 10s : kTimeToGo);
    if (lease_ && !removed.ok()) lease_->Release();
    if (closed.ok() || removed.ok()) return closed.ok() ? removed : closed;
    return {closed.code(), closed.message() + "\n" + removed.message()};
  }

  Result<std::string> RemoveRun(const std::string& mark) {
    if (Status read = ReadKubeconfig(); !read.ok()) return read;
    mark_ = mark;
    auto cluster = Connect();
    const auto end = cluster.ok() ? RemoveEndedRuns(**cluster, mark, kTimeToGo, IsInterrupted) : cluster.status();
    if (!end.ok()) return Left(end.status().message());
    return end->left.empty() ? DescribeSpared(*end, mark) : Left(Join(end->left, ", ") + " still there");
  }

 private:
  std::string Remarks() const {
    std::vector<std::string> remarks;
    if (!apis_.down.empty()) remarks.push_back("the cluster is broken, so no test can run: " + apis_.Outage());
    if (!apis_.missing.empty()) {
      remarks.push_back(std::string(kNotServed) + Join({apis_.missing.begin(), apis_.missing.end()}, ", "));
    }
    for (const std::string& remark :
         {exclusions_.remark, admitted_.ToText(), image_remark_, settings_.rules.fallback}) {
      if (!remark.empty()) remarks.push_back(remark);
    }
    if (shape_.dry_run) {
      remarks.emplace_back(
          "a dry run creates no namespace or pod, so it does not try the test image or look for add-ons");
    }
    if (!admission_.empty()) {
      remarks.push_back(
          "admission on this cluster changes pods: " + Join(admission_, ", ") +
          "\n  tests that depend on these fields may be left out; --namespace-labels may exempt the tests");
    }
    if (image_ && !image_->selector.is_null()) {
      remarks.push_back("the tests' pods run on " + std::to_string(image_->nodes) + " nodes of " +
                        image_->selector["kubernetes.io/os"].str() + "/" +
                        image_->selector["kubernetes.io/arch"].str() + "; " + settings_.image.name +
                        " does not run on the other nodes: " + image_->others);
    }
    return Join(remarks, "\n");
  }

  // The image is tried when the first test wants it.
  std::optional<reports::Lack> LackOfImage(const Entry& entry) {
    if (!RunsPods(entry)) return std::nullopt;
    if (admitted_.pod_refusal) return NoPods(*admitted_.pod_refusal);
    if (!image_) image_ = ChooseImage();
    if (const reports::Lack lack = NoPods({image_->reason, image_->trouble}); lack.reason != reports::Reason::kNoPods)
      return lack;
    if (!image_->trouble.empty()) {
      return reports::Lack(reports::Reason::kNoImage,
                           "the nodes cannot run " + settings_.image.name + ": " + image_->trouble);
    }
    const int64_t needed = Needed(entry, "nodes");
    if (image_->selector.is_null() || needed <= image_->nodes) return std::nullopt;
    return "needs " + std::to_string(needed) + " nodes of a platform that the test image supports";
  }

  Status LookForFaults(fixtures::Cluster& cluster) {
    Result<chaos::FaultMenu> menu = chaos::SurveyFaults(cluster);
    if (!menu.ok()) return {menu.status().code(), "--faults: " + menu.status().message()};
    facts_.introduction += "\n" + faults_.emplace(std::move(*menu)).menu().ToText();
    options_.capabilities.insert("apiserver");  // a test gets its namespace before its first fault
    return Status::Ok();
  }

  Status RemoveObjects(Duration patience) {
    auto cluster = Connect();
    if (!cluster.ok()) return Left(cluster.status().message());
    const auto left = RemoveLeftovers(**cluster, mark_, patience, IsInterrupted);
    if (!left.ok()) return Left(left.status().message());
    return left->empty() ? Status::Ok() : Left(Join(*left, ", ") + " still there");
  }

  void NewGuest() {
    guest_ = std::make_shared<GuestRun>(*observed_, settings_,
                                        GuestOptions{.interrupted = IsInterrupted,
                                                     .is_quick = shape_.quick,
                                                     .reach = ReachTargets(shape_, observed_->env().disk()),
                                                     .reuses_namespaces = !shape_.fresh_namespaces,
                                                     .has_faults = shape_.faults});
  }

  Capabilities AllOffers() const {
    Capabilities offers = RemoteOffers(shape_, options_.nodes);
    if (const auto release = release_.served()) offers["minor-release"] = *release;
    offers[dual_stack_ ? "dual-stack" : "single-stack"] = 1;
    return offers;
  }

  // `ns` is a new test namespace, or "" in a preview.
  void SurveyAdmissionAndRights(fixtures::Cluster& cluster, const std::string& ns) {
    const fixtures::Waiting waiting("the survey of admission and of the user's permissions");
    const bool checks_exemption =
        std::ranges::any_of(planned_, [](const Entry* each) { return NeedsPodSecurity(*each); });
    admitted_ = SurveyAdmission(cluster, {settings_, ns, checks_exemption});
    exclusions_ =
        FindExclusions(cluster, planned_, {shape_, release_, apis_, admitted_, ns.empty() ? mark_ + "-dry-run" : ns});
  }

  Status Left(const std::string& why) const {
    return {Code::kUnavailable,
            why + "; to delete the objects that the tests created, run: " + shape_.clean_up_command(mark_)};
  }

  Status ReadKubeconfig() {
    Result<fixtures::KubeconfigLogin> login = fixtures::KubeconfigLogin::Read(shape_.kubeconfig, shape_.context);
    if (!login.ok()) return login.status();
    login_ = std::move(*login);
    return Status::Ok();
  }

  Status LogIn() {
    Result<client::KubeClientOptions> client = login_->LogIn();
    if (!client.ok()) return client.status();
    options_.client = std::move(*client);
    return Status::Ok();
  }

  // A server that is away may come back.
  Result<std::unique_ptr<fixtures::RemoteCluster>> Connect() {
    runtime::posix::PosixEnv clock({.name = "kubeproof"});
    const Time end = clock.Now() + (mark_.empty() ? Duration(0) : kAway);
    for (;;) {
      if (Status login = LogIn(); !login.ok()) return login;
      auto cluster = fixtures::StartCluster<fixtures::RemoteCluster>(options_);
      if (cluster.ok() || cluster.status().code() == Code::kUnauthenticated || clock.Now() >= end) return cluster;
      (void)clock.RunUntil([] { return false; }, 1s);
    }
  }

  ImageProbe ChooseImage() {
    ImageProbe bundled = ProbeImage();
    if (shape_.image.is_named || !CannotPull(bundled.trouble) || IsInterrupted()) return bundled;
    const std::string name = settings_.image.name;
    settings_.image.name = kFallbackImage;
    ImageProbe fallback = ProbeImage();
    if (fallback.trouble.empty()) {
      image_remark_ = "the tests use busybox, because the nodes do not have " + name + ": " + bundled.trouble;
      return fallback;
    }
    image_remark_ = "busybox was tried in place of the test image, and cannot run either: " + fallback.trouble;
    settings_.image.name = name;
    return bundled;
  }

  // Pods that never start are no reason to leave tests out: the cluster is broken, or it was slow for a while.
  ImageProbe ProbeImage() {
    if (is_broken_) return {options_.nodes};
    ImageProbe probe = TryImage();
    if (!probe.broken.empty()) probe = TryImage();  // one container that fails does not show that the node is broken
    // If one node can run such a pod, the others are broken.
    if (!probe.has_run && !probe.trouble.empty() && !CannotPull(probe.trouble) && FallBackToPlainPods(probe.trouble)) {
      return ProbeImage();
    }
    if (!probe.broken.empty()) {
      guest_->AddOutage({"kubelet", "these nodes cannot start containers: " + probe.broken + "; repair or cordon them",
                         Outage::Blocks::kPods});
      return {options_.nodes};
    }
    if (probe.reason != reports::Reason::kTimeout) return probe;
    return guest_->FindOutage() ? ImageProbe{options_.nodes} : TryImage();
  }

  // Some runtimes have no user but root, or no seccomp, and some images work only for root. Returns whether only
  // pods without a security context run, in which case the run keeps to those.
  bool FallBackToPlainPods(const std::string& trouble) {
    const PodRules usual = settings_.rules;
    if (usual.omitted.Has(PodAspect::kSecurity) || IsInterrupted()) return false;
    PodRules plain = Omitting(usual, PodAspect::kSecurity, "no node could run the usual pods: " + trouble);
    if (usual.enforces_restricted) plain.level = "baseline";
    const auto try_with = [this](const PodRules& rules) {
      settings_.rules = rules;
      return TryImage(observed_->env().Now() + kFallbackPatience);
    };
    const ImageProbe probe = try_with(plain);
    const bool works = probe.has_run && probe.trouble.empty() && probe.broken.empty();
    // The usual pods may have failed only for a while, for example during a slow pull of the image.
    const bool is_needed = works && !try_with(usual).has_run;
    settings_.rules = is_needed ? plain : usual;
    if (!is_needed) return false;
    NewGuest();  // its namespace and its findings are for the other pods
    return true;
  }

  ImageProbe TryImage(std::optional<Time> deadline = std::nullopt) {
    auto cluster = Connect();
    if (!cluster.ok()) return {.trouble = cluster.status().message()};
    Context context(**cluster, "image", (*cluster)->env().random().Next(), settings_);
    try {
      return ProbeTestImage(context,
                            [&] { return !IsInterrupted() && (!deadline || observed_->env().Now() < *deadline); });
    } catch (const TestEnd& end) {
      return {.trouble = end.message, .reason = end.reason};
    }
  }

  std::optional<fixtures::KubeconfigLogin> login_;
  fixtures::RemoteClusterOptions options_;
  std::string& mark_ = settings_.mark;
  bool dual_stack_ = false;
  std::string more_nodes_;
  ClusterRelease release_;
  ApiSurvey apis_;
  std::vector<const Entry*> planned_;
  AdmissionSurvey admitted_;
  Exclusions exclusions_;
  std::string image_remark_;
  std::vector<std::string> admission_;  // what it changes
  std::optional<ImageProbe> image_;
  std::unique_ptr<fixtures::RemoteCluster> observed_;  // the parent's connection
  std::optional<LeaseKeeper> lease_;
  std::shared_ptr<GuestRun> guest_;
  std::optional<RemoteFaults> faults_;
  bool has_cleaned_up_ = false;
  bool is_broken_ = false;   // already at the start
  bool is_stopped_ = false;  // so broken that nothing can be created
  AddOnSurvey add_ons_{shape_.required_add_ons};
};

}  // namespace

std::unique_ptr<BackendHost> MakeRemoteHost(const ClusterShape& shape) { return std::make_unique<RemoteHost>(shape); }
Result<std::string> RemoveRun(const ClusterShape& shape, const std::string& mark) {
  return RemoteHost(shape).RemoveRun(mark);
}

}  // namespace kp::conformance

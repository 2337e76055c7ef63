#include "conformance/histories/run.h"

#include "conformance/histories/bug_report.h"
#include "conformance/histories/client.h"
#include "reference/base/strings.h"

namespace kp::conformance::histories {
namespace {

// Long enough for several faults to begin and to end.
constexpr int kStretchUnderFaults = 5;
// A client that waited for a dead server any longer would miss most of a fault.
constexpr Duration kTimeoutUnderFaults = 3s;

}  // namespace

Run::Run(Context& t, Plan plan)
    : t_(t), plan_(std::move(plan)), cluster_(t.cluster()), setup_(t, cluster_, t.random().Next()) {
  // No later test may reuse this namespace, because an abandoned write can arrive at any time.
  setup_.UseOwnNamespace();
  const std::string name = ns();
  servers_ = FindServers(cluster_, setup_.MustGet(client::kNamespaces, name));
  if (!t.UnderFaults()) return;
  plan_.duration *= kStretchUnderFaults;
  for (client::KubeClientOptions& options : servers_.addresses) options.timeout = kTimeoutUnderFaults;
}

std::string Run::KeyOf(const client::Resource& resource, const std::string& name) {
  return resource.QualifiedName() + "/" + ns() + (name.empty() ? "" : "/" + name);
}

void Run::RecordRead(const std::string& function, const std::string& key, const api::Value& output) {
  history::Event event{.process = plan_.clients, .function = function, .key = key};
  event.time = events_.empty() ? 0 : Elapsed().count();
  events_.push_back(event);
  event.type = history::EventType::kOk;
  event.value = output;
  events_.push_back(event);
}

void Run::Record(const std::function<void(Client&)>& body) {
  std::vector<std::string> addresses;
  for (const client::KubeClientOptions& options : servers_.addresses) addresses.push_back(options.servers[0]);
  t_.Step(std::to_string(plan_.clients) + " clients use at least " + std::to_string(servers_.distinct) +
          (servers_.distinct == 1 ? " API server" : " API servers") + ", through " +
          (addresses.empty() ? "one shared connection" : Join(addresses, ", ")));
  began_ = cluster_.env().Now();
  cluster_.Concurrently(plan_.clients, [&](int index) {
    Client client(*this, index);
    body(client);
  });
}

std::vector<std::string> Run::MissingOutcomes() const {
  std::vector<std::string> missing = plan_.outcomes;
  std::erase_if(missing, [this](const std::string& name) { return t_.exploration().outcomes.contains(name); });
  return missing;
}

void Run::Judge(const std::vector<Check>& checks, const std::function<std::string()>& excuse) {
  t_.Step("judge the history of " + std::to_string(events_.size() / 2) + " operations");
  std::string doubt;
  for (const Check& check : checks) {
    t_.Cite(check.rule.statements);
    const checkers::Verdict verdict = VerdictOn(events_, check.checker);
    if (verdict.valid == checkers::Valid::kUnknown) doubt = Trim(verdict.explanation);
    if (verdict.valid != checkers::Valid::kFalse) continue;
    const BugReport report = ReportOn(events_, check, cluster_.ServerIdentity());
    if (const std::string reason = excuse ? excuse() : ""; !reason.empty())
      t_.Inconclusive(reason + ", which may explain this: " + report.message);
    t_.exploration().counterexample = report.counterexample;
    t_.Fail(report.message);
  }
  t_.EndCitation();
  const std::vector<std::string> missing = MissingOutcomes();
  if (missing.empty() && doubt.empty()) return;
  if (last_error_) setup_.CheckRefusal(*last_error_);
  t_.Inconclusive((missing.empty() ? doubt : "no operation had the outcome " + Quote(missing[0])) +
                  (last_error_ ? "; the last error was " + last_error_->ToString() : ""));
}

}  // namespace kp::conformance::histories

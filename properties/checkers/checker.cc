#include "properties/checkers/checker.h"

#include <algorithm>
#include <utility>

#include "properties/checkers/kinds.h"
#include "properties/checkers/kube/kinds.h"
#include "properties/checkers/linearizable.h"
#include "properties/checkers/transactions/checker.h"

namespace kp::checkers {

std::string_view ValidName(Valid valid) {
  switch (valid) {
    case Valid::kTrue: return "true";
    case Valid::kUnknown: return "unknown";
    case Valid::kFalse: return "false";
  }
  return "?";
}

Verdict RequireEvidence(Verdict verdict) {
  if (verdict.valid == Valid::kFalse || verdict.observations > 0) return verdict;
  if (verdict.valid == Valid::kUnknown && verdict.explains_unknown) return verdict;
  verdict.valid = Valid::kUnknown;
  verdict.explains_unknown = true;
  verdict.details = verdict.details.With("reason", verdict.lacking);
  verdict.explanation = "unknown: " + verdict.lacking + ", so there is nothing to check\n";
  return verdict;
}

Result<Verdict> Checker::Check(const std::vector<Event>& events) const {
  Result<Verdict> verdict = Examine(events);
  if (!verdict.ok()) return verdict;
  return RequireEvidence(*std::move(verdict));
}

namespace {

class All final : public Checker {
 public:
  struct Part {
    std::string name;
    std::unique_ptr<Checker> checker;
  };
  explicit All(std::vector<Part> parts) : parts_(std::move(parts)) {}

  Result<Verdict> Examine(const std::vector<Event>& events) const override {
    Verdict all;
    std::vector<api::Member> details;
    for (const Part& part : parts_) {
      Result<Verdict> verdict = part.checker->Check(events);
      if (!verdict.ok()) return Status(verdict.status().code(), part.name + ": " + verdict.status().message());
      all.valid = std::max(all.valid, verdict->valid);
      all.observations += verdict->observations;
      if (verdict->observations == 0) all.lacking = verdict->lacking;
      if (parts_.size() == 1) all.observed = verdict->observed;
      details.push_back({api::Key(part.name), verdict->details.With("valid", ValidName(verdict->valid))});
      all.explains_unknown |= verdict->explains_unknown;
      all.explanation += part.name + ": " + verdict->explanation;
    }
    all.details = api::Value::Object(std::move(details));
    return all;
  }

 private:
  std::vector<Part> parts_;
};

class Known final : public Checker {
 public:
  Known(const CheckerKind& kind, std::unique_ptr<Checker> checker) : kind_(kind), checker_(std::move(checker)) {}

  Result<Verdict> Examine(const std::vector<Event>& events) const override {
    for (size_t i = 0; i < events.size(); ++i) {
      const Event& event = events[i];
      if (event.type != history::EventType::kInvoke || event.process < 0) continue;
      if (std::ranges::find(kind_.functions, event.function) != kind_.functions.end()) continue;
      return Status(Code::kInvalidArgument,
                    kind_.name + " has " + Functions() + ", not \"" + event.function + "\" (" + Where(event, i) + ")");
    }
    Result<Verdict> verdict = checker_->Check(events);
    if (verdict.ok() && verdict->valid == Valid::kUnknown && !std::exchange(verdict->explains_unknown, true))
      verdict->explanation = "unknown, because too little was recorded: " + verdict->explanation;
    return verdict;
  }

 private:
  std::string Functions() const {
    std::string text;
    for (std::string_view function : kind_.functions) {
      if (!text.empty()) text += function == kind_.functions.back() ? " and " : ", ";
      text += function;
    }
    return text;
  }

  const CheckerKind& kind_;
  std::unique_ptr<Checker> checker_;
};

}  // namespace

const std::vector<CheckerKind>& CheckerKinds() {
  const std::vector<std::string_view> store = {"put",   "delete",     "range",  "txn",  "compact",
                                               "grant", "keep-alive", "revoke", "watch"};
  const std::vector<std::string_view> kube = {"create", "update", "patch", "delete", "get", "list", "watch", "run"};
  static const std::vector<CheckerKind> kinds = {
      {"linearizable", "linearizable:MODEL, see the models", MakeLinearizable},
      {"sequential",
       "write V, read -> V by key; keeps the order of each client, ignores times",
       MakeSequential,
       {"write", "read"}},
      {"causal",
       "write V, read -> V by key; no client reads a value that it could know to be overwritten",
       MakeCausal,
       {"write", "read"}},
      {"list-append",
       "txn [[\"r\", K, null], [\"append\", K, V]]; list-append:snapshot-isolation and so on",
       MakeListAppend,
       {"txn"}},
      {"rw-register", "txn [[\"r\", K, null], [\"w\", K, V]]; also with a level", MakeRwRegister, {"txn"}},
      {"long-fork",
       "write V by key, txn [[\"r\", K, null], ...] of the group; writes become visible in one order",
       MakeLongFork,
       {"write", "txn", "read"}},
      {"bank", "transfer, read -> {ACCOUNT: BALANCE}; bank:100 has the total 100", MakeBank, {"transfer", "read"}},
      {"counter", "add N, read -> N; reads are between the certain and the possible sum", MakeCounter, {"add", "read"}},
      {"set-full",
       "add V, read -> [V, ...]; no element is lost; set-full:linearizable: no read is stale",
       MakeSetFull,
       {"add", "read"}},
      {"total-queue",
       "enqueue V, dequeue -> V, drain -> [V, ...]; every item that was enqueued is dequeued; total-queue:exactly-once",
       MakeTotalQueue,
       {"enqueue", "dequeue", "drain"}},
      {"unique-ids", "generate -> ID", MakeUniqueIds, {"generate"}},
      {"revisions", "etcd's range, put, delete, txn; every response matches its revision", MakeRevisions, store},
      {"watch", "also etcd's watch; its nine guarantees", MakeWatch, store},
      {"lease", "also etcd's grant, keep-alive, revoke; no lease ends early", MakeLease, store},
      {"kube-concurrency", "update and patch; one update replaces one resourceVersion", MakeKubeConcurrency, kube},
      {"kube-watch", "list and watch; no change is missed, 410 Gone is followed by a list", MakeKubeWatch, kube},
      {"kube-versions", "writes return their own resourceVersion, and reads are as new as requested", MakeKubeVersions,
       kube},
      {"kube-linearizable", "ConfigMaps that are written with and without preconditions are linearizable",
       MakeKubeLinearizable, kube},
      {"kube-binding", "any view of pods; no pod changes its node", MakeKubeBinding, kube},
      {"kube-identity", "runs of pods, reported by nodes; never two with the same name at a time", MakeKubeIdentity,
       kube},
      {"kube-quota", "any view of objects and quotas; no quota is exceeded", MakeKubeQuota, kube},
  };
  return kinds;
}

Result<std::unique_ptr<Checker>> FindChecker(std::string_view name) {
  size_t colon = std::min(name.find(':'), name.size());
  std::string_view argument = name.substr(std::min(colon + 1, name.size()));
  std::string names;
  for (const CheckerKind& kind : CheckerKinds()) {
    if (kind.name == name.substr(0, colon)) {
      Result<std::unique_ptr<Checker>> made = kind.make(argument);
      if (!made.ok() || kind.functions.empty()) return made;
      return std::unique_ptr<Checker>(std::make_unique<Known>(kind, *std::move(made)));
    }
    names += (names.empty() ? "" : ", ") + kind.name;
  }
  return Status(Code::kInvalidArgument, "unknown checker \"" + std::string(name) + "\"; expected one of: " + names);
}

Result<std::unique_ptr<Checker>> FindCheckers(const std::vector<std::string>& names) {
  std::vector<All::Part> parts;
  for (const std::string& name : names) {
    Result<std::unique_ptr<Checker>> checker = FindChecker(name);
    if (!checker.ok()) return checker.status();
    parts.push_back({name, *std::move(checker)});
  }
  return std::unique_ptr<Checker>(std::make_unique<All>(std::move(parts)));
}

}  // namespace kp::checkers

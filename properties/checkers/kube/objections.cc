#include "properties/checkers/kube/objections.h"

#include <set>

namespace kp::checkers::kube {

Objections::Objections(const std::vector<Operation>& operations) {
  for (const Operation& operation : operations) by_completion_.emplace(operation.completion, &operation);
}

void Objections::Add(const Promise& promise, const std::string& why, const std::vector<const Operation*>& core) {
  broken_[promise.name].Add([&] { return why; });
  if (!witness_.is_null()) return;
  std::set<size_t> calls;
  for (const Operation* operation : core) calls.insert(operation->event);
  const std::string page = "https://kubernetes.io/docs/reference/using-api/api-concepts/#";
  witness_ = api::Obj({{"headline", "broke a promise of the Kubernetes API"},
                       {"core", api::Value::Array({calls.begin(), calls.end()})},
                       {"why", why},
                       {"rule", promise.words},
                       {"source", page + promise.anchor}});
}

Verdict Objections::AddTo(Verdict verdict, const Findings& contradictions) const {
  api::Value broken = api::Value::EmptyObject();
  for (const auto& [name, findings] : broken_) {
    broken = broken.With(name, findings.ToValue());
    verdict.explanation += findings.ToText(name);
  }
  if (!contradictions.empty()) broken = broken.With("contradictions", contradictions.ToValue());
  verdict.explanation += contradictions.ToText("conflicting observations");
  if (!broken.empty()) verdict.valid = Valid::kFalse;
  verdict.details = verdict.details.With("broken", broken);
  if (!witness_.is_null()) verdict.details = verdict.details.With("witness", witness_);
  return verdict;
}

}  // namespace kp::checkers::kube

// The violations that a checker of the Kubernetes API has found, by the rules that they break.
#pragma once

#include <map>

#include "properties/checkers/kinds.h"

namespace kp::checkers::kube {

// A promise of the page "Kubernetes API Concepts", in our own words.
struct Promise {
  const char* name;  // in details.broken
  const char* words;
  const char* anchor;
};

class Objections {
 public:
  explicit Objections(const std::vector<Operation>& operations);

  // The operation whose completion is this event, as store::Change names it.
  const Operation* Source(size_t completion) const { return by_completion_.at(completion); }
  // The operations of `core` alone show the violation.
  void Add(const Promise& promise, const std::string& why, const std::vector<const Operation*>& core);

  // Adds `broken: {NAME: {count, examples}}` to the details. If there is a violation, the verdict becomes false, and
  // the first one becomes `witness: {headline, core, why, rule, source}`. `contradictions` are those of the Log.
  Verdict AddTo(Verdict verdict, const Findings& contradictions) const;

 private:
  std::map<size_t, const Operation*> by_completion_;
  std::map<std::string, Findings> broken_;
  api::Value witness_;
};

}  // namespace kp::checkers::kube

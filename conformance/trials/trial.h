// The context of one trial of a model. It has all calls of a Context, and expectations that cite a rule.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// A promise of the documentation, in our own words.
struct Rule {
  std::string_view words;
  std::string_view page;  // below https://kubernetes.io/docs/, with an anchor
  // The IDs of the statements in conformance/ledger that are checked in full, separated by spaces.
  std::string_view statements = "";
};

// The end of a trial whose result a rule forbids.
struct Violation {
  Rule rule;
  std::string what;
  std::string expected;
  std::string actual;
  std::string contradiction;  // the name of the known one that explains it, or ""
  bool is_timeout = false;
};

class Trial : public Context {
 public:
  Trial(Context& parent, fixtures::Cluster& cluster, uint64_t seed, size_t lane);

  // A number below the model's `at_once`. No other trial has it until the objects of this one are deleted.
  size_t lane() const { return lane_; }

  // Trials share a namespace. This prefix begins the name of each object, and is the value of the labels by which
  // the trial selects its own objects. It stands for "$T" in the input, and the namespace for "$NS".
  const std::string& prefix() const { return prefix_; }
  std::string Name(std::string_view stem) const { return prefix_ + "-" + std::string(stem); }
  // Replaces both placeholders in all keys and strings.
  api::Value Filled(const api::Value& value);

  // Each of these ends the trial unless the result is one that `rule` allows. `what` is a noun phrase, such as "the
  // node of the pod". `contradiction` names an entry of conformance/properties/contradictions if the caller recognizes
  // exactly its situation and its wrong result. It is ignored while the result is allowed.
  void Equal(const Rule& rule, std::string_view what, const api::Value& actual, const api::Value& expected,
             std::string_view contradiction = "");
  void OneOf(const Rule& rule, std::string_view what, const api::Value& actual, const std::vector<api::Value>& allowed,
             std::string_view contradiction = "");
  void InRange(const Rule& rule, std::string_view what, int64_t actual, int64_t least, int64_t most,
               std::string_view contradiction = "");
  // Waits until `read` returns `expected`. `contradiction` is given the last value.
  void Becomes(const Rule& rule, std::string_view what, FunctionRef<api::Value()> read, const api::Value& expected,
               const std::function<std::string_view(const api::Value&)>& contradiction = {});

  // Records a result that a contradiction explains, and returns it. The expectations above do so themselves. A trial
  // that goes on after it ends with only one contradiction, but fails unless its release is known to have them all.
  Violation Met(Violation violation);

  // Records that one of the model's outcomes has occurred.
  void Saw(std::string_view outcome) { outcomes_.emplace(outcome); }
  // Ends the trial without a verdict, because the documentation says nothing about its input.
  [[noreturn]] void Discard(std::string why) { Inconclusive(std::move(why)); }

  // Deletes the objects that the trial has created, and removes their finalizers of the domain kubeproof.test.
  void DeleteObjects();

  const std::set<std::string>& outcomes() const { return outcomes_; }
  const std::vector<Violation>& contradictions() const { return contradictions_; }
  int64_t checks() const { return checks_; }

 private:
  void Count(const Rule& rule);

  size_t lane_;
  std::string prefix_;
  std::set<std::string> outcomes_;
  std::vector<Violation> contradictions_;
  int64_t checks_ = 0;
};

}  // namespace kp::conformance

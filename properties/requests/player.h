// Sends a sequence of requests to two servers, in a namespace of its own, and finds the first answer that differs.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/requests/difference.h"
#include "properties/requests/normal_form.h"
#include "properties/requests/request.h"
#include "properties/requests/servers.h"
#include "properties/requests/subject.h"

namespace kp::requests {

// One request with what both answered.
struct Exchange {
  size_t index = 0;  // in the sequence
  Request request;
  Both<api::Value> answers;  // in normal form
  std::vector<Difference> differences;
};

struct Outcome {
  size_t requests = 0;
  size_t served = 0;                   // neither server denied access or had an internal error
  size_t written = 0;                  // both accepted a create, an update or a patch
  std::optional<Exchange> difference;  // the first that is not a known one
  std::set<std::string> known;         // reasons of those that are
  std::string broken;                  // not empty: why a server cannot be compared
};

// On the namespaces that a comparison makes.
constexpr std::string_view kComparisonLabel = "kubeproof.dev/comparison";

class Player {
 public:
  // Returns the reasons why all differences of an exchange are accepted, or none if any is not.
  using Explainer = std::function<std::vector<std::string>(const Exchange&)>;

  Player(Servers& servers, const Both<Subject>& subjects, Explainer explain)
      : servers_(servers), subjects_(subjects), explain_(std::move(explain)) {}

  // Makes a namespace on each; servers that know no namespaces need none.
  Status Begin();
  // Whether a garbage collector works beside one of the servers: it ends foreground deletions.
  bool collected() const { return collected_; }
  // A sequence begins with nothing there, and leaves nothing.
  Outcome Play(const Sequence& sequence);
  // Removes what Begin has made. For each server why its namespace may still be there; "" where it goes.
  Both<std::string> End();

 private:
  struct Run;
  // False: no more of this sequence.
  bool Step(Run& run, size_t index, const Request& request);
  bool Judge(Run& run, Exchange exchange);
  bool SameState(Run& run);
  void AwaitCaches(Run& run);
  // True when the object has gone on both.
  bool AwaitCollector(const Both<Memory>& memories, const std::string& path);
  void JudgeWatches(Run& run);
  // Objects that come with a namespace, once no more of them appear.
  void LearnGiven();
  // Removes all others; says why when it cannot.
  std::string Clear();
  // The names of all objects.
  Result<Both<GivenNames>> Names();
  std::string Unanswered(const Both<Answer>& answers) const;

  Servers& servers_;
  const Both<Subject> subjects_;
  const Explainer explain_;
  bool collected_ = false;
  Both<bool> made_ = {false, false};  // the namespaces
  Both<GivenNames> given_;
  std::string left_;  // why the objects of the last sequence may still be there
};

}  // namespace kp::requests

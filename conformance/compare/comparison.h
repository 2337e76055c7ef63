// The engine of `kubeproof conform compare`. It sends the same requests to two API servers, in namespaces of its own,
// and reports where their responses differ.
#pragma once

#include <string>
#include <vector>

#include "conformance/compare/known_differences.h"
#include "properties/requests/campaign.h"
#include "properties/requests/fields/sweep.h"
#include "reference/runtime/posix/posix_env.h"
#include "reports/results.h"

namespace kp::conformance {

struct ComparedServer {
  std::string name;  // for messages
  std::string kubeconfig;
  std::string context;
  // Whether the cluster is removed after the comparison, so that nothing needs to wait for its namespace to go.
  bool is_temporary = false;
};

// Sequences of requests for one kind, which are shrunk when they show a difference.
struct SequenceOptions {
  std::string kinds;            // as in WantedKinds
  api::Value manifest;          // a valid object of the kind, or null
  requests::Sequence sequence;  // if it is empty, each seed draws one
  std::vector<size_t> only;     // if it is not empty, only the requests with these indexes are sent, for one seed
  int seed = 1;                 // the first one
  int seeds = 100;
  int steps = 12;
};

struct ComparisonOptions {
  requests::Both<ComparedServer> servers;
  KnownDifferences known;
  // If this has objects, the engine changes one of their fields at a time. It sets the namespaces and the callbacks.
  requests::SweepOptions fields;
  // Otherwise, it plays these sequences.
  SequenceOptions sequences;
};

class ComparisonObserver {
 public:
  virtual ~ComparisonObserver() = default;

  // Returns true to end the comparison early. The engine still removes its namespaces.
  virtual bool IsStopped() = 0;
  // OnPlanned is called once, with the number of calls of OnProgress that a complete comparison makes.
  virtual void OnPlanned(int steps) = 0;
  virtual void OnProgress() = 0;
  virtual void OnDifference(const std::string& signature) = 0;
  // Is called when the last request has been compared. `summary` is "" and `details` is null if there is nothing to
  // show.
  virtual void OnCompared(const std::string& summary, const api::Value& details) = 0;
  // Is called for each object or namespace that could not be removed.
  virtual void OnLeftOver(const std::string& message) = 0;
  // These return the text that tells a user how to see a difference again.
  virtual std::string DescribeRepetition(const requests::Reproducer& found) = 0;
  virtual std::string DescribeRepetition(const requests::Trial& trial) = 0;
};

struct ComparisonResult {
  // The record that the caller has passed in, with its claim, its one result and a finding for each difference.
  reports::RunRecord run;
  api::Value details;  // the figures and the differences, for results.json
};

// Compares the servers. A difference that `options.known` or `accepted` lists is counted, but is no finding. It is
// accepted at once, because a sequence ends at its first finding, which would hide the later ones.
//
// Returns kInvalidArgument if the pattern of `options.fields` matches no field. Returns kUnavailable if a server cannot
// be compared, unless a difference has been found before.
Result<ComparisonResult> CompareServers(runtime::posix::PosixEnv& env, const ComparisonOptions& options,
                                        reports::Acceptance& accepted, reports::RunRecord run,
                                        ComparisonObserver& observer);

// Puts the file's name before the message, unless the message has it.
std::string AboutFile(const std::string& file, const Status& status);

}  // namespace kp::conformance

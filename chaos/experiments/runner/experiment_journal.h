// What has to be undone on a cluster that others use as well. It is written down there before anything is changed, as a
// ConfigMap, so that anybody can undo it from anywhere, whatever has become of the program that began.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/experiment.h"
#include "fixtures/cluster/cluster.h"

namespace kp::chaos {

// Of nodes that an experiment has cordoned: the run's number.
inline constexpr char kCordonedBy[] = "chaos.kubeproof/cordoned-by";

// In the journal's data: who wants the run to end.
inline constexpr char kStoppedBy[] = "stopped-by";

struct OpenRun {
  std::string number;
  std::string started;  // as the API has it
  Experiment experiment;
};

// Writes down that the experiment begins; the run's number. kAlreadyExists if one of its objects is there.
// The number is drawn, unless one is `wanted`.
Result<std::string> OpenJournal(fixtures::Cluster& cluster, const Experiment& experiment,
                                const std::string& wanted = "");

// The runs that have not ended, or could not undo what they did. With a number only that one, which needs no right to
// read any other ConfigMap.
Result<std::vector<OpenRun>> OpenRuns(fixtures::Cluster& cluster, const std::string& number = "");

// A ConfigMap.
client::ObjectRef JournalOf(const std::string& number);

// Its process, wherever it is, ends it soon.
Status AskToStop(fixtures::Cluster& cluster, const std::string& number, const std::string& who);

// Lets nodes take pods again, deletes the experiment's objects, and then the journal. Can be repeated.
Status Undo(fixtures::Cluster& cluster, const OpenRun& run);

}  // namespace kp::chaos

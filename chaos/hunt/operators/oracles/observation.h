// The outcome of a run of an operator. A run has a process of its own, which returns this as bytes.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/operators/oracles/state.h"

namespace kp::chaos::operators {

using Counts = std::map<std::string, int>;

// The cluster at one moment. Objects are named by the keys of State.
struct Observation {
  State state;                    // the custom resources, the claims, and whatever the operator has written
  std::set<std::string> given;    // by the hunt
  std::set<std::string> written;  // by the operator, in the whole run so far
  std::set<std::string> created;  // likewise
  std::set<std::string> lost;     // the user's objects that have been deleted in this step
  Counts replaced;                // the deletions so far of objects that had outlasted an earlier step
  Counts deleted;                 // the deletions so far that the operator has requested
  std::map<std::string, std::string> unready;    // the reason for each object that is not ready
  std::set<std::string> warnings;                // the operator's events of this type in this step
  std::set<std::string> unscripted;              // the questions so far to which pods gave a default answer
  Counts denied;                                 // the operator's requests so far that RBAC has denied
  std::map<std::string, Finding> wrong_updates;  // of this step, by their identities; see updates.h
  Counts creations;                              // by the operator, in this step

  // The custom resource that the scenario is about.
  std::string unmet;         // "gadgets default/g has the phase Failed"; "" if it is ready or does not say
  std::string status;        // as JSON, if it is unmet
  bool has_failed = false;   // it is unmet, and says that the operator has given up
  bool is_finished = false;  // it says that its work is complete, as a Job does
  // The pods that are ready and have not ended, with their images. Those of the installation are left out.
  std::multimap<std::string, std::string> running;
  bool had_job_pods = false;  // in the whole run so far
};

struct StepRecord {
  Observation end;
  int writes = 0;
  // The writes that changed something, in their order: "update-statefulsets", "patch-notes/status".
  std::vector<std::string> effective_writes;
  // The reads that no cache has served, without those of repeated reconciliations: "get-secrets", "list-pods".
  std::vector<std::string> reads;
  std::vector<std::string> log;     // the effective and the failed writes, and the faults between them
  std::vector<std::string> crash;   // the name of a real container that has crashed, and its last lines
  std::vector<std::string> errors;  // that the operator has logged in this step, or since the first fault
  std::string failing_write;        // the last one, with its error, if it has failed
  std::string lasting_error;        // that the operator has kept logging after the last change
  int work_ms = 0;                  // until the last change
  int longest_pause_ms = 0;         // between two changes
};

enum class Trouble : unsigned char {
  kNone,
  kCannotStart,    // the operator does not run
  kInvalidSample,  // the API server rejects the objects
  kInvalidInstall,
  kEnvironment,
  kUnfinished,  // there was still progress when the patience ended
  // The others are findings.
  kPanic,
  kExit,
  kRestless,
  kRefused,
  kDifferent,
};

struct RunRecord {
  std::vector<StepRecord> steps;  // those that ended; the first is the operator's start
  Trouble trouble = Trouble::kNone;
  int troubled_step = 0;
  Findings problems;
  std::vector<std::string> unfired;  // the faults of the plan that had no effect

  std::set<std::string> watched;  // the collections that the operator watches from its start
  std::set<std::string> used_permissions;
  Counts denied_permissions;
  std::set<std::string> unscripted;  // questions to pods that got a default answer
  bool is_cut_off = false;           // one of them is a connection that carried no HTTP
  Findings accepted;
  std::vector<std::string> notes;  // on the installation
  std::vector<std::string> last_words;
  std::string command;  // with which the operator was started
  int exits = 0;
  int pods = 0;  // after the first step
  int ready_pods = 0;
  // As JSON, and only if they were asked for: the custom resources and their schemas after the first step, and the
  // objects that the operator had created by then.
  std::string stored;

  bool has_finding() const { return trouble >= Trouble::kPanic; }
};

enum class ChangeEnd : unsigned char {
  kConverged,
  kInvalid,      // the dry run rejects the change, or shows that it has no effect
  kUnreachable,  // the object does not become healthy with the change's context
  kBusy,         // the patience ended while there was still progress
  // The others are failures.
  kCrashed,
  kRefused,
  kRestless,
  kNotUndone,
  kIgnored,  // it has an effect on a new object, but not on an existing one
};

struct ChangeOutcome {
  ChangeEnd end = ChangeEnd::kConverged;
  Findings problems = {};
  bool reacted = false;               // the operator wrote after the change
  bool had_effect = false;            // on any other object or on the status
  bool declined = false;              // the operator reported a problem with it, or the API server rejected it
  std::vector<std::string> log = {};  // the operator's writes, if the change has failed
  std::vector<std::string> errors = {};
  bool follows_deletion = false;  // of the objects that the change has added

  bool failed() const { return end >= ChangeEnd::kCrashed; }
};

struct ChangeRecord {
  RunRecord run;
  std::vector<ChangeOutcome> outcomes;  // of the experiments that were made, in their order
};

std::string Encoded(const ChangeRecord& record);
ChangeRecord DecodedRecord(const std::string& bytes);

}  // namespace kp::chaos::operators

// The one rule that decides whether a finding is accepted.
//
// Each source of accepted findings is a reader that yields entries for this rule:
//
//   --accept                                        reports/acceptance_file.cc
//   --baseline                                      reports/run_findings.h and conformance/engine/baseline.h
//   --expected-failures, and the built-in list      conformance/known_deviations.h
//   contradictions of the documentation             conformance/trials/contradictions.h
//   --known                                         conformance/compare/known_differences.h
//   --skip-known                                    chaos/hunt/kubernetes/finding.h
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reports/finding.h"

namespace kp::reports {

// An entry accepts the findings that meet all of its conditions. The default of each condition is met by any finding.
struct AcceptanceEntry {
  // These are patterns for the members of a Finding, in which * stands for any text. `object` and `file` are shell
  // patterns, and `object` ignores case.
  std::string rule = "*";
  std::string object = "*";
  std::string field = "*";
  std::string check = "*";
  std::string file = "*";
  std::string expected = "*";
  std::string actual = "*";
  std::string sentence = "*";  // a pattern for the finding's Sentence
  std::string evidence = {};   // a pattern for one line of its evidence
  // The Fingerprint of the one finding that is accepted. No character has a special meaning in it.
  std::string fingerprint = {};
  // Each failed check in the finding's message must end with one of these patterns, as failed_checks.h describes.
  std::vector<std::string> assertions = {};
  std::string versions = {};  // of the server, in the form of version_range.h

  std::string reason = {};
  std::string until = {};  // the last day on which it accepts anything, in UTC, such as "2027-06-30"
  // An entry is stale if it has expired, or if its finding no longer occurs. An expired entry with kFail also keeps
  // the entries after it from accepting its findings.
  enum class IfStale : unsigned char { kIgnore, kWarn, kFail };
  IfStale if_stale = IfStale::kIgnore;

  // Returns true if the entry applies to a server of this version, or if the version is unknown ("").
  bool AppliesTo(std::string_view version) const;
  bool HasExpired(WallTime now) const;
};
using AcceptanceEntries = std::vector<AcceptanceEntry>;

// Returns true if `text` is a valid value for AcceptanceEntry::until.
bool IsDay(std::string_view text);

// Returns a key that is the same when a later run has the same failure. It consists of the rule, the object, the field,
// the check and the result, and also of the sentence if the finding has neither an object nor a field.
std::string Fingerprint(const Finding& finding);

struct AcceptanceContext {
  WallTime now{};
  std::string_view version = {};  // of the server
};

struct AcceptanceMatch {
  enum class Kind : unsigned char {
    kNone,
    kOtherFailure,  // the entry would accept the finding, but none of its assertions matches `unknown_check`
    kExpired,
    kAccepted,
  };
  Kind kind = Kind::kNone;
  const AcceptanceEntry* entry = nullptr;  // null for kNone
  std::string unknown_check = {};

  bool is_accepted() const { return kind == Kind::kAccepted; }
  // Returns the entry's reason if the finding is accepted, and otherwise "".
  std::string reason() const { return is_accepted() ? entry->reason : ""; }
};

// Returns the first entry that accepts the finding. Without one, it returns the first that comes close, so that the
// caller can say why the finding is not accepted. The result points into `entries`.
AcceptanceMatch FindAcceptance(std::span<const AcceptanceEntry> entries, const Finding& finding,
                               const AcceptanceContext& context = {});

// The entries of a user's file, with a record of those that a run has used. One YAML format serves all commands:
//
//   - finding: restarts-pods         # the rule
//     object: Deployment/*-worker    # this key and the next three match anything if they are left out
//     field: spec.template.*
//     check: upgrade
//     file: charts/shop/*
//     reason: The workers must read their queue's address again.
//     until: 2027-06-30              # the last day, in UTC
class Acceptance {
 public:
  struct Options {
    WallTime now{};
    // Also reads the older format of `hunt operator`, in which each line is a pattern for a part of a sentence.
    bool allows_patterns = false;
  };

  Acceptance() = default;
  Acceptance(AcceptanceEntries entries, WallTime now)
      : entries_(std::move(entries)), is_used_(entries_.size()), now_(now) {}

  // Returns kInvalidArgument with the entry that is wrong. An entry that would accept every finding is wrong.
  static Result<Acceptance> Parse(std::string_view text, const Options& options);
  // Returns the YAML of the entry that accepts this finding and no other, with a placeholder for the reason.
  static std::string EntryFor(const Finding& finding);

  const AcceptanceEntries& entries() const { return entries_; }
  // Returns the conditions of each entry that has not expired, so that two runs can tell whether they accept the same.
  std::vector<std::string> Conditions() const;
  // Returns the reason of the first entry that accepts the finding, or "".
  std::string ReasonFor(const Finding& finding) const;
  // Sets `accepted` to that reason, unless the finding has one, and records all entries that accept it as used.
  void Mark(Finding& finding);
  // Returns a clause for each entry that has expired or accepts everything, and one for all that Mark has not used.
  std::vector<std::string> Warnings() const;

 private:
  AcceptanceEntries entries_;
  std::vector<bool> is_used_;
  WallTime now_{};
};

}  // namespace kp::reports

// The findings that a user has accepted. One YAML file serves all commands:
//
//   - finding: restarts-pods         # the rule
//     object: Deployment/*-worker    # this key and the next three match anything if they are left out
//     field: spec.template.*
//     check: upgrade
//     file: charts/shop/*
//     reason: The workers must read their queue's address again.
//     until: 2027-06-30              # the last day, in UTC
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reports/finding.h"

namespace kp::reports {

class Acceptance {
 public:
  struct Entry {
    std::string rule = "*";
    std::string object = "*";
    std::string field = "*";
    std::string check = "*";
    std::string file = "*";
    std::string reason;
    std::string until = {};
    std::string words = {};  // a pattern for a part of the sentence, which only the older format has
    bool has_expired = false;
    bool is_used = false;
  };

  struct Options {
    WallTime now{};
    // Also reads the older format of `hunt operator`, in which each line is a pattern for a part of a sentence.
    bool allows_patterns = false;
  };

  // Returns kInvalidArgument with the entry that is wrong. An entry that would accept every finding is wrong.
  static Result<Acceptance> Parse(std::string_view text, const Options& options);
  // The entry that accepts this finding and no other, with a placeholder for the reason.
  static std::string EntryFor(const Finding& finding);

  const std::vector<Entry>& entries() const { return entries_; }
  // The reason of the first entry that matches, or "".
  std::string ReasonFor(const Finding& finding) const;
  // Sets `accepted` to that reason, unless the finding has one, and records which entries have matched.
  void Mark(Finding& finding);
  // A clause for each entry that has expired or accepts everything, and one for all entries that Mark has not used.
  std::vector<std::string> Warnings() const;

 private:
  std::vector<Entry> entries_;
};

}  // namespace kp::reports

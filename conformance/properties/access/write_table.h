// Tables of valid and invalid changes to objects, which are tried in dry runs of a creation and of an update.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/trial.h"

namespace kp::conformance {

// A row has these keys:
//   of:     the names of its subjects
//   set:    a merge patch of the object, or of the member at the dotted path `in`, or of one item if that is a list
//   valid:  true, unless the result must be rejected
//   gets:   members that the patched part must have in the response, which implies `valid`
//   only:   "create" or "update"
//   may_fail: true if the status 500 also counts as a rejection
//   known:  the contradiction that explains the opposite verdict
struct WriteTable {
  struct Subject {
    client::Resource resource;
    Value object;  // each of its lists has two items
  };
  std::map<std::string, Subject> subjects;
  Value rows;
};

// Runs one trial that tries all rows. The seed decides which item of a list the creation changes, and the update
// changes the other one. Subjects without a name are reviews, which are not stored.
void CheckWriteTable(Context& t, const Rule& rule, const WriteTable& table);

}  // namespace kp::conformance

// What tests leave on a cluster of somebody else's when they are killed: all of it has the mark of its run as a label,
// and in its name.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

// For --clean-up, in place of a mark.
inline constexpr std::string_view kAllRuns = "all";

// What namespaces with pods take to go, and some more.
inline constexpr Duration kTimeToGo = 60s;

// "kubeproof-7x2kfq": names that tests make begin with it.
std::string DrawMark(Random& random);
// That of the run that made something of this name; "" for what no test has made.
std::string_view MarkIn(std::string_view name);

// The Lease of the run, in the namespace `default`, and the labels by which a clean-up finds it.
client::ObjectRef LeaseOf(const std::string& mark);
api::Value LeaseLabelsOf(const std::string& mark);

// For the run itself. Removes what has `mark`, and waits until it is gone, or until nothing has gone for `patience`.
// Returns what is still there: "namespaces/kubeproof-7x2kfq-kp-5h2k9sbd".
Result<std::vector<std::string>> RemoveLeftovers(fixtures::Cluster& cluster, const std::string& mark, Duration patience,
                                                 const std::function<bool()>& interrupted);

struct CleanUpEnd {
  std::vector<std::string> left;      // as RemoveLeftovers returns it
  std::set<std::string> in_progress;  // the marks of runs that renew their Leases
  std::set<std::string> unknown;      // those of runs that have objects, but no Lease that the user can see
};

// The same for other runs: that of `mark`, or with "" all. It removes the objects of a run whose Lease has expired, and
// those of a run without a Lease only if `mark` names it.
Result<CleanUpEnd> RemoveEndedRuns(fixtures::Cluster& cluster, const std::string& mark, Duration patience,
                                   const std::function<bool()>& interrupted);

// The last line of a clean-up that has removed all that it may. It is an error if that is less than the user asked for.
Result<std::string> DescribeSpared(const CleanUpEnd& end, const std::string& mark);

}  // namespace kp::conformance

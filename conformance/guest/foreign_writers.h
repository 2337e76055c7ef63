// Controllers of the cluster that add labels, annotations or finalizers to objects shortly after their creation. A test
// that follows the versions of its object can lose the race against them.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// The change that explains the failure, as a clause; "" if there is none. It creates objects and watches what happens.
std::string ForeignWriterAgainst(Context& t, const TestEnd& failure);

// Whether one more write to an object of the test can cause the failure. `writes` are those of the test.
bool MayBeOfForeignWrite(std::string_view id, const TestEnd& failure, const std::vector<Write>& writes);
// The same for one more finalizer on the objects of the resource `plural`.
bool MayBeOfForeignFinalizer(const TestEnd& failure, const std::vector<Write>& writes, const std::string& plural,
                             const std::string& finalizer);
std::span<const std::string_view> BehavioursThatFollowVersions();

}  // namespace kp::conformance

// What bounds the use of a namespace, and things to count in it.
#pragma once

#include <functional>
#include <string>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// Makes a quota and waits until it is in force.
void LimitUse(Context& t, const std::string& name, const Value& hard, const Value& spec = Obj({}));

// Ends the test as not applicable if a user's cluster gives resources to containers that have none. Call it after
// LeaveAlone, and before the test has a LimitRange or a quota.
void NeedNoDefaultResources(Context& t);

// A Service without an address. No cluster puts any Services into a new namespace, as some do with Secrets.
Value HeadlessService(std::string_view name);

// Creates a Service, and waits until the controller manager has seen it. When the limits of a quota are set, its
// controller counts from a cache, and it does not count again because a new object arrives there.
void CreateCountableService(Context& t, const Value& service);

// Admission learns of such objects by watches: waits until a list that may be old has one for which `holds` is true.
void AwaitKnown(Context& t, const client::Resource& resource, const std::function<bool(const Value&)>& holds);

}  // namespace kp::conformance

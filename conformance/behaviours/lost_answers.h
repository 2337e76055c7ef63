// Steps of a test whose outcome a fault may hide.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// Takes an object's finalizers away, which ends one that is being deleted.
void RemoveFinalizers(Context& t, const client::Resource& resource, const std::string& name);
// Waits for an event about an object, of this reason and with `words` in its message. Events are best effort: a
// component that is killed takes those with it that it has not written, so under faults a missing one is no verdict.
void AwaitEvent(Context& t, const Value& object, std::string_view reason, std::string_view words = "");

// Sends a request that may make a handler of the API server panic, which the calls of Context would take for an outage.
// A test that uses this must not run on users' clusters.
Context::ApiResult SendAbortable(Context& t, const std::function<void(std::function<void(Context::ApiResult)>)>& send);

// `component` hears what `cause` does, and nobody hears what it says to that.
void Unheard(Context& t, const std::string& component, const std::function<void()>& cause);

}  // namespace kp::conformance

// What tests of StatefulSets and DaemonSets share: new templates, and what pods do during a roll-out.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// A new template: the annotation that `kubectl rollout restart` sets.
void Restart(Context& t, const client::Resource& resource, const std::string& name, std::string_view mark = "1");
std::string_view RevisionOf(const Value& pod KP_BORROWED);
// Watches the pods with this label from now on.
std::unique_ptr<Watcher> WatchPods(Context& t, const std::string& selector);
// The names of those that were created meanwhile, in this order.
std::vector<std::string> CreatedPods(const Watcher& watcher);
// Restores the first template after another one: the first revision has to become the last again.
void ExpectOldRevisionAgain(Context& t, const Value& first, const std::function<void()>& await_rollout,
                            const client::Resource& resource);

}  // namespace kp::conformance

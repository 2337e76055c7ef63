// The current objects of a watch, for models that wait without polling.
#pragma once

#include <map>
#include <string>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/trial.h"

namespace kp::conformance {

// The latest state of each object that has not been deleted, by its name.
inline std::map<std::string, Value> PresentObjects(Trial& t, const Watcher& watcher) {
  if (watcher.ended()) t.Discard("a watch has ended: " + watcher.end_status().ToString());
  std::map<std::string, Value> present;
  for (const WatchRecord& event : watcher.events()) {
    present[NameOf(event.object)] = event.object;
    if (event.type == client::EventType::kDeleted) present.erase(NameOf(event.object));
  }
  return present;
}

}  // namespace kp::conformance

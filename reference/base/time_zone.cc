#include "reference/base/time_zone.h"

#include <map>
#include <stdexcept>
#include <string>

// The hook by which libstdc++ finds the system's database. The default of conda-forge's build depends on the directory
// in which the binary is installed.
// NOLINTBEGIN: libstdc++ chooses these names.
namespace __gnu_cxx {
const char* zoneinfo_dir_override() { return "/usr/share/zoneinfo"; }
}  // namespace __gnu_cxx
// NOLINTEND

namespace kp {

const TimeZone& TimeZone::Utc() {
  static const auto* utc = new TimeZone([](std::chrono::sys_seconds) { return 0s; });
  return *utc;
}

std::chrono::seconds TimeZone::OffsetAt(WallTime time) const {
  return offsets_(std::chrono::sys_seconds(std::chrono::floor<std::chrono::seconds>(time.time_since_epoch())));
}

const TimeZone* FindTimeZone(std::string_view name) {
  if (name == "UTC") return &TimeZone::Utc();
  static auto& zones = *new std::map<std::string, TimeZone, std::less<>>();
  if (const auto known = zones.find(name); known != zones.end()) return &known->second;
  try {
    const std::chrono::time_zone* zone = std::chrono::locate_zone(name);
    const auto offsets = [zone](std::chrono::sys_seconds time) { return zone->get_info(time).offset; };
    return &zones.emplace(name, TimeZone(offsets)).first->second;
  } catch (const std::runtime_error&) {
    return nullptr;
  }
}

}  // namespace kp

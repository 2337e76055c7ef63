#include "reports/version_range.h"

#include <algorithm>
#include <vector>

#include "reference/base/strings.h"

namespace kp::reports {
namespace {

std::vector<int64_t> Numbers(std::string_view version) {
  version = Trim(version);
  if (version.starts_with('v')) version.remove_prefix(1);
  std::vector<int64_t> numbers;
  for (const std::string_view part : Split(version.substr(0, version.find_first_not_of("0123456789.")), '.')) {
    numbers.push_back(ParseInt(part).value_or(-1));
  }
  return numbers;
}

}  // namespace

bool HasVersion(std::string_view target, std::string_view version) {
  const std::vector<int64_t> wanted = Numbers(version);
  return std::ranges::any_of(Split(target, ','), [&](std::string_view part) {
    part = Trim(part);
    const size_t dash = part.find('-');
    const std::vector<int64_t> first = Numbers(part.substr(0, dash));
    if (part.ends_with('-')) return first <= wanted && first[0] == wanted[0];
    const std::vector<int64_t> last = dash == std::string_view::npos ? first : Numbers(part.substr(dash + 1));
    // A series such as 1.33 includes its patch releases, also at the end of a range.
    std::vector<int64_t> series = wanted;
    series.resize(std::min(wanted.size(), last.size()));
    return first <= wanted && series <= last;
  });
}

bool IsListOfVersions(std::string_view target) {
  for (const std::string_view range : Split(target, ',')) {
    for (const std::string_view version : Split(range, '-')) {
      const std::vector<int64_t> numbers = Numbers(version);
      if (version.find_first_not_of(" v0123456789.") != std::string_view::npos) return false;
      if (numbers.empty() || std::ranges::count(numbers, -1) > 0) return false;
    }
  }
  return true;
}

}  // namespace kp::reports

#include "reference/apiserver/kinds/batch/job_indexes.h"

#include <algorithm>
#include <string>
#include <vector>

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

struct Interval {
  int64_t first;
  int64_t last;
};

Status Trouble(std::string text) { return Status(Code::kInvalidArgument, std::move(text)); }

Status NotIncreasing(int64_t previous, int64_t current) {
  return Trouble("non-increasing order, previous: " + std::to_string(previous) +
                 ", current: " + std::to_string(current));
}

Result<int64_t> ParseIndex(std::string_view text, int64_t completions) {
  const std::optional<int64_t> index = ParseInt(text);
  if (!index) return Trouble("cannot convert string to integer for index: " + Quote(text));
  if (*index >= completions) return Trouble("too large index: " + Quote(text));
  return *index;
}

Result<Interval> ParseInterval(std::string_view text, int64_t completions) {
  const std::vector<std::string_view> limits = Split(text, '-');
  if (limits.size() > 2) {
    return Trouble("the fragment " + Quote(text) +
                   " violates the requirement that an index interval can have at most two parts separated by '-'");
  }
  const Result<int64_t> first = ParseIndex(limits[0], completions);
  if (!first.ok()) return first.status();
  if (limits.size() == 1) return Interval{*first, *first};
  const Result<int64_t> last = ParseIndex(limits[1], completions);
  if (!last.ok()) return last.status();
  if (*first >= *last) return NotIncreasing(*first, *last);
  return Interval{*first, *last};
}

std::vector<Interval> ReadableParts(std::string_view indexes, int64_t completions) {
  std::vector<Interval> parts;
  for (std::string_view text : Split(indexes, ',')) {
    const Result<Interval> part = ParseInterval(text, completions);
    if (part.ok()) parts.push_back(*part);
  }
  return parts;
}

}  // namespace

Result<int64_t> CountIndexes(std::string_view indexes, int64_t completions) {
  if (indexes.empty()) return int64_t{0};
  int64_t count = 0;
  std::optional<int64_t> previous;
  for (std::string_view text : Split(indexes, ',')) {
    const Result<Interval> part = ParseInterval(text, completions);
    if (!part.ok()) return part.status();
    if (previous && *previous >= part->first) return NotIncreasing(*previous, part->first);
    previous = part->last;
    count += part->last - part->first + 1;
  }
  return count;
}

std::optional<int64_t> CommonIndex(std::string_view completed, std::string_view failed, int64_t completions) {
  const std::vector<Interval> done = ReadableParts(completed, completions);
  const std::vector<Interval> lost = ReadableParts(failed, completions);
  size_t i = 0;
  size_t j = 0;
  while (i < done.size() && j < lost.size()) {
    if (done[i].first <= lost[j].last && lost[j].first <= done[i].last) return std::max(done[i].first, lost[j].first);
    ++(done[i].first <= lost[j].first ? i : j);
  }
  return {};
}

}  // namespace kp::apiserver

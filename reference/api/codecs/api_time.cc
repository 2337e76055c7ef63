// The calendar repeats every 400 years, so a time is moved into WallTime's range by whole cycles, and back as text.
#include "reference/api/codecs/api_time.h"

#include "reference/base/strings.h"
#include "reference/base/time.h"

namespace kp::api {
namespace {

constexpr int64_t kCycleYears = 400;
constexpr int64_t kCycleSeconds = int64_t{146'097} * 86'400;
constexpr int64_t kYear0 = -62'167'219'200;
constexpr int64_t kYear1 = -62'135'596'800;
constexpr int64_t kYear10000 = 253'402'300'800;
constexpr int64_t kHomeYear = 1800;  // the start of the cycle that WallTime covers
constexpr int64_t kHomeSeconds = -5'364'662'400;

int64_t CyclesFromHome(int64_t distance, int64_t cycle) { return distance / cycle - (distance % cycle < 0 ? 1 : 0); }

std::string WithYear(std::string_view text, int64_t year) {
  return std::to_string(10'000 + year).substr(1) + std::string(text.substr(4));
}

std::string Format(const ApiTime& time, std::string (*format)(WallTime)) {
  const int64_t cycles = CyclesFromHome(time.seconds - kHomeSeconds, kCycleSeconds);
  std::string text =
      format(WallTime(std::chrono::seconds(time.seconds - cycles * kCycleSeconds) + Duration(time.nanos)));
  return cycles == 0 ? text : WithYear(text, ParseInt(text.substr(0, 4)).value_or(0) + cycles * kCycleYears);
}

}  // namespace

std::optional<ApiTime> ApiTime::Parse(std::string_view text) {
  Result<WallTime> time = ParseRfc3339(text);
  if (!time.ok()) return std::nullopt;
  int64_t cycles = 0;
  if (*time == WallTime::max() || *time == WallTime::min()) {
    const int64_t year = ParseInt(text.substr(0, 4)).value_or(0);
    cycles = CyclesFromHome(year - kHomeYear, kCycleYears);
    time = ParseRfc3339(WithYear(text, year - cycles * kCycleYears));
  }
  const auto whole = std::chrono::floor<std::chrono::seconds>(time->time_since_epoch());
  return ApiTime{whole.count() + cycles * kCycleSeconds, (time->time_since_epoch() - whole).count()};
}

bool ApiTime::IsZero() const { return seconds == kYear1 && nanos == 0; }

bool ApiTime::HasText() const {
  return seconds >= kYear0 && seconds < kYear10000 && nanos >= 0 && nanos < 1'000'000'000;
}

std::string ApiTime::Text() const { return Format(*this, FormatRfc3339); }

std::string ApiTime::MicroText() const { return Format(*this, FormatRfc3339Micro); }

}  // namespace kp::api

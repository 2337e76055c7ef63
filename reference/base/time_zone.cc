// tidy: allow-file file, because the system's time zones belong to a program as its libraries do: no Env changes them
#include "reference/base/time_zone.h"

#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include "reference/base/built_in_time_zones.h"

namespace kp {
namespace {

constexpr std::string_view kFolders[] = {"/usr/share/zoneinfo/", "/etc/zoneinfo/"};

// Reads big-endian numbers; after the end of the file, zeros.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : bytes_(bytes) {}

  bool complete() const { return complete_; }
  std::string_view Take(size_t size) {
    complete_ = complete_ && size <= bytes_.size();
    const std::string_view taken = complete_ ? bytes_.substr(0, size) : std::string_view();
    bytes_.remove_prefix(taken.size());
    return taken;
  }
  int64_t Number(size_t size) {
    uint64_t number = 0;
    const std::string_view bytes = Take(size);
    for (const char byte : bytes) number = number << 8 | static_cast<unsigned char>(byte);
    const size_t unused = 64 - 8 * size;
    return static_cast<int64_t>(number << unused) >> unused;  // with its sign
  }

 private:
  std::string_view bytes_;
  bool complete_ = true;
};

struct Header {
  bool valid = false;
  char version = 0;
  size_t in_utc = 0;
  size_t in_standard_time = 0;
  size_t leap_seconds = 0;
  size_t changes = 0;
  size_t types = 0;
  size_t characters = 0;

  static Header Take(Reader& reader) {
    Header header;
    header.valid = reader.Take(4) == "TZif";
    header.version = static_cast<char>(reader.Number(1));
    reader.Take(15);
    for (size_t Header::*count : {&Header::in_utc, &Header::in_standard_time, &Header::leap_seconds, &Header::changes,
                                  &Header::types, &Header::characters}) {
      header.*count = static_cast<size_t>(reader.Number(4));
    }
    return header;
  }
  // Of what follows the changes and types.
  size_t RestSize(size_t time_size) const {
    return characters + leap_seconds * (time_size + 4) + in_standard_time + in_utc;
  }
};

std::optional<TimeZone> Load(std::string_view name) {
  if (name.empty() || name.front() == '/' || name.find("..") != std::string_view::npos) return std::nullopt;
  for (std::string_view folder : kFolders) {
    std::ifstream file(std::string(folder) + std::string(name), std::ios::binary);
    std::ostringstream content;
    content << file.rdbuf();
    if (auto zone = TimeZone::Parse(content.str())) return zone;
  }
  return TimeZone::ByRule(BuiltInTimeZone(name));
}

}  // namespace

std::optional<TimeZone> TimeZone::Parse(std::string_view file) {
  Reader reader(file);
  Header header = Header::Take(reader);
  // The first part has times of 32 bits, for old programs.
  if (!header.valid || header.version < '2') return std::nullopt;
  reader.Take(header.changes * 5 + header.types * 6 + header.RestSize(4));
  header = Header::Take(reader);
  if (!header.valid || !reader.complete() || header.types == 0) return std::nullopt;
  TimeZone zone;
  for (size_t i = 0; i < header.changes && reader.complete(); ++i) zone.periods_.push_back({reader.Number(8), 0});
  const std::string_view types = reader.Take(header.changes);
  std::vector<int64_t> offsets;
  for (size_t i = 0; i < header.types && reader.complete(); ++i) {
    offsets.push_back(reader.Number(4));
    reader.Take(2);
  }
  reader.Take(header.RestSize(8));
  if (!reader.complete()) return std::nullopt;
  for (size_t i = 0; i < types.size(); ++i) {
    const auto type = static_cast<unsigned char>(types[i]);
    if (type >= offsets.size()) return std::nullopt;
    zone.periods_[i].offset = offsets[type];
  }
  zone.first_offset_ = offsets[0];
  reader.Take(1);
  std::string rule;
  for (std::string_view next = reader.Take(1); !next.empty() && next != "\n"; next = reader.Take(1)) rule += next;
  if (!rule.empty()) zone.rule_ = TimeZoneRule::Parse(rule);
  return zone;
}

std::optional<TimeZone> TimeZone::ByRule(std::string_view rule) {
  TimeZone zone;
  zone.rule_ = TimeZoneRule::Parse(rule);
  return zone.rule_ ? std::optional(zone) : std::nullopt;
}

const TimeZone& TimeZone::Utc() {
  static const auto* utc = new TimeZone();
  return *utc;
}

std::chrono::seconds TimeZone::OffsetAt(WallTime time) const {
  const int64_t seconds = std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
  const auto after = std::ranges::upper_bound(periods_, seconds, {}, &Period::since);
  if (after == periods_.end() && rule_) return std::chrono::seconds(rule_->OffsetAt(seconds));
  return std::chrono::seconds(after == periods_.begin() ? first_offset_ : std::prev(after)->offset);
}

const TimeZone* FindTimeZone(std::string_view name) {
  if (name == "UTC") return &TimeZone::Utc();
  static auto& zones = *new std::map<std::string, TimeZone, std::less<>>();
  const auto known = zones.find(name);
  if (known != zones.end()) return &known->second;
  std::optional<TimeZone> zone = Load(name);
  return zone ? &zones.emplace(name, *std::move(zone)).first->second : nullptr;
}

}  // namespace kp

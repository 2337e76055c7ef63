#include "chaos/experiments/interop/stress_ng.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::chaos::interop {
namespace {

std::vector<std::string> WordsIn(const std::vector<Field>& parts) {
  std::vector<std::string> words;
  for (const Field& part : parts) {
    std::string text = part.Text();
    std::ranges::replace(text, '=', ' ');
    for (const std::string_view word : Split(text, ' ')) {
      if (!word.empty()) words.emplace_back(word);
    }
  }
  return words;
}

}  // namespace

void StressNg::Read(const Field& field, const std::vector<Field>& parts) {
  const std::vector<std::string> words = WordsIn(parts);
  for (size_t i = 0; i < words.size(); i += 2) {
    const std::string& option = words[i];
    const std::string value = i + 1 < words.size() ? words[i + 1] : "";
    const auto number = [&](int64_t most) {
      const int64_t given = ParseInt(value).value_or(0);
      if (given < 1 || given > most) field.Refuse(option + " needs a number from 1 to " + std::to_string(most));
      return std::clamp<int64_t>(given, 1, most);
    };
    if (option == "--cpu") {
      if (cpu_workers > 0) field.Differs("--cpu is taken instead of workers");
      cpu_workers = number(kMostWorkers);
    } else if (option == "--cpu-load") {
      cpu_load = number(100);
      field.Differs("the load is rounded up to whole CPUs");
    } else if (option == "--hdd") {
      disk_workers = number(kMostWorkers);
      field.Differs("for --hdd, one process overwrites one small file in /");
    } else if (option == "--timeout") {
      const Result<Duration> time = ParseDuration(ParseInt(value) ? value + "s" : value);
      if (!time.ok() || *time <= Duration(0)) return field.Refuse("--timeout needs a time like 60 or 10m");
      timeout = *time;
    } else if (option == "--cpu-method" || option == "--cpu-load-slice") {
      field.Differs(option + " has no effect: CPUs are busy with an empty loop");
    } else {
      return field.Refuse("no fault here does what the option " + option + " of stress-ng does");
    }
  }
}

std::vector<api::Value> StressNg::Faults() const {
  std::vector<api::Value> faults;
  if (cpu_workers > 0) faults.push_back(api::Obj({{"fault", "cpu"}, {"size", (cpu_workers * cpu_load + 99) / 100}}));
  if (disk_workers > 0) faults.push_back(api::Obj({{"fault", "io-load"}, {"folder", "/"}}));
  return faults;
}

}  // namespace kp::chaos::interop

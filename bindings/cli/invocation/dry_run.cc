#include "bindings/cli/invocation/dry_run.h"

#include <cstdint>
#include <cstdio>

#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/judging_flags.h"
#include "reports/literal_text.h"

namespace kp::cli {

int PrintDryRun(const std::string& action, const std::vector<std::string>& items) {
  const api::Value list = api::Value::Array(std::vector<api::Value>(items.begin(), items.end()));
  if (AddToPlanIfJsonIsWanted(api::Obj({{"action", action}, {"items", list}}))) return kNothingToJudge;
  std::printf("would %s%s\n", reports::Printable(action).c_str(), items.empty() ? "" : ":");
  for (const std::string& item : items) std::printf("  %s\n", reports::Printable(item).c_str());
  return kNothingToJudge;
}

std::string SeedsText(int first, int count) {
  if (count == 1) return "seed " + std::to_string(first);
  return "seeds " + std::to_string(first) + " to " + std::to_string(int64_t{first} + count - 1);
}

}  // namespace kp::cli

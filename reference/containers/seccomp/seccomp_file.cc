// Source: runc libcontainer/specconv/spec_linux.go (SetupSeccomp) and libcontainer/seccomp/seccomp_linux.go.
#include "reference/containers/seccomp/seccomp_file.h"

#include <cerrno>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/seccomp/seccomp_filter.h"

namespace kp::containers {

using api::Value;

namespace {

std::optional<uint32_t> ActionOf(const Value& name, const Value& error) {
  const auto number = static_cast<uint32_t>(error.AsInt(EPERM));
  const std::map<std::string_view, uint32_t> actions = {
      {"SCMP_ACT_ALLOW", SCMP_ACT_ALLOW},
      {"SCMP_ACT_ERRNO", SCMP_ACT_ERRNO(number)},
      {"SCMP_ACT_KILL", SCMP_ACT_KILL_THREAD},
      {"SCMP_ACT_KILL_PROCESS", SCMP_ACT_KILL_PROCESS},
      {"SCMP_ACT_KILL_THREAD", SCMP_ACT_KILL_THREAD},
      {"SCMP_ACT_LOG", SCMP_ACT_LOG},
      {"SCMP_ACT_TRACE", SCMP_ACT_TRACE(number)},
      {"SCMP_ACT_TRAP", SCMP_ACT_TRAP},
  };
  const auto found = actions.find(name.AsString());
  return found == actions.end() ? std::nullopt : std::optional(found->second);
}

std::optional<scmp_compare> ComparisonOf(std::string_view name) {
  static const std::map<std::string_view, scmp_compare> kComparisons = {{"SCMP_CMP_NE", SCMP_CMP_NE},
                                                                        {"SCMP_CMP_LT", SCMP_CMP_LT},
                                                                        {"SCMP_CMP_LE", SCMP_CMP_LE},
                                                                        {"SCMP_CMP_EQ", SCMP_CMP_EQ},
                                                                        {"SCMP_CMP_GE", SCMP_CMP_GE},
                                                                        {"SCMP_CMP_GT", SCMP_CMP_GT},
                                                                        {"SCMP_CMP_MASKED_EQ", SCMP_CMP_MASKED_EQ}};
  const auto found = kComparisons.find(name);
  return found == kComparisons.end() ? std::nullopt : std::optional(found->second);
}

Status Unknown(std::string_view what, const Value& name) {
  return {Code::kInvalidArgument, std::string(what) + " " + Quote(name.AsString()) + " is not known"};
}

// All conditions have to hold, but those on one argument are choices.
int AddRule(const SeccompFilter& filter, uint32_t action, int call, const std::vector<scmp_arg_cmp>& conditions) {
  std::set<unsigned> arguments;
  for (const scmp_arg_cmp& condition : conditions) arguments.insert(condition.arg);
  if (arguments.size() == conditions.size()) {
    return seccomp_rule_add_array(filter.get(), action, call, static_cast<unsigned>(conditions.size()),
                                  conditions.data());
  }
  int error = 0;
  for (const scmp_arg_cmp& condition : conditions) {
    if (error == 0) error = seccomp_rule_add_array(filter.get(), action, call, 1, &condition);
  }
  return error;
}

Result<std::string> ProgramOf(const Value& profile) {
  const auto otherwise = ActionOf(profile["defaultAction"], profile["defaultErrnoRet"]);
  if (!otherwise) return Unknown("defaultAction", profile["defaultAction"]);
  const SeccompFilter filter(*otherwise);
  int error = 0;
  for (const Value& architecture : profile["architectures"].items()) {
    if (architecture.AsString() == kThirtyTwoBitsName) error = seccomp_arch_add(filter.get(), kThirtyTwoBits);
  }
  for (const Value& rule : profile["syscalls"].items()) {
    const auto action = ActionOf(rule["action"], rule["errnoRet"]);
    if (!action) return Unknown("action", rule["action"]);
    if (*action == *otherwise) continue;
    std::vector<scmp_arg_cmp> conditions;
    for (const Value& condition : rule["args"].items()) {
      const auto comparison = ComparisonOf(condition["op"].AsString());
      if (!comparison) return Unknown("op", condition["op"]);
      conditions.push_back({static_cast<unsigned>(condition["index"].AsInt()), *comparison,
                            static_cast<scmp_datum_t>(condition["value"].AsInt()),
                            static_cast<scmp_datum_t>(condition["valueTwo"].AsInt())});
    }
    for (const Value& name : rule["names"].items()) {
      const int call = seccomp_syscall_resolve_name(name.str().c_str());
      // One of another architecture, or newer than the library.
      if (call != __NR_SCMP_ERROR && error == 0) error = AddRule(filter, *action, call, conditions);
    }
  }
  return filter.Finish(error);
}

}  // namespace

Result<std::string> SeccompProgramOfFile(const std::string& path) {
  const auto text = ReadFile(path);
  const auto profile = text.ok() ? api::ParseJson(*text) : Result<Value>(text.status());
  const auto program = profile.ok() ? ProgramOf(*profile) : Result<std::string>(profile.status());
  if (program.ok()) return program;
  return Status(Code::kFailedPrecondition,
                "cannot load seccomp profile " + Quote(path) + ": " + program.status().message());
}

}  // namespace kp::containers

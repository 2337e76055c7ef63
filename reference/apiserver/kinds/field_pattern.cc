#include "reference/apiserver/kinds/field_pattern.h"

namespace kp::apiserver {
namespace {

// Takes what stands before `separator` from `text`.
std::string_view TakeUntil(char separator, std::string_view& text) {
  const size_t end = text.find(separator);
  const std::string_view taken = text.substr(0, end);
  text = end == std::string_view::npos ? std::string_view() : text.substr(end + 1);
  return taken;
}

}  // namespace

void ForEachField(const Checked& part, std::string_view pattern, const std::function<void(const Checked&)>& visit) {
  if (pattern.empty()) return visit(part);
  if (part.value().is_array()) {
    for (const Checked& item : part) ForEachField(item, pattern, visit);
    return;
  }
  std::string_view names = TakeUntil('.', pattern);
  if (names == "*") {
    for (const api::Member& entry : part.value().members()) ForEachField(part.Entry(entry.key.text()), pattern, visit);
    return;
  }
  while (!names.empty()) {
    const std::string_view name = TakeUntil('|', names);
    if (!part.value()[name].is_null()) ForEachField(part[name], pattern, visit);
  }
}

std::string_view PodSpecPattern(const api::Kind& kind) {
  const std::string& group = kind.gvk.group;
  const std::string& name = kind.gvk.kind;
  if (group == "apps") return name == "ControllerRevision" ? "" : "spec.template.spec";
  if (group == "batch") return name == "CronJob" ? "spec.jobTemplate.spec.template.spec" : "spec.template.spec";
  if (!group.empty()) return "";
  if (name == "ReplicationController") return "spec.template.spec";
  if (name == "PodTemplate") return "template.spec";
  return name == "Pod" ? "spec" : "";
}

}  // namespace kp::apiserver

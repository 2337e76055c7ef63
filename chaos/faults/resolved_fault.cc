#include "chaos/faults/resolved_fault.h"

namespace kp::chaos {

std::vector<fixtures::Fault> ResolvedFault::Parts() const {
  std::vector<fixtures::Fault> parts;
  for (const auto& [from, to] : links)
    parts.push_back({.kind = kind, .process = from, .peer = to, .probability = probability, .amount = amount});
  for (const std::string& process : processes)
    parts.push_back({.kind = kind, .process = process, .probability = probability, .amount = amount});
  return parts;
}

api::Value ResolvedFault::ToValue() const {
  std::vector<api::Member> members;
  if (!processes.empty()) {
    members.push_back({"processes", api::Value::Array({processes.begin(), processes.end()})});
  }
  if (!links.empty()) {
    std::vector<api::Value> pairs;
    for (const auto& [from, to] : links) pairs.push_back(api::Arr({from, to}));
    members.push_back({"links", api::Value::Array(std::move(pairs))});
  }
  if (amount != Duration(0)) members.push_back({"amount", FormatDuration(amount)});
  if (probability > 0) members.push_back({"probability", probability});
  return api::Value::Object(std::move(members));
}

ResolvedFault ResolvedFault::FromValue(fixtures::FaultKind kind, const api::Value& value) {
  ResolvedFault fault{.kind = kind};
  for (const api::Value& process : value["processes"].items()) fault.processes.push_back(process.str());
  for (const api::Value& link : value["links"].items()) fault.links.emplace_back(link[0].str(), link[1].str());
  if (const auto amount = ParseDuration(value["amount"].AsString("0s")); amount.ok()) fault.amount = *amount;
  fault.probability = value["probability"].AsDouble();
  return fault;
}

}  // namespace kp::chaos

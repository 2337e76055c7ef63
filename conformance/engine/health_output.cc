#include "conformance/engine/health_output.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;
using conformance::CheckOutcome;
using conformance::HealthReport;
using Row = std::pair<std::string, NodeChecks>;

constexpr size_t kTerminalRows = 10;

// Nodes that were only read and are sound have no row, unless there is room.
std::vector<Row> RowsOf(const HealthReport& health) {
  const auto rank = [](const Row& row) {
    CheckOutcome worst = CheckOutcome::kPassed;
    for (const auto& [check, outcome] : row.second) worst = std::max(worst, outcome);
    return std::pair(worst, row.second.size() > 1);
  };
  std::vector<Row> rows(health.node_checks.begin(), health.node_checks.end());
  if (rows.size() <= kTerminalRows) return rows;
  std::erase_if(rows, [&](const Row& row) { return rank(row) == std::pair(CheckOutcome::kPassed, false); });
  std::ranges::stable_sort(rows, std::greater(), rank);
  return rows;
}

std::vector<std::string> ColumnsOf(const std::vector<Row>& rows) {
  std::vector<std::string> columns;
  for (const char* check : kNodeChecks) {
    if (std::ranges::any_of(rows, [&](const Row& row) { return row.second.contains(check); }))
      columns.emplace_back(check);
  }
  return columns;
}

std::string Padded(std::string text, size_t width) {
  text.resize(std::max(text.size(), width), ' ');
  return text;
}

std::string LegendOf(const std::vector<std::string>& columns) {
  constexpr std::pair<const char*, const char*> kMeanings[] = {{"state", "the node's conditions"},
                                                               {"start", "of a pod"},
                                                               {"forward", "port forwarding"},
                                                               {"network", "paths between pods"},
                                                               {"api", "paths to and from the API server"},
                                                               {"reach", "the addresses of --reach"}};
  std::string text = "(-: not checked";
  for (const auto& [column, meaning] : kMeanings) {
    if (std::ranges::count(columns, column) > 0) text += std::string("; ") + column + ": " + meaning;
  }
  std::vector<std::string> absent;
  for (const std::string check : kNodeChecks) {
    if (check != "reach" && std::ranges::count(columns, check) == 0) absent.push_back(check);
  }
  return text + ")\n" + (absent.empty() ? "" : "checked on no node: " + Join(absent, ", ") + "\n");
}

std::string CoverageOf(const HealthReport& health) {
  std::vector<std::string> clauses;
  for (const char* topic : {"nodes", "network", "controllers", "system-pods", "readyz", "resources", "stored-state",
                            "webhooks", "apiservices"}) {
    if (health.coverage.contains(topic)) clauses.push_back(health.coverage.at(topic));
  }
  return Join(clauses, "; ");
}

}  // namespace

std::string HealthTable(const HealthReport& health) {
  std::vector<Row> rows = RowsOf(health);
  rows.resize(std::min(rows.size(), kTerminalRows));
  const std::vector<std::string> columns = ColumnsOf(rows);
  size_t width = std::string_view("node").size();
  for (const Row& row : rows) width = std::max(width, row.first.size());
  const auto line = [&](const std::string& name, const auto& cell) {
    std::string text = Padded(reports::Printable(name), width);
    for (const std::string& column : columns) text += "  " + Padded(cell(column), std::max<size_t>(column.size(), 4));
    return std::string(Trim(text)) + "\n";
  };
  std::string text = rows.empty() ? "" : line("node", [](const std::string& column) { return column; });
  for (const Row& row : rows) {
    text += line(row.first, [&](const std::string& column) -> std::string {
      constexpr const char* kWords[] = {"ok", "risk", "FAIL"};
      return row.second.contains(column) ? kWords[static_cast<int>(row.second.at(column))] : "-";
    });
  }
  if (health.node_checks.size() > rows.size()) {
    text += "and " + std::to_string(health.node_checks.size() - rows.size()) + " more nodes\n";
  }
  if (!rows.empty()) text += LegendOf(columns);
  return health.coverage.empty() ? text : text + "the health check covered: " + CoverageOf(health) + "\n";
}

std::string HealthFields(const HealthReport& health) {
  const std::vector<Row> rows = RowsOf(health);
  const auto strings = [](const std::vector<std::string>& list) { return Value::Array({list.begin(), list.end()}); };
  std::vector<Value> nodes;
  for (const auto& [name, checks] : rows) {
    Value outcomes = Value::EmptyObject();
    constexpr const char* kWords[] = {"pass", "risk", "fail"};
    for (const auto& [check, outcome] : checks) outcomes = outcomes.With(check, kWords[static_cast<int>(outcome)]);
    nodes.push_back(Obj({{"name", name}, {"checks", outcomes}}));
  }
  std::vector<Value> routes;
  for (const RouteTotals& each : health.routes) {
    routes.push_back(Obj({{"route", each.route},
                          {"paths", each.paths},
                          {"dead_paths", each.dead_paths},
                          {"attempts", each.attempts},
                          {"failures", each.failures},
                          {"slowest_median_ms", Seconds(each.slowest_median) * 1000}}));
  }
  return api::ToJson(Obj({{"health", Obj({{"covered", CoverageOf(health)},
                                          {"checks", strings(ColumnsOf(rows))},
                                          {"nodes", Value::Array(std::move(nodes))},
                                          {"routes", Value::Array(std::move(routes))},
                                          {"unexercised_controllers", strings(health.unexercised_controllers)}})}}));
}

reports::Findings HealthFindings(const HealthReport& health) {
  reports::Findings findings;
  for (const HealthWarning& warning : health.warnings) {
    findings.push_back({.rule = std::string(reports::kOutagePrefix) + warning.component,
                        .severity = reports::Severity::kRisk,
                        .message = warning.text,
                        .evidence = warning.details,
                        .cause = warning.text});
  }
  return findings;
}

}  // namespace kp::conformance

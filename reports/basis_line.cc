#include "reports/basis_line.h"

#include <algorithm>
#include <set>

#include "reports/literal_text.h"

namespace kp::reports {
namespace {

// The place of the first documented statement whose check has failed in this behaviour, or "".
std::string FailedPlace(const RunRecord& run, std::string_view id) {
  std::set<std::string_view> failed;
  for (const TestResult& result : run.results) {
    if (result.id == id) failed.insert(result.failed_statements.begin(), result.failed_statements.end());
  }
  std::string field;
  for (const PageResult& page : run.documentation.pages) {
    for (const FailedStatement& statement : page.failed) {
      if (!failed.contains(statement.id)) continue;
      if (!page.page.starts_with("api/")) {
        return "documentation; https://kubernetes.io/docs/" + page.page + "/" +
               (statement.section.empty() ? "" : "#" + statement.section);
      }
      if (field.empty()) field = "api-reference; " + statement.section;
    }
  }
  return field;
}

}  // namespace

std::string BasisLine(const RunRecord& run, std::string_view id) {
  if (const std::string place = FailedPlace(run, id); !place.empty()) return "basis: " + Printable(place);
  const auto note = std::ranges::find_if(run.behaviours, [id](const BehaviourNote& other) { return other.id == id; });
  if (note == run.behaviours.end() || note->basis.empty()) return "";
  const std::string line = "basis: " + Printable(note->basis);
  if (note->basis == "implementation") return line + " only; no cited documentation promises all of this behaviour";
  if (note->basis == "roadmap") return line + " only; this is a requirement for the bundled cluster";
  return line;
}

}  // namespace kp::reports

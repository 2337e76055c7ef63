#include "reports/basis_line.h"

#include <algorithm>

#include "reports/literal_text.h"

namespace kp::reports {

std::string BasisLine(const RunRecord& run, std::string_view id) {
  const auto note = std::ranges::find_if(run.behaviours, [id](const BehaviourNote& other) { return other.id == id; });
  if (note == run.behaviours.end() || note->basis.empty()) return "";
  const std::string line = "basis: " + Printable(note->basis);
  if (note->basis == "implementation") return line + " only; no cited documentation promises all of this behaviour";
  if (note->basis == "roadmap") return line + " only; this is a requirement for the bundled cluster";
  return line;
}

}  // namespace kp::reports

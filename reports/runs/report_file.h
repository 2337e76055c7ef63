// The files that commands write into the directory of --out, where the user may have files of the same names.
#pragma once

#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::reports {

// The first line of the YAML files among them.
inline constexpr std::string_view kReportComment = "# Written by kubeproof.\n";

// The files that every run has.
inline constexpr const char* kReportFiles[] = {"results.json", "junit.xml", "summary.md", "report.html"};

// Whether the name and the content of the file are those of a report.
bool IsOwnReportFile(const std::string& path);

// Renames the file to PATH.original, with a warning, unless its content shows that kubeproof has written it.
Status SetAsideUsersFile(const std::string& path);

// The text is redacted.
Status WriteReportFile(const std::string& path, const std::string& text);
Status RemoveReportFile(const std::string& path);

}  // namespace kp::reports

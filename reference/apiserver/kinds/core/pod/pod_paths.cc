#include "reference/apiserver/kinds/core/pod/pod_paths.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::apiserver {

void CheckPath(const Checked& path) {
  const auto parts = Split(path.text(), '/');
  if (std::ranges::find(parts, "..") != parts.end()) path.Invalid("must not contain '..'");
}

void CheckRelativePath(const Checked& path) {
  if (path.text().starts_with('/')) path.Invalid("must be a relative path");
  CheckPath(path);
}

void CheckFilePath(const Checked& path) {
  CheckRelativePath(path);
  if (path.text().starts_with("..") && !path.text().starts_with("../")) path.Invalid("must not start with '..'");
}

}  // namespace kp::apiserver

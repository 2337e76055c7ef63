// The rules of paths below a folder that they must not leave.
// Source: kubernetes pkg/apis/core/validation validatePathNoBacksteps, validateLocalDescendingPath,
// ValidateLocalNonReservedPath.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// No part is "..".
void CheckPath(const Checked& path);
// Relative as well.
void CheckRelativePath(const Checked& path);
// Of a file that a volume is filled with: names that start with ".." are the kubelet's own.
void CheckFilePath(const Checked& path);

}  // namespace kp::apiserver

// A flag that names a release which the bundled cluster can play.
#pragma once

#include <string>

#include "reference/base/emulated_version.h"

namespace kp::cli {

// As --emulated-version, but the error names this flag.
inline Result<int> ReleaseOf(const std::string& flag, const std::string& text) {
  Result<int> release = EmulatedRelease({text});
  if (release.ok()) return release;
  const std::string& message = release.error().message();
  return Status(Code::kInvalidArgument, "--" + flag + message.substr(message.find(':')));
}

}  // namespace kp::cli

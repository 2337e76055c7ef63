// The URLs of HTTP requests that follow redirects: those of image pulls and of probes.
#pragma once

#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::containers {

struct Url {
  bool secure = true;
  std::string host;  // with the port
  std::string target = "/";
  // kInvalidArgument for anything but http and https.
  static Result<Url> Parse(std::string_view text);
  // What the `location` of an answer from here means (RFC 3986, 5.2).
  Result<Url> Resolve(std::string_view location) const;

  bool HasPort() const;
  // Returns "HOST:PORT", with the default port of the scheme if the URL has none.
  std::string Address() const;
};

}  // namespace kp::containers

// Debian's nginx and wrk, which the benchmarks of HTTP traffic are compared with.
#pragma once

#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::cli {

inline constexpr char kNginx[] = "/usr/sbin/nginx";
inline constexpr char kWrk[] = "/usr/bin/wrk";

// kNotFound if one of them is not installed.
Status FindHttpPeers();

// Configures a single process that keeps connections open and has all its files in `directory`, and returns its
// arguments. `http` is the content of that block. The process writes nginx.pid once it listens.
Result<std::vector<std::string>> PrepareNginx(const std::string& directory, const std::string& http);

// One thread with 32 connections.
std::vector<std::string> WrkArguments(const std::string& host, const std::string& address, int seconds);

struct WrkReport {
  double requests = 0;
  double rate = 0;  // per second
};

// An error if a request has failed.
Result<WrkReport> ReadWrkReport(const std::string& log);

}  // namespace kp::cli

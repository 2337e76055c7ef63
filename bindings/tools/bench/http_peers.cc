#include "bindings/tools/bench/http_peers.h"

#include <cstdlib>
#include <filesystem>

#include "fixtures/host/files/whole_file.h"

namespace kp::cli {

Status FindHttpPeers() {
  if (std::filesystem::exists(kNginx) && std::filesystem::exists(kWrk)) return Status::Ok();
  return {Code::kNotFound, "install Debian's packages nginx and wrk"};
}

Result<std::vector<std::string>> PrepareNginx(const std::string& directory, const std::string& http) {
  std::string text =
      "daemon off; master_process off; pid nginx.pid; events { worker_connections 16000; }\n"
      "http { access_log off; keepalive_requests 1000000000;\n";
  for (const char* use : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"})
    text += std::string(use) + "_temp_path nginx-" + use + ";\n";
  if (Status written = fixtures::WriteFile(directory + "/nginx.conf", text + http + "\n}\n"); !written.ok())
    return written;
  return std::vector<std::string>{"-p", directory, "-c", "nginx.conf", "-e", "stderr"};
}

std::vector<std::string> WrkArguments(const std::string& host, const std::string& address, int seconds) {
  return {"-t1", "-c32", "-d" + std::to_string(seconds), "-HHost: " + host, "http://" + address};
}

Result<WrkReport> ReadWrkReport(const std::string& log) {
  const auto text = fixtures::ReadFile(log);
  if (!text.ok()) return text.status();
  constexpr std::string_view kRateLabel = "Requests/sec:";
  // text of: wrk
  const size_t total = text->find(" requests in ");
  const size_t rate = text->find(kRateLabel);
  const bool has_failures = text->find("Non-2xx") != std::string::npos || text->find("errors") != std::string::npos;
  if (total == std::string::npos || rate == std::string::npos || has_failures)
    return Status(Code::kUnavailable, "wrk: " + *text);
  return WrkReport{std::strtod(text->c_str() + text->rfind('\n', total), nullptr),
                   std::strtod(text->c_str() + rate + kRateLabel.size(), nullptr)};
}

}  // namespace kp::cli

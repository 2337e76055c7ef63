#include "reference/containers/supervisor/log_writer.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <vector>

#include "reference/base/strings.h"
#include "reference/base/time.h"
#include "reference/containers/supervisor/loop.h"

namespace kp::containers {
namespace {

// As containerd's default: longer lines are written in parts.
constexpr size_t kLongestLine = 16 << 10;
constexpr int kAppend = O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC;
constexpr mode_t kMode = 0640;

void AppendLine(std::string& out, std::string_view stream, char tag, std::string_view text, int64_t wall_nanos) {
  const std::string second = FormatRfc3339(WallTime(Duration(wall_nanos)));
  char fraction[16];
  std::snprintf(fraction, sizeof fraction, ".%09dZ ", static_cast<int>(wall_nanos % 1'000'000'000));
  out.append(second, 0, second.size() - 1).append(fraction).append(stream);
  out.append({' ', tag, ' '}).append(text).append("\n");
}

// They are named by their runs: "3.log", "3.log.20160102-150405", "3.log.message".
void DropOldLogs(const std::string& path) {
  const size_t slash = path.rfind('/');
  const auto run_of = [](const std::string& name) { return ParseInt(name.substr(0, name.find('.'))); };
  const auto run = run_of(path.substr(slash + 1));
  for (const std::string& name : NamesIn(path.substr(0, slash))) {
    const auto other = run_of(name);
    if (run && other && *other < *run - 1) unlink((path.substr(0, slash + 1) + name).c_str());
  }
}

}  // namespace

std::string LogLines(std::string_view stream, std::string_view text, int64_t wall_nanos, std::string& rest) {
  std::string lines;
  while (!text.empty()) {
    const size_t end = text.find('\n');
    const std::string_view part = text.substr(0, end);
    if (rest.size() + part.size() > kLongestLine) {
      const size_t fits = kLongestLine - rest.size();
      rest.append(part.substr(0, fits));
      AppendLine(lines, stream, 'P', rest, wall_nanos);
      rest.clear();
      text.remove_prefix(fits);
      continue;
    }
    rest.append(part);
    if (end == std::string_view::npos) break;
    AppendLine(lines, stream, 'F', rest, wall_nanos);
    rest.clear();
    text.remove_prefix(end + 1);
  }
  return lines;
}

std::string LastLogLine(std::string_view stream, int64_t wall_nanos, std::string& rest) {
  std::string line;
  if (!rest.empty()) AppendLine(line, stream, 'P', rest, wall_nanos);
  rest.clear();
  return line;
}

Result<LogWriter> LogWriter::Open(const std::string& path, int64_t most_bytes) {
  Status made = MakeFolders(path.substr(0, path.rfind('/')));
  if (!made.ok()) return made;
  DropOldLogs(path);
  Fd file(open(path.c_str(), kAppend, kMode));
  if (!file) return SystemError("open log " + path);
  const off_t size = lseek(file.get(), 0, SEEK_END);
  return LogWriter(path, std::move(file), size, most_bytes);
}

void LogWriter::PutAside() {
  if (PutLogAside(path_, WallTime(Duration(WallNanos()))).empty()) return;
  Fd next(open(path_.c_str(), kAppend, kMode));
  if (!next) return;
  file_ = std::move(next);
  size_ = 0;
}

void LogWriter::Write(std::string_view stream, std::string_view text) {
  Append(LogLines(stream, text, WallNanos(), stream == "stdout" ? stdout_rest_ : stderr_rest_));
}

void LogWriter::Finish() {
  Append(LastLogLine("stdout", WallNanos(), stdout_rest_) + LastLogLine("stderr", WallNanos(), stderr_rest_));
  file_.Reset();
}

// A full disk costs log lines, never the container.
void LogWriter::Append(const std::string& lines) {
  if (!file_ || lines.empty()) return;
  if (size_ >= most_bytes_) PutAside();
  const ssize_t written = write(file_.get(), lines.data(), lines.size());
  if (written > 0) size_ += written;
}

}  // namespace kp::containers

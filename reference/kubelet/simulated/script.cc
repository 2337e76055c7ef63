#include "reference/kubelet/simulated/script.h"

#include <algorithm>
#include <cstdlib>

#include "reference/base/strings.h"

namespace kp::kubelet {
namespace {

// "5", "0.5" are seconds as sleep(1) takes them; "250ms" is Go's form.
Duration ParseTime(std::string_view text) {
  auto go = ParseDuration(text);
  if (go.ok()) return *go;
  auto seconds = ParseDuration(std::string(text) + "s");
  return seconds.ok() ? *seconds : Duration(0);
}

std::string_view BaseName(std::string_view path) {
  size_t slash = path.rfind('/');
  return slash == std::string_view::npos ? path : path.substr(slash + 1);
}

std::optional<double> ParseNumber(std::string_view text) {
  const std::string number(text);
  char* end = nullptr;
  const double value = std::strtod(number.c_str(), &end);
  return number.empty() || end != number.c_str() + number.size() ? std::nullopt : std::optional(value);
}

// The value of "--NAME=VALUE"; "" without one.
std::string_view OptionOf(const std::vector<std::string>& words, std::string_view option) {
  for (std::string_view word : words) {
    if (ConsumePrefix(word, option)) return word;
  }
  return "";
}

std::map<std::string, SimMetric> MetricsOf(const std::vector<std::string>& words) {
  std::map<std::string, SimMetric> metrics;
  for (const std::string& word : words) {
    const size_t equals = word.rfind('=');  // a label may hold others
    if (word.starts_with('-') || equals == std::string::npos) continue;
    const std::optional<SimMetric> metric = SimMetric::Parse(std::string_view(word).substr(equals + 1));
    if (metric) metrics[word.substr(0, equals)] = *metric;
  }
  return metrics;
}

Duration After(const std::vector<std::string>& words) {
  for (std::string_view word : words) {
    if (ConsumePrefix(word, "--after=")) return ParseTime(word);
  }
  return Duration(0);
}

uint64_t NumberOf(const std::vector<std::string>& words, std::string_view option) {
  return static_cast<uint64_t>(std::max<int64_t>(ParseInt(OptionOf(words, option)).value_or(0), 0));
}

// Of programs that only use something. False: it is another one.
bool ReadUse(std::string_view program, const std::vector<std::string>& words, Script& script) {
  constexpr uint64_t kMegabyte = 1 << 20;
  if (program == "allocate") {
    script.memory_bytes = NumberOf(words, "--megabytes=") * kMegabyte;
  } else if (program == "fill") {
    script.disk_bytes = NumberOf(words, "--megabytes=") * kMegabyte;
    script.hides_disk = std::ranges::find(words, "--deleted") != words.end();
  } else if (program == "crowd") {
    script.processes += NumberOf(words, "--processes=");
  } else {
    return false;
  }
  script.starts_using = After(words);
  return true;
}

int64_t PortOf(const std::vector<std::string>& words) {
  for (std::string_view word : words) {
    if (ConsumePrefix(word, "--port=")) return ParseInt(word).value_or(0);
  }
  return 80;
}

// One line of shell: each command takes its time, and the line ends with the last one's code.
Script ReadShell(std::string_view line) {
  Script script;
  Duration elapsed{};
  std::string text(line);
  for (size_t at = text.find("&&"); at != std::string::npos; at = text.find("&&")) text.replace(at, 2, ";&");
  for (std::string_view part : Split(text, ';')) {
    bool needs_success = part.starts_with("&");
    if (needs_success) part.remove_prefix(1);
    if (needs_success && script.exit_code != 0) continue;
    std::vector<std::string> words;
    for (std::string_view word : Split(Trim(part), ' ')) {
      if (!word.empty()) words.emplace_back(word);
    }
    if (words.empty()) continue;
    std::string_view program = BaseName(words[0]);
    const std::string_view operand = words.size() > 1 ? std::string_view(words[1]) : "";
    if (program == "sleep" && operand == "infinity") return script;
    if (program == "sleep") elapsed += ParseTime(operand);
    if (program == "exec" || program == "while") {
      script.known = operand == "true" || operand == ":" || words.back() == "infinity";
      return script;
    }
    if (program == "echo") {
      const bool ends_line = words.size() < 2 || words[1] != "-n";
      script.output += Join({words.begin() + (ends_line ? 1 : 2), words.end()}, " ") + (ends_line ? "\n" : "");
    }
    script.exit_code = program == "false" ? 1 : 0;
    if (program == "exit") {
      script.exit_code = words.size() > 1 ? static_cast<int>(ParseInt(words[1]).value_or(2) & 255) : 0;
      break;
    }
  }
  script.ends_after = elapsed;
  return script;
}

}  // namespace

std::optional<SimMetric> SimMetric::Parse(std::string_view text) {
  const size_t plus = text.find('+', 1);
  const std::optional<double> start = ParseNumber(text.substr(0, plus));
  const std::optional<double> growth = plus == std::string_view::npos ? 0 : ParseNumber(text.substr(plus + 1));
  if (!start || !growth) return std::nullopt;
  return SimMetric{*start, *growth};
}

Script ReadScript(const std::vector<std::string>& command, const std::vector<std::string>& args) {
  std::vector<std::string> words = command;
  words.insert(words.end(), args.begin(), args.end());
  if (!words.empty() && BaseName(words[0]) == "testpod") words.erase(words.begin());
  Script script;
  if (words.empty()) return {.known = false};
  std::string_view program = BaseName(words[0]);
  bool shell = (program == "sh" || program == "bash") && words.size() > 2 && words[1] == "-c";
  if (shell) return ReadShell(words[2]);
  if (program == "exit" || program == "true" || program == "false") {
    script.exit_code = program == "false" ? 1 : 0;
    if (program == "exit" && words.size() > 1)
      script.exit_code = static_cast<int>(ParseInt(words[1]).value_or(2) & 255);
    script.ends_after = After(words);
  } else if (program == "crash") {
    script.exit_code = 139;  // 128 + SIGSEGV
    script.ends_after = After(words);
  } else if (program == "oom") {
    script.exit_code = 137;
    script.reason = "OOMKilled";
    script.ends_after = After(words);
  } else if (program == "sleep" && words.size() > 1 && words[1] != "infinity") {
    script.ends_after = ParseTime(words[1]);
  } else if (program == "stubborn") {
    script.ignores_sigterm = true;
  } else if (program == "http" || program == "tcp" || program == "echo") {
    script.serves = true;
    script.web = program == "http";
    script.port = PortOf(words);
    script.metrics = MetricsOf(words);
  } else if (program == "grpc") {
    script.serves = OptionOf(words, "--status=").empty() || OptionOf(words, "--status=") == "1";
    script.port = PortOf(words);
  } else if (program == "burn") {
    constexpr double kNanos = 1e9;
    script.nano_cpus = static_cast<uint64_t>(ParseNumber(OptionOf(words, "--cpu=")).value_or(1) * kNanos);
    if (words.size() > 1 && !words[1].starts_with('-')) script.ends_after = ParseTime(words[1]);
  } else if (!ReadUse(program, words, script)) {
    script.known = program == "sleep";
  }
  return script;
}

}  // namespace kp::kubelet

// Source: kubernetes pkg/apis/core/validation validateHandler, validateLivenessProbe, validateReadinessProbe,
// validateStartupProbe, validateLifecycle.
#include "reference/apiserver/kinds/core/pod/pod_probes.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

bool IsHeaderName(std::string_view name) {
  const auto fits = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
  };
  return !name.empty() && std::ranges::all_of(name, fits);
}

// A number, or the name of one of the container's ports.
void CheckPort(const Checked& port) {
  if (port.value().is_string()) return port.Invalid(api::CheckPortName(port.text()));
  if (port.number() < 1 || port.number() > 65535) port.Invalid("must be between 1 and 65535, inclusive");
}

void CheckHttpGet(const Checked& get) {
  CheckPort(get["port"]);
  for (const Checked& header : get["httpHeaders"]) {
    if (IsHeaderName(header["name"].text())) continue;
    get["httpHeaders"]
        .Holding(header["name"].value())
        .Invalid(
            "a valid HTTP header must consist of alphanumeric "
            "characters or '-' (e.g. 'X-Header-Name')");
  }
  if (get["protocol"].text() != "HTTP2") return;
  if (get["scheme"].text() != "HTTP") {
    get["protocol"].Invalid("is only supported with HTTP (H2C)");
  } else if (!get["host"].empty()) {
    get["host"].Invalid("must be empty when `protocol` is \"HTTP2\"");
  }
}

void CheckSleep(const Checked& sleep, const Value& spec) {
  const Value& grace = spec["terminationGracePeriodSeconds"];
  const int64_t seconds = sleep["seconds"].number();
  if (grace.is_null() || (seconds >= 0 && seconds <= grace.AsInt())) return;
  sleep.Holding(sleep["seconds"].value())
      .Invalid("must be non-negative and less than terminationGracePeriodSeconds (" + std::to_string(grace.AsInt()) +
               ")");
}

void CheckAction(std::string_view name, const Checked& action, const Value& spec) {
  if (name == "exec" && action["command"].empty()) action["command"].Required();
  if (name == "httpGet") CheckHttpGet(action);
  if (name == "tcpSocket") CheckPort(action["port"]);
  if (name == "sleep") CheckSleep(action, spec);
}

void CheckHandler(const Checked& handler, const Value& spec) {
  bool found = false;
  for (const char* name : {"exec", "httpGet", "tcpSocket", "grpc", "sleep"}) {
    const Checked action = handler[name];
    if (!action.is_set()) continue;
    if (found) {
      action.Forbidden("may not specify more than 1 handler type");
    } else {
      CheckAction(name, action, spec);
    }
    found = true;
  }
  if (!found) handler.Required("must specify a handler type");
}

// Windows knows two.
const std::vector<std::string>& StopSignals(std::string_view os) {
  static const std::vector<std::string> kWindows = {"SIGKILL", "SIGTERM"};
  static const std::vector<std::string> kLinux = [] {
    std::vector<std::string> all = {
        "SIGABRT", "SIGALRM",   "SIGBUS",  "SIGCHLD", "SIGCLD",  "SIGCONT",   "SIGFPE",   "SIGHUP",   "SIGILL",
        "SIGINT",  "SIGIO",     "SIGIOT",  "SIGKILL", "SIGPIPE", "SIGPOLL",   "SIGPROF",  "SIGPWR",   "SIGQUIT",
        "SIGSEGV", "SIGSTKFLT", "SIGSTOP", "SIGSYS",  "SIGTERM", "SIGTRAP",   "SIGTSTP",  "SIGTTIN",  "SIGTTOU",
        "SIGURG",  "SIGUSR1",   "SIGUSR2", "SIGXCPU", "SIGXFSZ", "SIGVTALRM", "SIGWINCH", "SIGRTMIN", "SIGRTMAX"};
    for (int i = 1; i <= 15; ++i) all.push_back("SIGRTMIN+" + std::to_string(i));
    for (int i = 1; i <= 14; ++i) all.push_back("SIGRTMAX-" + std::to_string(i));
    return all;
  }();
  return os == "windows" ? kWindows : kLinux;
}

void CheckStopSignal(const Checked& signal, const Value& spec) {
  const std::string_view os = spec["os"]["name"].AsString();
  if (os.empty()) return signal.Forbidden("may not be set for containers with empty `spec.os.name`");
  const std::vector<std::string>& known = StopSignals(os);
  if (std::ranges::find(known, signal.text()) == known.end()) signal.NotSupported(known);
}

}  // namespace

void CheckProbesAndHooks(const Checked& container, const Value& spec) {
  for (const char* name : {"livenessProbe", "readinessProbe", "startupProbe"}) {
    const Checked probe = container[name];
    if (!probe.is_set()) continue;
    CheckHandler(probe, spec);
    if (std::string_view(name) == "readinessProbe") {
      const Checked grace = probe["terminationGracePeriodSeconds"];
      if (grace.is_set()) grace.Invalid("must not be set for readinessProbes");
    } else if (probe["successThreshold"].number(1) != 1) {
      probe["successThreshold"].Invalid("must be 1");
    }
  }
  for (const char* name : {"postStart", "preStop"}) {
    const Checked hook = container["lifecycle"][name];
    if (hook.is_set()) CheckHandler(hook, spec);
  }
  const Checked signal = container["lifecycle"]["stopSignal"];
  if (signal.is_set()) CheckStopSignal(signal, spec);
}

}  // namespace kp::apiserver

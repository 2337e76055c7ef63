#include "reference/containers/network/cni_plugin.h"

#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <memory>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/runtime/spawn.h"

namespace kp::containers {

using api::Value;

namespace {

constexpr Duration kPeriod = 2ms;
constexpr size_t kLongestComplaint = 500;
// Plugins run programs such as iptables.
constexpr char kPath[] = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

Result<std::string> FindPlugin(const std::string& type, const std::vector<std::string>& folders) {
  for (const std::string& folder : folders) {
    if (const std::string path = folder + "/" + type; access(path.c_str(), X_OK) == 0) return path;
  }
  return Status(Code::kNotFound, "no CNI plugin " + Quote(type) + " in " + Join(folders, ", "));
}

struct Running {
  CniCall call;
  Completion<Result<Value>> done;
  Time deadline;
  int pid = 0;
  Fd output{memfd_create("output", MFD_CLOEXEC)};
  Fd errors{memfd_create("errors", MFD_CLOEXEC)};
};

std::string ContentOf(const Fd& file) {
  const Result<std::string> text = ReadFile("/proc/self/fd/" + std::to_string(file.get()));
  return text.ok() ? *text : "";
}

Status Start(Running& running) {
  const CniCall& call = running.call;
  const Result<std::string> program = FindPlugin(call.request["type"].str(), call.folders);
  if (!program.ok()) return program.status();
  const std::string request = api::ToJson(call.request);
  const Fd input(memfd_create("input", MFD_CLOEXEC));
  if (!input || !running.output || !running.errors ||
      pwrite(input.get(), request.data(), request.size(), 0) != static_cast<ssize_t>(request.size())) {
    return SystemError("make a file in memory");
  }
  const NetworkVisit visit(call.node_network);
  if (!visit.status().ok()) return visit.status();
  const Result<int> pid = Spawn(
      *program, {*program}, {input.get(), running.output.get(), running.errors.get()},
      {"CNI_COMMAND=" + call.command, "CNI_CONTAINERID=" + call.container, "CNI_NETNS=" + call.pod_network,
       "CNI_IFNAME=" + call.interface, "CNI_ARGS=" + call.arguments, "CNI_PATH=" + Join(call.folders, ":"), kPath});
  if (pid.ok()) running.pid = *pid;
  return pid.status();
}

// Of one that has ended with this status.
Result<Value> AnswerOf(const Running& running, int status, bool is_late) {
  const CniCall& call = running.call;
  const std::string output = ContentOf(running.output);
  const Result<Value> parsed = api::ParseJson(output);
  if (status == 0 && call.command == "DEL") return Value();
  if (status == 0 && parsed.ok() && parsed->is_object()) return parsed;
  std::string why = parsed.ok() ? (*parsed)["msg"].str() : "";
  if (!why.empty() && !(*parsed)["details"].empty()) why += "; " + (*parsed)["details"].str();
  if (why.empty()) why = Trim(ContentOf(running.errors) + output);
  if (status == 0) why = "its result is no JSON object: " + Quote(output);
  if (is_late) why = "no answer within " + FormatDuration(call.patience);
  return Status(Code::kUnknown, "CNI plugin " + Quote(call.request["type"].AsString()) + " failed (" + call.command +
                                    "): " + why.substr(0, kLongestComplaint));
}

void Await(runtime::Env& env, const std::shared_ptr<Running>& running) {
  env.After(kPeriod, [&env, running] {
    int status = 0;
    const bool is_late = env.Now() > running->deadline;
    if (waitpid(running->pid, &status, WNOHANG) != 0) return running->done(AnswerOf(*running, status, is_late));
    if (is_late) kill(running->pid, SIGKILL);
    Await(env, running);
  });
}

}  // namespace

Status CheckCniPlugins(const Value& network, const std::vector<std::string>& folders) {
  for (const Value& plugin : network["plugins"].items()) {
    if (const auto found = FindPlugin(plugin["type"].str(), folders); !found.ok()) return found.status();
  }
  return Status::Ok();
}

void CallCniPlugin(runtime::Env& env, const CniCall& call, Completion<Result<Value>> done) {
  auto running = std::make_shared<Running>();
  running->call = call;
  running->done = std::move(done);
  running->deadline = env.Now() + call.patience;
  const Status started = Start(*running);
  if (started.ok()) return Await(env, running);
  env.Post([running, started] { running->done(started); });
}

}  // namespace kp::containers

#include "reference/proxy/kernel/command.h"

#include <sys/mman.h>
#include <unistd.h>

#include <memory>

#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/network/network_visit.h"
#include "reference/runtime/subprocess/subprocess.h"

namespace kp::proxy {

using containers::Fd;
using containers::SystemError;

namespace {

constexpr Duration kPeriod = 2ms;

struct Running {
  std::string name;
  std::optional<runtime::Subprocess> process;
  Fd output{memfd_create("output", MFD_CLOEXEC)};
  Completion<Result<std::string>> done;
};

std::string Content(const Fd& file) {
  std::string text(static_cast<size_t>(lseek(file.get(), 0, SEEK_END)), '\0');
  const ssize_t size = pread(file.get(), text.data(), text.size(), 0);
  text.resize(size < 0 ? 0 : static_cast<size_t>(size));
  return text;
}

// Waits for its end.
Result<std::string> AnswerOf(Running& running) {
  const int status = running.process->Wait();
  std::string text = Content(running.output);
  if (status == 0) return text;
  return Status(Code::kUnknown, running.name + ": " + std::string(Trim(text)));
}

void Await(runtime::Env& env, const std::shared_ptr<Running>& running) {
  env.After(kPeriod, [&env, running] {
    if (running->process->Running()) return Await(env, running);
    running->done(AnswerOf(*running));
  });
}

Status Start(const std::string& network, const std::vector<std::string>& words, const std::string& input,
             Running& running) {
  const Fd text(memfd_create("input", MFD_CLOEXEC));
  if (!text || !running.output) return SystemError("make a file in memory");
  if (write(text.get(), input.data(), input.size()) != static_cast<ssize_t>(input.size())) {
    return SystemError("write to a file in memory");
  }
  lseek(text.get(), 0, SEEK_SET);
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  const int output = running.output.get();
  const auto process = runtime::Subprocess::Start(words, {.input = text.get(), .output = output, .errors = output});
  if (!process.ok()) return {Code::kNotFound, "run " + words[0] + ": " + Lower(process.status().message())};
  running.process = *process;
  return Status::Ok();
}

}  // namespace

void RunCommand(runtime::Env& env, const std::string& network, const std::vector<std::string>& words,
                const std::string& input, Completion<Result<std::string>> done) {
  auto running = std::make_shared<Running>();
  running->name = words[0];
  running->done = std::move(done);
  Status started = Start(network, words, input, *running);
  if (started.ok()) return Await(env, running);
  env.Post([running, started] { running->done(started); });
}

Result<std::string> RunCommandNow(const std::string& network, const std::vector<std::string>& words,
                                  const std::string& input) {
  Running running;
  running.name = words[0];
  if (Status started = Start(network, words, input, running); !started.ok()) return started;
  return AnswerOf(running);
}

}  // namespace kp::proxy

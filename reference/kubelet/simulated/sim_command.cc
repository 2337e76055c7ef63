#include "reference/kubelet/simulated/sim_command.h"

#include <set>
#include <utility>

#include "reference/base/strings.h"
#include "reference/kubelet/simulated/script.h"

namespace kp::kubelet {
namespace {

constexpr int kKilled = 137;  // 128 + SIGKILL

class SimCommand final : public Program {
 public:
  SimCommand(runtime::Env& env, ProgramHandler& handler) : env_(env), handler_(handler), timer_(env) {}

  void Start(const ProgramConfig& config) {
    std::vector<std::string> words = config.command;
    const std::string program = words.empty() ? "" : words[0].substr(words[0].rfind('/') + 1);
    if (program == "kubeproof-answer" && words.size() == 3) {
      if (!words[2].empty()) env_.Post(alive_.Wrap([this, text = words[2]] { handler_.OnOutput(text); }));
      return End(Duration(0), static_cast<int>(ParseInt(words[1]).value_or(0)));
    }
    static const std::set<std::string_view> kKnown = {"echo", "cat", "sleep", "exit", "true", "false", "sh", "bash"};
    if (!kKnown.contains(program)) {
      const std::string why = "exec: " + Quote(program) + ": executable file not found in $PATH";
      return End(Duration(0), Status(Code::kNotFound, why + " (a simulated container has few commands)"));
    }
    copies_ = program == "cat" && config.input;
    if (copies_) return;
    if (program == "echo") words = {"sh", "-c", Join(words, " ")};
    const Script script = program == "cat" ? Script{.ends_after = Duration(0)} : ReadScript(words, {});
    if (!script.output.empty()) {
      env_.Post(alive_.Wrap([this, text = script.output] { handler_.OnOutput(text); }));
    }
    if (script.ends_after) End(*script.ends_after, script.exit_code);
  }

  bool Write(std::string_view input) override {
    if (copies_) env_.Post(alive_.Wrap([this, text = std::string(input)] { handler_.OnOutput(text); }));
    return true;
  }
  void CloseInput() override {
    env_.Post(alive_.Wrap([this] { handler_.OnInputClosed(); }));
    if (copies_) End(Duration(0), 0);
  }
  void Resize(int, int) override {}
  std::weak_ptr<const runtime::Task> kill() const { return kill_; }
  void PauseOutput(bool) override {}  // it says little

  void End(Duration after, const Result<int>& outcome) {
    timer_.Start(after, [this, outcome] { handler_.OnEnd(outcome); });
  }

 private:
  runtime::Env& env_;
  ProgramHandler& handler_;
  runtime::Timer timer_;
  bool copies_ = false;
  const std::shared_ptr<const runtime::Task> kill_ =
      std::make_shared<const runtime::Task>([this] { End(Duration(0), kKilled); });
  Alive alive_;
};

}  // namespace

SimulatedRun RunSimulated(runtime::Env& env, const ProgramConfig& config, ProgramHandler& handler) {
  auto program = std::make_unique<SimCommand>(env, handler);
  program->Start(config);
  auto kill = program->kill();
  return {std::move(program), std::move(kill)};
}

std::unique_ptr<Program> RefuseSimulated(runtime::Env& env, const std::string& why, ProgramHandler& handler) {
  auto program = std::make_unique<SimCommand>(env, handler);
  program->End(Duration(0), Status(Code::kUnavailable, why));
  return program;
}

}  // namespace kp::kubelet

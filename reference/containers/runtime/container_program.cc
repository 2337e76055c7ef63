#include "reference/containers/runtime/container_program.h"

#include "reference/base/strings.h"
#include "reference/containers/kernel/pod_fields.h"

namespace kp::containers {
namespace {

constexpr Duration kPatience = 5s;

// By the exit codes of shells.
Code CodeOfFailure(int64_t exit_code) {
  return exit_code == 127 ? Code::kNotFound : exit_code == 126 ? Code::kPermissionDenied : Code::kUnavailable;
}

class SupervisedProgram : public kubelet::Program, private runtime::StreamHandler {
 public:
  SupervisedProgram(runtime::Env& env, const std::string& socket, const PodMessage& request,
                    kubelet::ProgramHandler& handler)
      : handler_(handler), waiting_(Frame(request)) {
    env.network().Dial("unix:" + socket, kPatience,
                       alive_.Wrap([this](Result<std::unique_ptr<runtime::Stream>> stream) {
                         if (!stream.ok()) return handler_.OnEnd(Status(Code::kUnavailable, "container not running"));
                         stream_ = std::move(*stream);
                         stream_->PauseReading(paused_);
                         stream_->SetHandler(this);
                         stream_->Write(waiting_);
                       }));
  }
  ~SupervisedProgram() override {
    if (stream_ != nullptr) stream_->SetHandler(nullptr);
  }

  bool Write(std::string_view input) override { return Send({"input", "", std::string(input), 0, ""}); }
  void CloseInput() override { Send({"close-input", "", "", 0, ""}); }
  void Resize(int rows, int columns) override { Send({"resize", "", "", int64_t{rows} << 16 | columns, ""}); }
  void PauseOutput(bool paused) override {
    paused_ = paused;
    if (stream_ != nullptr) stream_->PauseReading(paused);
  }

 private:
  bool Send(const PodMessage& message) {
    if (stream_ != nullptr) return stream_->Write(Frame(message));
    waiting_ += Frame(message);
    return true;  // the supervisor is on this machine: it answers soon
  }
  void OnWritable() override { handler_.OnInputTaken(); }

  void OnData(std::string_view bytes) override {
    reader_.Append(bytes);
    PodMessage message;
    while (reader_.Next(message)) {
      if (message.kind == "output") handler_.OnOutput(message.text);
      if (message.kind == "errors") handler_.OnErrors(message.text);
      if (message.kind == "input-taken") handler_.OnInputClosed();
      // With an id it is news of a container, told to everybody who has not asked for anything yet.
      if (message.kind == "exited" && message.id.empty()) return End(static_cast<int>(message.number));
      if (message.kind == "failed") return End(Status(CodeOfFailure(message.number), message.text));
    }
  }
  void OnClose(const Status&) override {
    if (!ended_) End(Status(Code::kUnavailable, "the container no longer exists"));
  }
  // The handler may destroy this.
  void End(const Result<int>& exit_code) {
    ended_ = true;
    handler_.OnEnd(exit_code);
  }

  kubelet::ProgramHandler& handler_;
  std::unique_ptr<runtime::Stream> stream_;
  FrameReader reader_;
  std::string waiting_;  // until the stream is there
  bool paused_ = false;
  bool ended_ = false;
  Alive alive_;
};

// Owns itself until the program has ended or its time is up.
class BoundedRun : public kubelet::ProgramHandler {
 public:
  BoundedRun(runtime::Env& env, Duration limit, Completion<Result<ProgramEnd>> done)
      : env_(env), done_(std::move(done)), timer_(env) {
    timer_.Start(limit, [this] { OnEnd(Status(Code::kDeadlineExceeded, "command timed out")); });
  }
  void Start(const std::string& socket, const std::string& container, std::vector<std::string> command) {
    program_ = RunInContainer(env_, socket, container, {std::move(command), false, false}, *this);
  }
  void OnOutput(std::string_view text) override { Keep(text, end_.output); }
  void OnErrors(std::string_view text) override { Keep(text, end_.errors); }
  void OnEnd(const Result<int>& exit_code) override {
    timer_.Stop();
    auto done = std::move(done_);
    // The program's own code is on the call stack.
    env_.Post([this] { delete this; });
    if (!exit_code.ok()) return done(exit_code.status());
    end_.exit_code = *exit_code;
    done(end_);
  }

 private:
  static void Keep(std::string_view text, std::string& in) { in += text.substr(0, ProgramEnd::kMostBytes - in.size()); }

  runtime::Env& env_;
  Completion<Result<ProgramEnd>> done_;
  runtime::Timer timer_;
  ProgramEnd end_;
  std::unique_ptr<kubelet::Program> program_;
};

}  // namespace

std::unique_ptr<kubelet::Program> RunInContainer(runtime::Env& env, const std::string& socket,
                                                 const std::string& container, const kubelet::ProgramConfig& config,
                                                 kubelet::ProgramHandler& handler) {
  ProcessSpec process;
  process.arguments = config.command;
  process.terminal = config.terminal;
  process.input = config.input;
  const PodMessage request{"exec", container, "", 0, ToRecord(std::move(process))};
  return std::make_unique<SupervisedProgram>(env, socket, request, handler);
}

std::unique_ptr<kubelet::Program> AttachToContainer(runtime::Env& env, const std::string& socket,
                                                    const std::string& container, const kubelet::ProgramConfig& config,
                                                    kubelet::ProgramHandler& handler) {
  return std::make_unique<SupervisedProgram>(env, socket, PodMessage{"attach", container, "", config.input ? 1 : 0, ""},
                                             handler);
}

std::unique_ptr<kubelet::Program> ConnectToPort(runtime::Env& env, const std::string& socket, int port,
                                                kubelet::ProgramHandler& handler) {
  return std::make_unique<SupervisedProgram>(env, socket, PodMessage{"forward", "", "", port, ""}, handler);
}

void RunToEnd(runtime::Env& env, const std::string& socket, const std::string& container,
              std::vector<std::string> command, Duration limit, Completion<Result<ProgramEnd>> done) {
  (new BoundedRun(env, limit, std::move(done)))->Start(socket, container, std::move(command));
}

}  // namespace kp::containers

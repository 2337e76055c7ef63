// One container: its programs, its log, its end.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/containers/supervisor/client.h"
#include "reference/containers/supervisor/launch.h"
#include "reference/containers/supervisor/log_writer.h"
#include "reference/containers/supervisor/loop.h"
#include "reference/containers/supervisor/program_input.h"
#include "reference/containers/supervisor/program_output.h"

namespace kp::containers {

class Container {
 public:
  // `folder` is its own; `pod` outlives it; `beside` is a process that sees the same others as its own will, 0 where
  // these are alone.
  Container(Loop& loop, ContainerSpec spec, std::string folder, const PodSpec& pod, int beside);
  ~Container();

  // `done` is called with "" when the program runs, or with the reason once nothing of the container is left.
  void Start(std::function<void(const std::string&)> done);
  // The signal that its image stops at, and SIGKILL `grace` later.
  void Stop(Duration grace);
  void Kill();
  // The first program has ended, and is waited for. Others in its control group are killed, and this is true once none
  // is left.
  bool EndOthers();
  // After that. False when it had not even begun.
  bool OnExit(int status);
  // A client that hears what the program says, and with `input` speaks to it. The first hears it from the beginning if
  // it comes soon.
  void Attach(Client& client, bool input);
  void Detach(const Client& client);
  void OnMessage(Client& client, const PodMessage& message);
  // Another program inside.
  Result<Launched> Execute(ProcessSpec process);

  int pid() const { return launched_.pid; }
  const ContainerReport& report() const { return report_; }

 private:
  Status Prepare();
  void OnReport();
  // For the log and for the clients.
  ProgramOutput::Listener ListenerFor(const char* stream, const char* kind);
  void KeepEarly(const PodMessage& message);
  static void EndClient(Client& client);
  void EndClients();
  void CleanUp();

  Loop& loop_;
  ContainerSpec spec_;
  std::string folder_;
  const PodSpec& pod_;
  const bool traced_;
  int beside_;
  Cgroup group_;
  Launched launched_;
  bool first_has_ended_ = false;  // its number may be another's
  ProgramInput input_;
  ProgramOutput output_;
  ProgramOutput errors_;
  struct Attached {
    Client* client;
    bool input;
  };
  std::vector<Attached> clients_;
  std::optional<std::vector<PodMessage>> early_;
  size_t early_bytes_ = 0;
  std::optional<LogWriter> log_;
  ContainerReport report_;
  std::function<void(const std::string&)> done_;
  std::string failure_;
  std::shared_ptr<char> alive_ = std::make_shared<char>();
};

// 128 and the number for an end by a signal, as shells count.
int ExitCodeOf(int status);

}  // namespace kp::containers

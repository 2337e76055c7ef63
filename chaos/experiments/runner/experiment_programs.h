// The user's programs that run during an experiment. Destroying this ends them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/disruption.h"
#include "fixtures/backends/processes/process_child.h"
#include "fixtures/host/secrets/private_text.h"

namespace kp::chaos {

class ExperimentPrograms {
 public:
  ExperimentPrograms(const std::vector<Program>& programs, std::string kubeconfig)
      : programs_(programs), kubeconfig_(std::move(kubeconfig)), children_(programs.size()), logs_(programs.size()) {}

  // Starts those that do not run, and reports the name of each with the place of its output.
  Status Start(const std::function<void(const std::string&)>& on_started) {
    for (size_t i = 0; i < children_.size(); ++i) {
      if (children_[i] && children_[i]->Running()) continue;
      std::vector<std::string> words = {"KUBECONFIG=" + kubeconfig_};
      words.insert(words.end(), programs_[i].command.begin(), programs_[i].command.end());
      const Result<std::string> log = fixtures::NewPrivateLog();
      logs_[i] = log.ok() ? *log : "/dev/null";
      auto child = fixtures::ChildProcess::Start("/usr/bin/env", words, {.output_file = logs_[i]});
      if (!child.ok()) return {child.status().code(), programs_[i].name + ": " + child.status().message()};
      children_[i] = *std::move(child);
      on_started(programs_[i].name + "; its output is " +
                 (log.ok() ? "in " + *log : "lost: " + log.status().message()));
    }
    return Status::Ok();
  }

  std::vector<Breakage> Ended(Time now) const {
    std::vector<Breakage> ended;
    for (size_t i = 0; i < children_.size(); ++i) {
      if (children_[i]->Running()) continue;
      ended.push_back({programs_[i].name, "exited with code " + std::to_string(children_[i]->ExitCode()), now,
                       "its output is in " + logs_[i], "program-exits"});
    }
    return ended;
  }

  void Stop() { children_.clear(); }

 private:
  const std::vector<Program>& programs_;
  const std::string kubeconfig_;
  std::vector<std::unique_ptr<fixtures::ChildProcess>> children_;
  std::vector<std::string> logs_;
};

}  // namespace kp::chaos

// The faults that an agent has on this machine, each in a process of its own.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "chaos/agent/host/injector.h"

namespace kp::chaos {

struct InjectorsOptions {
  std::string program;  // kubeproof's own
  std::string journal;  // a folder that outlives agents
  HostPlace place;
};

class Injectors {
 public:
  // Undoes what earlier agents of the node have left. kAlreadyExists: one of them still runs.
  static Result<std::unique_ptr<Injectors>> Open(const InjectorsOptions& options);
  // Nothing is broken any more when it returns.
  ~Injectors();
  Injectors(const Injectors&) = delete;
  Injectors& operator=(const Injectors&) = delete;

  // Names are new ones.
  void Begin(const std::string& name, const Fault& fault);
  void End(const std::string& name);
  void Forget(const std::string& name);  // one that is over
  // What became of them up to now. Replaces a guard that was killed, and undoes what a killed injector has left.
  const std::map<std::string, FaultReport>& Look();
  const HostPlace& place() const { return options_.place; }
  bool idle() const { return running_.empty(); }

 private:
  struct Child {
    int pid = 0;
    containers::Fd input;   // closed to end it
    containers::Fd output;  // a file
  };

  Injectors(InjectorsOptions options, containers::Fd lock, std::string folder)
      : options_(std::move(options)), lock_(std::move(lock)), folder_(std::move(folder)) {}
  Result<Child> Start(const std::vector<std::string>& words) const;
  // There is one while there are faults.
  Status KeepGuard();
  void EndGuard();
  static bool HasEnded(const Child& child);

  const InjectorsOptions options_;
  const containers::Fd lock_;
  const std::string folder_;  // of the journal, for this agent
  Child guard_;
  std::map<std::string, Child> running_;
  std::map<std::string, FaultReport> reports_;
};

// Undoes what agents and faults by hand have left in such a journal. Those that still run end.
std::vector<UndoneFault> CleanJournals(const std::string& journal);

}  // namespace kp::chaos

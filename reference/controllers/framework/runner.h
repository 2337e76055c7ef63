// Runs one controller: changes become keys, keys become plans, plans become requests.
//
// A key is worked on by one plan at a time. After its writes it is held back until the local copies show them, so that
// a controller never decides on a state of the cluster that is older than its own last decision.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/client/event_recorder.h"
#include "reference/client/work_queue.h"
#include "reference/controllers/framework/controller.h"
#include "reference/controllers/framework/informers.h"
#include "reference/controllers/framework/work_stats.h"

namespace kp::controllers {

class ControllerRunner {
 public:
  // Subscribes to the informers that the controller needs. Informers::Start comes after all runners are made.
  ControllerRunner(runtime::Env& env, client::KubeClient& client, Informers& informers,
                   std::unique_ptr<Controller> controller);

  // Follows one more resource, also when the informers have started.
  void Follow(const Watch& watch);

  const Controller& controller() const { return *controller_; }
  bool Idle() const { return queue_.Idle() && jobs_.empty(); }
  size_t depth() const { return queue_.size(); }
  const WorkStats& stats() const { return stats_; }
  Duration LongestJob() const;  // of those that go on

 private:
  // The work on one key: its questions are asked, its guards are read, its writes are sent batch by batch, and the
  // copies must catch up.
  struct Job {
    Plan plan;
    ClusterView::Answers answers;
    size_t rounds = 0;   // of questions
    size_t reads = 0;    // that are under way, of questions or guards
    size_t next = 0;     // the first write that was not sent
    size_t batch = 1;    // size of the next batch of creates
    size_t pending = 0;  // writes that were sent and not answered
    bool failed = false;
    std::string error;
    std::string refusal;  // the server's reason for refusing a create or a decisive write
    // What the copies must show before the job ends: these versions, and that these objects are gone.
    std::map<client::Resource, int64_t> versions;
    struct Deleted {
      client::Resource resource;
      std::string key;
      std::string uid;
    };
    std::vector<Deleted> deleted;
    uint64_t lists = 0;  // CountLists when the work began
    Time began{};
    Duration deciding{};  // how long the controller computed; always zero in the simulator
  };

  void OnChange(const Wake& wake, const Change& change);
  void Work();
  void Begin(const std::string& key);
  void Decide(const std::string& key);
  void ReadAnswers(const std::string& key);
  void OnGuard(const std::string& key, const Guard& guard, const api::ApiResult<api::Value>& answer);
  void SendMore(const std::string& key);
  static size_t EndOfBatch(Job& job);
  void Send(const std::string& key, const Write& write);
  void RunErrand(const std::string& key);
  void OnAnswer(const std::string& key, const Write& write, const api::ApiResult<api::Value>& answer);
  void Record(const EventNote& event, std::string_view placeholder, std::string_view text);
  void Expect(Job& job, const Write& write, const api::Value& answer);
  bool CopiesShowWrites(const Job& job);
  // How often the controller's copies have been listed; 0 while one of them is not being watched.
  uint64_t CountLists() const;
  void EndCaughtUpJobs();
  void End(const std::string& key);
  void Release(const std::string& key, Duration deciding);

  runtime::Env& env_;
  client::KubeClient& client_;
  Informers& informers_;
  std::unique_ptr<Controller> controller_;
  std::vector<const client::Informer*> copies_;  // of what it watches
  client::EventRecorder recorder_;
  client::WorkQueue queue_;
  std::map<std::string, Job> jobs_;  // by key
  std::set<std::string> waiting_;    // keys of jobs that only wait for the copies
  WorkStats stats_;
  Alive alive_;
};

}  // namespace kp::controllers

// The API as an operator sees it during a hunt. It records the operator's requests, and chooses the faults that the API
// proxy injects at each of its writes.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chaos/api/api_door.h"
#include "chaos/api/client_fault.h"
#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "chaos/hunt/operators/trials/api_faults.h"
#include "chaos/hunt/operators/trials/mirror.h"
#include "chaos/hunt/operators/trials/pod_streams.h"

namespace kp::chaos::operators {

struct FaultyApiOptions {
  client::KubeClientOptions server;  // with the operator's identity
  bool has_tls = false;              // and asks for a token, as an API server does
  const PodAnswers* answers = nullptr;
  // The operator has to crash now. It may ask this object for nothing meanwhile.
  runtime::Task kill;
  runtime::Task on_first_fault;
};

class FaultyApi {
 public:
  static Result<std::unique_ptr<FaultyApi>> Start(runtime::Env& env, Mirror& mirror, FaultyApiOptions options);

  const ApiDoor& door() const { return *door_; }

  // From now on, writes are counted anew, and these faults wait for theirs.
  void BeginStep(const std::vector<TimedApiFault>& faults);
  // The moment that stale reads show.
  void SetStaleRevision(const std::string& revision) { revision_ = revision; }
  // Ends all watches. Until ReleaseEvents, no other begins, and nothing is listed.
  void HoldEvents();
  void ReleaseEvents();
  void DelayEvents(bool delay);
  // Injects the fault of the plan that waits for the end of the step's work. Returns whether there is one.
  bool FireAtRest();
  // After a stale list of custom resources, their watches wait for this call. It returns whether any has waited.
  bool EndStaleReads();
  bool has_stale_watch() const { return !stale_watches_.empty(); }

  // Leases and events are none.
  const std::vector<ApiWrite>& writes() const { return writes_; }  // of this step
  const std::vector<std::string>& effective_writes() const { return effective_writes_; }
  // See StepRecord.
  const std::vector<std::string>& reads() const { return reads_; }
  const std::vector<std::string>& log() const { return log_; }
  // For a fault that the caller has injected.
  void NoteFired(const TimedApiFault& fault);
  bool has_any_fired() const { return !fired_.empty(); }
  Time last_write() const { return last_write_; }
  bool has_open_write() const { return open_writes_ > 0; }
  // When a collection was first listed or watched, as operators do while they start. Nothing before any request.
  std::optional<Time> last_new_path() const { return last_new_path_; }
  // The paths that this process of the operator has watched.
  const std::set<std::string>& watched() const { return watched_; }
  // The client is a new process, which has sent no request yet.
  void BeginLife();
  // The reads so far belong to the operator's start. They get no faults, because an operator may exit if they fail.
  void EndStart() { has_started_ = true; }
  // Whether any process of the operator has sent a request.
  bool was_called() const { return was_called_; }
  // Whether this fault of a plan has had an effect.
  bool HasFired(const TimedApiFault& fault) const;

  const std::set<std::string>& used_permissions() const { return used_; }
  const Counts& denied_permissions() const { return denied_; }
  const std::set<std::string>& unscripted() const { return streams_.unscripted(); }

 private:
  struct Write {
    ApiRequest request;
    api::Value old;
    uint64_t step = 0;
    int number = 0;  // from 1; -1 for a read
    std::string target() const { return request.verb + "-" + request.resource(); }
  };

  FaultyApi(runtime::Env& env, Mirror& mirror, FaultyApiOptions options);
  Interception Intercept(const transport::HttpRequest& request);
  void InterceptRead(const transport::HttpRequest& request, const ApiRequest& parsed, Interception& chosen);
  void CountRead(const transport::HttpRequest& request, const ApiRequest& parsed, Interception& chosen);
  void InterceptWrite(const Write& write, Interception& chosen);
  // Returns false if the operator must not see the response.
  bool OnWritten(const Write& write, int status, const api::Value& response);
  // If the fault is due at this write, notes that it has had an effect. `ordinal` counts the writes of its target.
  bool Fire(FaultKind fault, const Write& write, int ordinal);
  bool Fire(FaultKind lasting) { return Fire(lasting, Write(), 0); }

  runtime::Env& env_;
  Mirror& mirror_;
  const FaultyApiOptions options_;
  PodStreams streams_;
  BrokenApi broken_;
  std::unique_ptr<client::KubeClient> client_;
  std::unique_ptr<ApiDoor> door_;
  std::vector<TimedApiFault> faults_;
  uint64_t step_ = 0;
  std::vector<ApiWrite> writes_;
  std::vector<std::string> effective_writes_;
  std::vector<std::string> reads_;
  std::string last_read_;                                       // a path with its selector
  std::set<std::pair<std::string, std::string>> read_in_step_;  // each after the one before it
  std::set<std::string> read_at_start_;
  bool has_started_ = false;
  bool has_watched_ = false;  // in any life
  std::vector<std::string> log_;
  int open_writes_ = 0;
  Time last_write_{};
  std::set<std::string> paths_;
  std::set<std::string> watched_;
  std::optional<Time> last_new_path_;
  Time throttled_until_{};
  std::string revision_;
  bool stale_ = false;            // the first list of each path is that of `revision_`
  std::set<std::string> listed_;  // since then
  std::vector<runtime::Task> stale_watches_;
  std::optional<TimedApiFault> stale_fault_;  // it fires only if the operator accepts a cached list
  std::unique_ptr<TimedFault> holding_;
  std::unique_ptr<TimedFault> delaying_;
  std::vector<TimedApiFault> fired_;
  std::set<std::string> used_;
  Counts denied_;
  bool was_called_ = false;
  Alive alive_;
};

}  // namespace kp::chaos::operators

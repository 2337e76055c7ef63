// The API of a cluster as one client sees it: a proxy that passes everything on, but for the faults of a plan.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chaos/operators/api_faults.h"
#include "reference/client/kube.h"
#include "reference/transport/http.h"

namespace kp::chaos {

struct ApiWrite {
  std::string method;
  std::string path;
  int status = 0;  // 0: refused by a fault, or not answered yet
};

class FaultyApi {
 public:
  // `kill`: the client has to crash now. It may ask this object for nothing meanwhile.
  static Result<std::unique_ptr<FaultyApi>> Start(runtime::Env& env, const client::KubeClientOptions& server,
                                                  runtime::Task kill);
  ~FaultyApi();

  // In cleartext, without credentials: "127.0.0.1:40001".
  std::string Address() const { return server_->Address(); }

  // From now on, writes are counted anew, and these faults wait for theirs. `revision` is the one before this step.
  void BeginStep(const std::vector<TimedApiFault>& faults, const std::string& revision);
  // Ends all watches. Until ReleaseEvents, no other begins, and nothing is listed.
  void HoldEvents();
  void ReleaseEvents();
  void DelayEvents(bool delay) { slow_ = delay; }

  // Leases and events are none.
  const std::vector<ApiWrite>& writes() const { return writes_; }  // of this step
  Time last_write() const { return last_write_; }
  // When a path was asked for that had not been before, as operators do while they start. Nothing before any request.
  std::optional<Time> last_new_path() const { return last_new_path_; }
  // The client is a new process, which has sent no request yet.
  void BeginLife() {
    paths_.clear();
    last_new_path_.reset();
  }
  bool fired() const { return fired_; }  // whether any fault has had an effect

 private:
  class Relay;
  struct Call {
    transport::HttpRequest request;
    std::shared_ptr<transport::HttpResponder> responder;
    int write = -1;  // its place among the writes
    bool watches = false;
  };

  FaultyApi(runtime::Env& env, runtime::Task kill);
  void Handle(transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder);
  bool RefusesWrite(const Call& call);
  void Forward(Call call);
  // What happens instead of passing the answer on; false: nothing.
  bool AfterWrite(const Call& call, int status);
  bool IsDue(FaultKind fault, int write);
  std::string TargetOf(const Call& call);
  void CutWatches();
  // On the next turn, unless this object has gone by then.
  void Later(runtime::Task task);

  runtime::Env& env_;
  const runtime::Task kill_;
  std::unique_ptr<transport::HttpServer> server_;
  std::unique_ptr<transport::HttpClient> client_;
  std::map<uint64_t, std::unique_ptr<Relay>> relays_;
  uint64_t next_relay_ = 0;
  std::vector<TimedApiFault> faults_;
  std::vector<ApiWrite> writes_;
  Time last_write_{};
  std::set<std::string> paths_;
  std::optional<Time> last_new_path_;
  Time throttled_until_{};
  std::string revision_;
  bool stale_ = false;                  // the first list of each path is that of `revision_`
  std::set<std::string> listed_;        // since then
  std::multiset<std::string> expired_;  // watches that cannot be resumed
  bool holds_ = false;
  std::deque<Call> held_;
  bool slow_ = false;
  bool fired_ = false;
  std::shared_ptr<char> here_ = std::make_shared<char>();
};

}  // namespace kp::chaos

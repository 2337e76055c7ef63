// Sends requests to an API server as fast as it answers them. Response bodies are counted and not decoded, so that the
// load generator is not the limit.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "reference/runtime/posix/posix_env.h"
#include "reference/transport/http.h"

namespace kp::cli {

class ApiLoad {
 public:
  struct Plan {
    std::function<transport::HttpClientRequest(int64_t number)> request;
    int clients = 1;
    int64_t requests = 0;  // 0: as many as begin within `duration`
    Duration duration = {};
  };

  static Result<std::unique_ptr<ApiLoad>> Create(runtime::posix::PosixEnv& env,
                                                 const transport::HttpClientOptions& options);
  ~ApiLoad();

  // Returns the number of responses. Any status other than 200 and 201 is an error.
  Result<int64_t> Run(const Plan& plan);
  Result<std::string> Get(const std::string& target);

  // Opens watches in JSON, and waits until the server has accepted them.
  Status OpenWatches(const std::string& target, int count);
  // Waits until they have received so many events in total, and closes them.
  Status AwaitEvents(int64_t count);
  // The size of all response bodies so far.
  size_t received_bytes() const { return received_bytes_; }

 private:
  class Client;
  class Watcher;

  explicit ApiLoad(runtime::posix::PosixEnv& env);
  Status Await(const std::function<bool()>& is_done, const std::string& what);

  runtime::posix::PosixEnv& env_;
  std::vector<std::unique_ptr<transport::HttpClient>> connections_;
  std::vector<std::unique_ptr<Watcher>> watchers_;
  int open_watches_ = 0;
  int64_t events_ = 0;
  size_t received_bytes_ = 0;
  Status failure_;
};

}  // namespace kp::cli

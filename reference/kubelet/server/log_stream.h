// Sends one container's log to one reader, as fast as that one reads.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "reference/kubelet/server/log_text.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::kubelet {

struct ContainerLog {
  std::string path;
  std::function<bool()> grows;  // whether the container still runs
};

class LogStream {
 public:
  // `done` runs when all is sent, or nobody reads any more; it may destroy the stream.
  LogStream(runtime::Env& env, ContainerLog log, const LogOptions& options,
            std::shared_ptr<transport::HttpResponder> reader, runtime::Task done);
  void Start();

 private:
  void Step();
  std::string PutAside() const;
  // The next bytes of the file; none at its end.
  Result<std::string> Read();
  void End();

  runtime::Env& env_;
  const ContainerLog log_;
  const LogOptions options_;
  LogText text_;
  std::shared_ptr<transport::HttpResponder> reader_;
  runtime::Task done_;
  std::unique_ptr<runtime::File> file_;  // stays readable when the log is removed with its pod
  std::optional<uint64_t> offset_;
  runtime::Timer timer_;
};

}  // namespace kp::kubelet

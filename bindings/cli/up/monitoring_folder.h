// `up --monitoring DIR`: all that Prometheus needs to scrape a cluster of local processes. See fixtures/monitoring.
#pragma once

#include <memory>
#include <string>

#include "fixtures/backends/processes/process_cluster.h"
#include "fixtures/host/files/written_files.h"
#include "reference/client/informer.h"

namespace kp::cli {

class MonitoringFolder {
 public:
  // Makes an account for Prometheus and a Service for each target, and writes the files. Null without a `path`.
  static Result<std::unique_ptr<MonitoringFolder>> Fill(fixtures::ProcessCluster& cluster, const std::string& path);
  MonitoringFolder(fixtures::ProcessCluster& cluster, std::string path);

 private:
  Status Publish();
  Status WriteCredentials();
  Status WriteShippedFiles();
  // Again whenever the port of a kubelet changes, for a Prometheus that has no Kubernetes service discovery.
  Status WriteTargets();
  void OnNode(const api::Value& old, const api::Value& now);

  fixtures::ProcessCluster& cluster_;
  std::string path_;
  fixtures::WrittenFiles files_;
  client::Informer nodes_;
  runtime::Timer rewrite_;
};

}  // namespace kp::cli

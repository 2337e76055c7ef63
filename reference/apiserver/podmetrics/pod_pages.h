// The metrics that pods serve themselves: read when somebody wants to know them, as Prometheus would read them.
//
// A pod asks for it by the annotation prometheus.io/scrape: "true". prometheus.io/port, prometheus.io/path and
// prometheus.io/scheme say where; without them it is http://POD:FIRST-PORT/metrics. On simulated nodes, whose pods
// serve nothing, the kubelet knows the metrics.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/apiserver/nodes/kubelets.h"
#include "reference/apiserver/podmetrics/exposition.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::apiserver {

// What a pod has served at one time.
struct PodPage {
  Time at{};
  WallTime time{};
  std::vector<Sample> samples;
};

// The last two pages: how fast a counter grows is the difference between them.
struct PodPages {
  PodPage last;
  PodPage before;
  bool has_before = false;

  // Ignores a page that follows the last one too closely to give a rate, as those of concurrent requests do.
  void Add(PodPage page);
};

bool ServesMetrics(const api::Value& pod);

class PodMetricsReader {
 public:
  // `visit` runs a task in the network of the pods.
  PodMetricsReader(runtime::Env& env, Storage& storage, const api::Registry& registry, const Kubelets& kubelets,
                   std::function<void(const runtime::Task&)> visit);
  ~PodMetricsReader();

  // Reads the pages of these pods, unless it has just done so. `done` runs when all have been read or given up.
  void Read(const std::vector<api::Value>& pods, runtime::Task done);
  // Null when nothing is known.
  const PodPages* PagesOf(const api::Value& pod) const;

 private:
  struct Round;
  class Page;

  bool IsSimulated(const std::string& node) const;
  void ReadPage(Round& round, const api::Value& pod);
  void ReadKubelet(Round& round, const std::string& node, const std::vector<api::Value>& pods);
  void Keep(const api::Value& pod, std::vector<Sample> samples);
  // What a kubelet has said about its pods.
  void KeepSummary(const std::vector<api::Value>& pods, std::string_view text);
  void ForgetOthers();
  void OnRead(uint64_t round);

  runtime::Env& env_;
  Storage& storage_;
  const api::Registry& registry_;
  const Kubelets& kubelets_;
  std::function<void(const runtime::Task&)> visit_;
  std::map<std::string, PodPages, std::less<>> pages_;  // by the pod's uid
  uint64_t last_round_ = 0;
  std::map<uint64_t, std::unique_ptr<Round>> rounds_;
  Alive alive_;
};

}  // namespace kp::apiserver

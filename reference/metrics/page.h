// What /metrics answers, in the text format of Prometheus.
// Source: https://prometheus.io/docs/instrumenting/exposition_formats/
//
//   page.Gauge("scheduler_pending_pods", "Pods that wait.").Add(3, Labels({{"queue", "active"}}));
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

#include "reference/metrics/histogram.h"

namespace kp::metrics {

inline constexpr char kContentType[] = "text/plain; version=0.0.4; charset=utf-8";

// What stands between the braces of a sample: a="x",b="y".
std::string Labels(std::initializer_list<std::pair<std::string_view, std::string_view>> labels);

class Page {
 public:
  // Each of these begins a metric. One that gets no samples is left out.
  Page& Counter(std::string_view name, std::string_view help = "") { return Begin("counter", name, help); }
  Page& Gauge(std::string_view name, std::string_view help = "") { return Begin("gauge", name, help); }
  Page& Times(std::string_view name, std::string_view help = "") { return Begin("histogram", name, help); }

  // A sample of the metric that was begun last.
  template <typename Number>
  Page& Add(Number value, std::string_view labels = "") {
    return Line("", labels, static_cast<double>(value));
  }
  Page& Add(const Histogram& times, std::string_view labels = "");

  std::string Take() { return std::move(text_); }

 private:
  Page& Begin(std::string_view type, std::string_view name, std::string_view help);
  Page& Line(std::string_view suffix, std::string_view labels, double value);

  std::string text_;
  std::string name_;
  std::string description_;  // not written yet
};

}  // namespace kp::metrics

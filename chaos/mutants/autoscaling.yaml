# HorizontalPodAutoscalers, and the metrics that they follow.
- name: autoscaler-has-no-default-metric
  breaks: an autoscaler without metrics follows half the CPU
  by: [autoscaling/object/watches-the-cpu-by-default]
  in: reference/apiserver/kinds/autoscaling/autoscaler.cc
  replace: out.With({"spec", "metrics"}, Parsed(kMetrics))
  with: out
- name: autoscaler-v1-loses-metrics
  breaks: an update in autoscaling/v1 loses the metrics that only v2 has
  by: [autoscaling/object/is-one-in-both-versions]
  in: reference/api/autoscaler_form.cc
  function: Value AutoscalerToV1(
  insert: return stored.With("apiVersion", "autoscaling/v1").Without({"spec", "metrics"}).Without({"spec", "behavior"});
- name: autoscaler-bounds-are-not-compared
  breaks: maxReplicas may be below minReplicas
  by: [autoscaling/object/needs-bounds-that-fit]
  in: reference/apiserver/kinds/autoscaling/autoscaler.cc
  replace: if (least.is_set() && most.number() < least.number())
  with: if (false)
- name: autoscaler-goes-to-zero-by-cpu
  breaks: an autoscaler that needs pods for its metrics may remove all of them
  by: [autoscaling/object/goes-to-zero-by-metrics-without-pods]
  in: reference/apiserver/kinds/autoscaling/autoscaler.cc
  replace: '!HasMetricWithoutPods(spec["metrics"])'
  with: 'false'
- name: autoscaler-windows-have-no-limit
  breaks: a stabilization window may be longer than an hour
  by: [autoscaling/object/limits-windows-and-periods]
  in: reference/apiserver/kinds/autoscaling/autoscaler.cc
  replace: window.number() > kMaxWindowSeconds
  with: window.number() < 0
- name: autoscaler-counts-one-replica-too-few
  breaks: a share is rounded down
  by: [autoscaling/replicas/follow-a-metric]
  in: reference/controllers/autoscaler/replica_count.cc
  replace: 'is_near ? whole.replicas : RoundedUp(wanted)'
  with: 'is_near ? whole.replicas : RoundedUp(wanted) - 1'
- name: autoscaler-takes-usage-for-utilization
  breaks: the CPU is compared with its target without the requests
  by: [autoscaling/replicas/follow-the-cpu]
  in: reference/controllers/autoscaler/replica_count.cc
  replace: used * 100 / requested
  with: used / requested
- name: autoscaler-has-no-tolerance
  breaks: the smallest distance from the target changes the number of replicas
  by: [autoscaling/replicas/stay-while-a-metric-is-near-its-target]
  in: reference/controllers/autoscaler/replica_count.h
  replace: 1.0 - down <= ratio && ratio <= 1.0 + up
  with: ratio == 1.0
- name: autoscaler-ignores-its-own-tolerance
  breaks: the tolerance of an autoscaler has no effect
  by: [autoscaling/replicas/have-a-tolerance-of-their-own]
  in: reference/controllers/horizontalpodautoscaler.cc
  replace: rules.Tolerance().is_null()
  with: 'true'
- name: autoscaler-follows-the-first-metric
  breaks: of several metrics the first one counts
  by: [autoscaling/replicas/are-the-most-that-a-metric-asks-for]
  in: reference/controllers/autoscaler/proposals.cc
  replace: '!proposals.largest || outcome->proposal->replicas > proposals.largest->replicas'
  with: '!proposals.largest'
- name: autoscaler-shrinks-by-half-the-metrics
  breaks: the number of replicas shrinks while a metric is unknown
  by: [autoscaling/replicas/do-not-shrink-while-a-metric-is-unknown]
  in: reference/controllers/autoscaler/proposals.cc
  replace: if (proposals.largest && proposals.largest->replicas < scaled.replicas) proposals.largest.reset();
- name: autoscaler-exceeds-its-maximum
  breaks: maxReplicas does not limit what metrics ask for
  by: [autoscaling/replicas/stay-within-the-bounds]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: return {scaler.MaxReplicas(), kTooMany};
  with: return {reach, kTooMany};
- name: autoscaler-needs-metrics-for-its-minimum
  breaks: a number of replicas below the minimum stays while the metrics are unknown
  by: [autoscaling/replicas/are-brought-into-the-bounds-without-metrics]
  in: reference/controllers/horizontalpodautoscaler.cc
  replace: replicas > 0 && replicas < scaler.MinReplicas()
  with: 'false'
- name: autoscaler-wakes-what-was-switched-off
  breaks: a workload that was scaled to zero by hand gets replicas
  by: [autoscaling/replicas/of-zero-switch-it-off]
  in: reference/controllers/horizontalpodautoscaler.cc
  function: bool IsSwitchedOff(
  insert: return false;
- name: autoscaler-does-not-come-back
  breaks: a workload that the autoscaler has scaled to zero stays there
  by: [autoscaling/replicas/go-to-zero-and-come-back]
  in: reference/controllers/horizontalpodautoscaler.cc
  function: bool IsSwitchedOff(
  insert: return replicas == 0;
- name: autoscaler-takes-its-replicas-with-it
  breaks: without its autoscaler a workload cannot keep its size
  by: [autoscaling/replicas/stay-when-the-autoscaler-is-deleted]
  in: reference/controllers/horizontalpodautoscaler.cc
  before: past_.erase(key);
  insert: |-
    for (const Value& web : view.List(client::kDeployments, key.substr(0, key.find('/')))) {
      plan.writes.push_back(
          Write::Update(client::RefTo(client::kDeployments, web), web.With({"spec", "replicas"}, 1)));
    }
- name: autoscaler-knows-only-deployments
  breaks: only Deployments are scaled
  by: [autoscaling/replicas/of-every-kind-with-a-scale]
  in: reference/controllers/autoscaler/scale_target.cc
  replace: resource["kind"].AsString() != object.Kind()
  with: resource["kind"].AsString() != "Deployment"
- name: autoscaler-grows-without-limit
  breaks: the number of replicas grows at once by any factor
  by: [autoscaling/rates/double-at-most]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: return std::max<int64_t>(2 * replicas, 4);
  with: return 1000 * (replicas + 1);
- name: autoscaler-forgets-its-changes
  breaks: policies allow their change at each look, not once in a period
  by: [autoscaling/rates/add-what-policies-allow-in-a-period]
  properties: [properties/controllers/autoscaler-does-not-hunt]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: '(to > from ? added : removed).push_back({std::abs(to - from), when});'
- name: autoscaler-takes-the-largest-change
  breaks: selectPolicy Min has no effect
  by: [autoscaling/rates/take-the-smallest-change-of-min]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: rules.SelectPolicy() != "Min"
  with: 'true'
- name: autoscaler-disables-nothing
  breaks: selectPolicy Disabled has no effect
  by: [autoscaling/rates/a-direction-can-be-disabled]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: if (rules.SelectPolicy() == "Disabled") return replicas;
- name: autoscaler-shrinks-at-once
  breaks: an autoscaler without rules does not wait before it shrinks
  by: [autoscaling/rates/shrink-after-five-minutes]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: now - request.window - 1ns
  with: now
- name: autoscaler-has-no-window
  breaks: stabilizationWindowSeconds has no effect
  by: [autoscaling/rates/wait-for-a-window]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: 'seconds ? std::chrono::seconds(*seconds) : usual'
  with: 'seconds ? 0s : usual'
- name: autoscaler-is-silent
  breaks: a change of the number of replicas has no event
  by: [autoscaling/status/says-what-was-seen-and-done]
  in: reference/controllers/autoscaler/look.cc
  replace: write.event = EventNote{look.scaler.object(), "Normal", "SuccessfulRescale", size};
- name: autoscaler-ignores-a-missing-target
  breaks: a missing target is not reported
  by: [autoscaling/status/a-missing-target]
  in: reference/controllers/horizontalpodautoscaler.cc
  replace: look.Save(look.status.Conditions());
- name: autoscaler-needs-no-requests
  breaks: a container without a request counts as if it requested nothing
  by: [autoscaling/status/a-container-without-request]
  in: reference/controllers/autoscaler/pod_groups.cc
  replace: if (request.is_null()) return MissingRequest(resource, pod, container.Name());
- name: autoscalers-share-pods
  breaks: two autoscalers scale the same pods
  by: [autoscaling/status/two-for-the-same-pods]
  in: reference/controllers/horizontalpodautoscaler.cc
  replace: if (scalers.size() < 2) return true;
  with: return true;
- name: autoscaler-sums-metrics-of-pods
  breaks: a metric of pods is their sum, not their average
  by: [autoscaling/metrics/of-pods]
  in: reference/controllers/autoscaler/replica_count.cc
  replace: used / static_cast<int64_t>(usages.size())
  with: used * static_cast<int64_t>(usages.size())
- name: metrics-of-objects-are-mixed
  breaks: a metric of an object has those of others beside it
  by: [autoscaling/metrics/of-an-object]
  in: reference/apiserver/podmetrics/pod_metrics_api.cc
  replace: info.name == "*" || info.name == name
  with: 'true'
- name: autoscaler-measures-all-containers
  breaks: a metric of one container has the usage of all
  by: [autoscaling/metrics/of-one-container]
  in: reference/controllers/autoscaler/usage.cc
  replace: if (!named.empty() && container["name"].AsString() != named) continue;
- name: metrics-are-not-selected
  breaks: the labels of time series are ignored
  by: [autoscaling/metrics/can-be-read-by-clients]
  in: reference/apiserver/podmetrics/metric_value.cc
  replace: sample.name == name && selector.Matches(sample.labels)
  with: sample.name == name
- name: metrics-rates-are-totals
  breaks: the rate of a counter is the counter itself
  by: [autoscaling/metrics/rates-of-counters]
  in: reference/apiserver/podmetrics/metric_value.cc
  replace: (series.value - start) / Seconds(window)
  with: series.value

- name: autoscaler-averages-all-its-history
  breaks: an autoscaler with a history goes by all five minutes of it
  by: [autoscaling/metrics/averages-the-last-minute-with-a-history]
  in: reference/controllers/autoscaler/usage_history.cc
  replace: newest - kAveragedTime
  with: newest - kKeptTime

- name: autoscaler-ignores-its-history
  breaks: an autoscaler with a history goes by the latest sample
  by: [autoscaling/metrics/averages-the-last-minute-with-a-history]
  in: reference/controllers/autoscaler/usage_history.cc
  replace: newest - kAveragedTime
  with: newest - 1s
- name: autoscaler-forgets-removals-early
  breaks: a scale-down policy counts removals only for the default stabilization window
  by: [autoscaling/rates/count-removals-for-a-long-period]
  in: reference/controllers/autoscaler/scaling_limits.cc
  replace: drop(removed, kLongestPeriod);
  with: drop(removed, longest);

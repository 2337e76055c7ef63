# Priority and fairness.
- name: fairness-is-not-told
  breaks: answers do not say which flow their request belongs to
  by: [api/fairness/answers-name-their-flow]
  in: reference/apiserver/rest/call.cc
  replace: if (flow_schema.empty()) return headers;
  with: return headers;
- name: fairness-lacks-its-defaults
  breaks: a cluster has no FlowSchemas of its own
  by: [api/fairness/every-cluster-has-levels]
  in: reference/apiserver/bootstrap.cc
  replace: 'for (const Value& object : DefaultFlows())'
  with: 'for (const Value& object : std::vector<Value>())'
- name: fairness-forgets-precedence
  breaks: the first FlowSchema by name counts
  by: [api/fairness/schemas-sort-requests]
  in: reference/apiserver/fairness/fairness.cc
  replace: return std::tuple(schema["spec"]["matchingPrecedence"].AsInt(), schema["metadata"]["name"].str());
  with: return std::tuple(int64_t{0}, schema["metadata"]["name"].str());
- name: fairness-finds-all-levels
  breaks: a FlowSchema says that its priority level exists, though it does not
  by: [api/fairness/tells-of-missing-levels]
  in: reference/apiserver/fairness/fairness.cc
  replace: const bool is_there = level_uids_.contains(schema["spec"]["priorityLevelConfiguration"]["name"].AsString());
  with: const bool is_there = true;
- name: fairness-refuses-nobody
  breaks: requests beyond the limit of a priority level are served all the same
  by: [api/fairness/refuses-what-is-too-much]
  in: reference/apiserver/fairness/fairness.cc
  replace: "case Seats::Turn::kNever: return call->Answer(TooMany());"
  with: "case Seats::Turn::kNever: return Start(std::move(guest));"

- name: fairness-has-no-metrics
  breaks: the metrics of the API server lack the priority levels
  by: [api/fairness/metrics-show-the-seats-of-a-level]
  in: reference/apiserver/server.cc
  replace: fairness_.WriteMetrics(page);

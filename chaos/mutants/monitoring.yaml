- name: metrics-omit-refused-requests
  breaks: requests that are answered with 404 are counted without their resource
  by: [monitoring/apiserver/counts-requests-by-verb-and-code]
  in: reference/apiserver/metrics.cc
  replace: "is_served ? call.info : kUnknown"
  with: "is_served && code != 404 ? call.info : kUnknown"

- name: scheduler-counts-no-failed-attempts
  breaks: attempts that find no node are not counted
  by: [monitoring/scheduler/counts-attempts-and-waiting-pods]
  in: reference/scheduler/scheduler.cc
  replace: CountAttempt(*pod, AttemptResult::kUnschedulable);

- name: queues-count-no-retries
  breaks: work that fails is not counted as a retry
  by: [monitoring/controllers/report-their-queues]
  in: reference/controllers/framework/runner.cc
  replace: if (job.failed || job.plan.requeue_after) ++stats_.retries;

- name: dns-counts-all-answers-as-good
  breaks: the code of an answer is always counted as NOERROR
  by: [monitoring/dns/counts-queries-by-type-and-code]
  in: reference/addons/dns/query_stats.cc
  replace: static_cast<uint8_t>(answer[3]) & 0xFU
  with: "0"

- name: metrics-ignore-the-access-review
  breaks: everybody may read metrics, whatever the API server says
  by: [monitoring/access/the-api-server-says-who-may-scrape, monitoring/access/kubelets-need-permission-for-their-node]
  in: reference/metrics/serving/delegated_access.cc
  replace: '(*review)["status"]["allowed"].AsBool()'
  with: "true"

- name: kubelet-reports-its-first-certificate
  breaks: the time to live stays that of a certificate that has been replaced
  by: [monitoring/kubelet/reports-when-its-certificate-expires]
  in: reference/kubelet/kubelet.cc
  replace: if (server_) server_->NoteClientCertificate(tls.certificate_pem);

#include "chaos/audit/charts/jobs.h"

#include "fixtures/host/processes/job_pool.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos::charts {

using fixtures::JobEnd;
using fixtures::Redaction;

NextJob UpTo(size_t count) {
  return [count, started = size_t{0}]() mutable { return started < count ? std::optional(started++) : std::nullopt; };
}

Status RunJobs(int workers, const NextJob& next, const std::function<api::Value(size_t)>& work,
               const std::function<void(size_t, const Result<api::Value>&)>& on_end) {
  runtime::posix::PosixEnv env({.name = "audit"});
  fixtures::JobPool pool(env, {.workers = workers, .deadline = 1h});
  env.HandleSignals([&](int) { pool.Stop(); });
  const auto in_worker = [&](size_t job) {
    const api::Value result = work(job);
    return api::ToJson(api::Arr({result, Redaction::OfProcess().ToValue()}));
  };
  const bool has_ended = pool.Run(next, in_worker, [&](size_t job, const JobEnd& end) {
    const auto value = api::ParseJson(end.output);
    if (value.ok()) Redaction::OfProcess().Merge((*value)[1]);
    if (end.kind == JobEnd::Kind::kDone && value.ok()) return on_end(job, (*value)[0]);
    const std::string why = end.kind == JobEnd::Kind::kTimedOut ? "did not end within an hour"
                                                                : "crashed: " + end.reason + "\n" + end.stderr_tail;
    on_end(job, Status(Code::kUnavailable, "the audit " + why));
  });
  return has_ended ? Status::Ok() : Status(Code::kCancelled, "it was interrupted");
}

}  // namespace kp::chaos::charts

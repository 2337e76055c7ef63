#include "reference/apiserver/storage/cache_progress.h"

#include <limits>
#include <vector>

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

constexpr Duration kProgressPatience = 100ms;
constexpr int64_t kAnyRevision = std::numeric_limits<int64_t>::max();

}  // namespace

bool ReportsProgressCorrectly(std::string_view version) {
  std::vector<int64_t> numbers;
  for (const std::string_view part : Split(version, '.')) numbers.push_back(ParseInt(part).value_or(0));
  using Version = std::vector<int64_t>;
  return numbers >= Version{3, 5, 13} || (numbers >= Version{3, 4, 31} && numbers < Version{3, 5});
}

void CacheProgress::Await(int64_t revision, runtime::Task done) {
  if (revision <= revision_ || watch_ == nullptr || trust_ == Trust::kNo) return done();
  const uint64_t id = ++last_waiter_;
  waiters_[id] = {revision, std::move(done)};
  env_.After(kProgressPatience, alive_.Wrap([this, id] {
    if (const auto waiter = waiters_.extract(id)) waiter.mapped().done();
  }));
  RequestProgress();
}

void CacheProgress::RequestProgress() {
  if (trust_ == Trust::kYes) return watch_->RequestProgress();
  if (std::exchange(trust_, Trust::kAsked) == Trust::kAsked) return;
  store_.Version(version_call_.Wrap([this](const Result<std::string>& version) {
    trust_ = !version.ok() ? Trust::kUnknown : ReportsProgressCorrectly(*version) ? Trust::kYes : Trust::kNo;
    trust_ == Trust::kYes ? watch_->RequestProgress() : Release(kAnyRevision);
  }));
}

void CacheProgress::OnRevision(int64_t revision) {
  revision_ = revision;
  if (!waiters_.empty()) Release(revision);
}

void CacheProgress::OnWatch(client::EtcdWatch* watch) {
  watch_ = watch;
  if (watch != nullptr && !waiters_.empty()) RequestProgress();
  if (watch != nullptr) return;
  // The next watch may go to a member of another release.
  trust_ = Trust::kUnknown;
  version_call_.Reset();
  Release(kAnyRevision);
}

void CacheProgress::Release(int64_t up_to) {
  std::vector<runtime::Task> ready;
  for (auto waiter = waiters_.begin(); waiter != waiters_.end();) {
    const bool is_ready = waiter->second.revision <= up_to;
    if (is_ready) ready.push_back(std::move(waiter->second.done));
    waiter = is_ready ? waiters_.erase(waiter) : std::next(waiter);
  }
  for (const runtime::Task& task : ready) task();
}

}  // namespace kp::apiserver

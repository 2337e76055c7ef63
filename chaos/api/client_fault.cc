#include "chaos/api/client_fault.h"

#include <utility>

namespace kp::chaos {

ClientFault::ClientFault(BrokenApi* api, Fault what, std::string name, FindRevision find_revision)
    : api_(api), what_(std::move(what)), name_(std::move(name)), find_revision_(std::move(find_revision)) {}

ClientFault::~ClientFault() {
  if (number_ != 0) api_->End(number_);
}

void ClientFault::Begin(Duration, Completion<Result<std::string>> done) {
  if (api_ == nullptr) {
    return done(Status(Code::kUnimplemented, "no API client connects through the experiment's proxy"));
  }
  const Completion<Result<std::string>> begin_at =
      alive_.Wrap([this, done = std::move(done)](const Result<std::string>& revision) {
        if (!revision.ok()) return done(revision.status());
        number_ = api_->Begin(what_, *revision);
        done(name_);
      });
  what_.kind == FaultKind::kStaleReads ? find_revision_(begin_at) : begin_at(std::string());
}

void ClientFault::End(std::function<void()> done) {
  hits_ = api_->End(std::exchange(number_, 0));
  done();
}

FaultEffect ClientFault::Effect() const {
  return {.felt = hits_ > 0,
          .description = hits_ == 0 ? "" : "hit " + std::to_string(hits_) + " of the requests and events"};
}

std::unique_ptr<TimedFault> BeginClientFault(runtime::Env& env, BrokenApi& api, const Fault& what,
                                             const std::string& revision) {
  auto active =
      std::make_unique<ClientFault>(&api, what, std::string(InfoOf(what.kind, Scope::kApi).name),
                                    [revision](const Completion<Result<std::string>>& done) { done(revision); });
  auto fault = std::make_unique<TimedFault>(env, std::move(active), FaultTiming{.end = FaultTiming::End::kWhenStopped});
  fault->StartNow();
  return fault;
}

bool EndClientFault(std::unique_ptr<TimedFault> fault) {
  if (fault == nullptr) return false;
  fault->Stop();
  return fault->Judge().effect == FaultVerdict::Effect::kShown;
}

}  // namespace kp::chaos

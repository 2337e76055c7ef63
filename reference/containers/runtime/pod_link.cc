#include "reference/containers/runtime/pod_link.h"

#include "reference/containers/kernel/pod_fields.h"

namespace kp::containers {
namespace {

constexpr Duration kPatience = 5s;

}  // namespace

PodLink::PodLink(runtime::Env& env, const std::string& socket, Events events) : events_(std::move(events)) {
  env.network().Dial("unix:" + socket, kPatience, alive_.Wrap([this](Result<std::unique_ptr<runtime::Stream>> stream) {
    if (!stream.ok()) return events_.on_report(stream.status());
    stream_ = std::move(*stream);
    stream_->SetHandler(this);
  }));
}

PodLink::~PodLink() {
  if (stream_ != nullptr) stream_->SetHandler(nullptr);
}

void PodLink::Send(const PodMessage& message) {
  if (stream_ != nullptr) stream_->Write(Frame(message));
}

void PodLink::Start(ContainerSpec container, Completion<Result<ContainerReport>> done) {
  const std::string id = container.id;
  starting_[id] = std::move(done);
  Send({"start", id, "", 0, ToRecord(std::move(container))});
}

void PodLink::Stop(const std::string& container, Duration grace) {
  Send({"stop", container, "", std::chrono::ceil<std::chrono::milliseconds>(grace).count(), ""});
}

void PodLink::Remove() { Send({"remove", "", "", 0, ""}); }

void PodLink::OnData(std::string_view bytes) {
  reader_.Append(bytes);
  PodMessage message;
  // A callback may end this link.
  bool here = true;
  auto guard = alive_.Wrap([&here](bool) { here = true; });
  while (here && reader_.Next(message)) {
    OnMessage(message);
    here = false;
    guard(true);
  }
}

void PodLink::OnMessage(const PodMessage& message) {
  if (message.kind == "pod") {
    reported_ = true;
    return events_.on_report(FromRecord<PodReport>(message.record));
  }
  auto report = FromRecord<ContainerReport>(message.record);
  if (message.kind == "exited" && report.ok()) return events_.on_exit(*report);
  auto starting = starting_.extract(message.id);
  if (starting.empty()) return;
  if (message.kind == "failed") return starting.mapped()(Status(Code::kUnknown, message.text));
  starting.mapped()(std::move(report));
}

void PodLink::OnClose(const Status&) {
  auto starting = std::move(starting_);
  starting_.clear();
  const Status lost(Code::kUnavailable, "the pod's supervisor has ended");
  bool here = true;
  auto guard = alive_.Wrap([&here](bool) { here = true; });
  for (auto& [id, done] : starting) {
    done(lost);
    here = false;
    guard(true);
    if (!here) return;
  }
  if (reported_) return events_.on_gone();
  events_.on_report(lost);
}

}  // namespace kp::containers

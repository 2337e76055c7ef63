#include "reference/kubelet/server/log_stream.h"

#include <utility>

namespace kp::kubelet {

namespace {

constexpr size_t kPiece = 256 * 1024;
constexpr size_t kMostBuffered = 1024 * 1024;
constexpr Duration kPeriod = 50ms;

}  // namespace

LogStream::LogStream(runtime::Env& env, ContainerLog log, const LogOptions& options,
                     std::shared_ptr<transport::HttpResponder> reader, runtime::Task done)
    : env_(env),
      log_(std::move(log)),
      options_(options),
      text_(options),
      reader_(std::move(reader)),
      done_(std::move(done)),
      timer_(env) {}

void LogStream::Start() {
  reader_->Start(200, {{"content-type", "text/plain"}});
  timer_.Start(Duration(0), [this] { Step(); });
}

void LogStream::Step() {
  if (reader_->closed()) return done_();
  if (reader_->BufferedBytes() > kMostBuffered) return timer_.Start(kPeriod, [this] { Step(); });
  // Asked before the read: an exit is told after the last words are in the log.
  const bool goes_on = options_.follow && log_.grows();
  const Result<std::string> bytes = Read();
  if (!bytes.ok()) {
    env_.Log(runtime::Severity::kWarning, "kubelet", "log: " + bytes.status().message());
    return End();
  }
  std::string text = text_.Take(*bytes);
  if (!text.empty()) reader_->Write(std::make_shared<const std::string>(std::move(text)));
  if (text_.full() || (bytes->empty() && !goes_on)) return End();
  timer_.Start(bytes->empty() ? kPeriod : Duration(0), [this] { Step(); });
}

// The last that was put aside when the log had grown long; "" when there is none. See supervisor/log_writer.h.
std::string LogStream::PutAside() const {
  const size_t slash = log_.path.rfind('/');
  const std::string folder = log_.path.substr(0, slash + 1);
  const auto names = env_.disk().List(folder);
  std::string last;
  for (const std::string& name : names.ok() ? *names : std::vector<std::string>()) {
    if (name.starts_with(log_.path.substr(slash + 1) + ".2")) last = folder + name;
  }
  return last;
}

// Opened anew each time: the name may have passed to another file.
Result<std::string> LogStream::Read() {
  auto file = env_.disk().Open(log_.path, runtime::Disk::OpenMode::kRead);
  if (file.ok()) file_ = std::move(*file);
  if (file_ == nullptr) return file.status();
  if (!offset_) {
    const Result<uint64_t> start = options_.tail_lines ? StartOfTail(*file_, *options_.tail_lines) : uint64_t{0};
    if (!start.ok()) return start.status();
    offset_ = *start;
  }
  if (file_->Size() < *offset_) {
    // It has begun anew: first the end of what was put aside.
    auto aside = env_.disk().Open(PutAside(), runtime::Disk::OpenMode::kRead);
    Result<std::string> rest = aside.ok() ? (*aside)->Read(*offset_, kPiece) : Result<std::string>(aside.status());
    if (rest.ok() && !rest->empty()) {
      *offset_ += rest->size();
      return rest;
    }
    offset_ = 0;
  }
  Result<std::string> bytes = file_->Read(*offset_, kPiece);
  if (bytes.ok()) *offset_ += bytes->size();
  return bytes;
}

void LogStream::End() {
  reader_->End();
  done_();
}

}  // namespace kp::kubelet

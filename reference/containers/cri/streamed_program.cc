#include "reference/containers/cri/streamed_program.h"

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/registry/fetch.h"

namespace kp::containers {

namespace {

constexpr size_t kLongestVerdict = 64 * 1024;

bool Has(const std::string& text, const char* part) { return text.find(part) != std::string::npos; }

// The runtime's words for a command that cannot be run, which a shell has exit codes for.
Status Explain(std::string_view why) {
  ConsumePrefix(why, "error executing command in container: ");  // whoever shows it says so
  const std::string text(why);
  if (Has(text, "executable file not found") || Has(text, "no such file")) return {Code::kNotFound, text};
  if (Has(text, "permission denied") || Has(text, "is a directory")) return {Code::kPermissionDenied, text};
  return {Code::kUnavailable, text};
}

}  // namespace

StreamedProgram::StreamedProgram(runtime::Env& env, std::string network, const kubelet::ProgramConfig& config,
                                 kubelet::ProgramHandler& handler)
    : env_(env), network_(std::move(network)), port_(0), handler_(handler) {
  verdict_ = Open("error");
  if (config.input) input_ = Open("stdin");
  output_ = Open("stdout");
  if (!config.terminal) errors_ = Open("stderr");
  if (config.terminal) sizes_ = Open("resize");
  unfinished_ = {verdict_, output_};
  if (errors_ != 0) unfinished_.insert(errors_);
}

StreamedProgram::StreamedProgram(runtime::Env& env, std::string network, int port, kubelet::ProgramHandler& handler)
    : env_(env), network_(std::move(network)), port_(port), handler_(handler) {
  verdict_ = Open("error");
  output_ = input_ = Open("data");
  unfinished_ = {verdict_, output_};
}

uint32_t StreamedProgram::Open(const std::string& type) {
  wire::Headers headers{{"streamtype", type}};
  if (port_ != 0) {
    headers.Add("port", std::to_string(port_));
    headers.Add("requestid", "0");
  }
  return spdy_.Open(headers);
}

Completion<Result<std::string>> StreamedProgram::Begin() {
  return alive_.Wrap([this](const Result<std::string>& url) {
    url.ok() ? Dial(*url) : End(Result<int>(Explain(url.status().message())));
  });
}

void StreamedProgram::Dial(const std::string& url) {
  const Result<Url> place = Url::Parse(url);
  if (!place.ok()) return End(Result<int>(Status(Code::kUnavailable, "its streams are at " + Quote(url))));
  transport::HttpClientRequest request{.method = "POST", .target = place->target};
  request.headers = {{"connection", "Upgrade"},
                     {"upgrade", "SPDY/3.1"},
                     {"x-stream-protocol-version", port_ != 0 ? "portforward.k8s.io" : "v4.channel.k8s.io"}};
  // As upstream's kubelet: who gave the URL is trusted, and names no certificate.
  const transport::TlsOptions tls{
      .mode = place->secure ? transport::TlsOptions::Mode::kTls : transport::TlsOptions::Mode::kNone, .insecure = true};
  const NetworkVisit visit(network_);
  dial_ = transport::DialUpgrade(env_, place->host, tls, std::move(request),
                                 [this](Result<transport::UpgradeAnswer> answer) { OnAnswer(std::move(answer)); });
}

void StreamedProgram::OnAnswer(Result<transport::UpgradeAnswer> answer) {
  if (!answer.ok()) return End(Result<int>(answer.status()));
  if (!answer->stream) return End(Result<int>(Status(Code::kUnavailable, std::string(Trim(answer->response.body)))));
  stream_ = std::move(answer->stream);
  stream_->SetHandler(this);
  if (Flush()) handler_.OnInputTaken();
}

bool StreamedProgram::Flush() {
  if (!stream_) return false;
  const std::string out = spdy_.TakeOutput();
  return out.empty() || stream_->Write(out);
}

bool StreamedProgram::Write(std::string_view input) {
  spdy_.Write(input_, input);
  return Flush();
}

void StreamedProgram::CloseInput() {
  spdy_.End(input_);
  Flush();
  // The runtime does not tell when.
  env_.Post(alive_.Wrap([this] { handler_.OnInputClosed(); }));
}

void StreamedProgram::Resize(int rows, int columns) {
  spdy_.Write(sizes_, api::ToJson(api::Obj({{"Width", columns}, {"Height", rows}})));
  Flush();
}

void StreamedProgram::PauseOutput(bool paused) {
  if (stream_) stream_->PauseReading(paused);
}

void StreamedProgram::OnData(std::string_view bytes) {
  const Status status = spdy_.Feed(bytes);
  for (wire::SpdyEvent event; spdy_.Next(event);) {
    const bool reset = event.kind == wire::SpdyEvent::Kind::kReset;
    if (event.kind == wire::SpdyEvent::Kind::kData) OnBytes(event);
    if (reset || event.last) unfinished_.erase(event.stream);
  }
  Flush();
  if (!status.ok()) return End(Result<int>(status));
  if (unfinished_.empty()) End(Verdict());
}

void StreamedProgram::OnBytes(const wire::SpdyEvent& event) {
  if (event.bytes.empty()) return;
  if (event.stream == output_) return handler_.OnOutput(event.bytes);
  if (event.stream == errors_) return handler_.OnErrors(event.bytes);
  if (event.stream == verdict_ && said_.size() < kLongestVerdict) said_ += event.bytes;
}

// A port's is a text, and empty when all went well; a program's is a Status.
Result<int> StreamedProgram::Verdict() const {
  if (port_ != 0 && said_.empty()) return 0;
  if (port_ != 0) return Status(Code::kUnavailable, said_);
  const Result<api::Value> status = api::ParseJson(said_);
  if (!status.ok()) return Status(Code::kUnavailable, "the container runtime has ended the connection");
  if ((*status)["status"].str() == "Success") return 0;
  if ((*status)["reason"].str() != "NonZeroExitCode") return Explain((*status)["message"].str());
  for (const api::Value& cause : (*status)["details"]["causes"].items()) {
    const auto code = ParseInt(cause["message"].str());
    if (cause["reason"].str() == "ExitCode" && code) return static_cast<int>(*code);
  }
  return Explain((*status)["message"].str());
}

// The last thing: the handler may destroy this.
void StreamedProgram::End(const Result<int>& end) {
  if (stream_) stream_->SetHandler(nullptr);
  handler_.OnEnd(end);
}

}  // namespace kp::containers

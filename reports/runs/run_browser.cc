#include "reports/runs/run_browser.h"

#include <deque>
#include <fstream>

#include "reference/base/strings.h"
#include "reference/containers/images/tar.h"
#include "reports/render.h"
#include "reports/runs/run_folder.h"

namespace kp::reports {

namespace {

namespace fs = std::filesystem;
using Responder = std::shared_ptr<transport::HttpResponder>;

void Refuse(const Responder& responder, int status, std::string why) {
  responder->Send(status, {{"content-type", "text/plain; charset=utf-8"}}, std::move(why) + "\n");
}

// Pieces of a response: texts, and files that are read as the peer takes them.
struct Piece {
  std::string text;
  fs::path file;
  uint64_t size = 0;  // of the file, as announced: what grew meanwhile is cut, what shrank ends the response early
};

// Sends them one after the other; keeps itself alive until the end or until the peer is gone.
class Sending : public std::enable_shared_from_this<Sending> {
 public:
  Sending(runtime::Env& env, Responder responder, std::deque<Piece> pieces)
      : env_(env), responder_(std::move(responder)), pieces_(std::move(pieces)) {}

  void Continue() {
    constexpr size_t kMostBuffered = 1 << 20;
    while (!responder_->closed()) {
      if (responder_->BufferedBytes() > kMostBuffered) {
        env_.After(2ms, [self = shared_from_this()] { self->Continue(); });
        return;
      }
      if (pieces_.empty()) return responder_->End();
      if (!SendSome(pieces_.front())) return;  // dropping the responder tells the peer that something is missing
      if (pieces_.front().text.empty() && pieces_.front().size == 0) {
        pieces_.pop_front();
        file_.close();
      }
    }
  }

 private:
  bool SendSome(Piece& piece) {
    constexpr uint64_t kChunk = 256 << 10;
    if (!piece.text.empty()) {
      responder_->Write(wire::Share(std::exchange(piece.text, {})));
      return true;
    }
    if (piece.size == 0) return true;
    if (!file_.is_open()) file_.open(piece.file, std::ios::binary);
    std::string bytes(std::min(piece.size, kChunk), '\0');
    file_.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    if (static_cast<size_t>(file_.gcount()) < bytes.size()) return false;
    piece.size -= bytes.size();
    responder_->Write(wire::Share(std::move(bytes)));
    return true;
  }

  runtime::Env& env_;
  Responder responder_;
  std::deque<Piece> pieces_;
  std::ifstream file_;
};

void Send(runtime::Env& env, const Responder& responder, wire::Headers headers, std::deque<Piece> pieces) {
  uint64_t size = 0;
  for (const Piece& piece : pieces) size += piece.text.size() + piece.size;
  headers.Add("content-length", std::to_string(size));
  headers.Add("x-content-type-options", "nosniff");
  responder->Start(200, std::move(headers));
  std::make_shared<Sending>(env, responder, std::move(pieces))->Continue();
}

Piece PieceOf(const fs::path& file) {
  std::error_code error;
  const uint64_t size = fs::file_size(file, error);
  return {.text = {}, .file = file, .size = error ? 0 : size};
}

int64_t ModifiedSeconds(const fs::path& file) {
  std::error_code error;
  const auto time = fs::last_write_time(file, error);
  if (error) return 0;
  return std::chrono::duration_cast<std::chrono::seconds>(std::chrono::file_clock::to_sys(time).time_since_epoch())
      .count();
}

std::deque<Piece> Archive(const fs::path& run, const std::vector<fs::path>& files) {
  std::deque<Piece> pieces;
  for (const fs::path& file : files) {
    Piece piece = PieceOf(run / file);
    const containers::TarEntry entry{.name = (run.filename() / file).string(),
                                     .mode = 0644,
                                     .size = piece.size,
                                     .modified = ModifiedSeconds(piece.file)};
    pieces.push_back({.text = containers::TarHeader(entry), .file = {}});
    pieces.push_back(piece);
    pieces.push_back({.text = containers::TarPadding(piece.size), .file = {}});
  }
  pieces.push_back({.text = containers::TarWriter().Finish(), .file = {}});
  return pieces;
}

}  // namespace

std::string_view ContentType(std::string_view name) {
  constexpr std::pair<std::string_view, std::string_view> kTypes[] = {{".html", "text/html; charset=utf-8"},
                                                                      {".json", "application/json"},
                                                                      {".xml", "application/xml"},
                                                                      {".svg", "image/svg+xml"},
                                                                      {".png", "image/png"},
                                                                      {".tar", "application/x-tar"},
                                                                      {".gz", "application/gzip"},
                                                                      {".kph", "application/octet-stream"}};
  for (const auto& [end, type] : kTypes) {
    if (name.ends_with(end)) return type;
  }
  return "text/plain; charset=utf-8";
}

bool IsLocalHost(std::string_view host) {
  if (host.starts_with("[")) return host.substr(0, host.find(']') + 1) == "[::1]";
  host = host.substr(0, host.find(':'));
  return host == "localhost" || host.starts_with("127.");
}

void RunBrowser::Handle(const transport::HttpRequest& request, const Responder& responder) {
  if (request.method != "GET") return Refuse(responder, 405, "only GET is supported");
  if (request.path == "/") {
    return Send(env_, responder, {{"content-type", "text/html; charset=utf-8"}, {"cache-control", "no-store"}},
                {{.text = RenderRunIndex(shown_name_, runs_.Runs()), .file = {}}});
  }
  const fs::path found = runs_.Resolve(request.path);
  if (found.empty()) return Refuse(responder, 404, "no such file");
  std::error_code error;
  if (fs::is_regular_file(found, error)) {
    // Unlike the stored report.html, this page is that of the current release.
    if (request.Query("view") == "report") {
      const Result<RunRecord> run = ReadRun(found.string());
      if (!run.ok()) return Refuse(responder, 404, "this file is not the results.json of a test run");
      return Send(env_, responder, {{"content-type", "text/html; charset=utf-8"}},
                  {{.text = RenderHtml(*run), .file = {}}});
    }
    return Send(env_, responder, {{"content-type", std::string(ContentType(found.filename().string()))}},
                {PieceOf(found)});
  }
  if (request.Query("download") != "tar")
    return Refuse(responder, 404, "this is a directory; add ?download=tar to download it");
  const std::string name = found.filename().string() + ".tar";
  Send(env_, responder,
       {{"content-type", "application/x-tar"}, {"content-disposition", "attachment; filename=" + Quote(name)}},
       Archive(found, runs_.FilesOf(found)));
}

}  // namespace kp::reports

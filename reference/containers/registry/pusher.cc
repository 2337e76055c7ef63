#include "reference/containers/registry/pusher.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "reference/base/sha.h"
#include "reference/base/strings.h"

namespace kp::containers {
namespace {

constexpr size_t kLargestReadBack = 4 << 20;

// Tokens must be good for more than the first question needs.
RegistryServer ForPush(const std::vector<RegistryServer>& servers, const ImageReference& target) {
  const auto found = std::ranges::find_if(servers, &RegistryServer::pushes);
  RegistryServer server = found == servers.end() ? servers.back() : *found;
  server.options.scope = "repository:" + target.repository + ":pull,push";
  return server;
}

}  // namespace

Pusher::Pusher(runtime::Env& env, ImageReference target, ImageLayout layout, const std::vector<RegistryServer>& servers,
               int64_t largest_piece)
    : env_(env),
      target_(std::move(target)),
      layout_(std::move(layout)),
      server_(ForPush(servers, target_)),
      largest_piece_(largest_piece),
      fetcher_(env, server_.options) {}

void Pusher::Start(Completion<Status> done) {
  done_ = std::move(done);
  if (target_.ByDigest()) return Finish({Code::kInvalidArgument, "an image is pushed to a tag, not to a digest"});
  if (!server_.pushes) return Finish({Code::kInvalidArgument, "no server of " + target_.host + " may be pushed to"});
  SendNextPart();
}

void Pusher::SendNextPart() {
  if (next_ == layout_.parts.size()) return SendManifest();
  const Url url = server_.UrlOf(target_.repository, "blobs/" + layout_.parts[next_].digest);
  fetcher_.Send({"HEAD", url, {}, ""}, [this](const Status& there) {
    // Credentials may allow pushing alone.
    if (there.code() == Code::kNotFound || there.code() == Code::kPermissionDenied) return BeginUpload();
    if (!there.ok()) return Finish(there);
    ++next_;
    SendNextPart();
  });
}

void Pusher::BeginUpload() {
  fetcher_.Send({"POST", server_.UrlOf(target_.repository, "blobs/uploads/"), {}, ""}, [this](const Status& begun) {
    if (begun.code() == Code::kNotFound) {
      return Finish({Code::kNotFound, server_.api.host + " has no repository " + Quote(target_.repository) +
                                          ", and does not create it automatically: " + begun.message()});
    }
    if (!begun.ok()) return Finish(begun);
    if (fetcher_.Next().status().code() == Code::kInvalidArgument) {
      return Finish(NoRegistry("names no location for the upload"));
    }
    const std::string path = layout_.PathOf(layout_.parts[next_]);
    file_ = Fd(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file_) return Finish(SystemError("open " + path));
    taken_ = 0;
    SendPiece();
  });
}

// The last piece also says what all of them are: usually it is the only one.
void Pusher::SendPiece() {
  auto url = fetcher_.Next();
  if (!url.ok()) return Finish(url.status());
  const ImagePart& part = layout_.parts[next_];
  const bool whole = whole_.ok();
  const bool last = whole || taken_ == part.size;
  const int64_t size = whole ? part.size : std::min(piece_, part.size - taken_);
  RegistryRequest request{last ? "PUT" : "PATCH", *url, {{"content-type", "application/octet-stream"}}, ""};
  request.elsewhere = url->host != server_.api.host;
  request.upload = transport::UploadBody{
      size, [this, start = taken_](int64_t offset, size_t count) { return Read(start + offset, count); }};
  if (last) {
    std::string& target = request.url.target;
    target += (target.find('?') == std::string::npos ? "?digest=" : "&digest=") + PercentEncode(part.digest);
  } else {
    request.headers.Add("content-range", std::to_string(taken_) + "-" + std::to_string(taken_ + size - 1));
  }
  taken_ += size;
  fetcher_.Send(std::move(request), [this, last](const Status& taken) { OnPiece(taken, last); });
}

Result<std::string> Pusher::Read(int64_t offset, size_t count) const {
  std::string bytes(count, '\0');
  const ssize_t size = pread(file_.get(), bytes.data(), count, offset);
  if (size == static_cast<ssize_t>(count)) return bytes;
  return SystemError("read " + layout_.PathOf(layout_.parts[next_]), size < 0 ? errno : ENODATA);
}

void Pusher::OnPiece(const Status& taken, bool last) {
  const int64_t tried = whole_.ok() ? layout_.parts[next_].size : piece_;
  const bool tries_large = taken.code() == Code::kUnavailable && tried > largest_piece_;
  // Caddy answers 502 if a request exceeds its limit.
  const bool may_be_limit = fetcher_.status() == 413 || fetcher_.status() == 502;
  if (tries_large || (may_be_limit && tried > kSmallestPiece)) {
    if (whole_.ok()) whole_ = taken;
    piece_ = tries_large ? largest_piece_ : kSmallestPiece;
    return BeginUpload();
  }
  if (!taken.ok() && fetcher_.status() == 502) {
    return Finish({taken.code(), taken.message() + " for " + std::to_string(tried) +
                                     " bytes; the proxy cannot reach the registry, or limits the size of requests"});
  }
  if (!taken.ok())
    return Finish(whole_.ok() ? taken : Status(taken.code(), whole_.message() + "; in chunks: " + taken.message()));
  if (!last) return SendPiece();
  whole_ = Status::Ok();
  ++sent_;
  ++next_;
  SendNextPart();
}

void Pusher::SendManifest() {
  const auto text = ReadFile(layout_.PathOf(layout_.manifest));
  if (!text.ok()) return Finish(text.status());
  const Url url = server_.UrlOf(target_.repository, "manifests/" + target_.version);
  fetcher_.Send({"PUT", url, {{"content-type", layout_.manifest.type}}, *text}, [this](const Status& taken) {
    if (!taken.ok()) return Finish(taken);
    created_ = fetcher_.status() == 201;
    named_digest_ = fetcher_.digest();
    AskForDigest();
  });
}

// The OCI distribution specification demands 201, but some registries send 200, 202 or 204 (containerd,
// core/remotes/docker/pusher.go), and so do servers that are no registry. Only the tag itself shows that the image is
// there. HEAD comes first because it does not count towards a rate limit.
void Pusher::AskForDigest() {
  fetcher_.Send(ManifestRequest("HEAD"), [this](const Status& ended) {
    if (ended.ok() && fetcher_.digest() == layout_.manifest.digest) return Finish(ended);
    if (ended.code() == Code::kPermissionDenied) return OnUnreadable(ended);
    GetManifest();
  });
}

void Pusher::GetManifest() {
  const auto add = [this](std::string_view bytes) {
    manifest_ += bytes;
    return manifest_.size() <= kLargestReadBack ? Status::Ok()
                                                : Status(Code::kUnavailable, "the response is too large");
  };
  fetcher_.Fetch(ManifestRequest("GET"), add, [this](const Status& ended) {
    if (ended.code() == Code::kNotFound) return Finish(NoRegistry("does not have the manifest that was sent"));
    if (!ended.ok()) return OnUnreadable(ended);
    if ("sha256:" + HexEncode(Sha256(manifest_)) == layout_.manifest.digest) return Finish(ended);
    Finish(NoRegistry("returns something other than the manifest that was sent"));
  });
}

// The credentials, a rate limit or a policy may forbid pulls. The response to the manifest is then the only evidence.
void Pusher::OnUnreadable(const Status& why) {
  const bool is_accepted = named_digest_.empty() ? created_ && why.code() == Code::kPermissionDenied
                                                 : named_digest_ == layout_.manifest.digest;
  read_back_ = why;
  if (is_accepted) return Finish(Status::Ok());
  Finish({Code::kUnavailable, "the push was not confirmed, and the manifest cannot be read back: " + why.message()});
}

RegistryRequest Pusher::ManifestRequest(std::string method) const {
  return {std::move(method),
          server_.UrlOf(target_.repository, "manifests/" + target_.version),
          {{"accept", layout_.manifest.type}},
          ""};
}

Status Pusher::NoRegistry(const std::string& what) const {
  const Url& url = fetcher_.url();
  return {Code::kUnavailable, "the push was not confirmed: " + url.host + url.target.substr(0, url.target.find('?')) +
                                  " " + what + ". Check that " + server_.api.host +
                                  " is a registry, and that no login page or cache is in front of it"};
}

void Pusher::Finish(const Status& status) {
  env_.Post(alive_.Wrap([done = std::exchange(done_, nullptr), status] { done(status); }));
}

}  // namespace kp::containers

// Uploads an image's layout to its registry. Parts that the registry has are not sent again.
#pragma once

#include <string>

#include "reference/containers/images/image_layout.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/registry/servers.h"

namespace kp::containers {

// A part is streamed in one request, because the registries of Google, Amazon and GitHub reject or limit chunks. If
// that fails, as behind a proxy that limits the size of requests, a larger part is sent again in pieces of this size.
inline constexpr int64_t kLargestPiece = 32 << 20;
// After the status 413, the pieces have this size, which is below the default limit of nginx.
inline constexpr int64_t kSmallestPiece = 1'000'000;

class Pusher {
 public:
  // Of the servers the first that takes images has it.
  Pusher(runtime::Env& env, ImageReference target, ImageLayout layout, const std::vector<RegistryServer>& servers,
         int64_t largest_piece = kLargestPiece);

  void Start(Completion<Status> done);   // once
  size_t sent() const { return sent_; }  // parts, of all that the layout has
  // After a success: why the manifest that the registry accepted could not be read back; OK if it was.
  const Status& read_back() const { return read_back_; }

 private:
  void SendNextPart();
  void BeginUpload();
  void SendPiece();
  Result<std::string> Read(int64_t offset, size_t count) const;
  void OnPiece(const Status& taken, bool last);
  void SendManifest();
  void AskForDigest();
  void GetManifest();
  void OnUnreadable(const Status& why);
  RegistryRequest ManifestRequest(std::string method) const;
  Status NoRegistry(const std::string& what) const;
  void Finish(const Status& status);

  runtime::Env& env_;
  ImageReference target_;
  ImageLayout layout_;
  RegistryServer server_;
  int64_t largest_piece_;
  Fetcher fetcher_;
  Completion<Status> done_;
  size_t next_ = 0;    // part
  Fd file_;            // of that part
  int64_t taken_ = 0;  // of its bytes
  Status whole_;       // why that part could not be sent in one request; OK until then
  int64_t piece_ = 0;  // the size of its pieces after that
  size_t sent_ = 0;
  bool created_ = false;      // the registry answered the manifest with 201
  std::string named_digest_;  // in that response
  std::string manifest_;      // as it is read back
  Status read_back_;
  Alive alive_;
};

}  // namespace kp::containers

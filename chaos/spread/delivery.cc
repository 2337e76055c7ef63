#include "chaos/spread/delivery.h"

#include <algorithm>

#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/images/byte_sink.h"
#include "reference/containers/images/plain_source.h"
#include "reference/containers/images/tar.h"

namespace kp::spread {
namespace {

constexpr std::string_view kBeginMarker = "\n=== kubeproof results of ";
constexpr std::string_view kEndMarker = "=== sha256 ";
constexpr std::string_view kFailureEntry = "failure";
constexpr std::string_view kFilePrefix = "out/";
// Container runtimes split lines at 16 KiB.
constexpr size_t kLineLength = 4096;
constexpr size_t kLargestFile = 1U << 30U;

std::string Compressed(std::string_view bytes) {
  std::string compressed;
  containers::GzipWriter writer([&](std::string_view part) {
    compressed += part;
    return Status::Ok();
  });
  const Status added = writer.Add(bytes);
  const Status finished = writer.Finish();
  CHECK(added.ok() && finished.ok());
  return compressed;
}

bool StaysInDirectory(std::string_view path) {
  return std::ranges::none_of(Split(path, '/'), [](std::string_view part) { return part.empty() || part == ".."; });
}

Result<std::string> BodyOf(containers::TarReader& reader, const containers::TarEntry& entry) {
  if (entry.size > kLargestFile) return Status(Code::kDataLoss, entry.name + " is too large");
  std::string body(entry.size, '\0');
  for (size_t done = 0; done < body.size();) {
    const Result<size_t> count = reader.ReadBody(body.data() + done, body.size() - done);
    if (!count.ok() || *count == 0) return Status(Code::kDataLoss, entry.name + " is incomplete");
    done += *count;
  }
  return body;
}

Result<Delivery> Unpack(std::string_view archive, SeedRange seeds) {
  containers::TextSource compressed(archive);
  containers::PlainSource plain(compressed);
  containers::TarReader reader(plain);
  Delivery delivery{.seeds = seeds};
  for (auto entry = reader.Next(); !entry.ok() || entry->has_value(); entry = reader.Next()) {
    Result<std::string> body = entry.ok() ? BodyOf(reader, **entry) : entry.status();
    if (!body.ok()) return Status(Code::kDataLoss, body.status().message());
    std::string_view path = (*entry)->name;
    if (path == kFailureEntry) {
      delivery.failure = std::move(*body);
    } else if (ConsumePrefix(path, kFilePrefix) && StaysInDirectory(path)) {
      delivery.files[std::string(path)] = std::move(*body);
    } else {
      return Status(Code::kDataLoss, "the results have the unexpected file " + Quote(path));
    }
  }
  return delivery;
}

}  // namespace

std::string FailureOfExitCode(int code) { return "the command exited with " + std::to_string(code); }

std::string EncodeDelivery(const Delivery& delivery) {
  containers::TarWriter tar;
  tar.Add({.name = std::string(kFailureEntry)}, delivery.failure);
  for (const auto& [path, body] : delivery.files) tar.Add({.name = std::string(kFilePrefix) + path}, body);
  const std::string archive = Compressed(tar.Finish());
  const std::string encoded = Base64Encode(archive);
  if (encoded.size() > kLongestDelivery) {
    return EncodeDelivery({delivery.seeds, "the results are too large for a pod's log; raise --shards", {}});
  }
  std::string text = std::string(kBeginMarker) + delivery.seeds.ToString() + "\n";
  for (size_t at = 0; at < encoded.size(); at += kLineLength) text += encoded.substr(at, kLineLength) + "\n";
  return text + std::string(kEndMarker) + HexEncode(Sha256(archive)) + "\n";
}

Result<Delivery> DecodeDelivery(std::string_view log, SeedRange expected) {
  log.remove_prefix(OutputIn(log).size());
  if (!ConsumePrefix(log, std::string(kBeginMarker) + expected.ToString() + "\n")) {
    return Status(Code::kDataLoss, "the log has no results of " + expected.ToString());
  }
  std::string encoded(log.substr(0, log.find(kEndMarker)));
  log.remove_prefix(encoded.size());
  std::erase(encoded, '\n');
  const std::optional<std::string> archive = Base64Decode(encoded);
  if (!archive || !log.starts_with(std::string(kEndMarker) + HexEncode(Sha256(*archive)))) {
    return Status(Code::kDataLoss, "the results in the log are incomplete");
  }
  return Unpack(*archive, expected);
}

std::string_view OutputIn(std::string_view log) { return log.substr(0, log.rfind(kBeginMarker)); }

}  // namespace kp::spread

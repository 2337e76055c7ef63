#include "reference/containers/images/layer_record.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdio>

#include "reference/base/strings.h"

namespace kp::containers {
namespace {

constexpr char kEntries[] = "/entries";
constexpr size_t kDigits = 19;
constexpr size_t kPiece = 1 << 16;

std::string FieldHeader(char kind, uint64_t number) {
  const std::string digits = std::to_string(number);
  return kind + std::string(kDigits - std::min(kDigits, digits.size()), '0') + digits;
}

Status Damaged(const std::string& what) { return {Code::kDataLoss, what}; }

Status Copy(ByteSource& from, uint64_t size, const ByteSink& to) {
  char buffer[kPiece];
  while (size > 0) {
    const auto taken = from.Read(buffer, std::min<uint64_t>(sizeof buffer, size));
    if (!taken.ok()) return taken.status();
    if (*taken == 0) return Damaged("its record or one of its files is truncated");
    if (Status written = to({buffer, *taken}); !written.ok()) return written;
    size -= *taken;
  }
  return Status::Ok();
}

ByteSink AppendTo(std::string& text) {
  return [&text](std::string_view bytes) {
    text += bytes;
    return Status::Ok();
  };
}

Status CopyFile(const std::string& layer, size_t number, const std::string& path, uint64_t size, const ByteSink& to) {
  constexpr int kFlags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
  Fd file(open((RecordOf(layer) + "/" + std::to_string(number)).c_str(), kFlags));
  if (!file) {
    const Fd root(open(layer.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (root) file = OpenInRoot(root.get(), path, kFlags);
    if (!file && errno == EACCES) return SystemError("read " + layer + path);
  }
  struct stat found {};
  if (!file || fstat(file.get(), &found) != 0 || !S_ISREG(found.st_mode)) return Damaged(path + " is missing");
  if (static_cast<uint64_t>(found.st_size) != size) {
    return Damaged(path + " has " + std::to_string(found.st_size) + " bytes instead of " + std::to_string(size));
  }
  FileSource source(std::move(file));
  return Copy(source, size, to);
}

Status ReplayFields(const std::string& layer, ByteSource& record, const ByteSink& sink) {
  std::string path;
  for (size_t files = 0;;) {
    char kind = 0;
    const auto taken = record.Read(&kind, 1);
    if (!taken.ok() || *taken == 0) return taken.status();
    std::string digits;
    Status status = Copy(record, kDigits, AppendTo(digits));
    if (!status.ok()) return status;
    const int64_t number = ParseInt(digits).value_or(-1);
    const auto size = static_cast<uint64_t>(number);
    if (number >= 0 && kind == 'b') {
      status = Copy(record, size, sink);
    } else if (number >= 0 && kind == 'f') {
      status = CopyFile(layer, files++, path, size, sink);
    } else if (size <= PATH_MAX && kind == 'p') {
      path.clear();
      status = Copy(record, size, AppendTo(path));
    } else {
      status = Damaged("its record is invalid");
    }
    if (!status.ok()) return status;
  }
}

}  // namespace

bool HasRecord(const std::string& layer) { return access(RecordOf(layer).c_str(), F_OK) == 0; }

Result<size_t> LayerRecorder::Read(char* to, size_t size) {
  Result<size_t> taken = archive_.Read(to, size);
  if (!taken.ok()) return taken;
  const size_t content = std::min<uint64_t>(content_left_, *taken);
  content_left_ -= content;
  bytes_.append(to + content, *taken - content);
  if (bytes_.size() + fields_.size() < kPiece) return taken;
  if (Status flushed = Flush(); !flushed.ok()) return flushed;
  return taken;
}

void LayerRecorder::BeginFile(const std::string& path, uint64_t size) {
  EndBytes();
  fields_ += FieldHeader('p', path.size()) + path + FieldHeader('f', size);
  content_left_ = size;
  numbers_[path] = files_++;
}

Status LayerRecorder::KeepReplaced(const std::string& path, int at, const std::string& name) {
  const auto number = numbers_.extract(path);
  if (number.empty()) return Status::Ok();
  const std::string kept = directory_ + "/" + std::to_string(number.mapped());
  return linkat(at, name.c_str(), AT_FDCWD, kept.c_str(), 0) == 0 ? Status::Ok() : SystemError("keep a replaced file");
}

void LayerRecorder::EndBytes() {
  if (!bytes_.empty()) fields_ += FieldHeader('b', bytes_.size()) + bytes_;
  bytes_.clear();
}

Status LayerRecorder::Flush() {
  EndBytes();
  if (!file_) file_ = Fd(open((directory_ + kEntries).c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0644));
  if (!file_) return SystemError("create the record of the layer");
  while (!fields_.empty()) {
    const ssize_t written = write(file_.get(), fields_.data(), fields_.size());
    if (written < 0 && errno != EINTR) return SystemError("write the record of the layer");
    if (written > 0) fields_.erase(0, static_cast<size_t>(written));
  }
  return Status::Ok();
}

Status ReplayLayer(const std::string& layer, const ByteSink& sink) {
  const auto record = FileSource::Open(RecordOf(layer) + kEntries);
  if (record.status().code() == Code::kNotFound) return Damaged("its record is missing");
  if (!record.ok()) return record.status();
  Sha256Stream hash;
  Status replayed = ReplayFields(layer, **record, [&](std::string_view bytes) {
    hash.Add(bytes);
    return sink(bytes);
  });
  if (!replayed.ok() || layer.ends_with("/" + HexEncode(hash.Finish()))) return replayed;
  return Damaged("its content does not match its digest");
}

}  // namespace kp::containers

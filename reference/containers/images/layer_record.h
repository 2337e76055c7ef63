// The record of a layer: every byte of its original archive that is not the content of an unpacked file.
//
// Together with the unpacked files it yields that archive again, including the owners, devices and attributes that the
// user could not create. It is the directory LAYER.record. Its file `entries` is a sequence of fields, each of which
// begins with a letter and a number of 19 decimal digits:
//
//   b N   N bytes of the archive follow.
//   p N   The path of a file in the layer follows, and has N bytes.
//   f N   The archive continues with the N bytes of that file.
//
// If a later entry replaced the Kth file, counting from 0, that file is in the record's directory under the name K.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "reference/containers/images/byte_sink.h"
#include "reference/containers/images/byte_source.h"

namespace kp::containers {

inline std::string RecordOf(const std::string& layer) { return layer + ".record"; }
// Layers that earlier releases unpacked have no record.
bool HasRecord(const std::string& layer);

// Passes an archive on, and writes its record into an existing directory.
class LayerRecorder : public ByteSource {
 public:
  LayerRecorder(ByteSource& archive, std::string directory) : archive_(archive), directory_(std::move(directory)) {}

  Result<size_t> Read(char* to, size_t size) override;
  // The next `size` bytes become the file at `path` in the layer.
  void BeginFile(const std::string& path, uint64_t size);
  // Must precede the removal of `path`, which is `name` in the directory `at`.
  Status KeepReplaced(const std::string& path, int at, const std::string& name);
  // Must follow the last Read.
  Status Flush();

 private:
  void EndBytes();

  ByteSource& archive_;
  std::string directory_;
  Fd file_;
  std::string bytes_;   // of the next field
  std::string fields_;  // not yet written
  uint64_t content_left_ = 0;
  size_t files_ = 0;
  std::map<std::string, size_t> numbers_;  // of the files, by path
};

// Writes the original archive. Returns kDataLoss if the layer or its record has changed, possibly after the last byte.
Status ReplayLayer(const std::string& layer, const ByteSink& sink);

}  // namespace kp::containers

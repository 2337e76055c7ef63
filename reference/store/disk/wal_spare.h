// The next segment of a log, filled with zeros ahead of its use. A write into it changes neither the file's size nor
// its blocks, so its sync is one write to the device, where an append costs a second one for the metadata (here 0.11
// against 0.18 ms).
#pragma once

#include <memory>
#include <string>

#include "reference/runtime/env.h"

namespace kp::store {

inline constexpr std::string_view kSpareName = "spare";

class WalSpare {
 public:
  WalSpare(runtime::Env& env, std::string directory)
      : env_(env), directory_(std::move(directory)), path_(directory_ + "/" + std::string(kSpareName)) {}

  bool wanted() const { return state_ == State::kNone; }
  bool ready() const { return state_ == State::kReady; }
  const std::string& path() const { return path_; }
  uint64_t bytes() const { return bytes_; }

  // Makes one: of the file at `recycled`, which is no longer needed, or anew when that is "". `failed` gets what the
  // disk said.
  void Prepare(const std::string& recycled, uint64_t bytes, Completion<Status> failed);
  // It is in use now, under a name of its own.
  std::unique_ptr<runtime::File> Take();

 private:
  enum class State : uint8_t { kNone, kFilling, kReady };
  void Open();
  void Fill();
  void Fail(const Status& status);

  runtime::Env& env_;
  const std::string directory_;
  const std::string path_;
  uint64_t bytes_ = 0;
  State state_ = State::kNone;
  std::unique_ptr<runtime::File> file_;
  uint64_t filled_ = 0;
  Completion<Status> failed_;
  Alive alive_;
};

}  // namespace kp::store

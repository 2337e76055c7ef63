// The bytes that one layer of a connection is about to pass to the next.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kp::wire {

// An empty buffer holds no memory. All connections reuse the same few blocks, which therefore stay in the CPU's
// cache. Only one thread at a time may use buffers.
class OutputBuffer {
 public:
  // The text to append to. It does not begin with the bytes.
  std::string& Extend() {
    if (!text_.empty()) return text_;
    if (!Spare().empty()) {
      text_ = std::move(Spare().back());
      Spare().pop_back();
    }
    text_.resize(kPadding);
    return text_;
  }
  std::string_view bytes() const { return text_.empty() ? "" : std::string_view(text_).substr(kPadding); }
  void Clear() {
    if (text_.empty()) return;
    std::string used;
    used.swap(text_);
    if (used.capacity() <= kLargestSpare && Spare().size() < kMostSpares) Spare().push_back(std::move(used));
  }

 private:
  // On AMD Zen 3, glibc 2.36 copies 30 times more slowly if the target lies 1 to 31 bytes further into its page than
  // the source. Large buffers begin at a page, and each protocol layer adds a header of a few bytes, so nearly every
  // TLS record would be such a copy. Bytes that pass through OpenSSL's own buffer therefore begin this far into ours.
  static constexpr size_t kPadding = 128;
  static constexpr size_t kLargestSpare = 1 << 20;
  static constexpr size_t kMostSpares = 4;

  static std::vector<std::string>& Spare() {
    static auto& spare = *new std::vector<std::string>();
    return spare;
  }

  std::string text_;
};

}  // namespace kp::wire

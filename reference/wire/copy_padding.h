// Padding at the start of large buffers.
#pragma once

#include <cstddef>

namespace kp::wire {

// On AMD Zen 3, glibc 2.36 copies 30 times more slowly if the target lies 1 to 31 bytes further into its page than the
// source. Large buffers begin at a page, and each protocol layer adds a header of a few bytes, so nearly every TLS
// record would be such a copy. Bytes that pass through OpenSSL's own buffer therefore begin this far into ours.
inline constexpr size_t kCopyPadding = 128;

}  // namespace kp::wire

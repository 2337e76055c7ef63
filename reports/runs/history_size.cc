#include "reports/runs/history_size.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "properties/history/binary.h"
#include "reference/api/codecs/input_size.h"

namespace kp::reports {
namespace {

constexpr int64_t kEventsInBlock = 4096;

// Blocks begin with their length and a checksum.
int64_t CountBlocks(std::ifstream& file) {
  int64_t blocks = 0;
  unsigned char head[8];
  while (file.read(reinterpret_cast<char*>(head), sizeof head)) {
    ++blocks;
    file.seekg(int64_t{head[0]} | int64_t{head[1]} << 8 | int64_t{head[2]} << 16 | int64_t{head[3]} << 24,
               std::ios::cur);
  }
  return blocks;
}

int64_t CountLines(std::ifstream& file, int64_t most) {
  std::string chunk(1 << 20, '\0');
  int64_t lines = 0;
  while (lines <= most && file) {
    file.read(chunk.data(), static_cast<std::streamsize>(chunk.size()));
    lines += std::count(chunk.begin(), chunk.begin() + file.gcount(), '\n');
  }
  return lines;
}

}  // namespace

size_t LargestHistory(int64_t most_events) {
  constexpr size_t kUsualBytes = size_t{2} << 30;
  return kUsualBytes * static_cast<size_t>(std::max<int64_t>(1, (most_events + kMostEvents - 1) / kMostEvents));
}

Status CheckHistorySize(const std::string& path, int64_t most) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return {};  // a pipe can be read once
  if (std::filesystem::file_size(path, ignored) > LargestHistory(most))
    return api::InputTooLarge(path, LargestHistory(most));
  std::ifstream file(path, std::ios::binary);
  std::string mark(history::kBinaryMark.size(), '\0');
  file.read(mark.data(), static_cast<std::streamsize>(mark.size()));
  const bool binary = mark == history::kBinaryMark;
  if (!binary) {
    file.clear();
    file.seekg(0);
  }
  // The first block is no block of events, and the last one may be short.
  const int64_t events = binary ? (CountBlocks(file) - 2) * kEventsInBlock : CountLines(file, most);
  if (events <= most) return {};
  return {Code::kResourceExhausted, path + " has more than " + std::to_string(most) +
                                        " events: split it at a moment without running calls, or by object; --events N "
                                        "raises the limit, at about 600 MB of memory per million events"};
}

}  // namespace kp::reports

#include "reference/base/crc32c.h"

#include <array>
#include <cstring>

#if defined(__SSE4_2__)
#include <nmmintrin.h>
#elif defined(__aarch64__)
#include <sys/auxv.h>
#endif

namespace kp {
namespace {

constexpr std::array<uint32_t, 256> MakeTable() {
  std::array<uint32_t, 256> table{};
  for (uint32_t i = 0; i < 256; ++i) {
    uint32_t value = i;
    for (int bit = 0; bit < 8; ++bit) value = (value >> 1) ^ ((value & 1) ? 0x82f63b78U : 0);
    table[i] = value;
  }
  return table;
}

constexpr std::array<uint32_t, 256> kTable = MakeTable();

}  // namespace

uint32_t Crc32cPortable(std::string_view bytes, uint32_t seed) {
  uint32_t crc = ~seed;
  for (const char c : bytes) crc = (crc >> 8) ^ kTable[(crc ^ static_cast<unsigned char>(c)) & 0xff];
  return ~crc;
}

#if defined(__SSE4_2__) || defined(__aarch64__)
namespace {

#if defined(__SSE4_2__)
bool HasInstruction() { return true; }
uint32_t AddWord(uint32_t crc, uint64_t word) { return static_cast<uint32_t>(_mm_crc32_u64(crc, word)); }
uint32_t AddByte(uint32_t crc, unsigned char byte) { return _mm_crc32_u8(crc, byte); }
#else
// All server processors have it, but the first generation of ARM64 did not need to.
bool HasInstruction() {
  static const bool kHas = (getauxval(AT_HWCAP) & HWCAP_CRC32) != 0;
  return kHas;
}
uint32_t AddWord(uint32_t crc, uint64_t word) {
  __asm__(".arch_extension crc\n\tcrc32cx %w0, %w0, %x1" : "+r"(crc) : "r"(word));
  return crc;
}
uint32_t AddByte(uint32_t crc, unsigned char byte) {
  __asm__(".arch_extension crc\n\tcrc32cb %w0, %w0, %w1" : "+r"(crc) : "r"(static_cast<uint32_t>(byte)));
  return crc;
}
#endif

uint64_t WordAt(const char* data) {
  uint64_t word;
  std::memcpy(&word, data, 8);
  return word;
}

// The instruction takes three cycles, and one can begin in each. Three stripes of this size are summed side by side.
constexpr size_t kStripe = 128;

// What kStripe zeros make of each byte of a sum. The function is linear, so it follows from that of each bit.
constexpr auto kShifted = [] {
  std::array<std::array<uint32_t, 256>, 4> table{};
  for (unsigned bit = 0; bit < 32; ++bit) {
    uint32_t crc = 1U << bit;
    for (size_t i = 0; i < kStripe; ++i) crc = (crc >> 8) ^ kTable[crc & 0xff];
    const unsigned mask = 1U << bit % 8;
    for (unsigned lower = 0; lower < mask; ++lower) table[bit / 8][mask | lower] = table[bit / 8][lower] ^ crc;
  }
  return table;
}();

uint32_t Shifted(uint32_t crc) {
  return kShifted[0][crc & 0xff] ^ kShifted[1][crc >> 8 & 0xff] ^ kShifted[2][crc >> 16 & 0xff] ^
         kShifted[3][crc >> 24];
}

}  // namespace

uint32_t Crc32c(std::string_view bytes, uint32_t seed) {
  if (!HasInstruction()) return Crc32cPortable(bytes, seed);
  uint32_t crc = ~seed;
  const char* data = bytes.data();
  size_t left = bytes.size();
  for (; left >= 3 * kStripe; left -= 3 * kStripe, data += 3 * kStripe) {
    uint32_t second = 0;
    uint32_t third = 0;
    for (size_t at = 0; at < kStripe; at += 8) {
      crc = AddWord(crc, WordAt(data + at));
      second = AddWord(second, WordAt(data + kStripe + at));
      third = AddWord(third, WordAt(data + 2 * kStripe + at));
    }
    crc = Shifted(Shifted(crc) ^ second) ^ third;
  }
  for (; left >= 8; left -= 8, data += 8) crc = AddWord(crc, WordAt(data));
  for (; left > 0; --left, ++data) crc = AddByte(crc, static_cast<unsigned char>(*data));
  return ~crc;
}
#else
uint32_t Crc32c(std::string_view bytes, uint32_t seed) { return Crc32cPortable(bytes, seed); }
#endif

}  // namespace kp

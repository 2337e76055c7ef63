// The blocks of a text in PEM.
// tidy: allow-file third-party-header, because only .cc files of this folder include it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/base/strings.h"
#include "reference/wire/openssl.h"

namespace kp::wire {

struct PemBlock {
  std::string type;     // "CERTIFICATE"
  std::string headers;  // "": it has none, as most
  std::string bytes;
};

// After headers, OpenSSL reads only lines of 64 characters, whereas Go reads lines of any length.
inline std::string WithRegularLines(std::string_view pem) {
  constexpr size_t kLineLength = 64;
  std::string text;
  std::string data;
  for (std::string_view line : Split(pem, '\n')) {
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (!line.empty() && line.find_first_of(":-") == std::string_view::npos) {
      data += line;
      continue;
    }
    for (size_t at = 0; at < data.size(); at += kLineLength) text += data.substr(at, kLineLength) + "\n";
    data.clear();
    text.append(line).append("\n");
  }
  return text;
}

inline std::vector<PemBlock> ReadPemBlocks(std::string_view pem) {
  std::vector<PemBlock> blocks;
  const std::string text = WithRegularLines(pem);
  const BioPtr bio = ReadBio(text);
  char* type = nullptr;
  char* headers = nullptr;
  unsigned char* bytes = nullptr;
  long size = 0;
  while (PEM_read_bio(bio.get(), &type, &headers, &bytes, &size) == 1) {
    blocks.push_back({type, headers, std::string(reinterpret_cast<const char*>(bytes), static_cast<size_t>(size))});
    OPENSSL_free(type);
    OPENSSL_free(headers);
    OPENSSL_free(bytes);
  }
  ERR_clear_error();
  return blocks;
}

}  // namespace kp::wire

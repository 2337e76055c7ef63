// Any bytes are read as an archive or refused, and the bodies of its entries are never larger than the archive.
#include <cstdint>

#include "reference/base/check.h"
#include "reference/containers/images/tar.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace kp::containers;
  TextSource source({reinterpret_cast<const char*>(data), size});
  TarReader reader(source);
  size_t total = 0;
  for (auto entry = reader.Next(); entry.ok() && entry->has_value(); entry = reader.Next()) {
    char body[300];
    const kp::Result<size_t> read = reader.ReadBody(body, sizeof(body));
    if (!read.ok()) break;
    total += *read;
    CHECK(*read <= (*entry)->size && total <= size);
  }
  return 0;
}

// Any bytes are read or refused; what is read prints canonically and reads back the same, also by its type.
#include <cstdint>

#include "reference/api/codecs/canonical_json.h"
#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace kp::api;
  const Kind& pod = BuiltinKind("", "v1", "Pod");
  const Value previous = Obj({{"metadata", Obj({{"name", "a"}})}, {"spec", Obj({{"nodeName", "n"}})}});
  static_cast<void>(ParseJsonDelta(pod, {reinterpret_cast<const char*>(data), size}, previous));
  std::vector<std::string> duplicates;
  kp::Result<Value> value = ParseJson({reinterpret_cast<const char*>(data), size}, {.duplicate_keys = &duplicates});
  if (!value.ok()) return 0;
  std::string text = ToJson(*value);
  duplicates.clear();
  kp::Result<Value> again = ParseJson(text, {.duplicate_keys = &duplicates});
  CHECK(again.ok()) << text;
  CHECK(duplicates.empty()) << text;
  CHECK(ToJson(*again) == text) << text;
  CHECK(ToJson(*ParseJson(ToPrettyJson(*value))) == text) << text;

  if (const std::optional<Value> typed = ParseCanonicalJson(pod, text)) {
    DecodeReport report;
    CHECK(*typed == Canonicalize(pod, *value, report)) << text;
    CHECK(report.unknown_fields.empty() && report.type_errors.empty()) << text;
  }
  return 0;
}

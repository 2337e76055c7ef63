// Any text is compiled or refused. What compiles is evaluated within a limit of cost, with and without type checks.
#include <cstdint>

#include "reference/api/codecs/json.h"
#include "reference/base/check.h"
#include "reference/cel/program.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace kp::cel;
  constexpr uint64_t kCostLimit = 10'000;
  static const kp::api::Value kSelf =
      *kp::api::ParseJson(R"({"n": 3, "name": "web", "labels": {"a": "b"}, "ports": [80, 443]})");
  const Environment environment{.variables = {{"self", Type()}}, .container = ""};
  for (const bool check : {true, false}) {
    const kp::Result<Program> program =
        Program::Compile({reinterpret_cast<const char*>(data), size}, environment, {.check = check});
    if (!program.ok()) {
      CHECK(!program.status().message().empty());
      continue;
    }
    const auto evaluate = [&] { return program->Evaluate({{"self", Value::FromJson(kSelf)}}, kCostLimit).cost; };
    CHECK(evaluate() == evaluate());
  }
  return 0;
}

#include <gtest/gtest.h>

#include "reference/api/codecs/protobuf_codec.h"
#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

std::string Nested(int field, const std::string& bytes) {
  std::string wire;
  for (size_t number : {static_cast<size_t>(field) << 3 | 2, bytes.size()}) {
    for (; number >= 0x80; number >>= 7) wire += static_cast<char>(number | 0x80);
    wire += static_cast<char>(number);
  }
  return wire + bytes;
}

// Go's client for definitions sends them so.
TEST(CustomResourceDefinition, ComesWithItsSchemaInProtobuf) {
  const std::string one = {'\x49', 0, 0, 0, 0, 0, 0, '\xf0', '\x3f'};  // field 9, the double 1
  const std::string number = Nested(5, "integer") + one + Nested(8, Nested(1, "0"));
  const std::string list = Nested(5, "array") + Nested(24, Nested(1, number));
  const std::string closed = Nested(5, "object") + Nested(30, std::string{'\x08', 0});
  const std::string root =
      Nested(29, Nested(1, "a") + Nested(2, list)) + Nested(29, Nested(1, "b") + Nested(2, closed));
  const api::Kind& kind = api::BuiltinKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition");
  const auto read = api::DecodeProtobufMessage(*kind.message, Nested(2, Nested(7, Nested(4, Nested(1, root)))));
  ASSERT_TRUE(read.ok()) << read.status().message();
  EXPECT_EQ((*read)["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"],
            FromYaml("{a: {type: array, items: {type: integer, maximum: 1, default: 0}}, "
                     "b: {type: object, additionalProperties: false}}"));
}

}  // namespace
}  // namespace kp::apiserver

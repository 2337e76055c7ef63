#include "reference/api/codecs/protobuf_codec.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema_parser.h"
#include "reference/base/random.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

std::string Bytes(std::string_view hex) {
  std::string bytes;
  for (size_t i = 0; i + 1 < hex.size(); i += 2) {
    bytes.push_back(static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16)));
  }
  return bytes;
}

// `kubectl create namespace n1` of v1.32, as recorded.
const char kNamespaceBody[] =
    "6b387300"
    "0a0f0a02763112094e616d657370616365"
    "121a0a120a026e3112001a0022002a003200380042001200"
    "1a020a00"
    "1a002200";

TEST(Protobuf, DecodesWhatKubectlSends) {
  Result<Value> decoded = DecodeProtobuf(BuiltinRegistry(), Bytes(kNamespaceBody));
  ASSERT_TRUE(decoded.ok()) << decoded.status().ToString();
  EXPECT_EQ(ToJson(*decoded), R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":"n1"}})");
}

TEST(Protobuf, EncodesByteForByteAsGoDoes) {
  Value object = ParseJson(R"({"metadata":{"name":"n1"}})").value();
  EXPECT_EQ(HexEncode(EncodeProtobuf(BuiltinKind("", "v1", "Namespace"), object)), kNamespaceBody);
}

// Objects that use each special type; all canonical, so nothing may change on the way.
TEST(Protobuf, ObjectsSurviveARoundTrip) {
  const std::pair<GroupVersionKind, std::string_view> cases[] = {
      {{"apps", "v1", "Deployment"},
       R"({"apiVersion":"apps/v1","kind":"Deployment","metadata":{"creationTimestamp":"2025-01-01T00:00:00Z","labels":)"
       R"({"a":"b","c":""},"managedFields":[{"fieldsV1":{"f:spec":{}},"manager":"m"}],"name":"d"},"spec":)"
       R"({"replicas":0,"selector":{"matchLabels":{"a":"b"}},"strategy":{"rollingUpdate":{"maxSurge":"25%",)"
       R"("maxUnavailable":0},"type":"RollingUpdate"},"template":{"spec":{"containers":[{"livenessProbe":{"httpGet":)"
       R"({"port":"web"},"periodSeconds":3},"name":"c","resources":{"limits":{"cpu":"500m"}},"securityContext":)"
       R"({"runAsUser":0}}],"securityContext":{"supplementalGroups":[-1,7]},"volumes":[{"emptyDir":{},"name":"v"},)"
       R"({"configMap":{"items":[{"key":"k","path":"p"}],"name":"m","optional":false},"name":"w"}]}}}})"},
      {{"", "v1", "Secret"},
       R"({"apiVersion":"v1","data":{"k":"AAH/"},"immutable":false,"kind":"Secret","type":"Opaque"})"},
      {{"coordination.k8s.io", "v1", "Lease"},
       R"({"apiVersion":"coordination.k8s.io/v1","kind":"Lease","spec":{"renewTime":"2025-01-01T00:00:00.000001Z"}})"},
      {{"authentication.k8s.io", "v1", "TokenReview"},
       R"({"apiVersion":"authentication.k8s.io/v1","kind":"TokenReview","spec":{"token":"t"},)"
       R"("status":{"user":{"extra":{"k":["a","b"]}}}})"},
  };
  for (const auto& [gvk, json] : cases) {
    const Kind& kind = BuiltinKind(gvk.group, gvk.version, gvk.kind);
    Value object = ParseJson(json).value();
    Result<Value> back = DecodeProtobuf(BuiltinRegistry(), EncodeProtobuf(kind, object));
    ASSERT_TRUE(back.ok()) << back.status().ToString();
    EXPECT_EQ(ToJson(*back), json);
    DecodeReport report;
    EXPECT_EQ(Canonicalize(kind, object, report), object) << "the case is not canonical";
  }
}

TEST(Protobuf, ZeroOfAPointerIsKeptAndOfAValueDropped) {
  const Message& spec = *BuiltinKind("apps", "v1", "Deployment").message->FindField("spec")->message;
  // replicas (1, pointer) = 0, paused (7, value) = false
  EXPECT_EQ(ToJson(DecodeProtobufMessage(spec, Bytes("08003800")).value()), R"({"replicas":0})");
}

TEST(Protobuf, PackedNumbersAreReadToo) {
  const Message& context = *BuiltinRegistry().FindMessage("io.k8s.api.core.v1", "PodSecurityContext");
  EXPECT_EQ(ToJson(DecodeProtobufMessage(context, Bytes("22020107")).value()), R"({"supplementalGroups":[1,7]})");
}

TEST(Protobuf, DeleteOptionsComeUnderAnyGroup) {
  // apps/v1 DeleteOptions {gracePeriodSeconds: 0}
  std::string body = std::string("k8s\0", 4) + "\x0a\x18\x0a\x07" + "apps/v1" + "\x12\x0d" + "DeleteOptions" +
                     std::string("\x12\x02\x08\x00", 4);
  EXPECT_EQ(DecodeProtobuf(BuiltinRegistry(), body).value()["gracePeriodSeconds"], Value(0));
}

TEST(Protobuf, BadBodiesHaveClearErrors) {
  const Registry& registry = BuiltinRegistry();
  EXPECT_EQ(DecodeProtobuf(registry, "{}").status(),
            Status(Code::kInvalidArgument, "malformed protobuf body: it does not start with k8s\\0"));
  std::string unknown = std::string("k8s\0", 4) + "\x0a\x0a\x0a\x02v1\x12\x04Nope";
  EXPECT_EQ(DecodeProtobuf(registry, unknown).status(),
            Status(Code::kUnimplemented, "no protobuf decoding of v1 Nope"));
  EXPECT_EQ(DecodeProtobufMessage(*BuiltinKind("", "v1", "ConfigMap").message, Bytes("0a05")).status(),
            Status(Code::kInvalidArgument, "malformed protobuf body: truncated or malformed field in ConfigMap"));
  EXPECT_EQ(DecodeProtobufMessage(*BuiltinKind("", "v1", "ConfigMap").message, Bytes("0a020a05")).status().message(),
            "malformed protobuf body: truncated or malformed field in ObjectMeta");
}

constexpr std::string_view kTypes = R"(
group example.com v1 example.v1
type All : A field of each type.
  1 text string
  2 whole int32
  3 flag bool
  4 real double
  5 bytes bytes
  6 time time
  7 amount quantity
  8 either intOrString
  9 raw rawExtension
  10 labels map[string]string
  11 counts map[string]int32
  12 parts []Part
  13 numbers []int64
  14 micro microTime
  15 span duration
  16 words Words
type Part : A part.
  1 name string
  2 next *Part
type Words : Texts.
  wrapper
  1 items []string
)";

class ProtobufTypes : public testing::Test {
 protected:
  const Message& Type(std::string_view name) const { return *registry_.FindMessage("example.v1", name); }
  std::string Decoded(std::string_view hex) const {
    const Result<Value> value = DecodeProtobufMessage(Type("All"), Bytes(hex));
    return value.ok() ? ToJson(*value) : value.status().message();
  }

  const Registry registry_ = ParseSchemas({{"types", kTypes}}).value();
};

TEST_F(ProtobufTypes, WhatNobodySetIsWrittenAsGoDoes) {
  EXPECT_EQ(HexEncode(EncodeProtobufMessage(Type("All"), Value::EmptyObject())),
            "0a00"
            "1000"
            "1800"
            "210000000000000000"
            "3200"
            "3a030a0130"
            "4206080010001a00"
            "4a00"
            "7200"
            "7a020800");
}

TEST_F(ProtobufTypes, AllSurviveARoundTrip) {
  const std::string long_text(5000, 'x');
  for (const std::string& json :
       {std::string(R"({"bytes":"AA==","either":"a","flag":true,"raw":{"a":1},"real":1.5,"text":"b","whole":-1})"),
        std::string(R"({"micro":"1969-12-31T23:59:59.500000Z","span":"1h0m0s","time":"1960-01-01T00:00:00Z"})"),
        std::string(R"({"counts":{"a":0,"b":7},"labels":{"a":"","b":"c"},"numbers":[0,-1],"words":["a",""]})"),
        R"({"parts":[{"name":")" + long_text + R"("},{"next":{}}],"text":")" + long_text + "\"}"}) {
    const std::string bytes = EncodeProtobufMessage(Type("All"), ParseJson(json).value());
    const Result<Value> back = DecodeProtobufMessage(Type("All"), bytes);
    ASSERT_TRUE(back.ok()) << back.status().ToString();
    Value set = *back;
    // Zeros of these types are no zeros in JSON.
    for (const char* name : {"amount", "either", "span"}) {
      if (json.find(name) == std::string::npos) set = set.Without(name);
    }
    EXPECT_EQ(ToJson(set), json);
  }
}

TEST_F(ProtobufTypes, TakesWhatOthersMayWrite) {
  EXPECT_EQ(Decoded("a006051802"), R"({"flag":true})") << "an unknown field, and a large true";
  EXPECT_EQ(Decoded("52030a0161"), R"({"labels":{"a":""}})") << "a key alone";
  EXPECT_EQ(Decoded("5203120162"), R"({"labels":{"":"b"}})") << "a value alone";
  EXPECT_EQ(Decoded("5a030a01615a050a01621005"), R"({"counts":{"a":0,"b":5}})");
  EXPECT_EQ(Decoded("6a0201076805"), R"({"numbers":[1,7,5]})") << "packed and not";
  EXPECT_EQ(Decoded("320408012807"), R"({"time":"1970-01-01T00:00:01Z"})") << "an unknown part of a time";
  EXPECT_EQ(Decoded("32004a00"), "{}");
}

TEST_F(ProtobufTypes, RefusesWhatIsMalformed) {
  const std::string field = "malformed protobuf body: truncated or malformed field in All";
  const auto value = [](const std::string& name) {
    return "malformed protobuf body: malformed value of " + name + " in All";
  };
  const struct {
    const char* hex;
    std::string error;
  } cases[] = {
      {"0001", field},                                // number 0
      {"0b", field},                                  // a group
      {"0a0261", field},                              // cut short
      {"10ffffffffffffffffffff01", field},            // longer than any number
      {"0801", value("text")},                        // a number
      {"0a01ff", value("text")},                      // no UTF-8
      {"120161", value("whole")},                     // a text
      {"108080808008", value("whole")},               // 2^31
      {"2001", value("real")},                        // a whole number
      {"3001", value("time")},                        // no message
      {"3206108094ebdc03", value("time")},            // 10^9 nanoseconds
      {"320b10ffffffffffffffffff01", value("time")},  // -1
      {"3207088083d1ffaf07", value("time")},          // the first second of the year 10000
      {"32010a", value("time")},                      // cut short
      {"3a030a01ff", value("amount")},                // no UTF-8
      {"4206108080808008", value("either")},          // 2^31
      {"420508011a01ff", value("either")},            // no UTF-8
      {"4a030a0178", value("raw")},                   // no JSON
      {"5001", value("labels")},                      // no message
      {"52020801", value("labels")},                  // a number for the key
      {"52010a", value("labels")},                    // cut short
      {"52030a01ff", value("labels")},                // a key that is no UTF-8
      {"6a01ff", value("numbers")},                   // cut short
  };
  for (const auto& [hex, error] : cases) EXPECT_EQ(Decoded(hex), error) << hex;
}

TEST_F(ProtobufTypes, DepthIsLimited) {
  Value part = Value::EmptyObject();
  for (int i = 0; i < 64; ++i) part = Obj({{"next", part}});
  const auto decoded = [&](const Value& value) {
    return DecodeProtobufMessage(Type("Part"), EncodeProtobufMessage(Type("Part"), value)).status().message();
  };
  EXPECT_EQ(decoded(part), "");
  EXPECT_EQ(decoded(Obj({{"next", part}})), "malformed protobuf body: nested too deep in Part");
}

TEST(Protobuf, EnvelopesNameTheKind) {
  const Kind& kind = BuiltinKind("", "v1", "ConfigMap");
  const Value list = ParseJson(R"({"items":[{"metadata":{"name":"a"}}],"metadata":{"resourceVersion":"7"}})").value();
  const Result<Value> back = DecodeProtobuf(BuiltinRegistry(), EncodeProtobufList(kind, list));
  ASSERT_TRUE(back.ok()) << back.status().ToString();
  EXPECT_EQ(*back, list.With("apiVersion", "v1").With("kind", "ConfigMapList"));

  const std::string nameless = std::string(kProtobufMagic) + Bytes("12040a020a00");
  EXPECT_EQ(ToJson(DecodeProtobuf(BuiltinRegistry(), nameless, &kind).value()),
            R"({"apiVersion":"v1","kind":"ConfigMap"})");
  EXPECT_EQ(DecodeProtobuf(BuiltinRegistry(), nameless).status().code(), Code::kUnimplemented);
  for (const char* bad : {"0801", "0a020a05", "1205"}) {
    EXPECT_EQ(DecodeProtobuf(BuiltinRegistry(), std::string(kProtobufMagic) + Bytes(bad)).status().message(),
              "malformed protobuf body: bad envelope")
        << bad;
  }
}

// k8s.io/apimachinery, meta/v1 WatchEvent {type = 1, object = 2 {raw = 1}}
TEST(Protobuf, EventsHoldAnObjectInItsEnvelope) {
  EXPECT_EQ(HexEncode(EncodeProtobufEvent("ADDED", "xyz")), "0a05414444454412050a0378797a");
}

TEST(Protobuf, CutOrSpoiledBodiesNeverCrash) {
  std::string whole = EncodeProtobuf(
      BuiltinKind("", "v1", "Pod"),
      ParseJson(R"({"metadata":{"name":"p","creationTimestamp":"2025-01-01T00:00:00Z","labels":{"a":"b"}},)"
                R"("spec":{"containers":[{"name":"c","ports":[{"containerPort":80}]}]}})")
          .value());
  Random random(1);
  for (size_t i = 0; i < whole.size(); ++i) {
    (void)DecodeProtobuf(BuiltinRegistry(), whole.substr(0, i));
    std::string spoiled = whole;
    spoiled[i] = static_cast<char>(random.Below(256));
    (void)DecodeProtobuf(BuiltinRegistry(), spoiled);
  }
}

TEST(ProtobufList, HasTheSameBytesInPartsAsInOnePiece) {
  const Kind& kind = BuiltinKind("", "v1", "ConfigMap");
  const Value metadata = Obj({{"resourceVersion", "7"}, {"continue", std::string(2000, 'c')}});
  Value items = Value::EmptyArray();
  std::string bytes;
  for (const size_t size : {1, 200, 20'000, 0}) {
    const ListEnds ends = EncodeProtobufListEnds(kind, metadata, bytes.size());
    EXPECT_EQ(ends.head + bytes + ends.tail, EncodeProtobufList(kind, Obj({{"metadata", metadata}, {"items", items}})));
    const Value item = Obj({{"data", Obj({{"key", std::string(size, 'x')}})}});
    items = items.Append(item);
    bytes += EncodeProtobufListItem(kind, item);
  }
}

}  // namespace
}  // namespace kp::api

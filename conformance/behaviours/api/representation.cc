// Request bodies in Protobuf, and bodies that are too large.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kReplicaSets;

namespace {

// A protobuf message, field by field.
class Proto {
 public:
  Proto& Bytes(int field, std::string_view bytes) {
    Varint(static_cast<uint64_t>(field) << 3 | 2);
    Varint(bytes.size());
    text_ += bytes;
    return *this;
  }
  Proto& Int(int field, uint64_t value) {
    Varint(static_cast<uint64_t>(field) << 3);
    Varint(value);
    return *this;
  }
  Proto& Message(int field, const Proto& message) { return Bytes(field, message.text_); }
  const std::string& text() const { return text_; }

 private:
  void Varint(uint64_t value) {
    for (; value >= 0x80; value >>= 7) text_ += static_cast<char>(value | 0x80);
    text_ += static_cast<char>(value);
  }
  std::string text_;
};

// apps/v1 ReplicaSet with replicas 0, in the envelope runtime.Unknown behind "k8s\0". Field numbers: the
// generated.proto files of k8s.io/api.
std::string ReplicaSetBytes(std::string_view name) {
  Proto label = Proto().Bytes(1, "app").Bytes(2, "web");
  Proto container = Proto().Bytes(1, "c").Bytes(2, "image");
  Proto pod = Proto().Message(1, Proto().Message(11, label)).Message(2, Proto().Message(2, container));
  Proto spec = Proto().Int(1, 0).Message(2, Proto().Message(1, label)).Message(3, pod);
  Proto set = Proto().Message(1, Proto().Bytes(1, name)).Message(2, spec);
  Proto type = Proto().Bytes(1, "apps/v1").Bytes(2, "ReplicaSet");
  return std::string("k8s\0", 4) + Proto().Message(1, type).Message(2, set).text();
}

}  // namespace

BEHAVIOUR("api/representation/protobuf-bodies-are-taken") {
  Exchange answer = MustSend(t, "POST", PathTo(t, kReplicaSets) + "?dryRun=All", 201,
                             {.content_type = "application/vnd.kubernetes.protobuf", .body = ReplicaSetBytes("web")});
  t.ExpectEq(NameOf(answer.body), "web", "the name");
  t.ExpectEq(answer.body["spec"]["replicas"].AsInt(7), int64_t{0}, "an explicit zero is kept");
  t.ExpectEq(answer.body.At({"spec", "selector", "matchLabels"}), Obj({{"app", "web"}}), "the selector");
  Exchange broken = MustSend(t, "POST", PathTo(t, kReplicaSets) + "?dryRun=All", 400,
                             {.content_type = "application/vnd.kubernetes.protobuf", .body = "k8s\xff\xff\xff"});
  t.ExpectEq(broken.body["kind"], "Status", "the answer to broken bytes");
}

BEHAVIOUR("api/error/body-over-the-limit-is-413") {
  Value large = ConfigMap("a", Obj({{"k", std::string(4 * 1024 * 1024, 'x')}}));
  t.ExpectError(t.Create(kConfigMaps, large), 413, "");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

}  // namespace kp::conformance

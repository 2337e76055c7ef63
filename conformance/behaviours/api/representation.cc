// Forms of requests and answers: media types, tables, sizes, and errors below the level of objects.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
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

constexpr const char* kTable = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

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

BEHAVIOUR("api/representation/yaml-in-and-out") {
  t.Cite("8632491db6");
  Exchange made = MustSend(t, "POST", PathTo(t, kConfigMaps) + "?dryRun=All", 201,
                           {.content_type = "application/yaml",
                            .body = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: \"1\"\n"});
  t.ExpectEq(made.body["data"], Obj({{"k", "1"}}), "data sent as YAML");
  t.EndCitation();
  t.MustCreate(kConfigMaps, ConfigMap("b", Obj({{"k", "2"}})));
  t.Cite("8632491db6 f4d4071a49");
  Exchange read = MustSend(t, "GET", PathTo(t, kConfigMaps, "b"), 200, {.accept = "application/yaml"});
  t.Expect(read.headers.Get("content-type").starts_with("application/yaml"), "the answer is YAML");
  t.Expect(
      read.text.find("kind: ConfigMap\n") != std::string::npos && read.text.find("  k: \"2\"\n") != std::string::npos,
      "the object in YAML: " + read.text);
}

BEHAVIOUR("api/representation/lists-as-tables") {
  t.MustCreate(kPods, Pod("a", Obj({{"kp", "table"}})).With({"spec", "nodeSelector"}, Obj({{"no", "node"}})));
  t.Cite("474c1aa55e f6c367b51e");
  Exchange answer = MustSend(t, "GET", PathTo(t, kPods) + "?labelSelector=kp%3Dtable", 200, {.accept = kTable});
  const Value& table = answer.body;
  t.ExpectEq(table["kind"], "Table", "the answer's kind");
  t.ExpectEq(table["apiVersion"], "meta.k8s.io/v1", "its version");
  t.EndCitation();
  std::string columns;
  for (const Value& column : table["columnDefinitions"].items()) {
    if (column["priority"].AsInt() == 0) columns += column["name"].str() + " ";
  }
  t.ExpectEq(columns, "Name Ready Status Restarts Age ", "the columns that are always shown");
  t.ExpectEq(table["rows"].size(), size_t{1}, "rows");
  const Value& row = table["rows"][0];
  t.ExpectEq(row["cells"].size(), table["columnDefinitions"].size(), "cells of the row");
  t.ExpectEq(row["cells"][0], "a", "the cell Name");
  t.ExpectEq(row["cells"][2], "Pending", "the cell Status");
  t.ExpectEq(row["object"]["kind"], "PartialObjectMetadata", "the object in the row");
}

BEHAVIOUR("api/representation/metadata-only") {
  t.MustCreate(kConfigMaps, WithLabels(ConfigMap("a", Obj({{"k", "v"}})), Obj({{"kp", "meta"}})));
  const std::string accept = "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io";
  t.Cite("234f77f58e 4f829887f8 bd23c9807f cea16d8300 f6c367b51e");
  Exchange one = MustSend(t, "GET", PathTo(t, kConfigMaps, "a"), 200, {.accept = accept});
  t.ExpectEq(one.body["kind"], "PartialObjectMetadata", "the kind");
  t.ExpectEq(NameOf(one.body), "a", "the name");
  t.Expect(!one.body.Has("data"), "no data");
  t.Cite("0552ff40da bd23c9807f");
  Exchange list = MustSend(t, "GET", PathTo(t, kConfigMaps) + "?labelSelector=kp%3Dmeta", 200,
                           {.accept = "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io"});
  t.ExpectEq(list.body["kind"], "PartialObjectMetadataList", "the list's kind");
  t.ExpectEq(list.body["items"].size(), size_t{1}, "items");
  t.Expect(!list.body["items"][0].Has("data"), "no data in the list");
}

BEHAVIOUR("api/error/unsupported-accept-is-406") {
  t.Cite("c767756519");
  Exchange answer = MustSend(t, "GET", PathTo(t, kConfigMaps), 406, {.accept = "image/png"});
  t.ExpectEq(answer.body["reason"], "NotAcceptable", "the reason");
  t.EndCitation();
  MustSend(t, "GET", PathTo(t, kConfigMaps), 200, {.accept = "image/png, */*;q=0.5"});
}

BEHAVIOUR("api/error/unsupported-body-is-415") {
  Exchange answer = MustSend(t, "POST", PathTo(t, kConfigMaps), 415, {.content_type = "text/csv", .body = "a,b"});
  t.ExpectEq(answer.body["reason"], "UnsupportedMediaType", "the reason");
}

BEHAVIOUR("api/error/malformed-body-is-400") {
  t.Cite("7cbed6ae4f");
  for (const char* body : {"", "{", "[]", "\"text\"", R"({"metadata":{"name":"a"}} trailing)",
                           R"({"apiVersion":"v1","kind":"ConfigMap","metadata":"a"})",
                           R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}})",
                           R"({"apiVersion":"v2","kind":"ConfigMap","metadata":{"name":"a"}})",
                           R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"k":1}})"}) {
    Exchange answer =
        MustSend(t, "POST", PathTo(t, kConfigMaps), 400, {.content_type = "application/json", .body = body});
    t.ExpectEq(answer.body["reason"], "BadRequest", "the reason for " + std::string(body));
  }
  t.EndCitation();
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/error/body-over-the-limit-is-413") {
  Value large = ConfigMap("a", Obj({{"k", std::string(4 * 1024 * 1024, 'x')}}));
  t.ExpectError(t.Create(kConfigMaps, large), 413, "");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/error/status-tells-all") {
  Value status = MustSend(t, "GET", PathTo(t, kConfigMaps, "none"), 404).body;
  t.Cite("c90bdd5782 cdef3db84f");
  t.ExpectEq(status["kind"], "Status", "kind");
  t.ExpectEq(status["apiVersion"], "v1", "apiVersion");
  t.ExpectEq(status["status"], "Failure", "status");
  t.Cite("382ce100c3");
  t.ExpectEq(status["code"], 404, "code");
  t.Cite("2a47b38cd8");
  t.ExpectEq(status["reason"], "NotFound", "reason");
  t.EndCitation();
  t.ExpectSays(status["message"].AsString(), "configmaps \"none\" not found");
  t.Cite("5cdcb7cec4 969a56338b");
  t.ExpectEq(status["details"]["name"], "none", "details.name");
  t.Cite("37b184f65f 5cdcb7cec4");
  t.ExpectEq(status["details"]["kind"], "configmaps", "details.kind");
  t.EndCitation();
  Value grouped = MustSend(t, "GET", PathTo(t, kReplicaSets, "none"), 404).body;
  t.Cite("564b2c7e77");
  t.ExpectEq(grouped["details"]["group"], "apps", "details.group");
  t.EndCitation();
  t.ExpectSays(grouped["message"].AsString(), "replicasets.apps \"none\" not found");
}

BEHAVIOUR("api/error/unknown-paths-are-404") {
  for (const char* path : {"/no/such/path", "/api/v2/pods", "/api/v1/things", "/apis/none.example/v1/things",
                           "/apis/apps/v1beta1/deployments"}) {
    MustSend(t, "GET", path, 404);
  }
  MustSend(t, "GET", PathTo(t, kConfigMaps, "a") + "/status", 404);
}

BEHAVIOUR("api/error/wrong-method-is-405") {
  MustSend(t, "PATCH", PathTo(t, kConfigMaps), 405, {.content_type = "application/merge-patch+json", .body = "{}"});
  MustSend(t, "PUT", PathTo(t, kConfigMaps), 405, {.content_type = "application/json", .body = "{}"});
  MustSend(t, "DELETE", "/api/v1/namespaces?labelSelector=kp%3Dnone&dryRun=All", 405);
}

BEHAVIOUR("api/representation/reviews-have-no-table") {
  const std::string path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
  const std::string review = R"({"spec": {"nonResourceAttributes": {"path": "/", "verb": "get"}}})";
  const std::string table = "application/json;as=Table;v=v1;g=meta.k8s.io";
  t.Cite("a64fa44799");
  MustSend(t, "POST", path, 406, {.accept = table, .content_type = "application/json", .body = review});
  t.Cite("e6f2d81711");
  const Exchange plain =
      MustSend(t, "POST", path, 201,
               {.accept = table + ",application/json", .content_type = "application/json", .body = review});
  t.ExpectEq(plain.body["kind"], "SelfSubjectAccessReview", "what comes instead, where that is accepted");
}

}  // namespace kp::conformance

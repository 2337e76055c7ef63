// What objects look like when they leave the server, in JSON and in protobuf.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/api/codecs/typed_json.h"

namespace kp::conformance {

using api::ToJson;
using client::kConfigMaps;
using client::kDeployments;
using client::kEndpointSlices;
using client::kPods;
using client::kServices;

namespace {

const std::string kProtobuf(api::kProtobufMediaType);

// An object, a list or a Status.
Value Decoded(Context& t, std::string_view bytes) {
  const Result<Value> decoded = api::DecodeProtobuf(api::BuiltinRegistry(), bytes);
  t.Expect(decoded.ok(), "the bytes are an object in an envelope: " + decoded.status().ToString());
  return decoded.ok() ? *decoded : Value();
}

Value GetProtobuf(Context& t, const std::string& target, int status = 200) {
  const Exchange answer = MustSend(t, "GET", target, status, {.accept = kProtobuf});
  t.ExpectEq(answer.headers.Get("content-type"), kProtobuf, "the content type of " + target);
  return Decoded(t, answer.text);
}

// The bytes of a message's field of that number; all fields before it have lengths, too, below 16384.
std::string_view BytesOf(std::string_view message, int number) {
  while (message.size() > 2) {
    const int field = message[0] >> 3;
    size_t size = static_cast<unsigned char>(message[1]);
    size_t start = 2;
    if (size >= 0x80) size = (size & 0x7f) | static_cast<size_t>(message[start++]) << 7;
    if (field == number) return message.substr(start, size);
    message.remove_prefix(std::min(start + size, message.size()));
  }
  return {};
}

// The messages of a stream, each behind its length as four bytes.
std::vector<std::string_view> Frames(Context& t, std::string_view stream) {
  std::vector<std::string_view> frames;
  while (stream.size() >= 4) {
    size_t size = 0;
    for (int i = 0; i < 4; ++i) size = size << 8 | static_cast<unsigned char>(stream[static_cast<size_t>(i)]);
    t.Expect(size <= stream.size() - 4, "the stream has the whole of an event of " + std::to_string(size) + " bytes");
    frames.push_back(stream.substr(4, size));
    stream.remove_prefix(std::min(4 + size, stream.size()));
  }
  t.Expect(stream.empty(), "nothing is between the events");
  return frames;
}

// Nothing changes it.
Value IdlePod(const std::string& name) { return Pod(name).With({"spec", "schedulerName"}, "nobody"); }

}  // namespace

BEHAVIOUR("api/forms/items-of-lists-leave-the-kind-to-the-list") {
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  for (const std::string& target : {PathTo(t, kConfigMaps), PathTo(t, kConfigMaps) + "?limit=1"}) {
    const Value list = MustSend(t, "GET", target, 200).body;
    t.ExpectEq(list["kind"], "ConfigMapList", "the list's kind");
    t.ExpectEq(list["apiVersion"], "v1", "its version");
    t.Expect(!list["items"].items().empty(), "the list has items");
    for (const Value& item : list["items"].items()) {
      t.Expect(!item.Has("kind") && !item.Has("apiVersion"), "an item without kind and apiVersion: " + ToJson(item));
    }
  }
  t.ExpectEq(MustSend(t, "GET", PathTo(t, kConfigMaps, "a"), 200).body["kind"], "ConfigMap",
             "the kind of a single object");
}

BEHAVIOUR("api/forms/what-nobody-set-is-written-empty") {
  t.LeaveAlone(PodAspect::kResources);
  const Value service = t.MustCreate(kServices, Service("a", Obj({{"app", "web"}})));
  t.ExpectEq(service["status"], Obj({{"loadBalancer", Obj({})}}), "the status of a new Service");
  const std::string body = ToJson(Deployment("web", 0, Obj({{"app", "web"}})));
  const Value deployment = MustSend(t, "POST", PathTo(t, kDeployments) + "?dryRun=All", 201,
                                    {.content_type = "application/json", .body = body})
                               .body;
  t.ExpectEq(deployment["status"], Obj({}), "the status of a new Deployment");
  const Value& container = deployment.At({"spec", "template", "spec"})["containers"][0];
  // Admission can give the templates of workloads resources, as that of GKE Autopilot does.
  if (IsRemote(t) && container["resources"].Has("requests"))
    t.NotApplicable(reports::Inferred("mutating-admission",
                                      "the template has requests, as when admission gives templates resources"));
  t.ExpectEq(container["resources"], Obj({}), "the resources of a container");
}

BEHAVIOUR("api/forms/sending-back-what-was-read-changes-nothing") {
  t.MustCreate(kPods, IdlePod("a"));
  // Its endpoint has conditions as soon as it is read.
  t.MustCreate(kEndpointSlices, Obj({{"apiVersion", "discovery.k8s.io/v1"},
                                     {"kind", "EndpointSlice"},
                                     {"metadata", Obj({{"name", "a"}})},
                                     {"addressType", "IPv4"},
                                     {"endpoints", Arr({Obj({{"addresses", Arr({"10.1.2.3"})}})})}}));
  for (const client::Resource& resource : {kPods, kEndpointSlices}) {
    const Value read = MustSend(t, "GET", PathTo(t, resource, "a"), 200).body;
    const Exchange sent =
        MustSend(t, "PUT", PathTo(t, resource, "a"), 200, {.content_type = "application/json", .body = ToJson(read)});
    t.ExpectEq(sent.body, read, "the answer");
  }
}

BEHAVIOUR("api/forms/protobuf-says-the-same-as-json") {
  t.MustCreate(kPods, IdlePod("a"));
  t.MustCreate(kServices, WithLabels(Service("a", Obj({{"app", "web"}})), Obj({{"z", "1"}, {"a", "2"}})));
  t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"empty", ""}, {"k", "v"}})));
  const auto read = [&](const client::Resource& resource, std::string_view kind) {
    const Value text = MustSend(t, "GET", PathTo(t, resource, "a"), 200).body;
    return std::pair(api::AsTyped(api::BuiltinKind("", "v1", kind), GetProtobuf(t, PathTo(t, resource, "a"))), text);
  };
  const std::pair<client::Resource, const char*> kinds[] = {
      {kPods, "Pod"}, {kServices, "Service"}, {kConfigMaps, "ConfigMap"}};
  t.Cite("2236482a5e 39c9d6ff02 852a33311b 90236c7b11 b41c6e68aa f4d4071a49");
  for (const auto& [resource, kind] : kinds) {
    const auto [bytes, text] = read(resource, kind);
    t.ExpectEq(bytes, text, std::string("the ") + kind + " in protobuf");
  }
  t.EndCitation();
  const Value list = GetProtobuf(t, PathTo(t, kPods));
  t.ExpectEq(list["kind"], "PodList", "the kind of a list");
  t.ExpectEq(list["items"].size(), size_t{1}, "items");
  t.ExpectEq(NameOf(list["items"][0]), "a", "the item");
  t.Expect(!list["metadata"]["resourceVersion"].empty(), "the list has a version");
}

BEHAVIOUR("api/forms/watches-come-in-protobuf") {
  const std::string version = MustSend(t, "GET", PathTo(t, kConfigMaps), 200).body["metadata"]["resourceVersion"].str();
  t.MustCreate(kConfigMaps, WithLabels(ConfigMap("a", Obj({{"k", "v"}})), Obj({{"kp", "forms"}})));
  t.MustDelete(kConfigMaps, "a");
  const std::string query = "?watch=true&timeoutSeconds=3&labelSelector=kp%3Dforms&resourceVersion=" + version;
  const Exchange answer = MustSend(t, "GET", PathTo(t, kConfigMaps) + query, 200, {.accept = kProtobuf});
  t.ExpectEq(answer.headers.Get("content-type"), kProtobuf + ";stream=watch", "the content type");
  std::string events;
  for (std::string_view event : Frames(t, answer.text)) {
    const Value object = Decoded(t, BytesOf(BytesOf(event, 2), 1));
    events.append(BytesOf(event, 1)).append(" " + object["kind"].str() + " " + NameOf(object) + ", ");
    t.ExpectEq(object["data"], Obj({{"k", "v"}}), "the data of the object");
  }
  t.ExpectEq(events, "ADDED ConfigMap a, DELETED ConfigMap a, ", "the events");
}

BEHAVIOUR("api/forms/errors-come-in-protobuf") {
  const Value missing = GetProtobuf(t, PathTo(t, kConfigMaps, "none"), 404);
  t.ExpectEq(missing["kind"], "Status", "the answer");
  t.ExpectEq(missing["reason"], "NotFound", "the reason");
  t.ExpectEq(missing["code"], 404, "the code");
  t.ExpectEq(missing["details"]["name"], "none", "details.name");
}

BEHAVIOUR("api/forms/metadata-comes-in-protobuf") {
  t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "v"}})));
  const std::string accept = kProtobuf + ";as=PartialObjectMetadata;v=v1;g=meta.k8s.io";
  t.Cite("941173c614");
  const Value one = Decoded(t, MustSend(t, "GET", PathTo(t, kConfigMaps, "a"), 200, {.accept = accept}).text);
  t.ExpectEq(one["kind"], "PartialObjectMetadata", "the kind");
  t.ExpectEq(NameOf(one), "a", "the name");
}

BEHAVIOUR("api/forms/metadata-are-asked-for-by-their-name") {
  t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "v"}})));
  const std::string accept = "application/json;v=v1;g=meta.k8s.io;as=PartialObjectMetadata";
  MustSend(t, "GET", PathTo(t, kConfigMaps, "a"), 406, {.accept = accept + "List"});
  MustSend(t, "GET", PathTo(t, kConfigMaps), 406, {.accept = accept});
}

BEHAVIOUR("api/forms/the-best-accepted-type-is-taken") {
  const std::string table = ";as=Table;v=v1;g=meta.k8s.io";
  const std::pair<std::string, std::string> cases[] = {
      {"application/json;q=0.5," + kProtobuf, kProtobuf},
      {"image/png," + kProtobuf + ",application/json", kProtobuf},
      {"*/*," + kProtobuf, kProtobuf},
      {kProtobuf + table + ",application/json", "application/json"},  // no Table is there in protobuf
  };
  t.Cite("c767756519 ee4451c529");
  for (const auto& [accept, type] : cases) {
    const Exchange answer = MustSend(t, "GET", PathTo(t, kConfigMaps), 200, {.accept = accept});
    t.ExpectEq(answer.headers.Get("content-type"), type, "the type for " + accept);
  }
  t.EndCitation();
  const Exchange refused = MustSend(t, "GET", PathTo(t, kConfigMaps), 406, {.accept = "image/png"});
  t.ExpectSays(refused.body["message"].AsString(), kProtobuf);
}

}  // namespace kp::conformance

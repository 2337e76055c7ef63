// Writes to a custom resource and to its status and scale, through versions that have different subresources.
#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kStanzas{
    "With the status subresource, the main endpoint ignores the status, and /status ignores everything else. What is "
    "not ignored gets the defaults of the request's version, and must be valid.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#status-subresource",
    "12d31b1bdb 817d08ae2e 042639cd3d 2a0879b5b1 8086a84e2b 61177eecf8 04bbf07068 c97c7947ba 8e60f2fed9 ac7c0ee70a "
    "2dd7592632 eb5648a756"};
constexpr Rule kCustomGeneration{
    "With the status subresource, the generation counts the changes of anything but the metadata and the status.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#status-subresource", "2cdfe41073"};
constexpr Rule kCustomScale{
    "The scale shows the values at the paths of its version. It fails without the desired replicas, and the other "
    "values default to 0 and the empty string.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#scale-subresource",
    "778b62dc94 f71c69f56a b670e25054 bf234961e3 eb1a1d3b0b 7b5bd2f582 4f244ede1c 5029edbd26 5031343e3b fede4cb851 "
    "2b0cdd64f5 ae7dd18344 441345c1f4 50eebde358 e7d2bcffeb"};

constexpr char kScaledSchema[] = R"(
  type: object
  x-kubernetes-validations:
    - rule: self.?status.?replicas.orValue(0) <= self.?spec.?replicas.orValue(0) + 1
    - rule: self.kind == "Thing" && self.apiVersion.contains("/v") && !self.metadata.name.endsWith("-b")
  properties:
    metadata: {type: object, properties: {name: {type: string, pattern: '-[ab]$'}}}
    other: {type: integer}
)";
constexpr char kScaledStanza[] = R"(
  type: object
  properties: {replicas: {type: integer}, selector: {type: string},
               deep: {type: object, properties: {count: {type: integer, maximum: 2}}}}
)";
// The first version stores the objects. Only v4 has a default, and the schema of v5 names no field.
constexpr char kSubresourcesByVersion[] = R"(
  v1: {}
  v2: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas,
                           labelSelectorPath: .status.selector}}
  v3: {scale: {specReplicasPath: .spec.deep.count, statusReplicasPath: .status.deep.count,
               labelSelectorPath: .spec.selector}}
  v4: {status: {}}
  v5: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.deep.count,
                           labelSelectorPath: .spec.selector}}
)";

Value ScaledVersions() {
  const Value schema = Yaml(kScaledSchema)
                           .With({"properties", "spec"}, Yaml(kScaledStanza))
                           .With({"properties", "status"}, Yaml(kScaledStanza));
  Value versions;
  for (const Value all = Yaml(kSubresourcesByVersion); const api::Member& each : all.members()) {
    const std::string_view name = each.key.text();
    Value own = name == "v4" ? schema.With({"properties", "other", "default"}, 7) : schema;
    if (name == "v5") own = Yaml("{type: object, x-kubernetes-preserve-unknown-fields: true}");
    versions = versions.Append(Obj({{"name", name},
                                    {"served", true},
                                    {"storage", name == "v1"},
                                    {"subresources", each.value},
                                    {"schema", Obj({{"openAPIV3Schema", own}})}}));
  }
  return versions;
}

Value DrawStanza(Draw& draw) {
  Value stanza = Value::EmptyObject();
  draw.Set(stanza, "replicas", {nullptr, 0, 1, 1, 2});
  draw.Set(stanza, "selector", {nullptr, "a=b", "c in (d,e)"});
  draw.Set(stanza, "deep", {nullptr, nullptr, Yaml("{count: 1}"), Yaml("{count: 2}"), Yaml("{count: 3}")});
  return stanza;
}

// The body is a merge patch, of which an update sends the result.
Value DrawScaledWrite(Draw& draw) {
  Value body = Value::EmptyObject();
  for (const char* stanza : {"spec", "status"}) {
    if (const Value drawn = draw.Maybe(stanza, DrawStanza); !drawn.is_null()) body = body.With(stanza, drawn);
    if (draw.Flag(std::string("remove-") + stanza, 8)) body = body.With(stanza, nullptr);
  }
  draw.Set(body, "other", {nullptr, nullptr, 1, 2});
  if (draw.Flag("annotate")) body = body.With({"metadata", "annotations", "a"}, draw.Pick("annotation", {"a", "b"}));
  return Obj({{"version", draw.Pick("version", {"v1", "v2", "v2", "v3", "v3", "v4", "v5"})},
              {"endpoint", draw.Pick("endpoint", {"", "", "status", "status", "scale"})},
              {"patch", draw.Flag("patch")},
              {"stale", draw.Flag("stale", 8)},
              {"replicas", draw.Between("replicas", 0, 3)},
              {"body", body}});
}

Value AtPath(Value value, const Value& path) {
  for (const std::string_view step : Split(path.AsString().substr(1), '.')) value = value[step];
  return value;
}

Value ContentOf(const Value& object) {
  return Obj({{"spec", object["spec"]},
              {"status", object["status"]},
              {"other", object["other"]},
              {"annotation", object.At({"metadata", "annotations", "a"})}});
}

bool IsValidContent(const Value& object) {
  return object.At({"spec", "deep", "count"}).AsInt() <= 2 && object.At({"status", "deep", "count"}).AsInt() <= 2 &&
         object["status"]["replicas"].AsInt() <= object["spec"]["replicas"].AsInt() + 1;
}

// The object that a write asks for. `old` is null for a creation.
Value WantedBy(const Value& write, const Value& old) {
  const std::string version = write["version"].str();
  const Value sent = schemas::Merged(old, write["body"]);
  if (write["endpoint"] == Value("status")) return old.With("status", sent["status"]);
  if (write["endpoint"] == Value("scale")) {
    return version != "v3" ? old.With({"spec", "replicas"}, write["replicas"])
                           : old.With({"spec", "deep", "count"}, write["replicas"]);
  }
  const Value defaulted = version == "v4" && !sent.Has("other") ? sent.With("other", 7) : sent;
  return Yaml(kSubresourcesByVersion)[version].Has("status") ? defaulted.With("status", old["status"]) : defaulted;
}

void CheckScaleOf(Trial& t, const Value& paths, const Value& object, const Context::ApiResult& scale) {
  const auto show = [](const Value& wanted, const Value& present, const Value& selector) {
    return Arr({wanted.AsInt(), present.AsInt(), selector.str()});
  };
  const Value wanted = AtPath(object, paths["specReplicasPath"]);
  t.Equal(kCustomScale, "the scale of " + api::ToJson(ContentOf(object)),
          scale.ok()
              ? show((*scale)["spec"]["replicas"], (*scale)["status"]["replicas"], (*scale)["status"]["selector"])
              : "an error",
          wanted.is_null()
              ? "an error"
              : show(wanted, AtPath(object, paths["statusReplicasPath"]), AtPath(object, paths["labelSelectorPath"])));
  if (!scale.ok()) return;
  t.Equal(kCustomScale, "the identity of the scale",
          Arr({(*scale)["apiVersion"], (*scale)["kind"], UidOf(*scale), VersionOf(*scale)}),
          Arr({"autoscaling/v1", "Scale", UidOf(object), VersionOf(object)}));
  t.Saw("scale");
}

Context::ApiResult SendWrite(Trial& t, const client::Resource& resource, const Value& old, const Value& write) {
  const std::string endpoint = write["endpoint"].str();
  Value base = old.With("apiVersion", resource.GroupVersion());
  Value body = write["body"];
  if (endpoint == "scale") {
    base = Named(NameOf(old)).With("apiVersion", "autoscaling/v1").With("kind", "Scale");
    body = Obj({{"spec", Obj({{"replicas", write["replicas"]}})}, {"status", Yaml("{replicas: 5}")}});
  }
  if (write["stale"].AsBool()) body = body.With({"metadata", "resourceVersion"}, "1");
  return write["patch"].AsBool() ? t.Patch(resource, NameOf(old), client::PatchType::kMerge, body, endpoint)
                                 : t.Update(resource, schemas::Merged(base, body), endpoint);
}

// Returns the stored object.
Value CheckScaledWrite(Trial& t, const things::OwnKind& kind, const Value& old, const Value& write) {
  const client::Resource resource{kind.resource.group, write["version"].str(), kind.resource.plural};
  const Value subresources = Yaml(kSubresourcesByVersion)[write["version"].AsString()];
  const std::string endpoint = write["endpoint"].str();
  const std::string what = "the write " + api::ToJson(write) + " to " + api::ToJson(ContentOf(old));
  const bool is_served = endpoint.empty() || subresources.Has(endpoint);
  if (endpoint == "scale" && is_served) {
    const Value& paths = subresources["scale"];
    t.Once([&] { CheckScaleOf(t, paths, old, t.Get(resource, NameOf(old), "scale")); });
    if (AtPath(old, paths["specReplicasPath"]).is_null()) return old;
  }
  const Value wanted = WantedBy(write, old);
  if (resource.version == "v5" && !IsValidContent(wanted)) return old;
  const Context::ApiResult result = SendWrite(t, resource, old, write);
  std::vector<Value> codes = {!is_served ? 404 : write["stale"].AsBool() ? 409 : IsValidContent(wanted) ? 200 : 422};
  if (is_served && !IsValidContent(wanted)) codes.emplace_back(422);
  t.OneOf(kStanzas, "the code of " + what, result.ok() ? 200 : result.error().code(), codes);
  t.Saw(result.ok() ? "accepted" : "rejected");
  if (!result.ok()) return old;
  const Value now = endpoint == "scale" ? t.MustGet(kind.resource, NameOf(old)) : *result;
  t.Equal(kStanzas, "the result of " + what, ContentOf(now), ContentOf(wanted));
  if (endpoint == "scale") CheckScaleOf(t, subresources["scale"], now, result);
  // The text does not say whether a default is a change, or whether a status without a subresource counts.
  const bool counts = now["spec"] != old["spec"] || (now["other"] != old["other"] && write["body"].Has("other"));
  const bool may_count =
      now["other"] != old["other"] || (!subresources.Has("status") && now["status"] != old["status"]);
  const int64_t most = counts || may_count ? 1 : 0;
  t.InRange(kCustomGeneration, "the growth of the generation by " + what,
            now["metadata"]["generation"].AsInt() - old["metadata"]["generation"].AsInt(), counts ? 1 : 0, most);
  return now;
}

void CheckScaledWrites(Trial& t, const things::OwnKind& kind, const Value& input) {
  Value object;
  std::string name = input["name"].str();
  for (const Value& drawn : input["writes"].items()) {
    if (!object.is_null()) {
      object = CheckScaledWrite(t, kind, object, drawn);
      continue;
    }
    // The first valid write creates the object. The name d is invalid, but is ratcheted once v5 has accepted it.
    const Value write = name == "d" ? drawn.With("version", "v5") : drawn;
    const client::Resource resource{kind.resource.group, write["version"].str(), kind.resource.plural};
    const bool is_misnamed = name == "b" || name == "c";
    const Value blank = kind.Object(t.Name(name), "{}").Without("spec");
    const Value wanted = WantedBy(write.With("endpoint", ""), {});
    if (resource.version == "v5" && (is_misnamed || !IsValidContent(wanted))) continue;
    const Context::ApiResult result =
        t.Create(resource, schemas::Merged(blank, write["body"]).With("apiVersion", resource.GroupVersion()));
    t.Equal(kStanzas, "the creation by " + api::ToJson(write), VerdictOn(result),
            IsValidContent(wanted) && !is_misnamed ? "accepted" : "invalid");
    if (is_misnamed) name = "a";
    if (!result.ok()) continue;
    object = *result;
    t.Equal(kStanzas, "the result of the creation by " + api::ToJson(write), ContentOf(object), ContentOf(wanted));
  }
}

}  // namespace

BEHAVIOUR("properties/api/custom-subresources") {
  const things::OwnKind kind = things::Define(t, ScaledVersions());
  const auto generate = [](Draw& draw) {
    return Obj(
        {{"name", draw.Pick("name", {"a", "b", "c", "d"})}, {"writes", draw.List("writes", 2, 40, DrawScaledWrite)}});
  };
  CheckModel(t, {.generate = generate,
                 .check = [&](Trial& trial, const Value& input) { CheckScaledWrites(trial, kind, input); },
                 .outcomes = {"accepted", "rejected", "scale"},
                 .trials = 20});
}

}  // namespace kp::conformance

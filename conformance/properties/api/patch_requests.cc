// The parts of a patch request around its changes: media types, options, targets and preconditions. Each request sets
// one label, and has at most one twist.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kPatchRequest{
    "A patch is refused if its media type, options or body are invalid, if its resourceVersion is stale, or if its "
    "result is invalid. Only an apply creates an object, and that needs the verb create.",
    "reference/using-api/api-concepts/#patch-and-apply",
    "fd0707c5ed 724555e4b0 197b85f4c9 ac2d3077c3 46d0770bf7 7f16442e43 7e3113185d 98dc5e9ff6 ddede4f7ff"};
constexpr Rule kPatchEffect{"A patch takes effect unless it is refused, is a dry run, or changes nothing.",
                            "reference/using-api/api-concepts/#dry-run"};
constexpr Rule kPatchManager{
    "The entry of a writer has its fieldManager, or else a name from its User-Agent, and its operation and version.",
    "reference/using-api/server-side-apply/#managers",
    "83ee0f0f3f 346a399a93 0f40f83c38 51c4d3c911 29ee4fc7c9 f250bdcb41 6300e6f6e5 13c112a7d6 409356f01a fc058cd994"};
constexpr Rule kManagersEdited{"Each patch but an apply can overwrite managedFields, and one empty entry strips them.",
                               "reference/using-api/server-side-apply/#clearing-managedfields",
                               "5985e3fba3 b0d3579573"};

// `metadata` is added to the patch, and `query` to the URL. `code` is the status code, and `apply` that of an apply if
// it differs. The code 4 stands for any error of the client. A `body` replaces a JSON patch.
constexpr char kTwists[] = R"(
  none: {code: 200}
  dry run: {query: '&dryRun=All', code: 200}
  unknown dry run: {query: '&dryRun=Some', code: 4}
  force: {query: '&force=true', code: 4, apply: 200}
  no manager: {code: 200, apply: 4}
  longest manager: {code: 200}
  too long manager: {code: 4}
  unprintable manager: {query: '%07', code: 4}
  latest version: {code: 200}
  stale version: {code: 409}
  other uid: {metadata: {uid: other}, code: 4}
  other name: {metadata: {name: other}, code: 4}
  other namespace: {metadata: {namespace: other}, code: 4}
  invalid result: {metadata: {annotations: {a/b/c: x}}, code: 422}
  unknown field: {metadata: {unknown: x}, query: '&fieldValidation=Strict', code: 4}
  duplicate in set: {only: apply, metadata: {finalizers: [kubeproof.test/a, kubeproof.test/a]}, code: 4}
  duplicate key: {only: apply, code: 4}
  no changes: {code: 200}
  cleared managers: {metadata: {managedFields: [{}]}, code: 200, apply: 4}
  renamed manager: {code: 200, apply: 4}
  missing object: {code: 404, apply: 201}
  missing object dry run: {query: '&dryRun=All', code: 404, apply: 201}
  missing subresource: {code: 404}
  unknown media type: {code: 415}
  truncated: {code: 4}
  only patch verb: {code: 200}
  only patch verb missing object: {code: 404, apply: 403}
  unknown operation: {only: json, body: [{op: merge, path: /metadata/labels, value: {a: x}}], code: 4}
  operation without path: {only: json, body: [{op: add, value: x}], code: 4}
  move without source: {only: json, body: [{op: move, path: /metadata/labels/b}], code: 4}
  operation outside a list: {only: json, body: {op: add, path: /metadata/labels/b, value: x}, code: 4}
)";

Value DrawPatchRequest(Draw& draw) {
  const Value twists = Yaml(kTwists);
  std::vector<Value> names = {"none"};
  for (const api::Member& twist : twists.members()) names.emplace_back(twist.key.text());
  const std::string twist = draw.Text("twist", names);
  const Value type = twists[twist].Has("only")
                         ? twists[twist]["only"]
                         : draw.Pick("type", {"merge", "json", "strategic-merge", "apply", "apply"});
  return Obj({{"twist", twist}, {"type", type}, {"yaml", type == Value("apply") && draw.Flag("yaml")}});
}

Value DrawPatchRequests(Draw& draw) {
  return Obj({{"custom", draw.Flag("custom")}, {"requests", draw.List("requests", 8, 24, DrawPatchRequest)}});
}

class PatchedObject {
 public:
  PatchedObject(Trial& t, const things::OwnKind& kind, bool is_custom)
      : t_(t),
        is_custom_(is_custom),
        resource_(is_custom ? kind.resource : client::kConfigMaps),
        empty_(is_custom ? kind.Object(t.Name("a"), "{}").Without("spec") : ConfigMap(t.Name("a"))) {
    first_ = t.MustCreate(resource_, WithLabels(empty_, Obj({{"trial", t.prefix()}})));
    live_ = t.MustPatch(resource_, NameOf(first_), client::PatchType::kMerge, WithLabels(Value(), Obj({{"b", "x"}})));
  }

  void Play(const Value& request) {
    twist_ = request["twist"].str();
    type_ = request["type"].str();
    label_ = "l" + std::to_string(++count_);
    const Value twist = Yaml(kTwists)[twist_];
    const bool applies = type_ == "apply";
    const bool is_guest = twist_.starts_with("only patch verb");
    // Permissions are granted only on invented resources.
    if (is_guest && (!is_custom_ || !t_.cluster().Has("identities"))) return;
    // The text says little about an object without managedFields.
    if (live_["metadata"]["managedFields"].empty()) return;
    int64_t expected = twist[applies && twist.Has("apply") ? "apply" : "code"].AsInt();
    if (is_custom_ && type_ == "strategic-merge") expected = twist_ == "none" ? 415 : 4;
    const bool is_missing = twist_.find("missing object") != std::string::npos;
    const std::string name = is_missing ? t_.Name(label_) : NameOf(live_);
    const std::string target = PathTo(t_, resource_, name) + (twist_ == "missing subresource" ? "/status" : "") +
                               "?fieldManager=" + Manager() + twist["query"].str();
    const ExchangeOptions options{.content_type = MediaType(), .body = Body(name, request["yaml"].AsBool())};
    Exchange response;
    const auto send = [&] {
      t_.Once([&] { response = Send(t_, "PATCH", target, options); });
      // Some malformed patches are reported as errors of the server.
      return Value(expected == 4 && response.status >= 400 ? 4 : response.status);
    };
    const std::string what = "the status code for a patch of the type " + type_ + " with the twist \"" + twist_ + "\"";
    if (is_guest) t_.As({.user = t_.ns()}, [&] { t_.Becomes(kPatchRequest, what, send, expected); });
    if (!is_guest) t_.Equal(kPatchRequest, what, send(), expected);
    t_.Saw(response.status == 200 ? "patched" : response.status == 201 ? "created" : "refused");
    if (response.status >= 400) return;
    CheckResponse(response.body);
    const bool is_dry = twist_.ends_with("dry run");
    if (!is_missing && !is_dry) live_ = response.body;
    if (!is_missing) return;
    const Context::ApiResult deleted = t_.Delete(resource_, name);
    t_.Equal(kPatchEffect, "the object of an apply with the twist \"" + twist_ + "\"",
             deleted.ok() ? "stored" : "absent", is_dry ? "absent" : "stored");
  }

  void Finish() {
    const Value stored = t_.MustGet(resource_, NameOf(live_));
    t_.Equal(kPatchEffect, "the stored set of labels", stored["metadata"]["labels"], live_["metadata"]["labels"]);
  }

 private:
  std::string Manager() const {
    if (twist_ == "no manager") return "";
    const size_t length = twist_ == "longest manager" ? 128 : twist_ == "too long manager" ? 129 : label_.size();
    return label_ + std::string(length - label_.size(), 'm');
  }

  std::string MediaType() const {
    if (twist_ == "unknown media type") return type_ == "apply" ? "application/apply-patch+json" : "application/json";
    return "application/" + type_ + (type_ == "apply" ? "-patch+yaml" : "-patch+json");
  }

  bool EditsManagers() const { return twist_ == "cleared managers" || twist_ == "renamed manager"; }

  std::string Body(const std::string& name, bool is_yaml) {
    const Value twist = Yaml(kTwists)[twist_];
    Value metadata = twist.Has("metadata") ? twist["metadata"] : Value::EmptyObject();
    if (twist_.ends_with(" version"))
      metadata = metadata.With("resourceVersion", VersionOf(twist_ == "stale version" ? first_ : Reread()));
    if (twist_ == "renamed manager")
      metadata = metadata.With("managedFields", Arr({live_["metadata"]["managedFields"][0].With("manager", label_)}));
    if (twist_ == "duplicate key") {
      const Value owner = Obj(
          {{"apiVersion", resource_.GroupVersion()}, {"kind", empty_["kind"]}, {"name", name}, {"uid", UidOf(live_)}});
      metadata = metadata.With("ownerReferences", Arr({owner, owner}));
    }
    const bool sets = twist_ != "no changes" && !EditsManagers();
    Value patch = Value::EmptyArray();
    if (type_ == "json") {
      if (sets) patch = patch.Append(Obj({{"op", "add"}, {"path", "/metadata/labels/" + label_}, {"value", "x"}}));
      for (const api::Member& field : metadata.members())
        patch = patch.Append(
            Obj({{"op", "add"}, {"path", "/metadata/" + std::string(field.key.text())}, {"value", field.value}}));
    } else {
      if (sets) metadata = metadata.With({"labels", label_}, "x");
      if (type_ == "apply" && !metadata.Has("name")) metadata = metadata.With("name", name);
      patch = (type_ == "apply" ? empty_ : Value()).With("metadata", metadata);
    }
    const std::string json = api::ToJson(twist.Has("body") ? twist["body"] : patch);
    return twist_ == "truncated" ? json.substr(0, json.size() - 1) : is_yaml ? api::ToYaml(patch) : json;
  }

  // Another controller of the cluster may have written the object.
  const Value& Reread() { return live_ = t_.MustGet(resource_, NameOf(live_)); }

  void CheckResponse(const Value& object) {
    const Value& entries = object["metadata"]["managedFields"];
    const std::string after = " after a patch of the type " + type_ + " with the twist \"" + twist_ + "\"";
    if (EditsManagers()) {
      const bool is_renamed = entries.size() == 1 && entries[0]["manager"] == Value(label_);
      return t_.Equal(kManagersEdited, "managedFields" + after,
                      entries.empty() ? "cleared managers"
                      : is_renamed    ? "renamed manager"
                                      : entries,
                      twist_);
    }
    if (twist_ == "no changes")
      return t_.Equal(kPatchEffect, "the set of labels" + after, object["metadata"]["labels"],
                      live_["metadata"]["labels"]);
    t_.Equal(kPatchEffect, "the label" + after, object["metadata"]["labels"][label_], "x");
    Value owners = Value::EmptyArray();
    for (const Value& entry : entries.items()) {
      if (entry["fieldsV1"]["f:metadata"]["f:labels"].Has("f:" + label_))
        owners = owners.Append(Arr({entry["manager"], entry["operation"], entry["apiVersion"], entry["fieldsType"]}));
    }
    // The creation had no fieldManager either.
    const Value& inferred = first_["metadata"]["managedFields"][0]["manager"];
    const Value manager = !Manager().empty()                                 ? Manager()
                          : inferred.empty() || inferred == Value("unknown") ? "the client"
                                                                             : inferred;
    t_.Equal(kPatchManager, "the list of the label's managers" + after, owners,
             Arr({Arr({manager, type_ == "apply" ? "Apply" : "Update", resource_.GroupVersion(), "FieldsV1"})}));
  }

  Trial& t_;
  const bool is_custom_;
  const client::Resource resource_;
  const Value empty_;  // the configuration without fields
  Value first_;
  Value live_;
  int count_ = 0;
  std::string twist_;
  std::string type_;
  std::string label_;  // Each request has its own label and its own manager, so that none conflict.
};

}  // namespace

BEHAVIOUR("properties/api/patch-requests") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith("{type: object}")}));
  const Value rule = Yaml("{resources: [things], verbs: [patch]}").With("apiGroups", Arr({kind.resource.group}));
  t.MustCreate(client::kRoles, Named("patcher").With("rules", Arr({rule})));
  t.MustCreate(client::kRoleBindings, Named("patcher")
                                          .With("roleRef", Yaml("{kind: Role, name: patcher}"))
                                          .With("subjects", Arr({Obj({{"kind", "User"}, {"name", t.ns()}})})));
  const auto check = [&](Trial& trial, const Value& input) {
    PatchedObject object(trial, kind, input["custom"].AsBool());
    for (const Value& request : input["requests"].items()) object.Play(request);
    object.Finish();
  };
  CheckModel(
      t, {.generate = DrawPatchRequests, .check = check, .outcomes = {"patched", "created", "refused"}, .trials = 25});
}

}  // namespace kp::conformance

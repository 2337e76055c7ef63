// Rules of metadata, equal for all kinds but for what names look like.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kConfigMaps;

namespace {

Value ConfigMapWith(std::string_view metadata) {
  const Value said = Json(metadata);
  return Obj({{"metadata", said.Has("name") ? said : said.With("name", "a")}});
}

// An owner with `fields` said otherwise.
Value OwnedBy(std::string_view fields) {
  Value owner = Json(R"({"apiVersion": "apps/v1", "kind": "Deployment", "name": "d", "uid": "1"})");
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) owner = owner.With(field.key.text(), field.value);
  return ConfigMap("a").With({"metadata", "ownerReferences"}, Arr({owner}));
}

}  // namespace

BEHAVIOUR("validation/metadata/finalizers") {
  const auto held_by = [](std::string_view names) {
    return ConfigMap("a").With({"metadata", "finalizers"}, Json(names));
  };
  ExpectAccepted(
      t, kConfigMaps,
      {{"one with a domain", held_by(R"(["example.com/guard"])")}, {"one of the server", held_by(R"(["orphan"])")}});
  ExpectRefused(
      t, kConfigMaps,
      {{"none of the server's without a domain", held_by(R"(["guard"])"), "metadata.finalizers[0]"},
       {"a space", held_by(R"(["example.com/a b"])"), "metadata.finalizers"},
       {"two ways to treat dependents", held_by(R"(["orphan", "foregroundDeletion"])"), "metadata.finalizers"}});
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  ExpectRefused(
      t, Changed{kConfigMaps, "a"},
      {{"a later one without a domain", Json(R"({"metadata": {"finalizers": ["guard"]}})"), "metadata.finalizers[0]"}});
}

BEHAVIOUR("validation/metadata/owners") {
  // Releases before 1.37 do not say which owner it is.
  const auto of_owner = [](const std::string& field) {
    return "metadata.ownerReferences[0]" + field + "|metadata.ownerReferences" + field;
  };
  ExpectAccepted(t, kConfigMaps,
                 {{"an owner of a group", OwnedBy("{}")},
                  {"one of the core group", OwnedBy(R"({"apiVersion": "v1", "kind": "Pod"})")},
                  {"an event of the other group", OwnedBy(R"({"apiVersion": "events.k8s.io/v1", "kind": "Event"})")}});
  t.Cite("2143d7f0e2");
  ExpectRefused(t, kConfigMaps,
                {{"an event", OwnedBy(R"({"apiVersion": "v1", "kind": "Event"})"), of_owner("")},
                 {"no version", OwnedBy(R"({"apiVersion": ""})"), of_owner(".apiVersion"), ""},
                 {"two slashes", OwnedBy(R"({"apiVersion": "a/b/c"})"), of_owner(".apiVersion"), ""},
                 {"no kind", OwnedBy(R"({"kind": ""})"), of_owner(".kind"), ""},
                 {"no name", OwnedBy(R"({"name": ""})"), of_owner(".name"), ""},
                 {"no uid", OwnedBy(R"({"uid": ""})"), of_owner(".uid"), ""},
                 {"two controllers", ConfigMapWith(R"({"ownerReferences": [
                      {"apiVersion": "v1", "kind": "Pod", "name": "p", "uid": "1", "controller": true},
                      {"apiVersion": "v1", "kind": "Pod", "name": "q", "uid": "2", "controller": true}]})"),
                  "metadata.ownerReferences"}});
}

BEHAVIOUR("validation/metadata/labels-and-annotations") {
  const std::string long_name(64, 'a');
  ExpectAccepted(t, kConfigMaps,
                 {{"labels with and without a domain", ConfigMapWith(R"({"labels": {"a": "", "a.b/C_d": "1.x"}})")},
                  {"an annotation of any text", ConfigMapWith(R"({"annotations": {"A.b/c": "a b\n"}})")}});
  ExpectRefused(
      t, kConfigMaps,
      {{"a space in a key", ConfigMapWith(R"({"labels": {"a b": "c"}})"), "metadata.labels"},
       {"a domain with capitals", ConfigMapWith(R"({"labels": {"A.b/c": "d"}})"), "metadata.labels"},
       {"a space in a value", ConfigMapWith(R"({"labels": {"a": "b c"}})"), "metadata.labels"},
       {"a value that is too long", WithLabels(ConfigMap("a"), Obj({{"a", long_name}})), "metadata.labels"},
       {"an empty name behind a domain", ConfigMapWith(R"({"annotations": {"a.b/": "c"}})"), "metadata.annotations"},
       {"more than 256 KiB of annotations",
        ConfigMap("a").With({"metadata", "annotations", "a"}, std::string(256 * 1024, 'a')), "metadata.annotations",
        kTooLong}});
}

BEHAVIOUR("validation/metadata/names") {
  const auto named = [](std::string_view name) { return Obj({{"metadata", Obj({{"name", name}})}}); };
  const std::string field = "metadata.name";
  t.Cite("7438f9226d 9ccbbfe1e0");
  ExpectAccepted(t, kConfigMaps, {{"dots", named("a.b-c")}, {"253 letters", named(std::string(253, 'a'))}});
  t.Cite("3327773cb4 4dc147a8db 9ccbbfe1e0 c131d76499");
  ExpectRefused(
      t, kConfigMaps,
      {{"a capital", named("A"), field},
       {"an underscore", named("a_b"), field},
       {"a hyphen at the end", named("a-"), field},
       {"254 letters", named(std::string(254, 'a')), field},
       {"none", Obj({{"metadata", Value::EmptyObject()}}), field, kRequired},
       {"a capital in a prefix", Obj({{"metadata", Obj({{"generateName", "AB-"}})}}), "metadata.generateName"}});
  t.EndCitation();
  ExpectAccepted(t, client::kNamespaces, {{"a namespace that starts with a digit", named("1-a")}});
  t.Cite("8494a72841 8b8ad087b8");
  ExpectRefused(t, client::kNamespaces,
                {{"a namespace with a dot", named("a.b"), field}, {"64 letters", named(std::string(64, 'a')), field}});
  t.Cite("38c3bea17f");
  ExpectAccepted(t, client::kRoles, {{"a role with a colon and capitals", named("system:A_b")}});
  ExpectRefused(t, client::kRoles, {{"a role with a percent sign", named("a%b"), field}});
  t.EndCitation();
  ExpectRefused(t, client::kServices, {{"a service with a dot", Service("a.b", Value()), field}});
}

BEHAVIOUR("validation/services/names-with-a-digit-first") {
  ExpectAccepted(t, client::kServices, {{"a digit first", Service("1-a", Value())}});
}

}  // namespace kp::conformance

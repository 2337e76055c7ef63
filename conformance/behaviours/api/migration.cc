// Objects that lie in the store in an older version than new ones.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {

using client::kCustomResourceDefinitions;
using client::kStorageVersionMigrations;

namespace {

Value VersionsWith(std::string_view stored) {
  const Value schema = *api::ParseYaml("{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}");
  Value versions = Value::EmptyArray();
  for (std::string_view name : {"v1", "v2"}) {
    versions =
        versions.Append(Obj({{"name", name}, {"served", true}, {"storage", name == stored}, {"schema", schema}}));
  }
  return versions;
}

std::string Migrate(Context& t, const std::string& group, std::string_view resource) {
  const std::string name = t.UniqueName("migration");
  const Value wanted = Obj({{"group", group}, {"resource", resource}});
  t.MustCreate(kStorageVersionMigrations, Named(name).With("spec", Obj({{"resource", wanted}})));
  return name;
}

}  // namespace

BEHAVIOUR("api/migration/leaves-one-stored-version") {
  const std::string group = t.UniqueName("g") + ".example.com";
  const std::string definition = "widgets." + group;
  const Value names = Obj({{"plural", "widgets"}, {"kind", "Widget"}});
  t.MustCreate(
      kCustomResourceDefinitions,
      Named(definition)
          .With("spec",
                Obj({{"group", group}, {"scope", "Namespaced"}, {"names", names}, {"versions", VersionsWith("v1")}})));
  const client::Resource widgets{group, "v1", "widgets", true};
  t.Eventually("its objects are served", [&] { return t.List(widgets).ok(); });
  const Value widget = Named("a").With("apiVersion", widgets.GroupVersion()).With("kind", "Widget");
  const Value made = t.MustCreate(widgets, widget);
  t.Step("objects are stored in another version from now on");
  t.MustPatch(kCustomResourceDefinitions, definition, client::PatchType::kMerge,
              Obj({{"spec", Obj({{"versions", VersionsWith("v2")}})}}));
  const auto stored = [&] { return t.MustGet(kCustomResourceDefinitions, definition)["status"]["storedVersions"]; };
  t.ExpectEq(stored(), Arr({"v1", "v2"}), "versions in which there may be objects");
  t.Sleep(1s);  // every server knows it by then
  const std::string migration = Migrate(t, group, "widgets");
  t.Cite("7d6fe7770f e870d9762d");
  t.EventuallyObject(
      kStorageVersionMigrations, migration, "the migration has succeeded",
      [](const Value& now) { return HasCondition(now, "Succeeded", "True"); }, 100s);
  t.Eventually("the definition has one stored version", [&] { return stored() == Arr({"v2"}); });
  t.Expect(VersionOf(t.MustGet(widgets, "a")) != VersionOf(made), "the object was written again");
}

BEHAVIOUR("api/migration/fails-for-what-is-not-served") {
  const std::string migration = Migrate(t, "nobody.example.com", "widgets");
  const Value failed = t.EventuallyObject(
      kStorageVersionMigrations, migration, "the migration has failed",
      [](const Value& now) { return HasCondition(now, "Failed", "True"); }, 3min);
  t.Expect(!HasCondition(failed, "Succeeded", "True"), "it has not succeeded");
}

}  // namespace kp::conformance

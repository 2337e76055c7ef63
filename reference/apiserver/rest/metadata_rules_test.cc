#include "reference/apiserver/rest/metadata_rules.h"

#include "reference/api/names.h"
#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/rest/owner_references.h"

namespace kp::apiserver {
namespace {

using api::Value;

const api::Kind& KindOf(const std::string& api_version, const std::string& name) {
  const api::GroupVersion version = api::GroupVersion::Parse(api_version);
  return api::BuiltinKind(version.group, version.version, name);
}

// Of an object of the kind in a namespace with these metadata.
std::string Complaints(const api::Kind& kind, const std::string& metadata) {
  return Listed(CheckMetadata(kind, FromYaml("metadata: {namespace: ns, " + metadata + "}")), "metadata.");
}
std::string MapComplaints(const std::string& metadata) {
  return Complaints(KindOf("v1", "ConfigMap"), "name: a, " + metadata);
}

// https://kubernetes.io/docs/concepts/overview/working-with-objects/names/
TEST(Metadata, NamesAreAsTheirKindHasThem) {
  api::Kind books = KindOf("v1", "Service");
  books.gvk.group = "example.com";
  const struct {
    const api::Kind* kind;
    const char* name;
    bool good;
  } cases[] = {
      {&KindOf("v1", "ConfigMap"), "a.b", true},
      {&KindOf("v1", "ConfigMap"), "a_b", false},
      {&KindOf("v1", "Service"), "a-b", true},
      {&KindOf("v1", "Service"), "a.b", false},
      {&KindOf("v1", "Namespace"), "a.b", false},
      {&books, "a.b", true},
      {&KindOf("rbac.authorization.k8s.io/v1", "Role"), "a:B", true},
      {&KindOf("rbac.authorization.k8s.io/v1", "Role"), "a/b", false},
      {&KindOf("v1", "Event"), "a_B", true},
      {&KindOf("events.k8s.io/v1", "Event"), "a_B", false},
  };
  for (const auto& c : cases) {
    EXPECT_EQ(Complaints(*c.kind, "name: '" + std::string(c.name) + "'"), c.good ? "" : "name Invalid")
        << c.kind->gvk.kind << " " << c.name;
  }
}

TEST(Metadata, HaveANameAndANamespace) {
  const api::Kind& maps = KindOf("v1", "ConfigMap");
  EXPECT_EQ(Complaints(maps, "labels: {}"), "name Required");
  EXPECT_EQ(Complaints(maps, "generateName: a-, name: a-1"), "");
  EXPECT_EQ(Complaints(maps, "generateName: A-b-, name: a-1"), "generateName Invalid");
  const Value bare = FromYaml("metadata: {name: a}");
  EXPECT_EQ(Listed(CheckMetadata(maps, bare)), "metadata.namespace Required");
  EXPECT_EQ(Listed(CheckMetadata(KindOf("v1", "Node"), bare)), "");
}

TEST(Metadata, AnnotationsAreManySmallOnes) {
  ExpectComplaints(MapComplaints, {{"annotations: {AZ.b/C: x}", ""},
                                   {"annotations: {a b: x}", "annotations Invalid"},
                                   {"labels: {a b: x}", "labels Invalid"}});
  const auto with_size = [](size_t size) {
    const Value object = FromYaml("metadata: {name: a, namespace: ns}");
    return Listed(CheckMetadata(KindOf("v1", "ConfigMap"),
                                object.With({"metadata", "annotations", "key"}, std::string(size - 3, 'x'))));
  };
  EXPECT_EQ(with_size(api::kMaxAnnotationBytes), "");
  EXPECT_EQ(with_size(api::kMaxAnnotationBytes + 1), "metadata.annotations TooLong");
}

TEST(Metadata, FinalizersHaveADomainOrAreTheServersOwn) {
  ExpectComplaints(MapComplaints, {{"finalizers: [a/b, orphan, kubernetes]", ""},
                                   {"finalizers: [a/b, mine]", "finalizers[1] Invalid"},
                                   {"finalizers: [a b/c]", "finalizers Invalid"},
                                   {"finalizers: [orphan, foregroundDeletion]", "finalizers Invalid"}});
  api::Kind books = KindOf("v1", "ConfigMap");
  books.gvk = {"example.com", "v1", "Book"};
  const std::string mine = "name: a, finalizers: [mine]";
  EXPECT_EQ(Complaints(books, mine), "");
  EXPECT_EQ(Complaints(KindOf("v1", "Event"), mine), "");
  EXPECT_EQ(Complaints(KindOf("coordination.k8s.io/v1", "Lease"), mine), "");
  EXPECT_EQ(Complaints(KindOf("events.k8s.io/v1", "Event"), mine), "finalizers[0] Invalid");
}

// Source: k8s.io/apimachinery/pkg/api/validation, ValidateOwnerReferences.
TEST(Metadata, OwnersAreNamedInFull) {
  const auto judge = [](const std::string& owners) { return Listed(CheckOwners(FromYaml(owners)), "metadata."); };
  const std::string own = "ownerReferences[0]";
  const std::string pod = "kind: Pod, name: p, uid: u";
  ExpectComplaints(
      judge, {{"[{apiVersion: v1, " + pod + "}]", ""},
              {"[{apiVersion: a/v1, " + pod + "}]", ""},
              {"[{apiVersion: a/, " + pod + "}]", own + ".apiVersion Invalid"},
              {"[{apiVersion: a/b/c, " + pod + "}]", own + ".apiVersion Invalid"},
              {"[{apiVersion: v1, kind: Pod}]", own + ".name Required, " + own + ".uid Required"},
              {"[{apiVersion: v1, kind: Event, name: e, uid: u}]", own + " Invalid"},
              {"[{apiVersion: events.k8s.io/v1, kind: Event, name: e, uid: u}]", ""},
              {"[{apiVersion: v1, controller: true, " + pod + "}, {apiVersion: v1, " + pod + "}]", ""},
              {"[{apiVersion: v1, controller: true, " + pod + "}, {apiVersion: v1, controller: true, " + pod + "}]",
               "ownerReferences Invalid"}});
}

TEST(Metadata, EachOwnerCountsOnce) {
  std::vector<std::string> warnings;
  const Value object = FromYaml("metadata: {ownerReferences: [{uid: a}, {uid: b}]}");
  EXPECT_EQ(WithEachOwnerOnce(object, false, warnings), object);
  EXPECT_TRUE(warnings.empty());
  const Value twice = FromYaml("metadata: {ownerReferences: [{uid: a}, {uid: b}, {uid: a}, {uid: b, name: x}]}");
  EXPECT_EQ(WithEachOwnerOnce(twice, false, warnings),
            FromYaml("metadata: {ownerReferences: [{uid: a}, {uid: b}, {uid: b, name: x}]}"));
  WithEachOwnerOnce(twice, true, warnings);
  ASSERT_EQ(warnings.size(), 2U);
  EXPECT_TRUE(warnings[0].ends_with("duplicate UID(s) observed: a")) << warnings[0];
  EXPECT_NE(warnings[1].find("entries after mutating admission happens; "), std::string::npos) << warnings[1];
}

TEST(Metadata, OfANewObjectAreTheServers) {
  Random random(1);
  const Value sent = FromYaml(
      "metadata: {name: a, uid: mine, generation: 7, selfLink: x, resourceVersion: '5', creationTimestamp: x, "
      "deletionTimestamp: x, deletionGracePeriodSeconds: 5}");
  const Value map = StampNew(KindOf("v1", "ConfigMap"), sent, random, WallTime());
  EXPECT_EQ(map["metadata"].Without("uid"),
            FromYaml("{name: a, generation: 7, creationTimestamp: '1970-01-01T00:00:00Z'}"));
  EXPECT_EQ(map["metadata"]["uid"].AsString().size(), 36U);
  EXPECT_EQ(StampNew(KindOf("apps/v1", "Deployment"), sent, random, WallTime())["metadata"]["generation"], Value(1));
  EXPECT_TRUE(StampNew(KindOf("v1", "ConfigMap"), Value::EmptyObject(), random, WallTime())["metadata"].Has("uid"));
}

TEST(Metadata, GeneratedNamesHaveRoomForTheirEnd) {
  Random random(1);
  const auto name = [&](size_t size) {
    return GenerateName(Value().With({"metadata", "generateName"}, std::string(size, 'a')), random)["metadata"]["name"]
        .str();
  };
  EXPECT_EQ(name(2).size(), 7U);
  EXPECT_EQ(name(58).size(), 63U);
  EXPECT_EQ(name(59).size(), 63U);
  EXPECT_TRUE(name(59).starts_with(std::string(58, 'a')));
}

TEST(Metadata, OfAnUpdateKeepWhoTheObjectIs) {
  const Value old = FromYaml("metadata: {name: a, uid: u, creationTimestamp: t, managedFields: [{manager: m}]}");
  const Value sent = FromYaml(
      "metadata: {name: a, uid: x, creationTimestamp: x, generation: 7, deletionTimestamp: x, selfLink: x, labels: "
      "{}}");
  EXPECT_EQ(KeepIdentity(sent, old), old.With({"metadata", "labels"}, Value::EmptyObject()));
}

// What an update says to metadata that are sent in place of others.
std::string UpdateComplaints(const std::string& sent, const std::string& held) {
  const Value object = FromYaml("metadata: {" + sent + "}");
  return Listed(CheckMetadataUpdate(object, object, FromYaml("metadata: {" + held + "}")), "metadata.");
}

TEST(Metadata, AnObjectStaysTheSame) {
  const auto judge = [](const std::string& sent) { return UpdateComplaints(sent, "uid: u"); };
  ExpectComplaints(judge, {{"uid: u", ""},
                           {"uid: ''", ""},
                           {"uid: x", "uid Invalid"},
                           {"deletionTimestamp: x", "deletionTimestamp Invalid"},
                           {"deletionGracePeriodSeconds: 5", "deletionGracePeriodSeconds Invalid"},
                           {"finalizers: [a/b]", ""}});
}

TEST(Metadata, OfWhatIsBeingDeletedMayGetNoMoreFinalizers) {
  const std::string held = "deletionTimestamp: t, deletionGracePeriodSeconds: 5, finalizers: [a/b]";
  const auto judge = [&](const std::string& sent) { return UpdateComplaints(sent, held); };
  ExpectComplaints(judge, {{"finalizers: [a/b]", ""},
                           {"finalizers: []", ""},
                           {"finalizers: [a/b, a/c]", "finalizers Forbidden"},
                           {"deletionTimestamp: x", ""},
                           {"deletionGracePeriodSeconds: 4", "deletionGracePeriodSeconds Invalid"}});
  const Value object = FromYaml("metadata: {finalizers: [b/z, a/b, b/a, b/z]}");
  const api::FieldCauses causes = CheckMetadataUpdate(object, object, FromYaml("metadata: {" + held + "}"));
  ASSERT_EQ(causes.size(), 1U);
  EXPECT_TRUE(causes[0].message.ends_with(R"(found new finalizers []string{"b/a", "b/z"})")) << causes[0].message;
}

}  // namespace
}  // namespace kp::apiserver

#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kClaims[] = "/api/v1/namespaces/default/persistentvolumeclaims";

TEST(PersistentVolume, HasStorageAndNothingElse) {
  const auto judge = [](const std::string& fields) {
    return Listed(
        HooksFor("PersistentVolume").validate(FromYaml("spec: {accessModes: [ReadWriteOnce], " + fields + "}")),
        "spec.");
  };
  const std::string csi = "capacity: {storage: 1}, csi: {driver: a, volumeHandle: b}, volumeAttributesClassName: ";
  const std::string path = "persistentVolumeReclaimPolicy: Recycle, capacity: {storage: 1}, hostPath: {path: ";
  const std::string root = "persistentVolumeReclaimPolicy Forbidden";
  ExpectComplaints(judge,
                   {{"hostPath: {path: /a}, capacity: {storage: 1, cpu: 1}", "capacity NotSupported"},
                    {"hostPath: {path: /a}, capacity: {cpu: 1}", "capacity NotSupported"},
                    {path + "//}", root},
                    {path + "/./}", root},
                    {path + "/a}", ""},
                    {path + "./}", ""},
                    {csi + "fast", ""},
                    {csi + "''", "volumeAttributesClassName Required"},
                    {"hostPath: {path: /a}, capacity: {storage: 1}, volumeAttributesClassName: a", "csi Required"}});
}

TEST(PersistentVolume, IsHeldOnce) {
  const Value volume = FromYaml("metadata: {finalizers: [a/b]}");
  const Value held = WithFinalizer(volume, "c/d");
  EXPECT_EQ(held, FromYaml("metadata: {finalizers: [a/b, c/d]}"));
  EXPECT_EQ(WithFinalizer(held, "c/d"), held);
}

// https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims
TEST(PersistentVolumeClaim, ChangesWhatABoundOneMayChange) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    const std::string status = ", status: {phase: Bound, capacity: {storage: 1Gi}}}";
    const auto claim = [&](const std::string& spec) { return FromYaml("{spec: {" + spec + "}" + status); };
    return Listed(HooksFor("PersistentVolumeClaim")
                      .validate_update(claim(given.substr(slash + 3)), claim(given.substr(0, slash))),
                  "spec");
  };
  const auto asking = [](const std::string& size) { return "resources: {requests: {storage: " + size + "}}"; };
  const std::string two = asking("2Gi");
  ExpectComplaints(judge, {{two + " / " + asking("3Gi"), ""},
                           {two + " / " + asking("1500Mi"), ""},
                           {two + " / " + asking("1Gi"), ".resources.requests.storage Forbidden"},
                           {two + " / " + two + ", volumeAttributesClassName: fast", ""},
                           {two + " / " + two + ", volumeName: v", ""},
                           {two + ", volumeName: v / " + two + ", volumeName: w", " Forbidden"},
                           {two + " / " + two + ", storageClassName: fast", ""},
                           {two + ", storageClassName: slow / " + two + ", storageClassName: fast", " Forbidden"}});
}

TEST(PersistentVolumeClaim, KeepsAClassOfAttributesThatIsInUse) {
  const Value old = FromYaml(
      "{spec: {volumeAttributesClassName: a, resources: {requests: {storage: 1}}}, status: {phase: Bound, "
      "currentVolumeAttributesClassName: a}}");
  const auto change = [&](const Value& now) {
    return Listed(HooksFor("PersistentVolumeClaim").validate_update(now, old));
  };
  EXPECT_EQ(change(old.With({"spec", "volumeAttributesClassName"}, "b")), "");
  EXPECT_EQ(change(old.Without({"spec", "volumeAttributesClassName"})), "spec.volumeAttributesClassName Forbidden");
  const Value pending = FromYaml("spec: {volumeAttributesClassName: a}");
  EXPECT_EQ(
      Listed(
          HooksFor("PersistentVolumeClaim").validate_update(FromYaml("spec: {volumeAttributesClassName: b}"), pending)),
      "spec Forbidden");
}

TEST(PersistentVolumeClaim, ItsStatusCountsStorage) {
  const auto judge = [](const std::string& status) {
    return Listed(HooksFor("PersistentVolumeClaim").validate_status(FromYaml("status: {" + status + "}"), Value()),
                  "status.");
  };
  ExpectComplaints(judge,
                   {{"capacity: {storage: 1}, allocatedResources: {storage: 1}", ""},
                    {"capacity: {storage: -1}", "capacity[storage] Invalid"},
                    {"allocatedResources: {storage: -1}", "allocatedResources[storage] Invalid"},
                    {"allocatedResourceStatuses: {storage: NodeResizePending}", ""},
                    {"allocatedResourceStatuses: {storage: Waiting}", "allocatedResourceStatuses NotSupported"}});
}

TEST(PersistentVolumeClaim, OlderClientsKnowClaimsAndSnapshots) {
  const auto is_kept = [](const std::string& source) {
    const Value claim =
        HooksFor("PersistentVolumeClaim").prepare_create({}, FromYaml("spec: {dataSource: {" + source + "}}"));
    EXPECT_EQ(claim["spec"]["dataSource"], claim["spec"]["dataSourceRef"]) << source;
    return claim["spec"].Has("dataSource");
  };
  EXPECT_TRUE(is_kept("kind: PersistentVolumeClaim, name: a"));
  EXPECT_FALSE(is_kept("kind: PersistentVolumeClaim, name: a, apiGroup: example.com"));
  EXPECT_TRUE(is_kept("kind: VolumeSnapshot, name: a, apiGroup: snapshot.storage.k8s.io"));
  EXPECT_FALSE(is_kept("kind: VolumeSnapshot, name: a"));
}

void MakeClass(TestServer& t, const std::string& name, const std::string& fields) {
  const auto made = t.Do("POST", "/apis/storage.k8s.io/v1/storageclasses",
                         api::ToJson(FromYaml("{metadata: {name: " + name +
                                              ", annotations: {storageclass.kubernetes.io/"
                                              "is-default-class: 'true'}}, provisioner: a/b, " +
                                              fields + "}")));
  CHECK(made->status == 201) << made->body;
}

std::string ClaimText(const std::string& size, const std::string& spec = "") {
  return api::ToJson(
      FromYaml("{metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: " + size +
               "}}, " + spec + "}}"));
}

TEST(PersistentVolumeClaim, GetsTheNewestDefaultClass) {
  TestServer t;
  MakeClass(t, "first", "");
  t.env.Run(2s);
  MakeClass(t, "second", "");
  MakeClass(t, "third", "");  // in the same second
  EXPECT_EQ(t.Do("POST", kClaims, ClaimText("1"))->Json()["spec"]["storageClassName"], Value("second"));
}

TEST(PersistentVolumeClaim, GrowsWhereItsClassAllowsIt) {
  TestServer t;
  MakeClass(t, "fixed", "");
  MakeClass(t, "elastic", "allowVolumeExpansion: true");
  t.Do("POST", "/api/v1/namespaces/default/limitranges",
       R"({"metadata":{"name":"l"},"spec":{"limits":[{"type":"PersistentVolumeClaim","max":{"storage":"5"}}]}})");
  const std::string claim = std::string(kClaims) + "/c";
  const auto resized = [&](const std::string& name, const std::string& size) {
    t.Do("POST", kClaims, ClaimText("2", "storageClassName: " + name));
    t.Patch(claim + "/status", R"({"status":{"phase":"Bound","capacity":{"storage":"2"}}})");
    const auto reply = t.Patch(claim, R"({"spec":{"resources":{"requests":{"storage":")" + size + R"("}}}})");
    t.Patch(claim, R"({"metadata":{"finalizers":null}})");
    t.Do("DELETE", claim);
    return reply->status;
  };
  EXPECT_EQ(resized("elastic", "5"), 200);
  EXPECT_EQ(resized("elastic", "6"), 403) << "the namespace has a limit";
  EXPECT_EQ(resized("fixed", "5"), 403);
  EXPECT_EQ(resized("none", "5"), 403) << "nobody knows the class";
  EXPECT_EQ(resized("fixed", "2"), 200) << "that is no change";
}

// Source: kubernetes pkg/apis/storage/validation ValidateStorageClass.
TEST(StorageClass, HasSomeParameters) {
  const auto judge = [](const Value& parameters) {
    return Listed(HooksFor("StorageClass", "storage.k8s.io")
                      .validate(api::Obj({{"provisioner", "A.b/c"}, {"parameters", parameters}})));
  };
  Value many;
  for (int i = 0; i < 512; ++i) many = many.With(std::to_string(i), "a");
  EXPECT_EQ(judge(many), "");
  EXPECT_EQ(judge(many.With("a", "b")), "parameters TooLong");
  EXPECT_EQ(judge(api::Obj({{"a", std::string(256 * 1024 - 1, 'a')}})), "");
  EXPECT_EQ(judge(api::Obj({{"a", std::string(256 * 1024, 'a')}})), "parameters TooLong");
}

TEST(StorageClass, PlacesDiffer) {
  const auto judge = [](const std::string& terms) {
    return Listed(HooksFor("StorageClass", "storage.k8s.io").validate(FromYaml("allowedTopologies: [" + terms + "]")),
                  "allowedTopologies");
  };
  const std::string term = "{matchLabelExpressions: [{key: a, values: [b, c]}]}";
  const std::string twin = "[1].matchLabelExpressions Duplicate";
  ExpectComplaints(judge, {{term + ", {matchLabelExpressions: [{key: a, values: [b]}]}", ""},
                           {term + ", {matchLabelExpressions: [{key: a, values: [c, b]}]}", twin},
                           {term + ", {}", twin}});
}

}  // namespace
}  // namespace kp::apiserver

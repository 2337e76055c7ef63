#include "chaos/experiments/runner/forecast/pod_data.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using api::Value;
using testing::ElementsAre;
using testing::IsEmpty;

Value Yaml(const std::string& text) { return *api::ParseYaml(text); }

Value PodWith(const std::string& path, const std::string& source = "emptyDir: {}") {
  return Yaml("spec: {containers: [{volumeMounts: [{name: v, mountPath: " + path + "}]}], volumes: [{name: v, " +
              source + "}]}");
}

TEST(PodData, IsInEveryVolumeOfWhichNothingIsKnown) {
  for (const std::string path : {"/data", "/bitnami/redis/data", "/usr/share/elasticsearch/data", "/x", "/etc/app",
                                 "/var/lib/nginx", "/tmp/kafka-logs", "/tmpdata", "/run/../srv", "/cache"}) {
    for (const char* source : {"emptyDir: {}", "emptyDir: {medium: Memory}", "ephemeral: {}", "csi: {driver: a}"})
      EXPECT_THAT(VolumesWithData(PodWith(path, source), {}), ElementsAre("v (" + path + ")")) << source;
  }
}

TEST(PodData, IsNotInVolumesThatLastOrCannotBeWritten) {
  for (const char* source : {"persistentVolumeClaim: {}", "configMap: {}", "csi: {readOnly: true}"})
    EXPECT_THAT(VolumesWithData(PodWith("/data", source), {}), IsEmpty()) << source;
  EXPECT_THAT(VolumesWithData(PodWith("/data, readOnly: true"), {}), IsEmpty());
}

TEST(PodData, IsInTheVolumeOfASidecarButNotOfAnInitContainer) {
  const Value spec = PodWith("/data")["spec"];
  const auto with = [&](const Value& container) {
    return api::Obj({{"spec", spec.Without("containers").With("initContainers", api::Arr({container}))}});
  };
  EXPECT_THAT(VolumesWithData(with(spec["containers"][0]), {}), IsEmpty());
  EXPECT_THAT(VolumesWithData(with(spec["containers"][0].With("restartPolicy", "Always")), {}),
              ElementsAre("v (/data)"));
}

TEST(PodData, IsInATemporaryDirectoryUnlessTheKubeletShowsLittleOfIt) {
  for (const char* path : {"/tmp", "/tmp/", "/var/run/app", "/var/cache/nginx", "/dev/shm"}) {
    EXPECT_THAT(VolumesForData(PodWith(path), {}), IsEmpty()) << path;
    EXPECT_THAT(VolumesWithData(PodWith(path), {}), ElementsAre(testing::HasSubstr("its size is unknown"))) << path;
    EXPECT_THAT(VolumesWithData(PodWith(path), {.usage = Yaml("volume: [{name: v, usedBytes: 8192}]")}), IsEmpty());
    EXPECT_EQ(VolumesWithData(PodWith(path), {.usage = Yaml("volume: [{name: v, usedBytes: 9000000}]")}).size(), 1);
  }
}

TEST(PodData, IsInTheContainersUnlessThePodHasAClaimOrIsInterchangeable) {
  const auto owned = [](const Value& pod, const std::string& kind) {
    return pod.With({"metadata", "ownerReferences"}, Yaml("[{controller: true, kind: " + kind + "}]"));
  };
  const Value pod = PodWith("/etc/app", "configMap: {}");
  EXPECT_TRUE(HasDataInContainers(owned(pod, "StatefulSet"), {}));
  EXPECT_TRUE(HasDataInContainers(owned(pod, "Database"), {}));
  EXPECT_FALSE(HasDataInContainers(owned(pod, "ReplicaSet"), {}));
  EXPECT_FALSE(HasDataInContainers(owned(PodWith("/data", "persistentVolumeClaim: {}"), "StatefulSet"), {}));
}

TEST(PodData, IsNotInAVolumeThatAnAnnotationLists) {
  const auto annotated = [](const Value& object, const char* key, const char* names) {
    return object.With({"metadata", "annotations", key}, names);
  };
  const Value pod = PodWith("/data");
  for (const char* key : {kScratchVolumes, "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"}) {
    EXPECT_THAT(VolumesWithData(annotated(pod, key, "a, v"), {}), IsEmpty());
    EXPECT_THAT(VolumesWithData(annotated(pod, key, "a,vv"), {}), ElementsAre("v (/data)"));
  }
  EXPECT_THAT(VolumesWithData(pod, {.workload = annotated({}, kScratchVolumes, "v")}), IsEmpty());
}

TEST(PodData, IsNotInAVolumeThatWasAddedToThePodsOwnTemplate) {
  const Value pod = PodWith("/proxy").With({"metadata", "labels", "controller-revision-hash"}, "old");
  const Value set = Yaml("{kind: StatefulSet, status: {updateRevision: old}}");
  EXPECT_THAT(VolumesWithData(pod, {.workload = set}), IsEmpty());
  EXPECT_EQ(VolumesWithData(pod, {.workload = set.With({"spec", "template"}, pod)}).size(), 1);
  EXPECT_EQ(VolumesWithData(pod, {.workload = set.With({"status", "updateRevision"}, "new")}).size(), 1);
}

}  // namespace
}  // namespace kp::chaos

#include "reference/kubelet/volumes/volume_places.h"

#include <gtest/gtest.h>

#include "reference/client/local_storage.h"
#include "reference/kubelet/test_pod.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

const Value kClaimVolume = Obj({{"name", "data"}, {"persistentVolumeClaim", Obj({{"claimName", "claim"}})}});

Result<VolumePlace> PlaceOfSpec(const Value& volume, const Value& spec) {
  PodSources sources;
  sources.claims["claim"] = {Obj({{"status", Obj({{"phase", "Bound"}})}}), Obj({{"spec", spec}})};
  return PlaceOf({}, volume, sources);
}

// The place of a claim that is bound to a volume of these access modes.
Result<VolumePlace> PlaceOfBound(const Value& volume, const Value& access_modes, std::string_view mode = "Filesystem") {
  return PlaceOfSpec(volume,
                     Obj({{"accessModes", access_modes}, {"volumeMode", mode}, {"local", Obj({{"path", "/d"}})}}));
}

TEST(VolumePlaces, AClaimIsReadOnlyByItsUseOrByItsVolume) {
  const Value read_only = kClaimVolume.With({"persistentVolumeClaim", "readOnly"}, true);
  EXPECT_FALSE(PlaceOfBound(kClaimVolume, Arr({"ReadWriteOnce"}))->read_only);
  EXPECT_FALSE(PlaceOfBound(kClaimVolume, Arr({"ReadOnlyMany", "ReadWriteOnce"}))->read_only);
  EXPECT_FALSE(PlaceOfBound(kClaimVolume, Arr({"ReadOnlyMany"}))->read_only) << "no driver enforces it";
  EXPECT_TRUE(PlaceOfBound(read_only, Arr({"ReadWriteOnce"}))->read_only);
}

TEST(VolumePlaces, ALocalVolumeFollowsTheLastOfTheOptionsRoAndRw) {
  const Value local = Obj({{"local", Obj({{"path", "/d"}})}});
  EXPECT_TRUE(PlaceOfSpec(kClaimVolume, local.With("mountOptions", Arr({"noatime,ro"})))->read_only);
  EXPECT_FALSE(PlaceOfSpec(kClaimVolume, local.With("mountOptions", Arr({"ro", "rw"})))->read_only);
}

TEST(VolumePlaces, AnEphemeralVolumeIsTheClaimThatWasMadeForItsPod) {
  const Value pod = Obj({{"metadata", Obj({{"name", "p"}, {"namespace", "n"}, {"uid", "u"}})}});
  const Value volume = Obj({{"name", "v"}, {"ephemeral", Value::EmptyObject()}});
  const auto place = [&](std::string_view owner) {
    const Value reference = Obj({{"uid", owner}, {"controller", true}});
    const Value meta = Obj({{"name", "p-v"}, {"namespace", "n"}, {"ownerReferences", Arr({reference})}});
    const Value spec = Obj({{"local", Obj({{"path", "/d"}})}});
    PodSources sources;
    sources.claims["p-v"] = {Obj({{"metadata", meta}, {"status", Obj({{"phase", "Bound"}})}}), Obj({{"spec", spec}})};
    return PlaceOf(pod, volume, sources);
  };
  EXPECT_EQ(place("u")->path, "/d");
  EXPECT_EQ(place("other").status().message(), "PVC n/p-v was not created for pod n/p (pod is not owner)");
}

TEST(VolumePlaces, AClaimIsADeviceByTheModeOfItsVolume) {
  EXPECT_TRUE(PlaceOfBound(kClaimVolume, Arr({"ReadWriteOnce"}), "Block")->device);
  EXPECT_FALSE(PlaceOfBound(kClaimVolume, Arr({"ReadWriteOnce"}))->device);
}

// A claim that is bound to a volume with this source.
Result<VolumePlace> PlaceOfSource(const Value& source, std::string_view mode = "Filesystem") {
  PodSources sources;
  sources.claims["claim"] = {Obj({{"status", Obj({{"phase", "Bound"}})}}),
                             Obj({{"metadata", Obj({{"name", "pv"}})}, {"spec", source.With("volumeMode", mode)}})};
  return PlaceOf({}, kClaimVolume, sources);
}

TEST(VolumePlaces, AClaimLiesWhereItsVolumeDoes) {
  const auto local = PlaceOfSource(Obj({{"local", Obj({{"path", "/d"}})}}));
  EXPECT_EQ(local->kind, VolumePlace::Kind::kHost);
  EXPECT_EQ(local->path + " " + local->type, "/d Directory");
  const auto host = PlaceOfSource(Obj({{"hostPath", Obj({{"path", "/h"}, {"type", "DirectoryOrCreate"}})}}));
  EXPECT_EQ(host->kind, VolumePlace::Kind::kHost);
  EXPECT_EQ(host->path + " " + host->type, "/h DirectoryOrCreate");
  EXPECT_EQ(PlaceOfSource(Obj({{"local", Obj({{"path", "/dev/a"}})}}), "Block")->type, "BlockDevice");
  const Value kept = Obj({{"csi", Obj({{"driver", client::kLocalStorage}, {"volumeHandle", "data"}})}});
  EXPECT_EQ(PlaceOfSource(kept)->kind, VolumePlace::Kind::kKept);
  EXPECT_EQ(PlaceOfSource(kept)->path, "data");
  EXPECT_EQ(PlaceOfSource(Obj({{"csi", Obj({{"driver", "disks"}})}}))->kind, VolumePlace::Kind::kDriver);
  for (const auto& place : {PlaceOfSource(kept, "Block"), PlaceOfSource(Obj({{"nfs", Value::EmptyObject()}}))}) {
    EXPECT_EQ(place.status().message(), "PersistentVolume \"pv\" is of a kind that this node cannot mount");
  }
}

TEST(VolumePlaces, AClaimHasToBeThereAndBound) {
  const auto error = [](const BoundClaim& claim) {
    PodSources sources;
    sources.claims["claim"] = claim;
    return PlaceOf({}, kClaimVolume, sources).status().message();
  };
  const Value bound = Obj({{"status", Obj({{"phase", "Bound"}})}});
  EXPECT_EQ(error({}), "persistentvolumeclaim \"claim\" not found");
  EXPECT_EQ(error({Obj({{"status", Obj({{"phase", "Pending"}})}}), bound}), "PVC is not bound");
  EXPECT_EQ(error({bound, Value()}), "PVC is not bound");
  const Value read_only = kClaimVolume.With({"persistentVolumeClaim", "readOnly"}, true);
  EXPECT_EQ(PlaceOfBound(read_only, Arr({"ReadOnlyMany"}), "Block").status().message(),
            "this node cannot keep pods from writing to raw block devices");
}

TEST(VolumePlaces, AHostPathIsAsThePodSays) {
  const auto place = PlaceOf({}, Obj({{"hostPath", Obj({{"path", "/h"}, {"type", "Socket"}})}}), {});
  EXPECT_EQ(place->kind, VolumePlace::Kind::kHost);
  EXPECT_EQ(place->path + " " + place->type, "/h Socket");
  EXPECT_FALSE(place->read_only);
}

TEST(VolumePlaces, SecretsAreInMemoryAndSoIsWhatAsksForIt) {
  const auto kind = [](const Value& volume) { return PlaceOf({}, volume, {})->kind; };
  const Value fast = Obj({{"emptyDir", Obj({{"medium", "Memory"}, {"sizeLimit", "1Ki"}})}});
  const Value plain = Obj({{"emptyDir", Obj({{"sizeLimit", "1Ki"}})}});
  EXPECT_EQ(kind(fast), VolumePlace::Kind::kMemory);
  EXPECT_EQ(kind(Obj({{"secret", Value::EmptyObject()}})), VolumePlace::Kind::kMemory);
  EXPECT_EQ(kind(Obj({{"projected", Value::EmptyObject()}})), VolumePlace::Kind::kMemory);
  EXPECT_EQ(kind(Obj({{"configMap", Value::EmptyObject()}})), VolumePlace::Kind::kPod);
  EXPECT_EQ(kind(plain), VolumePlace::Kind::kPod);
  EXPECT_EQ(WatchedLimit(plain), 1024);
  EXPECT_EQ(WatchedLimit(fast), 0) << "the system sees to it";
}

TEST(VolumePlaces, AWrongHostPathIsNamedByWhatItShouldBe) {
  for (const auto& [type, wanted] : {std::pair("Socket", "socket file"),
                                     {"CharDevice", "character device"},
                                     {"BlockDevice", "block device"},
                                     {"File", "file"},
                                     {"FileOrCreate", "file"},
                                     {"Directory", "directory"}}) {
    EXPECT_EQ(WrongHostPath("/x", type).message(), std::string("hostPath type check failed: /x is not a ") + wanted);
  }
}

TEST(VolumePlaces, FilesAndDevicesAreNotTakenForEachOther) {
  const auto check = [](const char* use, bool device) {
    const Value pod = TestPod({TestContainer("c").With(use, Arr({Obj({{"name", "data"}})}))});
    VolumePlace place;
    place.device = device;
    return CheckUse(pod, kClaimVolume, place).message();
  };
  EXPECT_EQ(check("volumeMounts", false) + check("volumeDevices", true), "");
  EXPECT_EQ(check("volumeMounts", true), "volume data has volumeMode Block, but is specified in volumeMounts");
  EXPECT_EQ(check("volumeDevices", false), "volume data has volumeMode Filesystem, but is specified in volumeDevices");
}

TEST(VolumePlaces, LabelsAndAnnotationsShowInSomeVolumes) {
  const auto pod = [](const char* kind) {
    return TestPod({}).With({"spec", "volumes"}, Arr({Obj({{"name", "v"}, {kind, Value::EmptyObject()}})}));
  };
  for (const char* field : {"labels", "annotations"}) {
    for (const auto& [kind, shows] : {std::pair("downwardAPI", true), {"projected", true}, {"configMap", false}}) {
      const Value changed = pod(kind).With({"metadata", field}, Obj({{"a", "b"}}));
      EXPECT_EQ(ShowsOtherFields(pod(kind), changed), shows) << field << " " << kind;
      EXPECT_FALSE(ShowsOtherFields(changed, changed));
    }
  }
}

TEST(VolumePlaces, OnlyAnEmptyDirCanBeWrittenOfThePodsOwn) {
  EXPECT_FALSE(PlaceOf({}, Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}}), {})->read_only);
  for (const char* kind : {"configMap", "secret", "projected", "downwardAPI"}) {
    const Result<VolumePlace> place = PlaceOf({}, Obj({{"name", "v"}, {kind, Value::EmptyObject()}}), {});
    ASSERT_TRUE(place.ok()) << kind;
    EXPECT_TRUE(place->read_only) << kind;
  }
  EXPECT_EQ(PlaceOf({}, Obj({{"name", "v"}, {"nfs", Value::EmptyObject()}}), {}).status().code(), Code::kUnimplemented);
}

TEST(VolumePlaces, ThoseInMemoryHaveTheGroupAndTheLimitThatThePodSays) {
  const Value cache = Obj({{"name", "cache"}, {"emptyDir", Obj({{"medium", "Memory"}, {"sizeLimit", "1Ki"}})}});
  const Value disk = Obj({{"name", "disk"}, {"emptyDir", Value::EmptyObject()}});
  const Value pod = Obj({{"spec", Obj({{"volumes", Arr({cache, disk})}})}});
  const std::vector<MemoryVolume> own = MemoryVolumesOf(pod);
  ASSERT_EQ(own.size(), 1U);
  EXPECT_EQ(own[0].name, "cache");
  EXPECT_EQ(own[0].limit_bytes, 1024);
  EXPECT_EQ(own[0].group, std::nullopt);
  EXPECT_EQ(MemoryVolumesOf(pod.With({"spec", "securityContext", "fsGroup"}, 2000))[0].group, 2000);
}

TEST(VolumePlaces, NoneInMemoryIsLargerThanWhatItsPodMayUse) {
  const auto limit = [](const char* size, std::initializer_list<Value> containers, const Value& whole = Value()) {
    const Value volume = Obj({{"name", "v"}, {"emptyDir", Obj({{"medium", "Memory"}, {"sizeLimit", size}})}});
    Value pod = TestPod(containers).With({"spec", "volumes"}, Arr({volume}));
    if (!whole.is_null()) pod = pod.With({"spec", "resources", "limits", "memory"}, whole);
    return MemoryVolumesOf(pod, 1 << 20)[0].limit_bytes;
  };
  const Value free = TestContainer("a");
  const Value limited = free.With({"resources", "limits", "memory"}, "8Ki");
  EXPECT_EQ(limit("2Mi", {free}), 1 << 20) << "the node's";
  EXPECT_EQ(limit("0", {free, limited}), 1 << 20);
  EXPECT_EQ(limit("0", {limited, limited}), 16 << 10);
  EXPECT_EQ(limit("0", {free, limited}, "12Ki"), 12 << 10);
  EXPECT_EQ(limit("4Ki", {limited}), 4 << 10);
  EXPECT_EQ(limit("9Ki", {limited}), 8 << 10);
}

TEST(VolumePlaces, AVolumeIsMountedByAnyContainerAsFilesOrAsADevice) {
  const auto pod = [](const char* list, const char* as) {
    return Obj({{"spec", Obj({{list, Arr({Obj({{as, Arr({Obj({{"name", "data"}})})}})})}})}});
  };
  for (const char* list : {"containers", "initContainers"}) {
    EXPECT_TRUE(IsMounted(pod(list, "volumeMounts"), kClaimVolume)) << list;
    EXPECT_TRUE(IsMounted(pod(list, "volumeDevices"), kClaimVolume)) << list;
  }
  EXPECT_FALSE(IsMounted(pod("containers", "volumeMounts"), Obj({{"name", "other"}})));
}

}  // namespace
}  // namespace kp::kubelet

// Volumes of pods, as a container runtime keeps them on its node.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/base/completion.h"
#include "reference/base/status.h"

namespace kp::kubelet {

// Where a volume lies on its node.
struct VolumePlace {
  enum class Kind : unsigned char {
    kPod,      // a folder of the pod's own, which goes with it
    kMemory,   // the same in memory
    kHost,     // a path of the node
    kImage,    // the files of an image that the node has, for reading only; no program there can be started
    kKept,     // a folder that the node keeps under a name, whatever becomes of pods, until DropKept
    kDriver,   // a storage driver has to mount it first, see PodSources::mounted
    kMounted,  // a path of the node, where one has mounted it
  };
  Kind kind = Kind::kPod;
  std::string path;  // of kHost and kMounted; of kKept and kImage the name
  std::string type;  // what must be at the path (core/v1 HostPathVolumeSource)
  bool read_only = false;
  bool device = false;                // a raw one, without files
  std::optional<int64_t> group = {};  // may use what is there; nothing: as it is
  bool unless_given = false;          // only the volume's own folder says whether the group has it all already
};

struct VolumeFile {
  std::string content;
  unsigned mode = 0644;
  std::optional<int64_t> group = {};  // of all files of a volume, and of its folders
  std::optional<int64_t> user = {};   // nothing: root
};
using VolumeFiles = std::map<std::string, VolumeFile>;  // by path in the volume

// Parts of a pod that take room on its node's disk.
struct DiskParts {
  std::string pod_uid;
  std::vector<std::string> volumes = {};               // folders of the pod's own
  std::map<std::string, std::string> containers = {};  // that run: ids by name
};

// In bytes, by name.
struct DiskUse {
  std::map<std::string, int64_t> volumes;
  std::map<std::string, int64_t> containers;  // what they have written to the image's files, and the logs of all runs
};

// Of a volume, or of the file system that it is a part of.
struct VolumeUse {
  int64_t capacity_bytes = 0;
  int64_t available_bytes = 0;
  int64_t used_bytes = 0;
  int64_t most_files = 0;
  int64_t free_files = 0;
  int64_t used_files = 0;
};

class VolumeService {
 public:
  virtual ~VolumeService() = default;
  // Makes what is missing of a volume's place, or says why it cannot be mounted: `hostPath type check failed: ...`.
  virtual Status SetUpVolume(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) = 0;
  // The content of one of the pod's own folders, all at once for whatever reads it meanwhile.
  virtual Status WriteVolume(const std::string& pod_uid, const std::string& volume, const VolumeFiles& files) = 0;
  // A file in one of the pod's own folders; kNotFound.
  virtual Result<std::string> ReadVolume(const std::string& pod_uid, const std::string& volume,
                                         const std::string& path) = 0;
  // With all it holds; a missing one is fine.
  virtual Status DropKept(const std::string& name) = 0;
  virtual void MeasureDisk(const DiskParts& parts, Completion<DiskUse> done) = 0;
  // In the file system where the volume lies.
  virtual Result<VolumeUse> RoomOf(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) = 0;
};

}  // namespace kp::kubelet

// The images of a container runtime of the machine, for the garbage collection.
#pragma once

#include <memory>
#include <string>

#include "reference/containers/cri/calls.h"
#include "reference/containers/runtime/image_garbage.h"

namespace kp::containers {

class CriRemovableImages : public RemovableImages {
 public:
  explicit CriRemovableImages(CriCalls& calls) : calls_(calls) {}

  // Nothing, of a disk that is empty, when the runtime does not answer.
  void List(Completion<std::vector<Entry>> done) override;
  void Remove(const std::string& id, Completion<Status> done) override;
  int UsedPercent() override { return folder_.empty() ? 0 : containers::UsedPercent(folder_); }
  const std::string& folder() const { return folder_; }

 private:
  struct Search;
  // One after the other.
  void FindSandboxImage(const std::shared_ptr<Search>& search);
  void FindUsed(const std::shared_ptr<Search>& search);
  void FindImages(const std::shared_ptr<Search>& search);

  CriCalls& calls_;
  std::string folder_;
  Alive alive_;
};

}  // namespace kp::containers

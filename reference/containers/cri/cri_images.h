// The images of a runtime of the machine.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/containers/cri/context.h"
#include "reference/containers/cri/removable_images.h"
#include "reference/kubelet/runtime/images.h"

namespace kp::containers {

class CriImages : public kubelet::ImageService {
 public:
  explicit CriImages(const CriContext& context)
      : context_(context), removable_(context.calls), garbage_(context.env, removable_, context.options.garbage) {}

  void HasImage(const std::string& image, Completion<bool> done) override;
  Status CheckImageName(const std::string& image) const override;
  void ListImages(Completion<std::vector<kubelet::NodeImage>> done) override;
  void PullImage(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done) override;
  void RemoveUnused(std::function<void()> done) override { garbage_.RemoveUnused(std::move(done)); }

  // Where they lie, once the runtime has said so; "".
  const std::string& folder() const { return removable_.folder(); }
  // Of an image that HasImage has found; "" for others.
  std::string DigestOf(const std::string& image) const;

 private:
  struct Pull;
  void PullNext(const std::shared_ptr<Pull>& pull);

  const CriContext& context_;
  CriRemovableImages removable_;
  ImageGarbage garbage_;
  std::map<std::string, std::string> digests_;  // by the names that pods have for them
  Alive alive_;
};

}  // namespace kp::containers

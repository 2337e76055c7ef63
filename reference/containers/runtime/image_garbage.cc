#include "reference/containers/runtime/image_garbage.h"

#include <sys/statvfs.h>

#include <algorithm>
#include <utility>

#include "reference/containers/images/image_store.h"

namespace kp::containers {

ImageGarbage::ImageGarbage(runtime::Env& env, RemovableImages& images, ImageGarbageOptions options)
    : env_(env), images_(images), options_(options), timer_(env) {
  Wait();
}

void ImageGarbage::Wait() {
  timer_.Start(options_.period, [this] {
    Collect();
    Wait();
  });
}

void ImageGarbage::Collect() {
  if (!std::exchange(collecting_, true)) List();
}

void ImageGarbage::RemoveUnused(std::function<void()> done) {
  waiting_.push_back(std::move(done));
  Collect();
}

void ImageGarbage::List() {
  images_.List(alive_.Wrap([this](std::vector<RemovableImages::Entry> images) { OnImages(std::move(images)); }));
}

void ImageGarbage::OnImages(std::vector<RemovableImages::Entry> images) {
  for (const auto& image : images) {
    last_use_.try_emplace(image.id, env_.Now());
    if (image.used) OnUsed(image.id);
  }
  if (images_.UsedPercent() < options_.high_percent && !RemovesAll()) return End();
  std::erase_if(images, [](const auto& image) { return image.used; });
  std::ranges::stable_sort(images, std::greater(), [this](const auto& image) { return last_use_.at(image.id); });
  RemoveLast(std::move(images));
}

void ImageGarbage::RemoveLast(std::vector<RemovableImages::Entry> left) {
  const int used = images_.UsedPercent();
  const bool enough = used <= options_.low_percent && !RemovesAll();
  if (enough || left.empty() || env_.Now() - last_use_.at(left.back().id) < options_.minimum_age) {
    if (!enough && used >= options_.high_percent) {
      env_.Log(runtime::Severity::kWarning, "containers",
               std::to_string(used) + " % of the disk is used, and no image is left that could go");
    }
    return End();
  }
  const RemovableImages::Entry image = std::move(left.back());
  left.pop_back();
  images_.Remove(image.id, alive_.Wrap([this, image, left = std::move(left)](const Status& removed) {
    if (removed.ok()) last_use_.erase(image.id);
    if (removed.code() != Code::kFailedPrecondition) {
      env_.Log(runtime::Severity::kInfo, "containers",
               removed.ok() ? "the disk is filling up: removed image " + image.name : removed.message());
    }
    RemoveLast(left);
  }));
}

void ImageGarbage::End() {
  collecting_ = false;
  for (const auto& done : std::exchange(waiting_, {})) done();
}

void StoredImages::List(Completion<std::vector<Entry>> done) {
  std::vector<Entry> entries;
  for (const Image& image : ImageStore(store_).List()) {
    entries.push_back({image.id, image.names.empty() ? image.id : image.names[0]});
  }
  env_.Post([done = std::move(done), entries = std::move(entries)] { done(entries); });
}

void StoredImages::Remove(const std::string& id, Completion<Status> done) {
  env_.Post([done = std::move(done), removed = ImageStore(store_).Remove(id)] { done(removed); });
}

int UsedPercent(const std::string& folder) {
  struct statvfs disk {};
  if (statvfs(folder.c_str(), &disk) != 0 || disk.f_blocks == 0) return 0;
  return static_cast<int>(100 - 100 * disk.f_bavail / disk.f_blocks);
}

}  // namespace kp::containers

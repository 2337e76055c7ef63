#include "reference/kubelet/simulated/sim_images.h"

#include <sstream>

#include "reference/base/strings.h"

namespace kp::kubelet {
namespace {

constexpr Duration kPullTime = 5ms;
constexpr int64_t kImageBytes = 4 << 20;
constexpr Duration kYoungImage = 2min;  // upstream's imageMinimumGCAge

}  // namespace

void SimImages::KeepIn(const std::string& folder) {
  if (!env_.disk().MakeDirectories(folder).ok()) return;
  file_ = folder + "/images";
  const Result<std::string> text = env_.disk().ReadAll(file_);
  if (!text.ok()) return;
  std::istringstream lines(*text);
  std::string image;
  for (Duration::rep since = 0; lines >> image >> since;) since_.emplace(image, Time(Duration(since)));
}

void SimImages::Save(Completion<Status> done) {
  if (file_.empty()) return done(Status::Ok());
  std::string text;
  for (const auto& [image, since] : since_) {
    text += image + " " + std::to_string(since.time_since_epoch().count()) + "\n";
  }
  env_.disk().WriteAtomically(file_, std::move(text), alive_.Wrap(std::move(done)));
}

std::vector<NodeImage> SimImages::List() const {
  std::vector<NodeImage> images;
  for (const auto& [image, since] : since_) {
    const bool tagged = image.find(':', image.rfind('/') + 1) != std::string::npos;
    images.push_back({{tagged ? image : image + ":latest"}, kImageBytes});
  }
  return images;
}

int64_t SimImages::Bytes() const { return static_cast<int64_t>(since_.size()) * kImageBytes; }

// A registry's name and a tag may have capital letters.
Status SimImages::CheckName(const std::string& image) {
  const size_t start = image.find('/') + 1;
  const std::string path = image.substr(start, image.find_first_of(":@", start) - start);
  return Lower(path) == path ? Status::Ok() : Status(Code::kInvalidArgument, "invalid reference format");
}

void SimImages::Pull(const std::string& image, Completion<Status> done) {
  env_.After(kPullTime, alive_.Wrap([this, image, done = std::move(done)] {
    if (const Status named = CheckName(image); !named.ok()) return done(named);
    if (image.find("missing") != std::string::npos) return done(Status(Code::kNotFound, image + ": not found"));
    if (!since_.try_emplace(image, env_.Now()).second) return done(Status::Ok());
    Save(done);
  }));
}

void SimImages::RemoveUnused(const std::set<std::string>& used, runtime::Task done) {
  const size_t removed = std::erase_if(since_, [&](const auto& image) {
    return !used.contains(image.first) && env_.Now() - image.second >= kYoungImage;
  });
  if (removed == 0) return env_.Post(alive_.Wrap(std::move(done)));
  Save([this, done = std::move(done)](const Status&) { env_.Post(alive_.Wrap(done)); });
}

}  // namespace kp::kubelet

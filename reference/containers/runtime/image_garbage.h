// Makes room on a full disk: the images go that no container has used for the longest time.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "reference/base/completion.h"
#include "reference/base/status.h"
#include "reference/runtime/env.h"

namespace kp::containers {

// By upstream's names and values: imageGCHighThresholdPercent and so on.
struct ImageGarbageOptions {
  int high_percent = 85;  // from here on images go,
  int low_percent = 80;   // until no more than this is used
  Duration minimum_age = 2min;
  Duration period = 5min;
};

// The images of a node, for who takes some of them away.
class RemovableImages {
 public:
  struct Entry {
    std::string id;
    std::string name;
    bool used = false;  // by a container; those that are always needed are not listed
  };
  virtual ~RemovableImages() = default;
  virtual void List(Completion<std::vector<Entry>> done) = 0;
  // kFailedPrecondition while a container runs from it.
  virtual void Remove(const std::string& id, Completion<Status> done) = 0;
  // Of the disk that they lay on when they were listed.
  virtual int UsedPercent() = 0;
};

class ImageGarbage {
 public:
  ImageGarbage(runtime::Env& env, RemovableImages& images, ImageGarbageOptions options);

  // A container is made of it.
  void OnUsed(const std::string& image_id) { last_use_[image_id] = env_.Now(); }
  void Collect();
  // All that no container uses, however full the disk is, but for those of the minimum age.
  void RemoveUnused(std::function<void()> done);

 private:
  void Wait();
  void List();
  void OnImages(std::vector<RemovableImages::Entry> images);
  void RemoveLast(std::vector<RemovableImages::Entry> left);
  void End();
  bool RemovesAll() const { return !waiting_.empty(); }

  runtime::Env& env_;
  RemovableImages& images_;
  ImageGarbageOptions options_;
  bool collecting_ = false;
  std::vector<std::function<void()>> waiting_;  // until all that can go has gone
  std::map<std::string, Time> last_use_;        // or when it was first seen
  runtime::Timer timer_;
  Alive alive_;
};

// Those of an ImageStore.
class StoredImages : public RemovableImages {
 public:
  // `used_percent` is of the disk that the folder `store` lies on.
  StoredImages(runtime::Env& env, std::string store, std::function<int()> used_percent)
      : env_(env), store_(std::move(store)), used_percent_(std::move(used_percent)) {}

  void List(Completion<std::vector<Entry>> done) override;
  void Remove(const std::string& id, Completion<Status> done) override;
  int UsedPercent() override { return used_percent_(); }

 private:
  runtime::Env& env_;
  std::string store_;
  std::function<int()> used_percent_;
};

// Of the disk that the folder lies on.
int UsedPercent(const std::string& folder);

}  // namespace kp::containers

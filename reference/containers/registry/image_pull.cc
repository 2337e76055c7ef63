#include "reference/containers/registry/image_pull.h"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>

#include "reference/containers/images/image_archive.h"
#include "reference/containers/registry/access.h"

namespace kp::containers {

ImagePull::ImagePull(runtime::Env& env, ImagePullOptions options)
    : env_(env),
      options_(std::move(options)),
      store_(options_.store),
      folder_(options_.store + "/.kubeproof-download") {}

void ImagePull::Start(Completion<Status> done) {
  const auto image = ParseImageReference(options_.image);
  const AccessFiles files{options_.ca_file, options_.host_folders, options_.proxy, options_.on_unverified};
  auto ways = image.ok() ? AccessTo(env_, *image, options_.docker_config, files)
                         : Result<std::vector<std::vector<RegistryServer>>>(image.status());
  const Status ready = ways.ok() ? Prepare() : ways.status();
  if (!ready.ok()) return env_.Post([done = std::move(done), ready] { done(ready); });
  image_ = *image;
  ways_ = std::move(*ways);
  std::ranges::reverse(ways_);
  done_ = std::move(done);
  Try();
}

void ImagePull::Try() {
  for (RegistryServer& server : ways_.back()) {
    if (!options_.login_from.empty()) server.options.login_from = options_.login_from;
  }
  puller_ = std::make_unique<Puller>(env_, options_.image, image_, folder_, std::move(ways_.back()), store_);
  ways_.pop_back();
  // Later, since this may end the puller that tells it.
  puller_->Start([this](const Result<Puller::Outcome>& outcome) {
    env_.Post(alive_.Wrap([this, outcome] { OnOutcome(outcome); }));
  });
}

// Whatever went wrong, another login may help: some registries do not have what they do not show.
// Source: kubernetes pkg/kubelet/kuberuntime/kuberuntime_image.go, PullImage.
void ImagePull::OnOutcome(const Result<Puller::Outcome>& outcome) {
  Status status = outcome.status();
  if (outcome.ok() && *outcome == Puller::Outcome::kFetched) status = Import();
  if (status.ok()) {
    ImageName name = *ParseImageName(options_.image);
    name.digest = puller_->digest();
    status = store_.AddName(options_.image, name.Text());
  }
  const Status removed = RemoveTree(folder_);
  if (status.ok()) return done_(removed);
  refusals_.push_back(status.message());
  if (!ways_.empty()) return Try();
  done_(Status(status.code(), JoinRefusals(refusals_)));
}

// Kubelets of several nodes may share a store. Whoever has the turn may also clear what a killed one has left.
Status ImagePull::Prepare() {
  if (Status made = MakeFolders(options_.store); !made.ok()) return made;
  turn_ = Fd(open(options_.store.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!turn_ || flock(turn_.get(), LOCK_EX) != 0) return SystemError("lock " + options_.store);
  return RemoveTree(folder_);
}

Status ImagePull::Import() {
  const Status imported = ImportImages(store_, folder_, options_.image).status();
  // The folder says nothing to who asked for an image by name.
  const std::string folder = folder_ + ": ";
  const std::string& message = imported.message();
  return message.starts_with(folder) ? Status(imported.code(), message.substr(folder.size())) : imported;
}

}  // namespace kp::containers

#include "reference/containers/runtime/image_pulls.h"

#include "reference/base/strings.h"
#include "reference/containers/registry/login.h"
#include "reference/containers/registry/reference.h"

namespace kp::containers {
namespace {

constexpr Duration kAwaitPeriod = 5ms;

// Those that have a login for the image. A Secret that holds nonsense has none. Even one is passed as a list, because
// `image pull` would run the credential helpers that a single configuration names.
std::string ConfigsFor(const std::vector<std::string>& logins, const std::string& image) {
  std::vector<std::string> fitting;
  for (const std::string& text : logins) {
    if (!LoginsFor(ReadDockerConfigs({text}), image).empty()) fitting.push_back(text);
  }
  return fitting.empty() ? "" : "[" + Join(fitting, ",") + "]";
}

// Tests use such names for images that must be missing, and anybody could publish them on the default registry.
bool IsOwnName(const std::string& image) {
  return image.starts_with("kubeproof/") || image.starts_with("kubeproof.invalid/");
}

}  // namespace

void ImagePulls::Pull(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done) {
  const auto reference = ParseImageReference(image);
  const std::string config = reference.ok() ? ConfigsFor(logins, reference->Name()) : "";
  const std::string key = image + "\n" + config;
  const auto running = pulls_.find(key);
  if (running != pulls_.end()) return running->second.waiting.push_back(std::move(done));
  Status status = reference.status();
  if (status.ok() && IsOwnName(image)) status = {Code::kNotFound, image + ": not found, and never pulled"};
  if (status.ok() && settings_.program.empty()) status = {Code::kUnimplemented, "not on this machine"};
  auto process =
      status.ok() ? PullProcess::Start(settings_, image, config) : Result<std::unique_ptr<PullProcess>>(status);
  if (!process.ok()) return env_.Post([done = std::move(done), status = process.status()] { done(status); });
  Download& download = pulls_[key];
  download.process = std::move(*process);
  download.waiting.push_back(std::move(done));
  // Later, so that nobody hears of an end before this returns, and who asks at the same time shares it.
  env_.Post(alive_.Wrap([this, key] { Await(key); }));
}

void ImagePulls::Await(const std::string& key) {
  const auto outcome = pulls_.at(key).process->Outcome();
  if (!outcome) return (void)env_.After(kAwaitPeriod, alive_.Wrap([this, key] { Await(key); }));
  const auto download = pulls_.extract(key);
  for (const auto& done : download.mapped().waiting) done(*outcome);
}

}  // namespace kp::containers

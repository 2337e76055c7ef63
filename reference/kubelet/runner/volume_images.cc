#include "reference/kubelet/runner/volume_images.h"

#include <utility>

#include "reference/api/views/volume.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/image_pull.h"

namespace kp::kubelet {

using api::Value;

namespace {

std::string NameOf(const Value& image) { return image["reference"].str(); }

}  // namespace

std::vector<Value> VolumeImages::Of(const std::string& container) const {
  std::vector<Value> images;
  const api::ContainerView spec = pod_.worker.SpecOf(container);
  for (api::VolumeView volume : pod_.worker.view().Volumes()) {
    if (volume.Image().is_null()) continue;
    for (api::VolumeMountView mount : spec.VolumeMounts()) {
      if (mount.Name() != volume.Name()) continue;
      images.push_back(volume.Image());
      break;
    }
  }
  return images;
}

void VolumeImages::Get(std::vector<Value> images, std::vector<std::string> logins, Completion<std::string> done) {
  Next(std::make_shared<Work>(Work{std::move(images), std::move(logins), std::move(done)}));
}

void VolumeImages::Next(const std::shared_ptr<Work>& work) {
  if (work->images.empty()) return work->done("");
  pod_.kubelet.runtime.images().HasImage(NameOf(work->images.back()),
                                         alive_.Wrap([this, work](bool present) { OnPresence(work, present); }));
}

void VolumeImages::OnPresence(const std::shared_ptr<Work>& work, bool present) {
  const Context& kubelet = pod_.kubelet;
  const Value& image = work->images.back();
  const std::string_view policy = image["pullPolicy"].AsString();
  if (policy == "Always" || (policy != "Never" && !present)) {
    kubelet.events.Normal(pod_.worker.pod(), "Pulling", "Pulling image " + Quote(NameOf(image)));
    return kubelet.runtime.images().PullImage(
        NameOf(image), work->logins,
        alive_.Wrap([this, work, began = kubelet.env.Now()](const Status& status) { OnPulled(work, began, status); }));
  }
  if (!present) return Fail(work, WhyMissing(kubelet.runtime.images(), NameOf(image)), false);
  kubelet.events.Normal(pod_.worker.pod(), "Pulled",
                        "Container image " + Quote(NameOf(image)) + " already present on machine");
  work->images.pop_back();
  Next(work);
}

void VolumeImages::OnPulled(const std::shared_ptr<Work>& work, Time began, const Status& status) {
  const Context& kubelet = pod_.kubelet;
  if (!status.ok()) return Fail(work, status, true);
  kubelet.events.Normal(pod_.worker.pod(), "Pulled",
                        "Successfully pulled image " + Quote(NameOf(work->images.back())) + " in " +
                            FormatDuration(kubelet.env.Now() - began));
  pod_.owner.OnImagePulled();
  work->images.pop_back();
  Next(work);
}

void VolumeImages::Fail(const std::shared_ptr<Work>& work, const Status& status, bool pulled) {
  const PullFailure failure =
      ExplainPull(NameOf(work->images.back()), status, pulled ? ImageWay::kPull : ImageWay::kMissing);
  pod_.kubelet.events.Warning(pod_.worker.pod(), failure.reason, failure.message);
  pod_.kubelet.events.Warning(pod_.worker.pod(), "Failed",
                              "Error: " + failure.waiting.substr(0, failure.waiting.find(':')));
  work->done(failure.waiting);
}

}  // namespace kp::kubelet

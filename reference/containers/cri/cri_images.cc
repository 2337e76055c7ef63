#include "reference/containers/cri/cri_images.h"

#include <utility>

#include "reference/containers/cri/runtime.pb.h"
#include "reference/containers/registry/login.h"
#include "reference/containers/registry/reference.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

namespace {

constexpr Duration kPullPatience = 1h;

}  // namespace

void CriImages::HasImage(const std::string& image, Completion<bool> done) {
  cri::ImageStatusRequest request;
  request.mutable_image()->set_image(image);
  auto found = [this, image, done = std::move(done)](const Result<cri::ImageStatusResponse>& answer) {
    const bool has = answer.ok() && answer->has_image();
    if (has) {
      const auto& digests = answer->image().repo_digests();
      digests_[image] = digests.empty() ? answer->image().id() : digests[0];
    }
    done(has);
  };
  context_.calls.Call<cri::ImageStatusResponse>("ImageService/ImageStatus", request, alive_.Wrap(std::move(found)));
}

void CriImages::ListImages(Completion<std::vector<kubelet::NodeImage>> done) {
  auto listed = [done = std::move(done)](const Result<cri::ListImagesResponse>& answer) {
    std::vector<kubelet::NodeImage> images;
    for (int i = 0; answer.ok() && i < answer->images_size(); ++i) {
      const cri::Image& image = answer->images(i);
      std::vector<std::string> names{image.repo_digests().begin(), image.repo_digests().end()};
      names.insert(names.end(), image.repo_tags().begin(), image.repo_tags().end());
      images.push_back({std::move(names), static_cast<int64_t>(image.size())});
    }
    done(std::move(images));
  };
  context_.calls.Call<cri::ListImagesResponse>("ImageService/ListImages", cri::ListImagesRequest(),
                                               alive_.Wrap(std::move(listed)));
}

struct CriImages::Pull {
  std::string image;
  std::vector<Login> logins;  // still to be tried
  std::vector<std::string> refusals;
  Completion<Status> done;
};

Status CriImages::CheckImageName(const std::string& image) const { return ParseImageReference(image).status(); }

void CriImages::PullImage(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done) {
  const auto reference = ParseImageReference(image);
  if (!reference.ok()) return context_.env.Post([done = std::move(done), s = reference.status()] { done(s); });
  const auto fitting = LoginsFor(ReadDockerConfigs(logins), reference->Name());
  PullNext(std::make_shared<Pull>(Pull{image, fitting, {}, std::move(done)}));
}

// With one login after the other. Source: kubernetes pkg/kubelet/kuberuntime/kuberuntime_image.go, PullImage.
void CriImages::PullNext(const std::shared_ptr<Pull>& pull) {
  cri::PullImageRequest request;
  request.mutable_image()->set_image(pull->image);
  if (!pull->logins.empty()) {
    request.mutable_auth()->set_username(pull->logins.front().user);
    request.mutable_auth()->set_password(pull->logins.front().password);
    pull->logins.erase(pull->logins.begin());
  }
  auto answered = [this, pull](const Result<cri::PullImageResponse>& answer) {
    // By now the runtime knows what came.
    if (answer.ok()) return HasImage(pull->image, [pull](bool) { pull->done(Status::Ok()); });
    pull->refusals.push_back(answer.status().message());
    if (!pull->logins.empty()) return PullNext(pull);
    garbage_.Collect();  // the disk may be full
    // The name was fine, whatever the runtime says.
    pull->done(Status(Code::kUnavailable, JoinRefusals(pull->refusals)));
  };
  context_.calls.Call<cri::PullImageResponse>("ImageService/PullImage", request, alive_.Wrap(std::move(answered)),
                                              kPullPatience);
}

std::string CriImages::DigestOf(const std::string& image) const {
  const auto digest = digests_.find(image);
  return digest == digests_.end() ? "" : digest->second;
}

}  // namespace kp::containers

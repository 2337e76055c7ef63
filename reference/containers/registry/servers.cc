#include "reference/containers/registry/servers.h"

#include "reference/base/strings.h"

namespace kp::containers {

Url RegistryServer::UrlOf(const std::string& repository, const std::string& document) const {
  Url url = api;
  url.target += "/" + repository + "/" + document;
  if (!images_of.empty()) url.target += "?ns=" + PercentEncode(images_of);
  return url;
}

RegistryServer OwnServerOf(const ImageReference& image, FetchOptions options) {
  RegistryServer server;
  server.api = {!image.OnLoopback(), image.host, "/v2"};
  server.options = std::move(options);
  server.options.tries_port_443 = image.OnLoopback();
  return server;
}

RegistryServers::RegistryServers(runtime::Env& env, std::vector<RegistryServer> servers) {
  for (RegistryServer& server : servers) {
    server.is_last = &server == &servers.back();
    auto fetcher = std::make_unique<Fetcher>(env, server.options);
    servers_.push_back({std::move(server), std::move(fetcher)});
  }
}

void RegistryServers::TryEach(bool by_tag, Ask ask, Completion<Status> done) {
  next_ = 0;
  by_tag_ = by_tag;
  ask_ = std::move(ask);
  done_ = std::move(done);
  code_ = Code::kNotFound;
  refusals_.clear();
  TryNext();
}

void RegistryServers::TryNext() {
  const auto fits = [this](const RegistryServer& server) { return server.pulls && (server.resolves || !by_tag_); };
  while (next_ < servers_.size() && !fits(servers_[next_].server)) ++next_;
  if (next_ == servers_.size()) {
    if (refusals_.empty()) refusals_ = {by_tag_ ? "no server may resolve its tag" : "no server may be used"};
    return std::exchange(done_, nullptr)({code_, JoinRefusals(refusals_)});
  }
  const Member& member = servers_[next_++];
  ask_(*member.fetcher, member.server, [this](const Status& ended) {
    if (ended.ok()) return std::exchange(done_, nullptr)(ended);
    code_ = ended.code();
    refusals_.push_back(ended.message());
    TryNext();
  });
}

}  // namespace kp::containers

#include "reference/addons/ingress/mirror.h"

#include <utility>

namespace kp::ingress {
namespace {

constexpr size_t kMaxMirrors = 256;
constexpr size_t kMaxMirrorBacklog = 4 * 1024 * 1024;
constexpr Duration kMirrorTimeout = 60s;

}  // namespace

std::weak_ptr<Mirror> Mirror::Start(Routing& routing, const Request& request, std::string backend, std::string head) {
  if (routing.mirrors.size() >= kMaxMirrors) return {};
  const uint64_t id = routing.mirrors.empty() ? 0 : routing.mirrors.rbegin()->first + 1;
  const std::shared_ptr<Mirror> mirror(new Mirror(routing, id));
  routing.mirrors[id] = mirror;
  mirror->forwarding_.Follow({.backend = std::move(backend), .head = std::move(head), .timeout = kMirrorTimeout},
                             request);
  return mirror;
}

void Mirror::Upload(std::string_view body, Forwarding::More more) {
  if (!forwarding_.Upload(body, more)) backlog_ += body.size();
  if (backlog_ > kMaxMirrorBacklog) forwarding_.Refuse(504, "the mirror is too slow");
}

bool Mirror::Send(ResponsePart part) {
  if (part.last) Abort();
  return true;
}

void Mirror::Abort() {
  routing_.env.Post(alive_.Wrap([this] { routing_.mirrors.erase(uint64_t{id_}); }));
}

}  // namespace kp::ingress

#include "chaos/api/component_doors.h"

#include <utility>

namespace kp::chaos {
namespace {

// In the order in which each needs the one before it.
struct Passage {
  std::shared_ptr<BrokenApi> broken;
  std::unique_ptr<client::KubeClient> api;
  std::unique_ptr<ApiDoor> door;
};

}  // namespace

fixtures::WayToApi ThroughDoors(std::shared_ptr<BrokenApi> broken, bool guarded, ComponentIntercept intercept) {
  return [broken = std::move(broken), guarded, intercept = std::move(intercept)](
             runtime::Env& env, const std::string& process,
             client::KubeClientOptions& client) -> Result<std::shared_ptr<void>> {
    auto passage = std::make_shared<Passage>();
    passage->broken = broken;
    auto api = client::KubeClient::Create(env, client);
    if (!api.ok()) return api.status();
    passage->api = std::move(*api);
    ApiDoorOptions options{.name = process, .guarded = guarded};
    if (intercept) options.intercept = std::bind_front(intercept, process);
    auto door = ApiDoor::Open(env, *broken, *passage->api, options);
    if (!door.ok()) return door.status();
    passage->door = std::move(*door);
    client = passage->door->Way();
    return std::shared_ptr<void>(std::move(passage));
  };
}

}  // namespace kp::chaos

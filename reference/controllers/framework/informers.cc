#include "reference/controllers/framework/informers.h"

#include <algorithm>

namespace kp::controllers {

client::Informer& Informers::For(const client::Resource& resource) {
  auto& slot = informers_[resource];
  if (slot == nullptr) {
    slot = std::make_unique<client::Informer>(env_, client_, resource);
    view_.Set(*slot);
    slot->AddHandler(
        [this, resource](const api::Value& old, const api::Value& now) { view_.OnChange(resource, old, now); });
    slot->OnProgress([this] {
      if (on_synced_.empty() || !Synced()) return;
      for (const runtime::Task& work : std::exchange(on_synced_, {})) work();
    });
  }
  return *slot;
}

client::Informer* Informers::Find(const client::Resource& resource) {
  auto found = informers_.find(resource);
  return found == informers_.end() ? nullptr : found->second.get();
}

void Informers::Start() {
  for (auto& [resource, informer] : informers_) {
    first_.push_back(informer.get());
    informer->Start();
  }
}

bool Informers::Synced() const {
  return std::ranges::all_of(first_, [](const client::Informer* informer) { return informer->synced(); });
}

}  // namespace kp::controllers

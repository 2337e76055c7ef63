#include "reference/addons/ingress/secret_watches.h"

#include "reference/addons/ingress/certificates.h"
#include "reference/client/resources.h"

namespace kp::ingress {

void SecretWatches::Watch(const std::set<std::string>& wanted) {
  const auto is_unwanted = [&wanted](const auto& entry) { return !wanted.contains(entry.first); };
  std::erase_if(watches_, is_unwanted);
  std::erase_if(read_, is_unwanted);
  for (const std::string& key : wanted) {
    std::unique_ptr<client::Informer>& watch = watches_[key];
    if (watch != nullptr) continue;
    const auto [ns, name] = client::SplitKey(key);
    watch = std::make_unique<client::Informer>(
        env_, client_, client::kSecrets, client::InformerOptions{.ns = ns, .field_selector = "metadata.name=" + name});
    const auto take = [this, key](const api::Value&, const api::Value& now) {
      read_.insert_or_assign(key, CredentialOf(now));
      on_change_();
    };
    watch->AddHandler(take);
    watch->OnProgress([this, key, take] {
      if (!read_.contains(key)) take({}, {});  // the first list is empty
    });
    watch->Start();
  }
}

}  // namespace kp::ingress

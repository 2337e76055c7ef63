#include "reference/controllers/framework/template_hash.h"

#include "reference/api/codecs/json.h"
#include "reference/base/random.h"

namespace kp::controllers {

std::string TemplateHash(const api::Value& pod_template, int64_t collisions) {
  const uint64_t hash = StableHash(api::ToJson(pod_template), static_cast<uint64_t>(collisions));
  return Random(hash).NameSuffix(10);
}

std::string NameWithHash(std::string_view owner, std::string_view hash) {
  constexpr size_t kLongestName = 253;
  owner = owner.substr(0, kLongestName - 1 - hash.size());
  if (owner.ends_with('.')) owner.remove_suffix(1);  // no part of a name may begin with a hyphen
  return std::string(owner) + "-" + std::string(hash);
}

}  // namespace kp::controllers

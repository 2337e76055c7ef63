// Where the values of Secrets do not go.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kEvents;
using client::kPods;
using client::kSecrets;
using client::PatchType;

BEHAVIOUR("config/secret/values-stay-where-they-are") {
  t.KeepContainersAlive();
  const std::string word = "correct-horse-battery";
  const auto is_in = [&](const Value& place) {
    const std::string text = api::ToJson(place);
    return text.find(word) != std::string::npos || text.find(Base64Encode(word)) != std::string::npos;
  };
  t.MustCreate(kSecrets, Named("s").With("stringData", Obj({{"password", word}})));
  const Value changed = t.MustPatch(kSecrets, "s", PatchType::kMerge, Obj({{"stringData", Obj({{"other", word}})}}));
  t.Expect(is_in(changed["data"]), "the value is in the data");
  t.Expect(!changed["metadata"]["managedFields"].empty(), "managers of fields are recorded");
  t.Expect(!is_in(changed["metadata"]), "the value is not among them");
  const Value reference = Obj({{"name", "s"}, {"key", "none"}});
  const Value variable = Obj({{"name", "A"}, {"valueFrom", Obj({{"secretKeyRef", reference}})}});
  const Value container = Container("c").With("env", Arr({variable}));
  AwaitEvent(t, t.MustCreate(kPods, PodOf("p", {container})), "Failed", "couldn't find key none");
  for (const Value& event : t.MustList(kEvents))
    t.Expect(!is_in(event), "no event has the value: " + api::ToJson(event));
}

}  // namespace kp::conformance

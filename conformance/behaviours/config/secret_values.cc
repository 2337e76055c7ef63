// Where the values of Secrets go, and where they do not.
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

BEHAVIOUR("config/secret/string-data-is-merged-and-never-read") {
  Value secret =
      Named("a").With("data", Obj({{"one", "MQ=="}, {"two", "Mg=="}})).With("stringData", Obj({{"two", "zwei"}}));
  t.Cite("0fcde98e38 8d7a9642a4 9cf5911dc4 b3b9894d30");
  Value made = t.MustCreate(kSecrets, secret);
  t.ExpectEq(made["data"], Obj({{"one", "MQ=="}, {"two", "endlaQ=="}}), "data: stringData overrides it");
  t.Cite("3e2e2e6b28 ee8ab40a85");
  t.Expect(!made.Has("stringData"), "stringData is not in the answer");
  t.Expect(!t.MustGet(kSecrets, "a").Has("stringData"), "nor in the stored object");
  t.Cite("51d6edbf28 91ecf5063d 9c7ffec341 9cf5911dc4");
  Value patch = Obj({{"stringData", Obj({{"three", "3"}})}});
  t.ExpectEq(t.MustPatch(kSecrets, "a", PatchType::kMerge, patch)["data"],
             Obj({{"one", "MQ=="}, {"two", "endlaQ=="}, {"three", "Mw=="}}), "data after a patch of stringData");
}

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

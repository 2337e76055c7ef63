// Lists and watches whose options say more than which objects are wanted.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;

BEHAVIOUR("api/list/of-one-name-is-whole") {
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  t.MustCreate(kConfigMaps, ConfigMap("b"));
  const auto list = [&](const std::string& selector) {
    return MustSend(t, "GET", PathTo(t, kConfigMaps) + "?limit=1&fieldSelector=" + selector, 200).body;
  };
  const Value one = list("metadata.name%3Da");
  t.ExpectEq(one["items"].size(), size_t{1}, "the objects of the name");
  t.Expect(one["metadata"]["continue"].empty(), "no further page: " + one["metadata"]["continue"].str());
  t.Expect(!list("metadata.name!%3Dx")["metadata"]["continue"].empty(), "a page of a list that may have more");
}

BEHAVIOUR("api/watch/from-a-version-to-come-ends-with-an-error") {
  const Value made = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const std::string future = std::to_string(ParseInt(VersionOf(made)).value_or(0) + 1'000'000);
  const Exchange watch = Send(t, "GET",
                              PathTo(t, kConfigMaps) + "?watch=true&sendInitialEvents=true&" +
                                  "resourceVersionMatch=NotOlderThan&resourceVersion=" + future);
  const bool is_off = watch.status == 422 && watch.text.find("WatchList") != std::string::npos;
  if (is_off)
    t.NotApplicable(reports::Inferred(
        "feature-gate/WatchList", "the API server refuses sendInitialEvents, as when the feature WatchList is off"));
  t.ExpectEq(watch.status, 200, "the status, of: " + watch.text);
  t.ExpectEq(watch.body["type"], "ERROR", "the only event: " + watch.text);
  const api::ApiStatus status = api::ApiStatus::FromValue(watch.body["object"]);
  t.ExpectEq(status.code(), 504, "the code");
  t.Expect(status.HasCause("ResourceVersionTooLarge"), "the cause: " + status.ToString());
}

}  // namespace kp::conformance

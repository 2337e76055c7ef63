#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

namespace {

const client::Resource kNewEvents{"events.k8s.io", "v1", "events"};

// A whole event of events.k8s.io, with `fields` said otherwise.
Value EventWith(const std::string& ns, std::string_view fields) {
  Value event = Json(R"({"eventTime": "2025-01-01T00:00:00.000000Z", "reportingController": "example.com/a",
      "reportingInstance": "a-1", "action": "Test", "reason": "Tested", "type": "Normal"})");
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) event = event.With(field.key.text(), field.value);
  return event.With({"metadata", "name"}, "a").With("regarding", Obj({{"kind", "Pod"}, {"namespace", ns}}));
}

}  // namespace

BEHAVIOUR("validation/events/fields") {
  const auto with = [&](std::string_view fields) { return EventWith(t.ns(), fields); };
  const std::string long_word(129, 'a');
  ExpectAccepted(
      t, kNewEvents,
      {{"a whole one", with("{}")},
       {"a repeated one", with(R"({"series": {"count": 2, "lastObservedTime": "2025-01-01T00:00:00.000000Z"}})")}});
  t.Cite("5ad41a91fe 85629f7f64 87df2f4e12 de2ee58de1");
  ExpectRefused(
      t, kNewEvents,
      {{"no time", with(R"({"eventTime": null})"), "eventTime", kRequired},
       {"no reporter", with(R"({"reportingController": ""})"), "reportingController", kRequired},
       {"a space in the reporter", with(R"({"reportingController": "a b"})"), "reportingController"},
       {"no instance", with(R"({"reportingInstance": ""})"), "reportingInstance", kRequired},
       {"no action", with(R"({"action": ""})"), "action", kRequired},
       {"no reason", with(R"({"reason": ""})"), "reason", kRequired},
       {"a reason of 129 letters", with("{}").With("reason", long_word), "reason"},
       {"a note of 1025 letters", with("{}").With("note", std::string(1025, 'a')), "message"},
       {"an unknown type", with(R"({"type": "Fatal"})"), "type"},
       {"repeated once", with(R"({"series": {"count": 1, "lastObservedTime": "2025-01-01T00:00:00.000000Z"}})"),
        "series.count"},
       {"a count of the older form", with(R"({"deprecatedCount": 2})"), "count"},
       {"a reporter of the older form", with(R"({"deprecatedSource": {"component": "a"}})"), "source"}});
}

BEHAVIOUR("validation/events/live-with-their-object") {
  const auto about = [](const std::string& ns) {
    return Named("a").With("involvedObject", Obj({{"kind", "Pod"}, {"namespace", ns}}));
  };
  ExpectAccepted(t, client::kEvents, {{"an object beside it", about(t.ns())}});
  Value timed = about(t.ns()).With("eventTime", "2025-01-01T00:00:00.000000Z").With("reportingInstance", "a-1");
  timed = timed.With("action", "Test").With("reason", "Tested");
  ExpectRefused(t, client::kEvents,
                {{"a time, but no reporter", timed, "reportingComponent", kRequired},
                 {"an object of another namespace", about("kube-system"), "involvedObject.namespace"},
                 {"an object of the cluster", about(""), "involvedObject.namespace"}});
}

BEHAVIOUR("validation/events/changes") {
  t.MustCreate(kNewEvents, EventWith(t.ns(), "{}"));
  const Changed event{kNewEvents, "a"};
  ExpectAccepted(
      t, event,
      {{"a repetition", Json(R"({"series": {"count": 2, "lastObservedTime": "2025-01-01T00:00:01.000000Z"}})")}});
  ExpectRefused(t, event,
                {{"another reason", Json(R"({"reason": "Other"})"), "reason"},
                 {"another note", Json(R"({"note": "other"})"), "message"},
                 {"another object", Json(R"({"regarding": {"name": "b"}})"), "involvedObject"}});
}

BEHAVIOUR("validation/leases/fields") {
  const auto held = [](std::string_view spec) { return Named("a").With("spec", Json(spec)); };
  // Their finalizers need no domain.
  ExpectAccepted(t, client::kLeases,
                 {{"a finalizer without a domain", held("{}").With({"metadata", "finalizers"}, Arr({"guard"}))}});
  ExpectRefused(t, client::kLeases,
                {{"no time at all", held(R"({"leaseDurationSeconds": 0})"), "spec.leaseDurationSeconds"},
                 {"fewer than no holders", held(R"({"leaseTransitions": -1})"), "spec.leaseTransitions"}});
}

}  // namespace kp::conformance

// Timestamps at the ends of their range, in each encoding.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"

namespace kp::conformance {

using client::kLeases;

namespace {

constexpr char kJson[] = "application/json";

// Around the limits of RFC 3339, of Unix time, and of 32 bits of seconds and 64 bits of nanoseconds.
constexpr const char* kDistantTimes[] = {"0001-01-01T00:00:02", "1600-02-29T12:00:00", "1969-12-31T23:59:59",
                                         "2038-01-19T03:14:08", "2262-04-12T00:00:00", "9999-12-31T23:59:59"};

Value Read(Context& t, const std::string& target, std::string_view type) {
  const Exchange answer = MustSend(t, "GET", target, 200, {.accept = std::string(type)});
  if (type == kJson) return answer.body;
  const Result<Value> decoded = api::DecodeProtobuf(api::BuiltinRegistry(), answer.text);
  t.Expect(decoded.ok(), "the response is Protobuf: " + decoded.status().ToString());
  return *decoded;
}

}  // namespace

BEHAVIOUR("api/forms/times-of-all-years-survive-each-encoding") {
  const api::Kind& kind = api::BuiltinKind("", "v1", "Event");
  int count = 0;
  for (const std::string time : kDistantTimes) {
    for (const std::string_view sent : {std::string_view(kJson), api::kProtobufMediaType}) {
      t.Step(time + " as " + std::string(sent));
      const std::string name = "e" + std::to_string(++count);
      const Value event = Named(name)
                              .With("apiVersion", "v1")
                              .With("kind", "Event")
                              .With({"involvedObject", "namespace"}, t.ns())
                              .With("firstTimestamp", time + "Z")
                              .With("series", Obj({{"count", 2}, {"lastObservedTime", time + ".000007Z"}}));
      const std::string body = sent == kJson ? api::ToJson(event) : api::EncodeProtobuf(kind, event);
      t.Cite("0f79b216cd");
      MustSend(t, "POST", PathTo(t, client::kEvents), 201, {.content_type = std::string(sent), .body = body});
      for (const std::string_view asked : {std::string_view(kJson), api::kProtobufMediaType}) {
        const Value read = Read(t, PathTo(t, client::kEvents, name), asked);
        t.ExpectEq(read["firstTimestamp"], event["firstTimestamp"], "the time in " + std::string(asked));
        t.ExpectEq(read["series"], event["series"], "the time with microseconds in " + std::string(asked));
      }
      t.EndCitation();
    }
  }
}

BEHAVIOUR("api/forms/times-of-all-years-are-returned-in-utc") {
  for (const auto& [sent, stored] : {std::pair("2025-01-01T01:00:00", "2024-12-31T23:00:00"),
                                     {"1000-01-01T01:00:00", "0999-12-31T23:00:00"},
                                     {"3000-01-01T01:00:00", "2999-12-31T23:00:00"}}) {
    const Value lease = Named("a").With({"spec", "acquireTime"}, sent + std::string(".000007+02:00"));
    const Value made = t.Must(t.Create(kLeases, lease, {.dry_run = true}), "create a Lease");
    t.Cite("0d9e2e250e");
    t.ExpectEq(made["spec"]["acquireTime"], stored + std::string(".000007Z"), "acquireTime");
    t.EndCitation();
  }
}

}  // namespace kp::conformance

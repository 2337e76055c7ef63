#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

const std::string kTimed = "eventTime: '2025-01-01T00:00:00.000000Z', ";
const std::string kReported = "reportingInstance: a-1, action: Test, reason: Tested, ";

// https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/event-v1/
TEST(Event, LivesWithItsObjectOrInDefault) {
  const auto may_live = [](const std::string& ns, const std::string& about, bool timed) {
    const std::string time = timed ? kTimed + kReported + "reportingComponent: a, " : "";
    const std::string found = Listed(HooksFor("Event").validate(
        FromYaml("{metadata: {namespace: " + ns + "}, " + time + "involvedObject: {" + about + "}}")));
    EXPECT_TRUE(found.empty() || found == "involvedObject.namespace Invalid") << found;
    return found.empty();
  };
  EXPECT_TRUE(may_live("default", "", false));
  EXPECT_FALSE(may_live("kube-system", "", false));
  EXPECT_TRUE(may_live("kube-system", "", true));
  EXPECT_FALSE(may_live("other", "", true));
  EXPECT_TRUE(may_live("other", "namespace: other", false));
  EXPECT_FALSE(may_live("other", "namespace: default", false));
  EXPECT_TRUE(may_live("other", "namespace: default", true));
}

TEST(Event, HasWordsAndAMessageOfSomeLength) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("Event").validate(FromYaml("{metadata: {namespace: default}, " + kTimed +
                                                      "reportingComponent: a, reportingInstance: b, " + fields + "}")));
  };
  const std::string word(128, 'a');
  const std::string message(1024, 'a');
  ExpectComplaints(judge, {{"action: " + word + ", reason: b, message: " + message, ""},
                           {"action: b, reason: " + word + "a", "reason Invalid"},
                           {"action: b, reason: b, message: " + message + "a", "message Invalid"}});
}

// An event of events.k8s.io.
api::Value NewEvent(const std::string& fields) {
  return FromYaml("{metadata: {namespace: default}, type: Warning, reportingController: a, " + kTimed + kReported +
                  fields + "}");
}

TEST(Event, OfTheNewerGroupSaysNothingInOldFields) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("Event", "events.k8s.io").validate(NewEvent(fields)));
  };
  ExpectComplaints(judge, {{"", ""},
                           {"series: {count: 2, lastObservedTime: '2025-01-01T00:00:00.000000Z'}", ""},
                           {"series: {count: 2}", "series.lastObservedTime Required"},
                           {"deprecatedFirstTimestamp: '2025-01-01T00:00:00Z'", "firstTimestamp Invalid"},
                           {"deprecatedLastTimestamp: '2025-01-01T00:00:00Z'", "lastTimestamp Invalid"}});
}

TEST(Event, KeepsItsReporter) {
  const api::Value old = NewEvent("");
  EXPECT_EQ(Listed(HooksFor("Event", "events.k8s.io").validate_update(old.With("reportingController", "b"), old)),
            "reportingController Invalid");
  EXPECT_EQ(Listed(HooksFor("Event", "events.k8s.io").validate_update(old.With("reportingInstance", "b"), old)),
            "reportingInstance Invalid");
  EXPECT_EQ(Listed(HooksFor("Event", "events.k8s.io").validate_update(old.With({"series", "count"}, 3), old)), "");
}

}  // namespace
}  // namespace kp::apiserver

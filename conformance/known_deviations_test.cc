#include "conformance/known_deviations.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/version_range.h"

namespace kp::conformance {
namespace {

using reports::HasVersion;
using reports::Outcome;
using testing::HasSubstr;

constexpr std::string_view kEntry =
    "- {id: store/kv/needs-a-key, target: '3.4.23', reason: it crashes, link: 'https://x', expires: '2025-06-30'}\n";

reports::TestResult Applied(Outcome outcome, std::string_view now, std::string id = "store/kv/needs-a-key") {
  reports::TestResult result;
  result.id = std::move(id);
  result.outcome = outcome;
  ApplyDeviations(*ParseDeviations("f", kEntry), *ParseRfc3339(now), result);
  return result;
}

TEST(KnownDeviations, ExcuseAKnownFailureUntilTheyExpire) {
  const reports::TestResult known = Applied(Outcome::kFail, "2025-06-30T12:00:00Z");
  EXPECT_EQ(known.outcome, Outcome::kExpectedFailure);
  EXPECT_THAT(known.message, HasSubstr("it crashes (https://x)"));
  EXPECT_EQ(Applied(Outcome::kFail, "2025-07-01T00:00:00Z").outcome, Outcome::kFail);
  EXPECT_EQ(Applied(Outcome::kFail, "2025-06-30T12:00:00Z", "store/kv/other").outcome, Outcome::kFail);
}

reports::TestResult FailedWith(const std::string& yaml, std::string message) {
  reports::TestResult result{.id = "store/kv/needs-a-key", .outcome = Outcome::kFail, .message = std::move(message)};
  ApplyDeviations(*ParseDeviations("f", yaml), *ParseRfc3339("2025-06-30T12:00:00Z"), result);
  return result;
}

std::string EntryWith(const std::string& assertion) {
  return std::string(kEntry).insert(kEntry.find("reason"), "assertion: " + assertion + ", ");
}

TEST(KnownDeviations, ExcuseOnlyTheFailureThatTheyName) {
  const std::string entry = EntryWith("'the code of *: expected 3, got 14'");
  EXPECT_EQ(FailedWith(entry, "the code of a: expected 3, got 14").outcome, Outcome::kExpectedFailure);
  const reports::TestResult other = FailedWith(entry, "the code of a: expected 3, got 7");
  EXPECT_EQ(other.outcome, Outcome::kFail);
  EXPECT_THAT(other.message, testing::StartsWith("the code of a: expected 3, got 7\nthe test has a known bug, which "
                                                 "fails elsewhere: it crashes (https://x)"));
  EXPECT_EQ(FailedWith(std::string(kEntry), "anything").outcome, Outcome::kExpectedFailure);
}

TEST(KnownDeviations, ATestMayHaveSeveralAssertionsAndSeveralEntries) {
  EXPECT_EQ(FailedWith(EntryWith("[one, two]"), "two\none").outcome, Outcome::kExpectedFailure);
  EXPECT_EQ(FailedWith(EntryWith("one") + EntryWith("two"), "two").outcome, Outcome::kExpectedFailure);
}

TEST(KnownDeviations, TwoEntriesDoNotShareOneFailure) {
  EXPECT_EQ(FailedWith(EntryWith("one") + EntryWith("two"), "two\none").outcome, Outcome::kFail);
}

TEST(KnownDeviations, AnExpiredEntryOverridesALaterOne) {
  const std::string expired = std::string(kEntry).replace(kEntry.find("2025"), 4, "2024");
  EXPECT_EQ(FailedWith(expired + std::string(kEntry), "anything").reason, reports::Reason::kExpired);
  EXPECT_EQ(FailedWith(std::string(kEntry) + expired, "anything").outcome, Outcome::kExpectedFailure);
}

TEST(KnownDeviations, AnAssertionMustSaySomething) {
  for (const char* assertion : {"''", "'* *'", "[]", "[one, [two]]", "{a: b}", "null"}) {
    EXPECT_THAT(ParseDeviations("f", EntryWith(assertion)).status().message(), HasSubstr("assertion must be"))
        << assertion;
  }
}

TEST(KnownDeviations, APassOfAKnownFailureIsReported) {
  EXPECT_EQ(Applied(Outcome::kPass, "2025-06-30T12:00:00Z").outcome, Outcome::kFail);
  EXPECT_EQ(Applied(Outcome::kNotApplicable, "2025-06-30T12:00:00Z").outcome, Outcome::kNotApplicable);
}

TEST(KnownDeviations, ExpireOnlyOnADayThatIsWrittenAsYearMonthDay) {
  const auto parse = [](const std::string& day) {
    return ParseDeviations("f",
                           "- {id: store/kv/needs-a-key, target: '3', reason: r, link: l, expires: '" + day + "'}");
  };
  for (const char* day :
       {"31.12.2020", "31/12/2020", "31-12-2020", "12/31/2030", "2030-31-12", "2030-02-30", "never"}) {
    EXPECT_THAT(parse(day).status().message(), HasSubstr("expires must look like")) << day;
  }
  for (const char* day : {"2028-02-29", "9999-12-31"}) EXPECT_TRUE(parse(day).ok()) << day;
}

TEST(KnownDeviations, AreOfVersions) {
  constexpr std::string_view kTarget = "3.4.0-3.4.35, 3.5, 3.7.0";
  for (const char* version : {"3.4.0", "3.4.9", "3.4.35", "3.5.0", "3.5.33", "3.7.0", "3.7.0-rc.0"}) {
    EXPECT_TRUE(HasVersion(kTarget, version)) << version;
  }
  for (const char* version : {"3.4.36", "3.3.9", "3.6.1", "3.7.1", "3.50.0", ""}) {
    EXPECT_FALSE(HasVersion(kTarget, version)) << version;
  }
}

TEST(KnownDeviations, OfTheUserApplyOnlyToTheirTarget) {
  const auto applies = [](const char* target, const char* version) {
    const std::string yaml = std::string(kEntry).replace(kEntry.find("3.4.23"), 6, target);
    return ParseDeviations("f", yaml)->at(0).AppliesTo(version);
  };
  for (const char* target : {"1.34", "v1.34", "1.30, v1.34.3", "1.32-1.34", "v1.32.0 - v1.34.3"}) {
    EXPECT_TRUE(applies(target, "1.34.3")) << target;
    EXPECT_FALSE(applies(target, "1.35.0")) << target;
    EXPECT_FALSE(applies(target, "1.31.9")) << target;
    EXPECT_TRUE(applies(target, "")) << target;
  }
  for (const char* target : {"our cluster", "1.34+", "1.34.x", "1.30-"})
    EXPECT_TRUE(applies(target, "1.35.0")) << target;
  for (const char* target : {"1.35-", "1.30, 1.35-"}) {
    EXPECT_TRUE(applies(target, "1.36.1")) << target;
    EXPECT_FALSE(applies(target, "1.34.3")) << target;
  }
}

TEST(KnownDeviations, AreReadFromAllDocuments) {
  EXPECT_EQ(ParseDeviations("f", std::string(kEntry) + "---\n" + std::string(kEntry) + "---\n")->size(), 2u);
}

TEST(KnownDeviations, NameTheCauseOfAMalformedFile) {
  const std::pair<const char*, const char*> cases[] = {
      {"# nothing\n", "f: is empty; write []"},
      {"id: store/kv/needs-a-key\n", "f: must be a list"},
      {"- id: store/kv/needs-a-key\n  id: store/kv/other\n", "f: line 2: id occurs twice"},
      {"- id:\u00a0store/kv/needs-a-key\n  target: '3'\n", "a no-break space"},
      {"- id: store/kv/needs-a-key\n\ttarget: '3'\n", "a tab cannot indent"}};
  for (const auto& [yaml, words] : cases) EXPECT_THAT(ParseDeviations("f", yaml).status().message(), HasSubstr(words));
}

reports::TestResult OnRelease(std::string_view version, std::string id, Outcome outcome, std::string message = "") {
  reports::TestResult result{.id = std::move(id), .outcome = outcome, .message = std::move(message)};
  ApplyDeviations(BuiltinDeviations(version), *ParseRfc3339("2099-01-01T00:00:00Z"), result);
  return result;
}

TEST(KnownDeviations, APassOfAnEmbeddedOneIsNews) {
  for (const char* version : {"3.4.23", "3.4.22"}) {
    const reports::TestResult result = OnRelease(version, "store/auth/compaction-is-for-admins", Outcome::kPass);
    EXPECT_EQ(result.outcome, Outcome::kPass);
    EXPECT_THAT(result.news, testing::ElementsAre(HasSubstr("a known bug did not show")));
  }
  EXPECT_TRUE(BuiltinDeviations("3.8.0").empty());
}

TEST(KnownDeviations, APassIsNoNewsIfTheBugDependsOnTiming) {
  EXPECT_THAT(OnRelease("1.34.3", "gc/delete/orphan-leaves-dependents-of-a-new-kind", Outcome::kPass).news,
              testing::IsEmpty());
}

TEST(KnownDeviations, AnOpenOneCoversFutureReleasesAndDoesNotExpire) {
  const std::string id = "services/address/cannot-become-none";
  const std::string message =
      "expected 422 Invalid, got Unreachable (599): UNAVAILABLE: connection lost: stream reset by the peer";
  EXPECT_EQ(OnRelease("1.99.0", id, Outcome::kFail, message).outcome, Outcome::kExpectedFailure);
  EXPECT_EQ(OnRelease("1.28.9", id, Outcome::kFail, message).outcome, Outcome::kFail);
}

// The lists are parsed as a whole for any version, which CHECKs that each entry has an assertion.
TEST(KnownDeviations, NoEmbeddedOneExcusesATerminatingNamespace) {
  const std::string message =
      "create statefulsets/a: Forbidden (403): statefulsets.apps \"a\" is forbidden: unable to create new content in "
      "namespace b because it is being terminated";
  for (const char* version : {"1.29.4", "1.30.3", "1.32.3", "1.34.0", "1.37.3", "3.4.16", "3.7.4"}) {
    const reports::AcceptanceEntries known = BuiltinDeviations(version);
    EXPECT_FALSE(known.empty()) << version;
    for (const reports::AcceptanceEntry& each : known) {
      EXPECT_FALSE(each.assertions.empty()) << each.rule;
      reports::TestResult result{.id = each.rule, .outcome = Outcome::kFail, .message = message};
      ApplyDeviations(known, {}, result);
      EXPECT_EQ(result.outcome, Outcome::kFail) << each.rule;
    }
  }
}

TEST(KnownDeviations, SayWhatIsWrongInTheFile) {
  const auto parsed = ParseDeviations("f", "- {id: store/no/such, target: '1', reason: r, expires: x, by: me}\n");
  EXPECT_EQ(parsed.status().message(),
            "f: line 1: link is missing\nf: line 1: unknown key 'by'\nf: line 1: unknown behaviour store/no/such\n"
            "f: line 1: expires must look like 2027-12-31");
}

}  // namespace
}  // namespace kp::conformance

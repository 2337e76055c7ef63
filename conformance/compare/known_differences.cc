#include "conformance/compare/known_differences.h"

#include <algorithm>
#include <array>

#include "conformance/compare/comparison_claim.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

Status CheckKnownEntry(const api::Value& item) {
  constexpr std::array kParts = {"request", "at", "first", "second"};  // no entry has them beside `difference`
  for (const api::Member& member : item.members()) {
    const std::string_view key = member.key.text();
    if (!std::ranges::contains(kParts, key) && key != "difference" && key != "answer" && key != "reason")
      return {Code::kInvalidArgument, "unknown field " + Quote(key)};
  }
  const bool has_parts = std::ranges::any_of(kParts, [&](const char* part) { return !item[part].is_null(); });
  const bool has_places = item["at"].is_string() || !item["at"].items().empty();
  const bool is_whole =
      item["difference"].AsString().empty() ? !item["request"].AsString().empty() && has_places : !has_parts;
  if (is_whole && !item["reason"].AsString().empty()) return Status::Ok();
  return {Code::kInvalidArgument, "a known difference needs a reason, and either difference or request and at"};
}

std::string PatternOrAny(const api::Value& value) { return value.AsString().empty() ? "*" : value.str(); }

}  // namespace

Result<KnownDifferences> ParseKnownDifferences(std::string_view yaml, WallTime now) {
  if (const Result<api::Value> first = api::ParseYaml(yaml); first.ok() && (*first)[0].Has("finding")) {
    Result<reports::Acceptance> signatures = reports::Acceptance::Parse(yaml, {.now = now});
    if (!signatures.ok()) return signatures.status();
    return KnownDifferences{.signatures = *std::move(signatures)};
  }
  const Result<api::Value> list = api::ParseYamlFile(yaml);
  if (!list.ok()) return list.status();
  if (!list->is_array() && !list->is_null()) return Status(Code::kInvalidArgument, "known differences must be a list");
  reports::AcceptanceEntries signatures;
  reports::AcceptanceEntries places;
  for (const api::Value& item : list->items()) {
    if (Status valid = CheckKnownEntry(item); !valid.ok()) return valid;
    reports::AcceptanceEntry entry{.field = item["difference"].str(),
                                   .check = PatternOrAny(item["request"]),
                                   .expected = PatternOrAny(item["first"]),
                                   .actual = PatternOrAny(item["second"]),
                                   .evidence = item["answer"].str(),
                                   .reason = item["reason"].str()};
    if (!entry.field.empty()) signatures.push_back(entry);
    const api::Value at = item["at"].is_string() ? api::Arr({item["at"]}) : item["at"];
    for (const api::Value& place : at.items()) {
      entry.field = place.str();
      places.push_back(entry);
    }
  }
  return KnownDifferences{{std::move(signatures), now}, std::move(places)};
}

std::string ExplainSignature(const KnownDifferences& known, reports::Acceptance& accepted,
                             reports::Finding difference) {
  difference.accepted = known.signatures.ReasonFor(difference);
  if (difference.accepted.empty()) accepted.Mark(difference);
  return difference.accepted;
}

std::vector<std::string> ExplainExchange(const KnownDifferences& known, reports::Acceptance& accepted,
                                         const requests::Exchange& exchange) {
  reports::Finding finding = DifferenceWith(Signature(exchange.request, exchange.differences));
  finding.evidence = {api::ToJson(exchange.answers[0])};
  if (std::string reason = ExplainSignature(known, accepted, finding); !reason.empty()) return {reason};
  finding.check = Describe(exchange.request);
  std::vector<std::string> reasons;
  for (const requests::Difference& difference : exchange.differences) {
    finding.field = difference.at;
    finding.expected = requests::PlainText(difference.values[0]);
    finding.actual = requests::PlainText(difference.values[1]);
    const std::string reason = reports::FindAcceptance(known.places, finding).reason();
    if (reason.empty()) return {};
    if (!std::ranges::contains(reasons, reason)) reasons.push_back(reason);
  }
  return reasons;
}

}  // namespace kp::conformance

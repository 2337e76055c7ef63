#include "properties/requests/difference.h"

#include <algorithm>
#include <array>
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/wildcards.h"

namespace kp::requests {
namespace {

using api::Member;
using api::Value;

void CompareInto(const std::string& at, const Value& first, const Value& second, std::vector<Difference>& out) {
  if (first == second) return;
  if (first.is_object() && second.is_object()) {
    std::set<std::string> names;
    for (const Value* side : {&first, &second}) {
      for (const Member& member : side->members()) names.emplace(member.key.text());
    }
    const std::string prefix = at.empty() ? "" : at + ".";
    for (const std::string& name : names) CompareInto(prefix + name, first[name], second[name], out);
  } else if (first.is_array() && second.is_array()) {
    for (size_t i = 0; i < std::max(first.size(), second.size()); ++i) {
      CompareInto(at + "[" + std::to_string(i) + "]", i < first.size() ? first[i] : Value(),
                  i < second.size() ? second[i] : Value(), out);
    }
  } else {
    out.push_back({at, {first, second}});
  }
}

std::string TextOf(const Value& value) { return value.is_string() ? value.str() : api::ToJson(value); }

std::vector<std::string> ListOf(const Value& value) {
  if (value.is_string()) return {value.str()};
  std::vector<std::string> list;
  for (const Value& item : value.items()) list.push_back(item.str());
  return list;
}

}  // namespace

std::vector<Difference> Compare(const Value& first, const Value& second) {
  std::vector<Difference> differences;
  CompareInto("", first, second, differences);
  return differences;
}

std::string WithoutIndexes(std::string_view at) {
  std::string out;
  for (size_t i = 0; i < at.size(); ++i) {
    if (at[i] == '[')
      i = std::min(at.find(']', i), at.size() - 1);
    else
      out += at[i];
  }
  return out;
}

bool DiffersInWordingOnly(const std::vector<Difference>& differences) {
  return std::ranges::all_of(differences, [](const Difference& difference) {
    const std::string_view at = difference.at;
    return at.ends_with(".message") || at.starts_with("body.details") || at.starts_with("warnings");
  });
}

std::string Signature(const Request& request, const std::vector<Difference>& differences) {
  std::string text = request.method + " " + (request.IsWatch() ? "watch" : request.path.empty() ? "list" : "object");
  if (request.method == "PATCH") text += " " + request.content_type;
  std::set<std::string> places;
  for (const Difference& difference : differences) {
    if (difference.at == "code") {
      return text + ": " + TextOf(difference.values[0]) + " and " + TextOf(difference.values[1]);
    }
    places.insert(WithoutIndexes(difference.at));
  }
  text += ":";
  size_t shown = 0;
  for (const std::string& place : places) {
    if (++shown <= 2) text += " " + place;
  }
  return shown <= 2 ? text : text + " and " + std::to_string(shown - 2) + " more";
}

Result<KnownDifferences> KnownDifferences::Parse(std::string_view yaml) {
  constexpr std::array kParts = {"request", "at", "first", "second"};  // no difference has them beside its name
  constexpr std::array kFields = {"difference", "request", "at", "first", "second", "answer", "reason"};
  Result<Value> list = api::ParseYamlFile(yaml);
  if (!list.ok()) return list.status();
  if (!list->is_array() && !list->is_null()) return Status(Code::kInvalidArgument, "known differences must be a list");
  KnownDifferences known;
  for (const Value& item : list->items()) {
    for (const Member& member : item.members()) {
      if (std::find(kFields.begin(), kFields.end(), member.key.text()) == kFields.end()) {
        return Status(Code::kInvalidArgument, "unknown field \"" + std::string(member.key.text()) + "\"");
      }
    }
    Entry entry{.difference = item["difference"].str(),
                .request = item["request"].str(),
                .at = ListOf(item["at"]),
                .texts = {item["first"].str(), item["second"].str()},
                .answer = item["answer"].str(),
                .reason = item["reason"].str()};
    const bool has_parts = std::ranges::any_of(kParts, [&](const char* part) { return !item[part].is_null(); });
    const bool is_whole = entry.difference.empty() ? !entry.request.empty() && !entry.at.empty() : !has_parts;
    if (entry.reason.empty() || !is_whole) {
      return Status(Code::kInvalidArgument,
                    "a known difference needs a reason, and either difference or request and at");
    }
    known.entries_.push_back(std::move(entry));
  }
  return known;
}

bool KnownDifferences::Explains(const Entry& entry, const std::string& request, const Difference& difference) {
  const auto fits = [&](const std::string& place) { return MatchesWildcards(place, difference.at); };
  if (!MatchesWildcards(entry.request, request) || std::none_of(entry.at.begin(), entry.at.end(), fits)) return false;
  for (size_t side : {0, 1}) {
    if (!entry.texts[side].empty() && !MatchesWildcards(entry.texts[side], TextOf(difference.values[side])))
      return false;
  }
  return true;
}

std::string KnownDifferences::ReasonOf(std::string_view signature) const {
  for (const Entry& entry : entries_) {
    if (!entry.difference.empty() && entry.answer.empty() && MatchesWildcards(entry.difference, signature))
      return entry.reason;
  }
  for (const auto& source : sources_) {
    if (std::string reason = source(signature); !reason.empty()) return reason;
  }
  return "";
}

std::vector<std::string> KnownDifferences::Explain(const Request& request, const std::vector<Difference>& differences,
                                                   const Value& answer) const {
  const std::string described = Describe(request);
  const std::string whole = api::ToJson(answer);
  const auto fits = [&](const Entry& entry) { return entry.answer.empty() || MatchesWildcards(entry.answer, whole); };
  const std::string signature = Signature(request, differences);
  for (const Entry& entry : entries_) {
    if (!entry.difference.empty() && fits(entry) && MatchesWildcards(entry.difference, signature))
      return {entry.reason};
  }
  if (std::string reason = ReasonOf(signature); !reason.empty()) return {reason};
  const auto explains = [&](const Entry& entry, const Difference& difference) {
    return fits(entry) && Explains(entry, described, difference);
  };
  std::vector<std::string> reasons;
  for (const Difference& difference : differences) {
    const auto entry =
        std::find_if(entries_.begin(), entries_.end(), [&](const Entry& each) { return explains(each, difference); });
    if (entry == entries_.end()) return {};
    if (std::find(reasons.begin(), reasons.end(), entry->reason) == reasons.end()) reasons.push_back(entry->reason);
  }
  return reasons;
}

}  // namespace kp::requests

#include "chaos/hunt/operators/search/change_choice.h"

#include <algorithm>
#include <map>
#include <set>

#include "chaos/hunt/operators/search/typical_changes.h"
#include "reference/api/codecs/json.h"
#include "reference/base/random.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

// A pod template has thousands of changes, which operators mostly pass on unread.
constexpr int64_t kRankOfEmbedded = 1000;
constexpr int64_t kLeadOfPromising = 6;

bool IsBelowAny(const ObjectChange& each, const std::vector<std::string>& fields) {
  return std::ranges::any_of(fields, [&](const std::string& field) { return IsAtOrBelow(each.change.field, field); });
}

bool IsSelected(const ObjectChange& each, const ChangeSelection& selection) {
  if (!selection.change.empty()) return each.text() == selection.change;
  return (selection.fields.empty() ? !each.change.is_like_default : IsBelowAny(each, selection.fields)) &&
         !IsBelowAny(each, selection.skipped_fields) && (selection.has_embedded || !each.change.is_embedded);
}

// A value that a user might choose shows best what a field does.
bool IsExtreme(const ObjectChange& each) {
  const std::string value = each.change.text.substr(std::min(each.change.field.size() + 2, each.change.text.size()));
  const bool is_name = value.starts_with('"') && value.size() > 2 && value.size() < 40 &&
                       value.find(' ') == value.npos && std::ranges::all_of(value, [](char c) { return c > 0; });
  return !is_name && value != "true" && value != "false" && ParseInt(value).value_or(0) <= 0;
}

}  // namespace

std::vector<ObjectChange> ChangesOf(const Value& resources, const std::vector<Sample>& samples,
                                    const ChangeSelection& selection) {
  std::vector<ObjectChange> changes;
  for (const Value& resource : resources.items()) {
    const Value& object = resource["object"];
    const std::string ns = object["metadata"]["namespace"].str();
    const std::string name =
        object["kind"].str() + " " + (ns.empty() || ns == "default" ? "" : ns + "/") + object["metadata"]["name"].str();
    std::set<std::string> known;
    const auto add = [&](std::vector<BoundaryChange> more) {
      for (BoundaryChange& change : more) {
        // Samples often repeat a value.
        const std::string edit =
            change.edit.Field() + " " +
            (change.is_promising && change.context.is_null() ? api::ToJson(change.edit.value) : change.text);
        const bool is_new = known.insert(edit).second || !selection.change.empty();
        if (known.insert(change.text).second && is_new) changes.push_back({object, name, std::move(change)});
      }
    };
    std::vector<Value> others;
    for (const Sample& sample : samples) {
      for (const Value& other : sample.objects) {
        if (other["kind"] != object["kind"] || other["apiVersion"] != object["apiVersion"]) continue;
        add(ChangesToward(object, other, sample.name));
        others.push_back(other);
      }
    }
    add(TypicalChangesOf(object, resource["schema"], others));
    add(BoundaryChangesOf(object, resource["schema"]));
    if (std::string_view wanted = selection.change;
        ConsumePrefix(wanted, name + " ") && !known.contains(std::string(wanted)))
      add(BoundaryChangesOf(object, SchemaAllowing(resource["schema"], wanted)));
  }
  return changes;
}

Status CheckSelection(const std::vector<ObjectChange>& changes, const ChangeSelection& selection) {
  const auto none = [](const std::string& why) { return Status(Code::kInvalidArgument, why); };
  if (changes.empty()) return none("there is no custom resource with a field to change");
  for (const std::vector<std::string>* fields : {&selection.fields, &selection.skipped_fields}) {
    for (const std::string& field : *fields) {
      if (std::ranges::any_of(changes, [&](const ObjectChange& each) { return IsBelowAny(each, {field}); })) continue;
      return none("no custom resource has the field " + Quote(field) + "; expected a path such as " +
                  changes.back().change.field);
    }
  }
  if (std::ranges::any_of(changes, [&](const ObjectChange& each) { return IsSelected(each, selection); }))
    return Status::Ok();
  return none(selection.change.empty() ? "--skip-fields and --embedded-fields leave no field to change"
                                       : "--change: these objects and CRDs have no such change");
}

// Switches, typical values and the values of other samples come first, and among them fields near the top and fields
// that the object sets. The fields of one depth take turns.
std::vector<ObjectChange> SelectedChanges(std::vector<ObjectChange> changes, const ChangeSelection& selection,
                                          uint64_t seed) {
  std::erase_if(changes, [&](const ObjectChange& each) { return !IsSelected(each, selection); });
  Random(seed).Shuffle(changes);
  std::stable_partition(changes.begin(), changes.end(), std::not_fn(IsExtreme));
  std::stable_partition(changes.begin(), changes.end(),
                        [](const ObjectChange& each) { return each.change.is_promising; });
  std::map<std::string, int64_t> turns;
  std::multimap<int64_t, ObjectChange> ranked;
  for (ObjectChange& each : changes) {
    const BoundaryChange& change = each.change;
    const int64_t depth = change.was_unset || !change.context.is_null() ? std::ranges::count(change.field, '.') : 0;
    const int64_t turn = turns[each.name + " " + change.field + (change.is_typical ? " typical" : "")]++;
    // A user sets the inner fields that a sample has as much as any other.
    const bool is_deferred = change.is_embedded && !change.is_typical && (change.was_unset || turn > 0);
    // A switch in a list or an object that is unset has no valid neighbours.
    const bool leads = change.is_promising && (change.is_typical || change.edit.Field() == change.field);
    // Operators handle features and the settings of Kubernetes with code of their own, and pass most values on.
    const bool is_passed_on = change.is_typical && (change.edit.value.is_string() || change.edit.value.is_number()) &&
                              !change.is_like_kubernetes;
    const int64_t rank = depth + 3 * turn + (is_deferred ? kRankOfEmbedded : 0) + (is_passed_on ? 1 : 0) -
                         (change.is_like_kubernetes && !change.is_embedded ? 1 : 0);
    ranked.emplace(rank - (leads ? kLeadOfPromising : 0), std::move(each));
  }
  changes.clear();
  for (auto& [rank, each] : ranked) changes.push_back(std::move(each));
  return changes;
}

bool AreIndependent(const ObjectChange& a, const ObjectChange& b) {
  const auto branch = [](const std::string& field) {
    return field.substr(0, field.find_first_of(".[", field.find('.') + 1));
  };
  if (a.name != b.name || a.change.context != b.change.context) return false;
  return !IsAtOrBelow(a.change.field, branch(b.change.field)) && !IsAtOrBelow(b.change.field, branch(a.change.field));
}

}  // namespace kp::chaos::operators

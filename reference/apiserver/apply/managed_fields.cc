#include "reference/apiserver/apply/managed_fields.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/deduplicate.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr size_t kMostUpdaters = 10;
constexpr std::string_view kAncient = "ancient-changes";

ManagerEntry ReadManager(const Value& value) {
  const Value& fields = value["fieldsV1"];
  return {.manager = value["manager"].str(),
          .operation = value["operation"].str(),
          .subresource = value["subresource"].str(),
          .api_version = value["apiVersion"].str(),
          .time = value["time"].str(),
          .fields = fields.empty() ? Value() : fields};
}

Value WriteManager(const ManagerEntry& entry) {
  std::vector<api::Member> members = {{"apiVersion", entry.api_version},
                                      {"fieldsType", "FieldsV1"},
                                      {"fieldsV1", entry.fields},
                                      {"manager", entry.manager},
                                      {"operation", entry.operation}};
  if (!entry.subresource.empty()) members.push_back({"subresource", entry.subresource});
  if (!entry.time.empty()) members.push_back({"time", entry.time});
  return Value::Object(std::move(members));
}

}  // namespace

bool ManagerEntry::IsSame(const ManagerEntry& other) const {
  return manager == other.manager && operation == other.operation && subresource == other.subresource &&
         (applied() || api_version == other.api_version);
}

std::string ManagerEntry::Name() const {
  std::string name = Quote(manager);
  if (!subresource.empty()) name += " with subresource " + Quote(subresource);
  return applied() ? name : name + " using " + api_version;
}

std::string ManagerEntry::Identifier() const {
  std::string text = R"({"manager":)" + ToJson(Value(manager)) + R"(,"operation":")" + operation;
  if (!applied()) text += R"(","apiVersion":")" + api_version;
  if (!subresource.empty()) text += R"(","subresource":")" + subresource;
  return text + "\"}";
}

ManagerEntries ReadManagers(const Value& managed) {
  ManagerEntries entries;
  entries.reserve(managed.size() + 1);
  for (const Value& value : managed.items()) entries.push_back(ReadManager(value));
  return entries;
}

Value WriteManagers(ManagerEntries entries) {
  std::erase_if(entries, [](const ManagerEntry& entry) { return entry.fields.is_null(); });
  std::ranges::sort(entries, {}, [](const ManagerEntry& entry) {
    return std::tie(entry.operation, entry.time, entry.manager, entry.api_version, entry.subresource);
  });
  std::vector<Value> values;
  values.reserve(entries.size());
  for (const ManagerEntry& entry : entries) values.push_back(api::Deduplicate(WriteManager(entry)));
  return values.empty() ? Value() : Value::Array(std::move(values));
}

void CapUpdaters(ManagerEntries& entries) {
  const auto updates = [](const ManagerEntry& entry) { return !entry.applied() && !entry.fields.is_null(); };
  auto count = static_cast<size_t>(std::ranges::count_if(entries, updates));
  if (count <= kMostUpdaters) return;
  std::ranges::sort(entries, {},
                    [](const ManagerEntry& entry) { return std::make_pair(entry.time, entry.Identifier()); });
  std::map<std::string, ManagerEntry*> oldest;  // of each version
  for (ManagerEntry& entry : entries) {
    if (count <= kMostUpdaters) return;
    if (!updates(entry)) continue;
    const auto [found, first] = oldest.emplace(entry.api_version, &entry);
    if (first) continue;
    ManagerEntry& ancient = *found->second;
    ancient.manager = kAncient;
    ancient.subresource.clear();
    ancient.time = entry.time;
    ancient.fields = Union(ancient.fields, std::exchange(entry.fields, Value()));
    --count;
  }
}

bool DifferAtMostInTime(const Value& managed, const Value& other) {
  return std::ranges::equal(managed.items(), other.items(),
                            [](const Value& a, const Value& b) { return a.Without("time") == b.Without("time"); });
}

}  // namespace kp::apiserver

#include "chaos/hunt/operators/oracles/state.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

constexpr size_t kGeneratedSuffix = 5;
constexpr size_t kShownValueLength = 80;
constexpr size_t kLongestValue = 2000;

// In a shape, d is a digit, and h is a hexadecimal one.
bool HasShape(std::string_view text, std::string_view shape) {
  return text.size() >= shape.size() && std::ranges::equal(shape, text.substr(0, shape.size()), [](char s, char c) {
           const auto byte = static_cast<unsigned char>(c);
           return s == 'd' ? std::isdigit(byte) != 0 : s == 'h' ? std::isxdigit(byte) != 0 : s == c;
         });
}

// Returns the length of the time, UID or address at the beginning of `text`, and its replacement.
std::pair<size_t, std::string_view> VariablePart(std::string_view text) {
  const auto span = [&](size_t from, const char* characters) {
    return std::min(text.find_first_not_of(characters, from), text.size());
  };
  constexpr std::string_view kUid = "hhhhhhhh-hhhh-hhhh-hhhh-hhhhhhhhhhhh";
  if (HasShape(text, kUid)) return {kUid.size(), "<uid>"};
  for (const std::string_view shape : {"dddd-dd-ddTdd:dd:dd", "dddd-dd-dd dd:dd:dd"}) {
    if (HasShape(text, shape)) return {span(shape.size(), "0123456789.:+-Z"), kSomeTime};
  }
  // The seconds or milliseconds since 1970, from 2023 to 2033.
  const size_t digits = span(0, "0123456789");
  if ((digits == 10 || digits == 13) && text[0] == '1' && text[1] >= '7') return {digits, kSomeTime};
  const size_t address = span(0, "0123456789.");
  const bool is_address = text.starts_with("10.") && std::ranges::count(text.substr(0, address), '.') == 3;
  return {is_address && !text.substr(address).starts_with('/') ? address : 0, "<address>"};
}

std::string TextOf(const Value& value) {
  const std::string text = WithoutVariableParts(api::ToJson(value));
  if (text.size() <= kLongestValue) return text;
  return "a text of " + std::to_string(text.size()) + " bytes with the hash " + HexEncode(Sha256(text)).substr(0, 8);
}

// Returns the member that tells the entries of a list apart, or "".
std::string_view IdentifyingMember(const Value& list) {
  for (const std::string_view member : {"mountPath", "name", "type"}) {
    std::set<std::string_view> names;
    for (const Value& item : list.items()) names.insert(item[member].AsString());
    if (names.size() == list.size() && !names.contains("")) return member;
  }
  return "";
}

void Flatten(const std::string& path, const Value& value, Fields& fields) {
  if (value.is_null()) return;
  if (value.is_object()) {
    if (value.empty()) fields[path] = "{}";
    for (const auto& [key, member] : value.members())
      Flatten(path + (path.empty() ? "" : ".") + WithoutVariableParts(key.text()), member, fields);
  } else if (!value.is_array()) {
    fields[path] = TextOf(value);
  } else if (const std::string_view member = IdentifyingMember(value); !member.empty()) {
    for (const Value& item : value.items()) {
      // The volume of a pod's token has a random name.
      if (item["name"].AsString().starts_with("kube-api-access-")) continue;
      Flatten(path + "[" + WithoutVariableParts(item[member].AsString()) + "]", item, fields);
    }
  } else {
    std::multimap<std::string, Value> sorted;
    for (const Value& item : value.items()) sorted.emplace(TextOf(item), item);
    std::vector<std::string> scalars;
    size_t index = 0;
    for (const auto& [text, item] : sorted) {
      item.is_object() ? Flatten(path + "[" + std::to_string(index++) + "]", item, fields) : scalars.push_back(text);
    }
    if (!scalars.empty()) fields[path] = "[" + Join(scalars, ",") + "]";
  }
}

bool IsOfRunOrKubernetes(const std::string& field) {
  for (const char* each :
       {"apiVersion", "kind", "metadata.uid", "metadata.resourceVersion", "metadata.creationTimestamp",
        "metadata.generation", "metadata.name", "metadata.selfLink", "metadata.deletionGrace", "spec.nodeName",
        "metadata.annotations.deployment.kubernetes.io/", "metadata.annotations.pv.kubernetes.io/",
        "metadata.annotations.volume.kubernetes.io/", "metadata.annotations.volume.beta.kubernetes.io/storage-prov",
        "metadata.annotations.kubeproof.test/", "metadata.labels.topology.kubernetes.io/",
        "metadata.annotations.kubectl.kubernetes.io/last-applied"}) {
    if (field.starts_with(each)) return true;
  }
  return field.ends_with("].nodePort") || field == "spec.healthCheckNodePort" ||
         (field.starts_with("metadata.ownerReferences") && field.ends_with(".uid"));
}

// Replaces words such as 10s, 1m2.5s and 340ms.
std::string WithoutDurations(std::string_view text) {
  std::string plain;
  for (size_t at = 0; at < text.size();) {
    const size_t end = std::min(text.find_first_of(" \"(),", at), text.size());
    const std::string_view word = text.substr(at, end - at);
    const bool is_duration = word.size() > 1 && std::isdigit(static_cast<unsigned char>(word[0])) != 0 &&
                             word.contains('s') && word.find_first_not_of("0123456789.hmnµs") == std::string_view::npos;
    plain.append(is_duration ? "<duration>" : word).append(text.substr(end, 1));
    at = end + 1;
  }
  return plain;
}

std::string ValueIn(const Fields& fields, const std::string& field) {
  const auto found = fields.find(field);
  return found == fields.end() ? "nothing" : found->second;
}

bool HasValue(const Fields& fields, const std::string& field) {
  const auto found = fields.find(field);
  return found != fields.end() && found->second != "\"\"";
}

std::set<std::string> DifferingNames(const Fields& a, const Fields& b) {
  std::set<std::string> names;
  for (const Fields* each : {&a, &b}) {
    for (const auto& [name, text] : *each) {
      if (ValueIn(a, name) != ValueIn(b, name)) names.insert(name);
    }
  }
  return names;
}

std::set<std::string> KeysIn(const State& a, const State& b) {
  std::set<std::string> keys;
  for (const State* each : {&a, &b}) {
    for (const auto& [key, objects] : *each) keys.insert(key);
  }
  return keys;
}

const std::vector<Fields>& ObjectsAt(const State& state, const std::string& key) {
  static const std::vector<Fields> kNone;
  const auto found = state.find(key);
  return found == state.end() ? kNone : found->second;
}

// "a[*].b" for "a[x-1].b" and "a[x-2].b". Returns "" unless they differ in exactly one key that could be random.
std::string CommonPath(std::string_view a, std::string_view b) {
  constexpr std::string_view kSeparators = ".[]";
  const auto same = static_cast<size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  const size_t begin = a.substr(0, same).find_last_of(kSeparators) + 1;
  const auto rest = [&](std::string_view path) {
    return path.substr(std::min(path.find_first_of(kSeparators, begin), path.size()));
  };
  // Two keys of a map that have nothing in common are different fields.
  if (begin == 0 || rest(a) != rest(b) || (a[begin - 1] != '[' && same == begin && a.size() != b.size())) return "";
  return std::string(a.substr(0, a[begin - 1] == '[' ? begin : same)) + "*" + std::string(rest(a));
}

Finding WrongCount(const std::string& key, size_t expected, size_t actual) {
  if (actual == 0) return AboutObject(rule::kMissing, key, "is missing");
  if (expected == 0) return AboutObject(rule::kSurplus, key, "exists, but should not");
  return {.rule = rule::kWrongCount,
          .object = key,
          .expected = std::to_string(expected),
          .actual = std::to_string(actual),
          .message = key + " exists " + std::to_string(actual) + " times, not " + std::to_string(expected)};
}

}  // namespace

std::string WithoutVariableParts(std::string_view text) {
  constexpr size_t kShortest = 8;  // "10.0.0.1"
  std::string plain;
  size_t copied = 0;
  // Large values, such as configuration files, make this the hunt's hottest loop.
  const auto* bytes = reinterpret_cast<const unsigned char*>(text.data());
  for (size_t at = 0, size = text.size(); at + kShortest <= size; ++at) {
    const bool may_begin = std::isxdigit(bytes[at]) != 0 && std::isxdigit(bytes[at + 1]) != 0 &&
                           (at == 0 || std::isalnum(bytes[at - 1]) == 0);
    if (!may_begin) continue;
    const auto [length, replacement] = VariablePart(text.substr(at));
    if (length == 0) continue;
    plain.append(text.substr(copied, at - copied)).append(replacement);
    copied = at + length;
    at = copied - 1;
  }
  return plain.append(text.substr(copied));
}

bool IsMadeByKubernetes(const Value& object) {
  for (const Value& owner : object["metadata"]["ownerReferences"].items()) {
    const std::string_view kind = owner["kind"].AsString();
    // Operators have kinds of these names, too.
    if (owner["apiVersion"].AsString().find('.') != std::string_view::npos) continue;
    for (const char* each : {"ReplicaSet", "Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Node"}) {
      if (owner["controller"].AsBool() && kind == each) return true;
    }
  }
  return false;
}

std::string KeyOf(std::string_view resource, const Value& object) {
  const Value& meta = object["metadata"];
  std::string name = meta["name"].str();
  const bool has_ordinal = meta["labels"].Has("statefulset.kubernetes.io/pod-name");
  if (!meta["generateName"].empty() && name.size() > kGeneratedSuffix && !has_ordinal) {
    name.replace(name.size() - kGeneratedSuffix, kGeneratedSuffix, "*");
    const std::string hash = meta["labels"]["pod-template-hash"].str() + "-*";
    if (hash.size() > 2 && name.ends_with(hash)) name.replace(name.size() - hash.size(), hash.size(), "*");
  }
  return std::string(resource) + " " + (meta["namespace"].empty() ? "" : meta["namespace"].str() + "/") +
         WithoutVariableParts(name);
}

std::string_view ResourceOfKey(std::string_view key) { return key.substr(0, key.find(' ')); }

Fields FieldsOf(bool custom, const Value& object) {
  Fields fields;
  Flatten("", (custom ? object : object.Without("status")).Without({"metadata", "managedFields"}), fields);
  const std::string generation = ValueIn(fields, "metadata.generation");
  std::erase_if(fields, [](const auto& field) {
    return field.first != "metadata.namespace" && IsOfRunOrKubernetes(field.first);
  });
  // A message may say how long the work has taken.
  for (auto& [field, text] : fields) {
    if (field.starts_with("status.") && field.ends_with("essage")) text = WithoutDurations(text);
  }
  // The generation depends on the number of writes, so only the status as a whole says whether it is current.
  std::erase_if(fields, [](const auto& field) { return field.first.ends_with("].observedGeneration"); });
  if (const auto observed = fields.find("status.observedGeneration"); observed != fields.end())
    observed->second = observed->second == generation ? kCurrentGeneration : "an earlier one";
  return fields;
}

void AddTo(State& state, std::string_view resource, bool custom, const Value& object) {
  if (IsMadeByKubernetes(object) && resource != kClaims) return;
  Fields fields = FieldsOf(custom, object);
  for (auto& [name, text] : fields) {
    if (resource == "secrets" && name.starts_with("data.") && text != "\"\"")
      text = "a value with the hash " + HexEncode(Sha256(text)).substr(0, 8);
  }
  std::vector<Fields>& same = state[KeyOf(resource, object)];
  same.insert(std::ranges::upper_bound(same, fields), fields);
}

size_t ObjectsIn(const State& state) {
  size_t count = 0;
  for (const auto& [key, objects] : state) count += objects.size();
  return count;
}

Fields Merged(const std::vector<Fields>& objects) {
  if (objects.size() == 1) return objects[0];
  std::map<std::string, std::multiset<std::string>> values;
  for (const Fields& object : objects) {
    for (const auto& [name, text] : object) values[name].insert(text);
  }
  Fields merged;
  for (const auto& [name, texts] : values) merged[name] = Join({texts.begin(), texts.end()}, " and ");
  return merged;
}

std::string ShownValue(const std::string& text) {
  if (text.size() <= kShownValueLength) return text;
  size_t length = kShownValueLength;
  while ((text[length] & 0xc0) == 0x80) --length;  // inside a UTF-8 sequence
  return text.substr(0, length) + "...";
}

std::string ShownValue(const std::string& text, const std::string& other) {
  auto same = static_cast<size_t>(std::ranges::mismatch(text, other).in1 - text.begin());
  if (same < kShownValueLength * 3 / 4) return ShownValue(text);
  same -= kShownValueLength / 4;
  while ((text[same] & 0xc0) == 0x80) --same;
  return "..." + ShownValue(text.substr(same));
}

Mask DifferingFields(const State& a, const State& b) {
  Mask mask;
  for (const std::string& key : KeysIn(a, b)) {
    if (ObjectsAt(a, key).size() != ObjectsAt(b, key).size()) {
      mask[{key, ""}] = false;
      continue;
    }
    const Fields one = Merged(a.at(key));
    const Fields other = Merged(b.at(key));
    for (const std::string& field : DifferingNames(one, other))
      mask[{key, field}] = HasValue(one, field) && HasValue(other, field);
  }
  return mask;
}

Mask VaryingPaths(const State& a, const State& b) {
  Mask mask;
  for (const auto& [key, objects] : a) {
    if (ObjectsAt(b, key).size() != objects.size()) continue;
    const Fields one = Merged(objects);
    const Fields other = Merged(b.at(key));
    const std::set<std::string> names = DifferingNames(one, other);
    for (const std::string& own : names) {
      for (const std::string& theirs : names) {
        if (other.contains(own) || one.contains(theirs)) continue;
        if (const std::string path = CommonPath(own, theirs); !path.empty()) mask[{key, path}] = false;
      }
    }
  }
  return mask;
}

const bool* FindInMask(const Mask& mask, const std::string& key, const std::string& field) {
  if (const auto exact = mask.find({key, field}); exact != mask.end()) return &exact->second;
  for (auto entry = mask.lower_bound({key, ""}); entry != mask.end() && entry->first.first == key; ++entry) {
    const std::string& path = entry->first.second;
    if (path.find('*') != std::string::npos && MatchesWildcards(path, field)) return &entry->second;
  }
  return nullptr;
}

Findings Differences(const State& expected, const State& found, const Mask& mask) {
  Findings differences;
  for (const std::string& key : KeysIn(expected, found)) {
    const std::vector<Fields>& should = ObjectsAt(expected, key);
    const std::vector<Fields>& is = ObjectsAt(found, key);
    if (mask.contains({key, ""}) || should == is) continue;
    if (should.size() != is.size()) {
      differences.push_back(WrongCount(key, should.size(), is.size()));
      continue;
    }
    const Fields wanted = Merged(should);
    const Fields there = Merged(is);
    for (const std::string& field : DifferingNames(wanted, there)) {
      const bool* masked = FindInMask(mask, key, field);
      if (masked != nullptr && (!*masked || HasValue(there, field) || !HasValue(wanted, field))) continue;
      // The status of a condition is enough to say that it is missing.
      const bool is_implied = field.starts_with("status.conditions[") &&
                              (field.ends_with("].type") || field.ends_with("Time")) &&
                              wanted.contains(field.substr(0, field.rfind('.')) + ".status") !=
                                  there.contains(field.substr(0, field.rfind('.')) + ".status");
      if (is_implied) continue;
      const std::string actual = ShownValue(ValueIn(there, field), ValueIn(wanted, field));
      const std::string usual =
          masked == nullptr ? ShownValue(ValueIn(wanted, field), ValueIn(there, field)) : "a value";
      differences.push_back({.rule = rule::kDiffers,
                             .object = key,
                             .field = field,
                             .expected = wanted.contains(field) ? usual : "",
                             .actual = there.contains(field) ? actual : "",
                             .message = field + " is " + actual + ", not " + usual});
    }
  }
  // A status only reflects the other differences.
  std::ranges::stable_sort(differences, {}, [](const Finding& each) { return each.field.starts_with("status."); });
  return differences;
}

}  // namespace kp::chaos::operators

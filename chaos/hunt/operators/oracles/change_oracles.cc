#include "chaos/hunt/operators/oracles/change_oracles.h"

#include <algorithm>
#include <map>
#include <set>

#include "chaos/hunt/operators/oracles/reference.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

// The comparable field of a condition is this, followed by the type.
constexpr std::string_view kConditionPrefix = "status.conditions:";

bool IsDataOrHistory(std::string_view key) {
  const std::string_view resource = ResourceOfKey(key);
  return resource == "persistentvolumeclaims" || resource == "persistentvolumes" || resource == "secrets" ||
         resource == "controllerrevisions" || resource == "jobs";
}

// "configmaps a/web-" for "configmaps a/web-5e6f7a8b", whose name has the hash of its content; otherwise "".
std::string_view StemOfVersion(std::string_view key) {
  constexpr size_t kShortestHash = 6;
  const size_t begin = key.find_last_of("-.") + 1;
  const std::string_view hash = key.substr(begin);
  // Kubernetes leaves the vowels out of its hashes.
  const bool is_hash = hash.size() >= kShortestHash && (hash.find_first_not_of("0123456789abcdef") == key.npos ||
                                                        hash.find_first_of("aeiou/ ") == key.npos);
  return is_hash && ResourceOfKey(key) == "configmaps" ? key.substr(0, begin) : "";
}

// Operators keep earlier versions of such an object, for pods that still use them and for rollbacks.
bool IsAnotherVersion(const std::string& key, const State& state) {
  const std::string_view stem = StemOfVersion(key);
  return !stem.empty() && std::ranges::any_of(state, [&](const auto& other) {
    return other.first != key && StemOfVersion(other.first) == stem;
  });
}

// "spec.ports[].name" for "spec.ports[1].name".
std::string WithoutIndexes(std::string_view field) {
  std::string plain;
  for (const char c : field) {
    if (!plain.ends_with('[') || c < '0' || c > '9') plain += c;
  }
  return plain;
}

Fields ComparableFields(const State& state, const std::string& key, const Mask& mask) {
  const Fields& fields = state.at(key)[0];
  std::map<std::string, std::multiset<std::string>> values;
  for (const auto& [field, text] : fields) {
    const std::string plain = WithoutIndexes(field);
    if (FindInMask(mask, key, field) != nullptr) continue;
    if (field.starts_with("status.conditions[") && field.ends_with("].type")) {
      const auto status = fields.find(field.substr(0, field.rfind('.')) + ".status");
      if (status != fields.end()) values[std::string(kConditionPrefix) + text].insert(status->second);
    }
    const bool is_time = text.find(kSomeTime) != std::string::npos;
    const bool is_empty = text == "{}" || text == "[]" || text == "null";
    if (!is_empty && !plain.starts_with("status.") && !plain.starts_with("metadata.finalizers") && !is_time)
      values[plain].insert(text);
  }
  Fields comparable;
  for (const auto& [field, texts] : values) comparable[field] = Join({texts.begin(), texts.end()}, ", ");
  return comparable;
}

std::string ShownOrUnset(const std::string& text, const std::string& other) {
  return text.empty() ? "unset" : ShownValue(text, other);
}

void AddLastingFields(const std::string& key, Fields before, Fields changed, Fields undone, Findings& findings) {
  std::set<std::string> names;
  for (const Fields* each : {&before, &changed}) {
    for (const auto& [name, text] : *each) names.insert(name);
  }
  for (const std::string& name : names) {
    if (undone[name] != changed[name] || undone[name] == before[name]) continue;
    std::string_view type = name;
    const bool is_condition = ConsumePrefix(type, kConditionPrefix);
    if (is_condition && (before[name].empty() || undone[name].empty())) continue;
    Finding finding{.rule = is_condition ? rule::kConditionLasts : rule::kValueLasts,
                    .object = key,
                    .field = is_condition ? "status.conditions[" + std::string(type) + "].status" : name,
                    .expected = ShownOrUnset(before[name], undone[name]),
                    .actual = ShownOrUnset(undone[name], before[name])};
    if (is_condition) std::erase(finding.field, '"');
    finding.message = (is_condition ? "the condition " + std::string(type) : name) + " is still " + finding.actual +
                      ", but was " + finding.expected;
    findings.push_back(std::move(finding));
  }
}

size_t CountIn(const State& state, const std::string& key) { return state.contains(key) ? state.at(key).size() : 0; }

std::set<std::string> KeysOfBoth(const State& a, const State& b) {
  std::set<std::string> keys;
  for (const State* each : {&a, &b}) {
    for (const auto& [key, objects] : *each) keys.insert(key);
  }
  return keys;
}

bool SoundsLikeProblem(const std::string& field, const std::string& text) {
  if (!field.starts_with("status.")) return false;
  if (field.starts_with("status.conditions[") && field.ends_with("].status")) return false;
  const std::string lower = Lower(text);
  return std::ranges::any_of(
      std::initializer_list<const char*>{"error", "fail", "invalid", "not support", "unsupported", "cannot", "unable",
                                         "not found", "not allowed", "immutable", "forbidden", "degraded"},
      [&](const char* word) { return lower.find(word) != std::string::npos; });
}

// The question without the parts that tell one pod or run from another.
std::string KindOfQuestion(const std::string& question) {
  constexpr size_t kGeneratedSuffix = 5;
  std::string kind;
  const std::string text = WithoutVariableParts(question);
  for (size_t at = 0; at < text.size();) {
    const size_t end = std::min(text.find_first_of(" -./:=@,", at), text.size());
    const std::string word = text.substr(at, end - at);
    // The API server generates names without vowels.
    const bool is_generated = word.size() == kGeneratedSuffix && at > 0 && text[at - 1] == '-' &&
                              word.find_first_of("aeiou") == std::string::npos;
    kind += (is_generated || word.find_first_of("0123456789") != std::string::npos ? "*" : word) + " ";
    at = end + 1;
  }
  return kind;
}

}  // namespace

RefusedWrite MostRefusedWrite(const std::vector<ApiWrite>& writes) {
  std::map<std::string, RefusedWrite> refused;
  for (const ApiWrite& write : writes) {
    RefusedWrite& same = refused[write.method + " " + write.path];
    if (write.status >= 200 && write.status < 300) same = {};
    if (write.status != 400 && write.status != 413 && write.status != 422) continue;
    ++same.times;
    // The body of the latest response may not have arrived yet.
    if (!write.refusal.empty() || same.last.refusal.empty()) same.last = write;
  }
  const auto most = std::ranges::max_element(refused, {}, [](const auto& each) { return each.second.times; });
  return most == refused.end() ? RefusedWrite() : most->second;
}

Findings LastingEffects(const State& before, const State& changed, const State& undone, const Mask& mask) {
  Findings findings;
  for (const std::string& key : KeysOfBoth(before, changed)) {
    const size_t count = CountIn(undone, key);
    if (IsDataOrHistory(key) || mask.contains({key, ""}) || count != CountIn(changed, key)) continue;
    if (count > CountIn(before, key) && IsAnotherVersion(key, undone)) continue;
    if (count != CountIn(before, key)) {
      findings.push_back(count > CountIn(before, key) ? AboutObject(rule::kStillExists, key, "still exists")
                                                      : AboutObject(rule::kStillMissing, key, "is still missing"));
    } else if (count == 1 && ResourceOfKey(key) != "pods") {
      const auto fields = [&](const State& state) { return ComparableFields(state, key, mask); };
      AddLastingFields(key, fields(before), fields(changed), fields(undone), findings);
    }
  }
  return findings;
}

Findings IgnoredEffects(const State& before, const State& changed, const State& created, const Mask& mask) {
  Findings findings;
  for (const std::string& key : KeysOfBoth(before, created)) {
    const size_t count = CountIn(changed, key);
    if (IsDataOrHistory(key) || ResourceOfKey(key) == "pods" || mask.contains({key, ""})) continue;
    if (count != CountIn(before, key) || (count > CountIn(created, key) && IsAnotherVersion(key, changed))) continue;
    if (count != CountIn(created, key)) {
      findings.push_back(count < CountIn(created, key)
                             ? AboutObject(rule::kNotCreated, key, "is not created, as it is for a new object")
                             : AboutObject(rule::kKept, key, "is kept, but a new object does not get it"));
    } else if (count == 1) {
      Fields old = ComparableFields(before, key, mask);
      Fields updated = ComparableFields(changed, key, mask);
      Fields fresh = ComparableFields(created, key, mask);
      for (const auto& [name, text] : old) fresh.try_emplace(name);
      for (const auto& [name, text] : fresh) {
        if (name.starts_with(kConditionPrefix) || updated[name] != old[name] || text == old[name]) continue;
        const std::string actual = ShownOrUnset(old[name], text);
        const std::string expected = ShownOrUnset(text, old[name]);
        findings.push_back({.rule = rule::kValueIgnored,
                            .object = key,
                            .field = name,
                            .expected = expected,
                            .actual = actual,
                            .message = name + " stays " + actual + ", but a new object gets " + expected});
      }
    }
  }
  return findings;
}

// Kubernetes itself does not replace an unready pod in a rolling update. Source: kubernetes.io, StatefulSets, "Forced
// rollback".
bool AwaitsForcedRollback(const std::string& pod, const State& state) {
  const auto set = state.find("statefulsets" + pod.substr(pod.find(' '), pod.rfind('-') - pod.find(' ')));
  return set != state.end() && Merged(set->second)["spec.updateStrategy.type"] == R"("RollingUpdate")";
}

bool ReportsProblem(const Observation& before, const Observation& after) {
  if (!std::ranges::includes(before.warnings, after.warnings)) return true;
  for (const std::string& key : after.given) {
    if (!after.state.contains(key)) continue;
    Fields old = before.state.contains(key) ? before.state.at(key)[0] : Fields();
    for (const auto& [field, text] : after.state.at(key)[0]) {
      if (text != old[field] && SoundsLikeProblem(field, text)) return true;
    }
  }
  return false;
}

std::string NewQuestion(const Observation& before, const Observation& after) {
  return NewQuestion(before.unscripted, after.unscripted);
}

std::string NewQuestion(const std::set<std::string>& before, const std::set<std::string>& after) {
  std::set<std::string> known;
  for (const std::string& question : before) known.insert(KindOfQuestion(question));
  for (const std::string& question : after) {
    if (!known.contains(KindOfQuestion(question))) return question;
  }
  return "";
}

Findings Leaks(const Observation& at_start, const Observation& now) {
  Findings findings;
  for (const auto& [key, objects] : now.state) {
    if (now.given.contains(key) && now.created.contains(key)) {
      findings.push_back(AboutObject(rule::kResurrected, key, "is created again by the operator after its deletion"));
    } else if (now.given.contains(key)) {
      findings.push_back(AboutObject(rule::kNeverDeleted, key,
                                     "is never deleted; its finalizers are " + Merged(objects)["metadata.finalizers"]));
    } else if (now.created.contains(key) && ResourceOfKey(key) != kClaims &&
               objects.size() > CountIn(at_start.state, key)) {
      findings.push_back(AboutObject(rule::kLeftBehind, key, "is left behind"));
    }
  }
  return findings;
}

Findings Losses(const Observation& now) {
  Findings findings;
  for (const std::string& key : now.lost)
    findings.push_back(AboutObject(rule::kDeletesForeign, key,
                                   "is deleted with the custom resource, although the user has created it"));
  return findings;
}

Findings Replacements(const Observation& before, const Observation& after) {
  Findings findings;
  for (const auto& [key, count] : after.replaced) {
    const int earlier = before.replaced.contains(key) ? before.replaced.at(key) : 0;
    if (count > earlier && ResourceOfKey(key) != "jobs") findings.push_back(TooManyDeletions(after, key, 1, 0));
  }
  return findings;
}

}  // namespace kp::chaos::operators

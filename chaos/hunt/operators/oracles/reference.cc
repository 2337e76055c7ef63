#include "chaos/hunt/operators/oracles/reference.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

constexpr size_t kShortestRandomPart = 4;
constexpr size_t kMostRandomParts = 2;

// Each separator is a part of its own.
std::vector<std::string> PartsOf(const std::string& key) {
  std::vector<std::string> parts = {""};
  for (const char c : key) {
    if (c == '-' || c == '.' || c == '/' || c == ' ') {
      parts.insert(parts.end(), {std::string(1, c), ""});
    } else {
      parts.back() += c;
    }
  }
  return parts;
}

// A hash that is printed as a number is sometimes a character or two shorter.
bool IsLikeRandom(const std::string& part, size_t length) {
  return part.size() >= kShortestRandomPart && part.size() + 2 >= length && part.size() <= length + 2 &&
         (length > 6 || part.size() == length);
}

std::set<std::string> KeysOf(const Observation& seen) {
  std::set<std::string> keys = seen.written;
  for (const auto& [key, objects] : seen.state) keys.insert(key);
  for (const auto& [key, count] : seen.replaced) keys.insert(key);
  return keys;
}

int CountOf(const Counts& counts, const std::string& key) { return counts.contains(key) ? counts.at(key) : 0; }

}  // namespace

Reference::Reference(const std::vector<RunRecord>& runs) : run_(runs.front()) {
  for (const RunRecord& other : runs) {
    for (size_t step = 0; step < run_.steps.size(); ++step) LearnNames(run_.steps[step].end, other.steps[step].end);
  }
  for (StepRecord& step : run_.steps) step.end = General(step.end);
  for (const RunRecord& other : runs) Learn(other, run_.steps.size());
}

void Reference::LearnNames(const Observation& a, const Observation& b) {
  const std::set<std::string> in_a = KeysOf(a);
  const std::set<std::string> in_b = KeysOf(b);
  for (const std::string& one : in_a) {
    if (in_b.contains(one)) continue;
    Pattern best;
    size_t fewest = kMostRandomParts + 1;
    for (const std::string& other : in_b) {
      Pattern pattern = PartsOf(one);
      const Pattern parts = PartsOf(other);
      if (in_a.contains(other) || parts.size() != pattern.size() || parts[0] != pattern[0]) continue;
      size_t random = 0;
      for (size_t i = 0; i < parts.size(); ++i) {
        if (parts[i] == pattern[i]) continue;
        random += IsLikeRandom(parts[i], pattern[i].size()) ? 1 : kMostRandomParts + 1;
        pattern[i] = "*" + std::to_string(pattern[i].size());
      }
      if (random < fewest) std::tie(best, fewest) = std::pair(pattern, random);
    }
    if (!best.empty()) patterns_.insert(best);
  }
}

std::string Reference::GeneralKey(const std::string& key, std::vector<std::string>* random_parts) const {
  if (patterns_.empty()) return key;
  const auto is_random = [](const std::string& part) { return part.size() > 1 && part[0] == '*'; };
  const auto fits = [&](const std::string& wanted, const std::string& part) {
    return is_random(wanted) ? IsLikeRandom(part, std::stoul(wanted.substr(1))) : wanted == part;
  };
  std::vector<std::string> parts = PartsOf(key);
  const auto pattern =
      std::ranges::find_if(patterns_, [&](const Pattern& each) { return std::ranges::equal(each, parts, fits); });
  for (size_t i = 0; pattern != patterns_.end() && i < parts.size(); ++i) {
    if (!is_random((*pattern)[i])) continue;
    if (random_parts != nullptr) random_parts->push_back(parts[i]);
    parts[i] = "*";
  }
  return Join(parts, "");
}

Observation Reference::General(Observation seen) const {
  if (patterns_.empty()) return seen;
  std::vector<std::string> random_parts;
  for (const auto& [key, objects] : seen.state) GeneralKey(key, &random_parts);
  const auto general_text = [&](std::string text) {
    for (const std::string& part : random_parts) {
      for (size_t at = 0; (at = text.find(part, at)) != std::string::npos;) text.replace(at, part.size(), "*");
    }
    return text;
  };
  for (const auto& [key, objects] : std::exchange(seen.state, {})) {
    std::vector<Fields>& same = seen.state[GeneralKey(key)];
    for (const Fields& object : objects) {
      Fields& fields = same.emplace_back();
      for (const auto& [name, text] : object) fields[general_text(name)] = general_text(text);
    }
    std::ranges::sort(same);
  }
  for (std::set<std::string>* keys : {&seen.written, &seen.created}) {
    for (const std::string& key : std::exchange(*keys, {})) keys->insert(GeneralKey(key));
  }
  for (const auto& [key, images] : std::exchange(seen.running, {})) seen.running.emplace(GeneralKey(key), images);
  for (Counts* counts : {&seen.replaced, &seen.deleted, &seen.creations}) {
    for (const auto& [key, count] : std::exchange(*counts, {})) (*counts)[GeneralKey(key)] += count;
  }
  return seen;
}

void Reference::Learn(const RunRecord& run, size_t steps) {
  for (size_t step = 0; step < std::min({steps, run.steps.size(), run_.steps.size()}); ++step) {
    Observation& known = run_.steps[step].end;
    const Observation seen = General(run.steps[step].end);
    for (const auto& [place, has_value] : DifferingFields(known.state, seen.state)) {
      // A single run that lacks an object may have met a bug, and must not end the comparison of that object.
      if (place.second.empty() && run.trouble == Trouble::kDifferent) continue;
      bool& always = mask_.try_emplace(place, true).first->second;
      always = always && has_value;
    }
    mask_.merge(VaryingPaths(known.state, seen.state));
    // Only the requests that every run makes are moments for a fault.
    for (const auto requests : {&StepRecord::effective_writes, &StepRecord::reads}) {
      auto made = std::ranges::to<std::multiset>(run.steps[step].*requests);
      if (run.trouble == Trouble::kNone)
        std::erase_if(run_.steps[step].*requests, [&](const std::string& each) { return made.extract(each).empty(); });
    }
    known.written.insert(seen.written.begin(), seen.written.end());
    for (const auto& [key, count] : seen.replaced) known.replaced[key] = std::max(known.replaced[key], count);
    for (const auto& [key, count] : seen.deleted) known.deleted[key] = std::max(known.deleted[key], count);
  }
}

void Reference::LeaveOut(const Findings& problems) {
  for (const Finding& problem : problems) {
    if (!problem.object.empty()) mask_[{problem.object, ""}] = false;
  }
}

Findings Reference::WrongState(size_t step, const Observation& general) const {
  const Observation& known = run_.steps[step].end;
  State expected = known.state;
  State found = general.state;
  // Kubernetes makes the claims of a StatefulSet when it needs them, and keeps them.
  const auto is_of_kubernetes = [&](const auto& entry) {
    const std::string& key = entry.first;
    if (ResourceOfKey(key) != kClaims || known.created.contains(key) || general.created.contains(key)) return false;
    return !general.state.contains(key) || !(known.written.contains(key) || general.written.contains(key));
  };
  std::erase_if(expected, is_of_kubernetes);
  std::erase_if(found, is_of_kubernetes);
  // Any of several equal pods may be the one that is deleted, and each has an index or a name of its own.
  for (State* state : {&expected, &found}) {
    for (auto& [key, objects] : *state) {
      if (ResourceOfKey(key) != "pods" || key.find('*') == std::string::npos) continue;
      if (CountOf(known.deleted, key) + CountOf(general.deleted, key) == 0) continue;
      for (Fields& pod : objects)
        std::erase_if(pod, [](const auto& field) { return !field.first.ends_with(".image"); });
    }
  }
  Findings differences = Differences(expected, found, mask_);
  // That is better than the reference.
  std::erase_if(differences, [](const Finding& each) { return each.actual == kCurrentGeneration; });
  return differences;
}

Findings Reference::WrongStateAfterMissing(size_t step, const Observation& general) const {
  std::set<std::string> changed;
  for (const Finding& each : WrongState(step - 2, general)) changed.insert(reports::Identity(each));
  Findings differences = WrongState(step, general);
  std::erase_if(differences, [&](const Finding& each) {
    const bool is_trace = each.rule == rule::kMissing || (each.rule == rule::kDiffers && each.actual.empty()) ||
                          each.field.starts_with("status") || each.field.starts_with("metadata.") ||
                          each.field.find("template.metadata.") != std::string::npos;
    return is_trace && !changed.contains(reports::Identity(each));
  });
  return differences;
}

Findings Reference::WrongOutcome(size_t step, const Observation& general) const {
  Findings differences = WrongState(step, general);
  std::erase_if(differences, [&](const Finding& each) {
    const bool is_wording = each.field.ends_with("].message") || each.field.ends_with("].reason");
    return each.rule == rule::kDiffers && (is_wording || !general.given.contains(each.object));
  });
  return differences;
}

Findings RegeneratedSecrets(const Observation& at_start, const Observation& before, const Observation& now,
                            const Mask& mask) {
  Findings findings;
  for (const auto& [place, has_value] : DifferingFields(before.state, now.state)) {
    const auto& [key, field] = place;
    if (ResourceOfKey(key) == "secrets" && has_value && mask.contains(place) && !at_start.written.contains(key))
      findings.push_back(
          {.rule = rule::kRegenerated, .object = key, .field = field, .message = field + " is generated again"});
  }
  return findings;
}

Findings Reference::Regenerated(size_t step, const Observation& before, const Observation& general) const {
  const Mask usual = DifferingFields(run_.steps[step - 1].end.state, run_.steps[step].end.state);
  Findings findings = RegeneratedSecrets(run_.steps[0].end, before, general, mask_);
  std::erase_if(findings, [&](const Finding& each) {
    return usual.contains({each.object, each.field}) || !each.field.starts_with("data.");
  });
  return findings;
}

Finding TooManyDeletions(const Observation& seen, const std::string& key, int count, int allowed) {
  const bool is_replaced = seen.state.contains(key) || ResourceOfKey(key) == "pods";
  const std::string what = is_replaced ? "replaced" : "deleted";
  if (allowed == 0 && count == 1)
    return AboutObject(is_replaced ? rule::kNeedlesslyReplaced : rule::kNeedlesslyDeleted, key,
                       "is needlessly " + what);
  return {.rule = is_replaced ? rule::kReplacedTooOften : rule::kDeletedTooOften,
          .object = key,
          .expected = std::to_string(allowed),
          .actual = std::to_string(count),
          .message = key + " is " + what + " " + std::to_string(count) + " times, not " + std::to_string(allowed)};
}

Findings Reference::NeedlessDeletions(size_t step, const Observation& general, bool is_stale) const {
  const Observation& known = run_.steps[step].end;
  std::map<std::string, Finding> by_key;
  for (const auto counts : {&Observation::deleted, &Observation::replaced}) {
    for (const auto& [key, count] : general.*counts) {
      const std::string_view resource = ResourceOfKey(key);
      if (is_stale && resource != kClaims && resource != "statefulsets" && resource != "secrets") continue;
      // A surplus copy, which follows from a lost response, is rightly deleted.
      if (counts == &Observation::deleted && key.find('*') != std::string::npos) continue;
      // Jobs are deleted when they have done their work.
      if (resource == "jobs" || mask_.contains({key, ""})) continue;
      const int allowed = CountOf(known.*counts, key);
      if (count > allowed) by_key.emplace(key, TooManyDeletions(general, key, count, allowed));
    }
  }
  Findings all;
  for (const auto& [key, finding] : by_key) all.push_back(finding);
  return all;
}

}  // namespace kp::chaos::operators

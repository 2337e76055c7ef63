#include "properties/checkers/store/log.h"

#include <algorithm>

#include "reference/api/codecs/json.h"

namespace kp::checkers::store {

namespace {

// With those numbers in which it differs from `other`.
std::string Text(const Change& change, const Change& other) {
  std::string text = change.deleted ? "deleted" : api::ToJson(change.value);
  constexpr std::pair<int64_t Change::*, const char*> kNumbers[] = {
      {&Change::create, " created at "}, {&Change::version, " with version "}, {&Change::lease, " with lease "}};
  for (const auto& [number, name] : kNumbers) {
    if (change.*number != other.*number) text += name + std::to_string(change.*number);
  }
  return text;
}
std::string EventText(size_t event) { return "event " + std::to_string(event); }

// What `other` adds to what is known; false when they differ.
bool Merge(Change& known, const Change& other) {
  if (known.deleted != other.deleted || !(known.value == other.value)) return false;
  for (auto field : {&Change::create, &Change::version, &Change::lease}) {
    if (known.*field != 0 && other.*field != 0 && known.*field != other.*field) return false;
    if (known.*field == 0) known.*field = other.*field;
  }
  return true;
}

}  // namespace

KeyRange Prefix(std::string start) {
  std::string end = start;
  while (!end.empty() && end.back() == '\xff') end.pop_back();
  if (end.empty()) return {std::move(start), std::string(1, '\0')};
  ++end.back();
  return {std::move(start), std::move(end)};
}

void Log::Add(const std::string& key, Change change) {
  auto [at, is_new] = keys_[key].emplace(change.revision, change);
  if (is_new || Merge(at->second, change)) return;
  contradictions_.Add([&, at = at] {
    return api::ToJson(key) + " at revision " + std::to_string(change.revision) + " is " + Text(at->second, change) +
           " for " + EventText(at->second.event) + " and " + Text(change, at->second) + " for " +
           EventText(change.event);
  });
}

void Log::Claim(int64_t revision, size_t event) {
  auto [at, is_new] = claimed_.emplace(revision, event);
  if (is_new) return;
  contradictions_.Add([&, at = at] {
    return "two writes returned revision " + std::to_string(revision) + ": " + EventText(at->second) + " and " +
           EventText(event);
  });
}

void Log::Finish() {
  std::stable_sort(deletes_.begin(), deletes_.end(),
                   [](const Deleted& a, const Deleted& b) { return a.revision < b.revision; });
  for (const Deleted& deleted : deletes_) {
    for (auto at = keys_.lower_bound(deleted.range.start); at != keys_.end() && deleted.range.Has(at->first); ++at) {
      const Change* before = At(at->first, deleted.revision - 1);
      if (!before || before->deleted) continue;
      Add(at->first, {.revision = deleted.revision, .deleted = true, .event = deleted.event});
    }
  }
  for (const auto& [revision, event] : claimed_) whole_.push_back(revision);
  for (const auto& [key, changes] : keys_) {
    CheckVersions(key, changes);
    CheckAsked(key, changes);
  }
}

void Log::Ask(const std::string& key, const api::Value& value) { ++asked_[{key, api::ToJson(value)}]; }

// A write that was repeated on its way may take place once. What nobody in the history wrote came from elsewhere.
void Log::CheckAsked(const std::string& key, const std::map<int64_t, Change>& changes) {
  std::map<std::string, std::vector<const Change*>> written;
  for (const auto& [revision, change] : changes) {
    if (!change.deleted) written[api::ToJson(change.value)].push_back(&change);
  }
  for (const auto& [value, times] : written) {
    const auto asked = asked_.find({key, value});
    if (asked == asked_.end() || static_cast<int64_t>(times.size()) <= asked->second) continue;
    contradictions_.Add([&, &value = value, &times = times] {
      const std::string wanted = asked->second == 1 ? "once" : std::to_string(asked->second) + " times";
      return api::ToJson(key) + " was set to " + value + " " + std::to_string(times.size()) +
             " times, but that write was requested " + wanted + ": at revisions " +
             std::to_string(times.front()->revision) + " and " + std::to_string(times.back()->revision) + " (" +
             EventText(times.back()->event) + ")";
    });
  }
}

void Log::CheckVersions(const std::string& key, const std::map<int64_t, Change>& changes) {
  const Change* before = nullptr;
  for (const auto& [revision, change] : changes) {
    const Change* last = std::exchange(before, &change);
    if (change.deleted || change.version == 0) continue;
    bool good = (change.version == 1) == (change.create == revision) && change.create <= revision;
    if (last && last->deleted) good = good && change.create > last->revision;
    if (last && !last->deleted && last->version > 0) {
      // The same life of the key, or another one that began since.
      good = good && (change.create == last->create ? change.version > last->version : change.create > last->revision);
      const bool next = Complete(last->revision, revision);
      if (next) good = good && change.create == last->create && change.version == last->version + 1;
    }
    if (good) continue;
    contradictions_.Add([&, revision = revision, &change = change] {
      return api::ToJson(key) + " at revision " + std::to_string(revision) + " has version " +
             std::to_string(change.version) + " and was created at " + std::to_string(change.create) + " (" +
             EventText(change.event) + "), after " +
             (last ? "revision " + std::to_string(last->revision) + ", version " + std::to_string(last->version)
                   : "nothing");
    });
  }
}

const Change* Log::At(const std::string& key, int64_t revision) const {
  auto changes = keys_.find(key);
  if (changes == keys_.end()) return nullptr;
  auto after = changes->second.upper_bound(revision);
  return after == changes->second.begin() ? nullptr : &std::prev(after)->second;
}

const Change* Log::After(const std::string& key, int64_t revision) const {
  auto changes = keys_.find(key);
  if (changes == keys_.end()) return nullptr;
  auto after = changes->second.upper_bound(revision);
  return after == changes->second.end() ? nullptr : &after->second;
}

bool Log::Complete(int64_t from, int64_t to) const {
  auto first = std::upper_bound(whole_.begin(), whole_.end(), from);
  auto last = std::upper_bound(first, whole_.end(), to);
  return last - first == to - from;
}

}  // namespace kp::checkers::store

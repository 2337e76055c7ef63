#include "properties/requests/player.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::requests {

using api::Value;

struct Player::Run {
  explicit Run(const Both<Subject>& subjects, const Both<GivenNames>& given = {})
      : memories{Memory(subjects[0]), Memory(subjects[1])},
        forms{NormalForm(subjects, 0, given[0]), NormalForm(subjects, 1, given[1])} {}

  Both<Value> Take(const Request& request, const Both<Answer>& raw) {
    Both<Value> answers;
    for (size_t side : {0, 1}) {
      const Value parsed = Parse(raw[side]);
      memories[side].Learn(request, parsed);
      answers[side] = forms[side].Of(parsed, request.body["metadata"]["generateName"]);
    }
    return answers;
  }
  Both<Call> Calls(const Request& request) const {
    return {memories[0].Resolve(request), memories[1].Resolve(request)};
  }

  Both<Memory> memories;
  Both<NormalForm> forms;
  std::vector<Exchange> watches;
  bool parted = false;  // the servers hold different objects, and it is known why
  Outcome outcome;
};

namespace {

// Reads that a cache may answer with what it knew some time ago.
bool MayBeStale(const Request& request) {
  return request.method == "GET" && (request.IsWatch() || !request.Query("resourceVersion").empty());
}

// Without bookmarks, which each server sends when it likes.
size_t CountEvents(std::string_view body) {
  size_t events = 0;
  for (std::string_view line : Split(body, '\n')) {
    if (!line.empty() && line.find(R"("type":"BOOKMARK")") == std::string_view::npos) ++events;
  }
  return events;
}

// To be deleted in the foreground, which a garbage collector has to end.
Value Probe() {
  return api::Obj({{"apiVersion", "${apiVersion}"}, {"kind", "${kind}"}, {"metadata", api::Obj({{"name", "probe"}})}});
}

}  // namespace

std::string Player::Unanswered(const Both<Answer>& answers) const {
  for (size_t side : {0, 1}) {
    if (answers[side].status == 0) return servers_.Name(side) + ": " + answers[side].body;
  }
  return "";
}

Status Player::Begin() {
  Both<Call> calls;
  for (size_t side : {0, 1}) {
    const Value labels = Value::EmptyObject().With(kComparisonLabel, "");
    const Value body = api::Obj({{"metadata", api::Obj({{"name", subjects_[side].ns}, {"labels", labels}})}});
    calls[side] = {"POST", "/api/v1/namespaces", "application/json", "application/json", api::ToJson(body)};
  }
  const Both<Answer> answers = servers_.Ask(calls);
  for (size_t side : {0, 1}) made_[side] = answers[side].status == 201;
  if (const std::string why = Unanswered(answers); !why.empty()) return Status(Code::kUnavailable, why);
  for (size_t side : {0, 1}) {
    if (made_[side] || answers[side].status == 404) continue;
    return Status(Code::kUnavailable, servers_.Name(side) + ": cannot create a namespace: " + Refusal(answers[side]));
  }
  const Run run(subjects_);
  servers_.Ask(run.Calls({.method = "POST", .content_type = "application/json", .body = Probe()}));
  servers_.Ask(run.Calls({.method = "DELETE", .path = "/probe", .query = {{"propagationPolicy", "Foreground"}}}));
  collected_ = AwaitCollector(run.memories, "/probe");
  LearnGiven();
  const std::string left = Clear();
  return left.empty() ? Status::Ok() : Status(Code::kUnavailable, left);
}

void Player::LearnGiven() {
  constexpr int kTries = 20;
  constexpr int kSteady = 3;
  for (int tries = 0, steady = 0; tries < kTries && steady < kSteady; ++tries) {
    Result<Both<GivenNames>> names = Names();
    if (!names.ok()) return;
    for (GivenNames& each : *names) each.erase("probe");
    steady = *names == given_ ? steady + 1 : 0;
    given_ = *std::move(names);
    servers_.Rest(100ms);
  }
}

bool Player::AwaitCollector(const Both<Memory>& memories, const std::string& path) {
  constexpr int kTries = 60;
  const Request get{.path = path};
  for (int i = 0; i < kTries; ++i) {
    const Both<Answer> answers = servers_.Ask({memories[0].Resolve(get), memories[1].Resolve(get)});
    const auto settled = [](const Answer& answer) {
      const std::string finalizers = api::ToJson(Parse(answer)["body"]["metadata"]["finalizers"]);
      return finalizers.find("\"foregroundDeletion\"") == std::string::npos &&
             finalizers.find("\"orphan\"") == std::string::npos;
    };
    if (settled(answers[0]) && settled(answers[1])) return true;
    servers_.Rest(50ms);
  }
  return false;
}

Both<std::string> Player::End() {
  Clear();
  Both<Call> calls;
  for (size_t side : {0, 1}) {
    calls[side] = {"DELETE", "/api/v1/namespaces/" + subjects_[side].ns, "", "application/json", ""};
    if (!made_[side]) calls[side].method.clear();
  }
  const Both<Answer> answers = servers_.Ask(calls);
  Both<std::string> why;
  for (size_t side : {0, 1}) {
    const int status = answers[side].status;
    const bool goes = status == 200 || status == 202 || status == 404 || status == 409;
    if (made_[side] && !goes) why[side] = status == 0 ? answers[side].body : Refusal(answers[side]);
  }
  return why;
}

// A list is consistent and says how far the store is; one that is not older waits until the cache is there.
void Player::AwaitCaches(Run& run) {
  const Request now;
  const Both<Answer> lists = servers_.Ask(run.Calls(now));
  Both<Call> calls = run.Calls({.query = {{"resourceVersionMatch", "NotOlderThan"}}});
  for (size_t side : {0, 1}) {
    calls[side].target += "&resourceVersion=" + Parse(lists[side])["body"]["metadata"]["resourceVersion"].str();
  }
  servers_.Ask(calls);
}

bool Player::SameState(Run& run) {
  const Request list;
  const Both<Value> states = run.Take(list, servers_.Ask(run.Calls(list)));
  return Compare(states[0], states[1]).empty();
}

// A known difference ends the sequence where the servers hold different objects from then on.
bool Player::Judge(Run& run, Exchange exchange) {
  if (exchange.differences.empty()) return true;
  const std::vector<std::string> reasons = explain_(exchange);
  if (reasons.empty()) {
    run.outcome.difference = std::move(exchange);
    return false;
  }
  run.outcome.known.insert(reasons.begin(), reasons.end());
  run.parted = !exchange.request.IsWatch() && !SameState(run);
  return !run.parted;
}

bool Player::Step(Run& run, size_t index, const Request& request) {
  if (MayBeStale(request)) AwaitCaches(run);
  ++run.outcome.requests;
  const bool watch = request.IsWatch();
  const Both<Call> calls = run.Calls(request);
  const Both<Answer> raw = watch ? servers_.Watch(calls) : servers_.Ask(calls);
  run.outcome.broken = Unanswered(raw);
  if (!run.outcome.broken.empty()) return false;
  const auto is_served = [](const Answer& each) {
    return each.status != 401 && each.status != 403 && each.status < 500;
  };
  const auto is_accepted = [](const Answer& each) { return each.status / 100 == 2; };
  if (std::ranges::all_of(raw, is_served)) ++run.outcome.served;
  if (request.method != "GET" && request.method != "DELETE" && std::ranges::all_of(raw, is_accepted))
    ++run.outcome.written;
  Exchange exchange{index, request, run.Take(request, raw), {}};
  exchange.differences = Compare(exchange.answers[0], exchange.answers[1]);
  if (watch) run.watches.push_back(exchange);
  if (collected_ && request.method == "DELETE" && !request.path.empty()) AwaitCollector(run.memories, request.path);
  return Judge(run, std::move(exchange));
}

void Player::JudgeWatches(Run& run) {
  const bool wanted = !run.outcome.difference && !run.parted && run.outcome.broken.empty();
  const auto complete = [&](const Servers::Bodies& bodies) {
    return !wanted || std::all_of(bodies.begin(), bodies.end(), [](const Both<std::string>& each) {
      return CountEvents(each[0]) == CountEvents(each[1]);
    });
  };
  const Servers::Bodies bodies = servers_.EndWatches(complete);
  if (!wanted) return;
  for (size_t i = 0; i < bodies.size() && i < run.watches.size(); ++i) {
    Exchange& watch = run.watches[i];
    if (!watch.differences.empty() || watch.answers[0]["code"].AsInt() != 200) continue;
    for (size_t side : {0, 1}) {
      watch.answers[side] = watch.answers[side].With("body", run.forms[side].OfEvents(bodies[i][side]));
    }
    watch.differences = Compare(watch.answers[0], watch.answers[1]);
    if (!Judge(run, watch)) return;
  }
}

Outcome Player::Play(const Sequence& sequence) {
  Run run(subjects_, given_);
  // What a sequence before could not remove would be in the way.
  if (!left_.empty()) left_ = run.outcome.broken = Clear();
  if (!left_.empty()) return std::move(run.outcome);
  for (size_t i = 0; i < sequence.size() && Step(run, i, sequence[i]); ++i) {
  }
  // What is removed here ends the events of the watches on both sides.
  left_ = Clear();
  JudgeWatches(run);
  if (run.outcome.broken.empty()) run.outcome.broken = left_;
  return std::move(run.outcome);
}

Result<Both<GivenNames>> Player::Names() {
  Both<Call> calls;
  for (size_t side : {0, 1}) calls[side] = {"GET", subjects_[side].Collection(), "", "application/json", ""};
  const Both<Answer> lists = servers_.Ask(calls);
  if (const std::string why = Unanswered(lists); !why.empty()) return Status(Code::kUnavailable, why);
  Both<GivenNames> names;
  for (size_t side : {0, 1}) {
    if (lists[side].status != 200) {
      return Status(Code::kUnavailable,
                    servers_.Name(side) + ": cannot list " + subjects_[side].plural + ": " + Refusal(lists[side]));
    }
    const Value list = Parse(lists[side])["body"];
    for (const Value& item : list["items"].items()) names[side].insert(item["metadata"]["name"].str());
  }
  return names;
}

std::string Player::Clear() {
  constexpr int kRounds = 50;
  Both<Call> remove;
  for (size_t side : {0, 1}) {
    std::string others = "metadata.name!=" + std::string(kPublishedName);
    for (const std::string& name : given_[side]) others += ",metadata.name!=" + name;
    const std::string target = subjects_[side].Collection() + "?fieldSelector=" + PercentEncode(others);
    remove[side] = {"DELETE", target, "", "application/json", ""};
  }
  for (int round = 0; round < kRounds; ++round) {
    servers_.Ask(remove);
    const Result<Both<GivenNames>> names = Names();
    if (!names.ok()) return names.status().message();
    Both<std::vector<std::string>> held;
    for (size_t side : {0, 1}) {
      for (const std::string& name : (*names)[side]) {
        if (name != kPublishedName && !given_[side].contains(name)) held[side].push_back(name);
      }
    }
    if (held[0].empty() && held[1].empty()) return "";
    for (size_t i = 0; i < std::max(held[0].size(), held[1].size()); ++i) {
      Both<Call> release;  // a call without a method is none
      for (size_t side : {0, 1}) {
        release[side].method.clear();
        if (i >= held[side].size()) continue;
        release[side] = {"PATCH", subjects_[side].Collection() + "/" + PercentEncode(held[side][i]),
                         "application/merge-patch+json", "application/json", R"({"metadata":{"finalizers":null}})"};
      }
      servers_.Ask(release);
    }
  }
  return "objects stay in namespace " + subjects_[0].ns + " or " + subjects_[1].ns + " though they are deleted";
}

}  // namespace kp::requests

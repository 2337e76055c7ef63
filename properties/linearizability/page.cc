#include <algorithm>
#include <map>

#include "properties/linearizability/drawing.h"
#include "properties/linearizability/explain.h"
#include "properties/linearizability/svg.h"
#include "reference/api/codecs/json.h"

namespace kp::linearizability {

namespace {

using history::Event;
using history::EventType;
using history::Operation;

constexpr int kLeft = 90;
constexpr int kRow = 22;
constexpr int kBar = 16;
constexpr int kEvent = 12;      // width of one event
constexpr size_t kLanes = 200;  // processes drawn; those that crashed make room for the next

// From a nemesis event to that which ends it, by the words that nemeses use.
struct Fault {
  size_t from;
  size_t to;
  std::string name;
};

std::vector<Fault> FaultsOf(const std::vector<Event>& events) {
  std::vector<Fault> faults;
  size_t open = 0;  // the first that has not ended
  for (size_t i = 0; i < events.size(); ++i) {
    const Event& event = events[i];
    if (event.process >= 0 || event.type == EventType::kInvoke) continue;
    bool ends = false;
    for (const char* word : {"heal", "start", "resume", "stop", "recover", "reset"}) {
      ends = ends || event.function.starts_with(word);
    }
    if (!ends) {
      faults.push_back({i, events.size(), event.function + " " + Cut(api::ToJson(event.value), 80)});
      continue;
    }
    for (; open < faults.size(); ++open) faults[open].to = i;
  }
  return faults;
}

// The state that each operation left, in the order that explains the history as far as it can be explained.
std::vector<std::string> StatesOf(const ObjectVerdict& object, const ModelKind& kind) {
  std::vector<std::string> states(object.operations.size());
  std::vector<Operation> earlier = object.operations;
  if (object.answer == Answer::kIllegal) {
    const size_t end = object.operations[object.first_bad].completion;
    std::erase_if(earlier, [&](const Operation& operation) { return operation.call >= end; });
    for (Operation& operation : earlier) {
      if (operation.completion >= end) operation.completion = history::kNever;
    }
  }
  std::unique_ptr<Model> model = kind.make();
  Result<Problem> problem = Reduce(*model, earlier);
  if (!problem.ok()) return states;
  const Verdict verdict = Search(*problem, *model, {.steps = 1'000'000});
  if (verdict.answer != Answer::kLegal) return states;
  std::vector<State> now = {model->Initial()};
  for (uint32_t step : verdict.order) {
    std::vector<State> next;
    for (State state : now) model->Step(state, problem->steps[step].action, next);
    now = std::move(next);
    now.resize(std::min<size_t>(now.size(), 8));
    std::string& text = states[problem->steps[step].operation];
    for (State state : now) text += (text.empty() ? "" : " or ") + Cut(model->Describe(state), 120);
  }
  return states;
}

class Timeline {
 public:
  Timeline(const ObjectVerdict& object, const ModelKind& kind, size_t most) : object_(object), model_(kind.make()) {
    const size_t all = object.operations.size();
    // Around the bad one, or from the beginning.
    const size_t centre = object.answer == Answer::kIllegal ? object.first_bad : 0;
    begin_ = std::min(centre - std::min(centre, most * 3 / 4), all - std::min(all, most));
    end_ = std::min(all, begin_ + most);
    states_ = StatesOf(object, kind);
    if (object.core) {
      for (const CoreOperation& each : object.core->operations) core_.push_back(each.operation);
    }
  }

  std::string Draw(const std::vector<Fault>& faults) {
    if (begin_ == end_) return "";
    std::vector<size_t> events;
    for (size_t i = begin_; i < end_; ++i) {
      events.push_back(object_.operations[i].call);
      if (object_.operations[i].completion != history::kNever) events.push_back(object_.operations[i].completion);
    }
    std::sort(events.begin(), events.end());
    auto x = [&](size_t event) {
      return kLeft + static_cast<int>(std::lower_bound(events.begin(), events.end(), event) - events.begin()) * kEvent;
    };
    const std::vector<size_t> lanes = Lanes();
    const int height = static_cast<int>(*std::max_element(lanes.begin(), lanes.end()) + 2) * kRow;
    const int right = x(history::kNever);
    Svg svg(right + 20, height);
    for (const Fault& fault : faults) {
      const int from = x(fault.from);
      if (x(fault.to) > from) svg.Bar({from, 0, x(fault.to) - from, height}, "fault", fault.name);
    }
    for (size_t i = begin_; i < end_; ++i) {
      const Operation& operation = object_.operations[i];
      const int y = static_cast<int>(lanes[i - begin_]) * kRow + 14;
      const int from = x(operation.call);
      const bool known = operation.completion != history::kNever;
      const bool in_core = std::find(core_.begin(), core_.end(), i) != core_.end();
      const bool bad = object_.answer == Answer::kIllegal && i == object_.first_bad;
      svg.Bar({from, y, (known ? x(operation.completion) : from + 3 * kEvent) - from, kBar},
              bad       ? "bad"
              : in_core ? "operation"
              : known   ? "other"
                        : "unknown",
              Hint(i));
    }
    return svg.Take();
  }

  std::string LeftOut() const {
    const size_t left_out = object_.operations.size() - (end_ - begin_);
    return left_out == 0 ? ""
                         : "<p>" + std::to_string(left_out) + " of " + std::to_string(object_.operations.size()) +
                               " operations are not drawn.</p>\n";
  }

 private:
  // A line for each client: one whose operation crashed goes on under a new number, on a line that is free.
  std::vector<size_t> Lanes() const {
    std::vector<size_t> lanes;
    std::map<int64_t, size_t> lane_of;
    std::vector<size_t> free_from;  // the event from which on a line is free; kNever while it is in use
    for (size_t i = begin_; i < end_; ++i) {
      const Operation& operation = object_.operations[i];
      auto [at, is_new] = lane_of.try_emplace(operation.process, 0);
      if (is_new) {
        auto free =
            std::find_if(free_from.begin(), free_from.end(), [&](size_t event) { return event < operation.call; });
        at->second = static_cast<size_t>(free - free_from.begin());
        if (free == free_from.end()) free_from.push_back(0);
      }
      free_from[at->second] = operation.outcome == EventType::kInfo ? operation.call : history::kNever;
      lanes.push_back(std::min(at->second, kLanes));
    }
    return lanes;
  }

  std::string Hint(size_t index) {
    const Operation& operation = object_.operations[index];
    std::string hint = Who(operation) + ": " + Cut(Describe(operation, *model_), 200);
    if (operation.outcome != EventType::kOk)
      hint += operation.outcome == EventType::kFail ? " (failed)" : " (outcome unknown)";
    hint += "\nevents " + std::to_string(operation.call) + " to " +
            (operation.completion == history::kNever ? "the end" : std::to_string(operation.completion));
    if (!states_[index].empty()) hint += "\nthen " + states_[index];
    return hint;
  }

  const ObjectVerdict& object_;
  std::unique_ptr<Model> model_;
  size_t begin_ = 0;
  size_t end_ = 0;
  std::vector<std::string> states_;
  std::vector<size_t> core_;
};

constexpr const char* kHead = R"(<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="color-scheme" content="light dark"><title>kubeproof history check</title>
<style>body { font: 14px/1.45 sans-serif; margin: 24px; max-width: 1100px } pre { overflow-x: auto } .wide { overflow-x: auto; border: 1px solid #8884 }</style>
</head><body>
)";

}  // namespace

std::string DrawPage(const Report& report, const ModelKind& kind, const std::vector<Event>& events,
                     const PageOptions& options) {
  std::vector<const ObjectVerdict*> objects;
  for (const ObjectVerdict& object : report.objects) objects.push_back(&object);
  std::stable_sort(objects.begin(), objects.end(), [](const ObjectVerdict* a, const ObjectVerdict* b) {
    return (a->answer != Answer::kLegal) > (b->answer != Answer::kLegal);
  });
  const std::vector<Fault> faults = FaultsOf(events);
  std::string page = kHead;
  page += "<h1>" + EscapeXml(kind.name) + ": " + std::string(AnswerName(report.answer)) + "</h1>\n";
  for (size_t i = 0; i < std::min(objects.size(), options.objects); ++i) {
    const ObjectVerdict& object = *objects[i];
    if (!object.key.is_null()) page += "<h2>" + EscapeXml(Cut(api::ToJson(object.key), 100)) + "</h2>\n";
    page += DrawCore(object, kind) + "<pre>" + EscapeXml(Cut(Explain(object, kind), 20'000)) + "</pre>\n";
    Timeline timeline(object, kind, options.operations);
    page += "<div class=\"wide\">" + timeline.Draw(faults) + "</div>\n" + timeline.LeftOut();
  }
  if (objects.size() > options.objects) {
    page += "<p>and " + std::to_string(objects.size() - options.objects) + " more objects</p>\n";
  }
  return page + "</body></html>\n";
}

}  // namespace kp::linearizability

#include "conformance/guest/health/controllers.h"

#include <algorithm>
#include <memory>

#include "conformance/guest/health/controller_work.h"
#include "conformance/guest/health/evidence.h"
#include "conformance/guest/refusal.h"
#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Value;
using Standing = ControllerWork::Standing;

struct Exercise {
  enum class State : unsigned char { kOpen, kDone, kLeftOut, kIdle };

  ControllerWork work;
  State state = State::kOpen;
  std::string cause = {};
};
using State = Exercise::State;

// The reason why a controller could not create a pod.
std::string RefusalFor(Examination& exam, const ControllerWork& work) {
  return work.object["spec"].Has("template") ? LatestWarning(EventsOf(exam, exam.site().ns, NameOf(work.object))) : "";
}

bool IsOfPolicy(const std::string& refusal) {
  return !PolicyIn(refusal).empty() || !ForeignLimitIn(refusal, {}).empty();
}

bool CannotCreatePods(const Trouble& trouble) { return trouble.component == "api-server" && trouble.subject == "pods"; }

State Run(Examination& exam, const std::vector<Exercise>& all, Exercise& exercise) {
  const ControllerWork& work = exercise.work;
  const auto leave_out = [&](const auto& why) {
    exam.LeaveOut(work.standing == Standing::kEssential ? Weight::kEssential : Weight::kFurther,
                  "the " + work.title + " controller", why);
    return State::kLeftOut;
  };
  Response response = work.object.is_null() ? Value() : exam.Create(work.resource, work.object);
  if (!response.ok()) return leave_out(response.error());
  if (work.trigger) response = work.trigger();
  if (!response.ok() && !response.error().IsNotFound()) return leave_out(response.error().message());
  const Time began = exam.Now();
  bool is_done = false;
  const auto is_blocked = [&] {
    return work.object["spec"].Has("template") && std::ranges::any_of(exam.troubles(), CannotCreatePods);
  };
  const auto has_ended = [&] {
    response = exam.Get(work.target);
    if (!response.ok() && !response.error().IsNotFound()) return response.error().IsForbidden();
    is_done = work.is_done(response.ok() ? *response : Value());
    if (!is_done && exam.Now() - began > 1s) exercise.cause = RefusalFor(exam, work);
    // A longer wait would add nothing to an outage that is known.
    const bool is_moot = exam.Now() - began > exam.patience() &&
                         (exam.has_trouble() || std::ranges::count(all, State::kIdle, &Exercise::state) > 0);
    return is_done || IsOfPolicy(exercise.cause) || is_blocked() || is_moot;
  };
  const bool is_optional = work.standing == Standing::kOptional;
  const bool is_decided = is_optional ? exam.AwaitFor(has_ended, 20s) : exam.AwaitSlow(has_ended, work.least_patience);
  // A wait that was given up says nothing about the speed of the cluster.
  if (!is_optional && work.least_patience == 0s && (is_done || IsOfPolicy(exercise.cause))) {
    exam.NoteReaction(exam.Now() - began);
  }
  if (is_done && work.object["spec"].Has("template"))
    exam.Delete(exam.site().PathOf(work.resource, NameOf(work.object)));
  if (is_done) return State::kDone;
  if (response.status().IsForbidden()) return leave_out(response.error());
  if (is_blocked()) return State::kLeftOut;
  if (IsOfPolicy(exercise.cause)) {
    // The controller has done its part. The checks of the nodes report that pods are refused.
    return State::kDone;
  }
  if (is_decided && exam.Now() - began < work.least_patience) return State::kLeftOut;
  if (!response.ok() || work.resource != client::kNamespaces) return State::kIdle;
  for (const Value& condition : api::ConditionsOf(*response)) {
    if (condition["status"] == Value("True")) exercise.cause = condition["message"].str();
  }
  return State::kIdle;
}

void Judge(Examination& exam, const std::vector<Exercise>& all) {
  std::vector<std::string> unexercised = AllControllers();
  const size_t known = unexercised.size();
  const bool has_life = std::ranges::count(all, State::kDone, &Exercise::state) > 0;
  const std::string within = " within " + FormatDuration(exam.patience());
  const auto is_idle = [&](std::string_view controller) {
    return std::ranges::any_of(
        all, [&](const Exercise& each) { return each.work.controller == controller && each.state == State::kIdle; });
  };
  const bool lacks_api = std::ranges::count(exam.troubles(), "aggregated-api", &Trouble::component) > 0;
  for (const auto& [work, state, cause] : all) {
    if (state != State::kLeftOut) std::erase(unexercised, work.controller);
    if (state != State::kIdle || !has_life) continue;
    if ((work.controller == "namespace" && lacks_api) || (work.controller == "ttl-after-finished" && is_idle("job")))
      continue;
    if (work.standing == Standing::kOptional) {
      exam.Warn({"controllers", "the " + work.title + " controller did not react"});
      continue;
    }
    exam.Fail({"controllers",
               "these controllers did not do their work" + within + ":",
               work.title,
               Condense(cause),
               {},
               work.controller == "serviceaccount" ? Outage::Blocks::kAll : Outage::Blocks::kSome});
  }
  if (!has_life && std::ranges::count(all, State::kIdle, &Exercise::state) > 0) {
    exam.Fail({.component = "controller-manager",
               .problem = "the controller manager does not work: none of its controllers reacted" + within,
               .blocks = Outage::Blocks::kAll});
  }
  exam.report().coverage["controllers"] =
      std::to_string(known - unexercised.size()) + " of " + std::to_string(known) + " controllers";
  exam.report().unexercised_controllers = unexercised;
}

// text of: the scheduler
bool LacksRoom(std::string_view message) {
  return message.find("Too many pods") != std::string_view::npos ||
         message.find("Insufficient ") != std::string_view::npos;
}

std::string WhyUnscheduled(const Value& pod) {
  const Value& spec = pod["spec"];
  if (!spec["schedulingGates"].empty()) {
    return "nobody has removed the scheduling gate " + spec["schedulingGates"][0]["name"].str() +
           ", which admission added";
  }
  const std::string message = api::ConditionOf(pod, "PodScheduled")["message"].str();
  if (!message.empty() || spec["schedulerName"].AsString("default-scheduler") == "default-scheduler") return message;
  return "admission has given it to the scheduler " + spec["schedulerName"].str();
}

}  // namespace

std::vector<std::function<void()>> ControllerChecks(Examination& exam, const Visits& visits) {
  const auto worker = std::ranges::find(visits.all, false, &Visit::is_extra);
  const auto all = std::make_shared<std::vector<Exercise>>();
  for (ControllerWork& work : WorkForControllers(exam, worker == visits.all.end() ? "" : worker->name())) {
    all->push_back({std::move(work)});
  }
  std::vector<std::function<void()>> tasks;
  for (Exercise& exercise : *all)
    tasks.emplace_back([&exam, all, &exercise] { exercise.state = Run(exam, *all, exercise); });
  tasks.emplace_back([&exam, all] {
    exam.AwaitOthers([&] { return std::ranges::count(*all, State::kOpen, &Exercise::state) == 0; });
    Judge(exam, *all);
  });
  return tasks;
}

void CheckScheduler(Examination& exam, const Visits& visits) {
  const std::string name = exam.name() + "-p";
  const Response made = exam.Create(client::kPods, ProbePod(exam.settings(), name, name, {"sleep"}));
  if (!made.ok()) return exam.LeaveOut(Weight::kEssential, "the scheduler", made.error());
  const std::string path = exam.site().PathOf(client::kPods, name);
  Value pod;
  const auto is_refused = [&] {
    const Value& condition = api::ConditionOf(pod, "PodScheduled");
    return condition["reason"] == Value("Unschedulable") &&
           (visits.all.empty() || LacksRoom(condition["message"].AsString()));
  };
  const bool has_reacted = exam.Await([&] {
    pod = exam.Read(path);
    return !pod["spec"]["nodeName"].empty() || is_refused();
  });
  exam.Delete(path);
  if (is_refused()) exam.LeaveOut(Weight::kFurther, "the binding of a pod", WhyUnscheduled(pod));
  if (has_reacted) return;
  std::string cause = WhyUnscheduled(pod);
  if (cause.empty()) cause = LatestWarning(EventsOf(exam, exam.site().ns, name));
  exam.Fail({"scheduler",
             "the scheduler does not work: a new pod got no node within " + FormatDuration(exam.patience()),
             "",
             Condense(cause),
             {},
             Outage::Blocks::kPods});
}

}  // namespace kp::conformance::health

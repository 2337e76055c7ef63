// Runs the cases of conformance/cases.
#include <algorithm>
#include <optional>

#include "conformance/behaviour.h"
#include "conformance/behaviours/cases/actions.h"
#include "conformance/behaviours/objects.h"
#include "conformance/case_schema.h"
#include "conformance/cases.h"
#include "conformance/guest/obstacles.h"
#include "conformance/selection.h"
#include "conformance/test_image.h"
#include "reference/api/codecs/json.h"
#include "reference/base/emulated_version.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"

namespace kp::conformance::cases {
namespace {

constexpr size_t kShownBytes = 1500;
constexpr std::pair<std::string_view, PodAspect> kAspects[] = {
    {"security", PodAspect::kSecurity},       {"resources", PodAspect::kResources},
    {"scheduling", PodAspect::kScheduling},   {"metadata", PodAspect::kMetadata},
    {"pullSecrets", PodAspect::kPullSecrets}, {"namespaceLevel", PodAspect::kNamespaceLevel}};

std::string Abbreviated(const Value& value) {
  const std::string text = api::ToJson(value);
  return text.size() > kShownBytes ? text.substr(0, kShownBytes) + "..." : text;
}

std::string TitleOf(const Value& step) {
  const std::string_view verb = VerbOf(step);
  std::string title = verb.empty() ? "check" : std::string(verb) + " " + step[verb].str();
  if (step["dry"].AsBool()) title += " as a dry run";
  if (step.Has("note")) return title + " (" + step["note"].str() + ")";
  const Value& changes = step["with"].is_array() ? step["with"][step["with"].size() - 1] : step["with"];
  return changes.empty() ? title : title + " with " + api::ToJson(changes).substr(0, 200);
}

// "spec.ports[0].port" is within "spec.ports". The alternatives in `fields` are separated by "|", and "*" is any field.
bool NamesField(const api::ApiStatus& status, std::string_view fields) {
  for (const std::string_view path : Split(fields, '|')) {
    for (const api::FieldCause& cause : status.causes()) {
      for (const std::string& own : {std::string(path), FieldAfterInjection(path)}) {
        std::string_view rest = cause.field;
        if (ConsumePrefix(rest, own) && (rest.empty() || rest[0] == '.' || rest[0] == '[')) return true;
      }
    }
  }
  return fields == "*";
}

// How the outcome of the request differs from the expected one, or "".
std::string WrongOutcome(const Value& step, const Context::ApiResult& result) {
  const bool is_raw = step.Has("request") && !step.Has("background") && result.ok();
  const int64_t code = !result.ok() ? result.error().code() : is_raw ? (*result)["status"].AsInt() : 200;
  const int64_t expected = step.Has("invalid") ? 422 : step["status"].AsInt(200);
  const bool is_any_success = expected == 200 && !(is_raw && step.Has("status"));
  const std::string got = !result.ok() ? result.error().ToString()
                          : is_raw     ? std::to_string(code) + " " + Abbreviated((*result)["text"])
                                       : "success";
  if (is_any_success ? code / 100 != 2 : code != expected)
    return "expected " + (is_any_success ? "success" : "the status " + std::to_string(expected)) + ", got " + got;
  if (!step.Has("invalid") || (!result.ok() && NamesField(result.error(), step["invalid"].AsString()))) return "";
  return "expected a cause with the field " + step["invalid"].str() + ", got " + got;
}

// An injected container keeps a pod running after the case's own containers have ended.
Value WithOwnPhase(const Value& object) {
  if (InjectedSidecars().ordinary.empty() || object["kind"] != Value("Pod")) return object;
  return object.With({"status", "phase"}, OwnPhase(object));
}

class CaseRun {
 public:
  CaseRun(Context& t, const Value& test) : t_(t), test_(test), own_(t.UniqueName("c")), actions_(t, variables_, own_) {}

  void Run() {
    Prepare();
    try {
      for (const Value& step : test_["steps"].items()) RunEach(step);
    } catch (TestEnd& end) {
      if (failures_.empty()) throw;
      if (end.kind == TestEnd::Kind::kFailed) Note(end.message);
    }
    if (failures_.empty() && has_skipped_citation_ && !has_cited_)
      t_.NotApplicable("none of its documented checks applies to this cluster");
    if (failures_.empty()) return;
    t_.Cite(failed_statements_);
    t_.Fail(Join(failures_, "\n"));
  }

 private:
  void Prepare() {
    const Result<Value> version =
        api::ParseJson(t_.Must(actions_.Do(Obj({{"request", "GET /version"}})), "/version")["text"].AsString());
    const std::string release = version.ok() ? (*version)["gitVersion"].str() : "";
    const bool needs_containers = std::ranges::count(test_["needs"].items(), Value("real-containers")) > 0;
    if (needs_containers && t_.cluster().Has("simulated-runtime")) t_.NotApplicable("needs real containers");
    // Hooks, probes and commands may name the binary of the test image.
    if (IsBusybox(TestImage()) && api::ToJson(test_).find("/testpod") != std::string::npos)
      t_.NotApplicable({reports::Reason::kNoCommand, "needs the test image; a busybox lacks its commands"});
    // Beside a stock control plane, simulated nodes and their add-ons are bundled too.
    const bool uses_bundled_nodes = t_.cluster().Has("simulated-runtime") && !test_["needs"].empty();
    if (test_.Has("bundled") && (release.ends_with("+kubeproof") || uses_bundled_nodes))
      t_.NotApplicable("the bundled cluster " + std::string(Trim(test_["bundled"].AsString())));
    if (test_["endsPods"].AsBool()) NeedPodsThatEnd(t_);
    if (needs_containers) t_.KeepContainersAlive();
    for (const Value& name : test_["leaveAlone"].items()) {
      const auto* aspect = std::ranges::find(kAspects, name.AsString(), &std::pair<std::string_view, PodAspect>::first);
      if (aspect == std::end(kAspects)) t_.Fail("the test names the unknown aspect " + name.str());
      t_.LeaveAlone(aspect->second);
    }
    variables_.Set("own", own_);
    variables_.Set("image", TestImage());
    variables_.Set("missingImage", MissingImage());
    variables_.Set("release", MinorRelease(release).value_or(kNewestRelease));
    variables_.SetReader("ns", [this] { return Value(t_.ns()); });
    variables_.SetReader("now", [this] { return Value(FormatRfc3339(t_.cluster().env().Wall())); });
  }

  Value Must(const Result<Value>& value) {
    if (!value.ok()) t_.Fail("an expression of the test failed: " + value.status().message());
    return *value;
  }

  void RunEach(const Value& step) {
    if (!step.Has("each")) return RunGroup(step);
    const Value items = Must(variables_.Filled(step["each"]));
    if (!items.is_array() || items.empty()) t_.Fail("`each` has no items: " + Abbreviated(step["each"]));
    for (const Value& item : items.items()) {
      variables_.Set("item", item);
      RunGroup(step);
    }
  }

  void RunGroup(const Value& step) {
    if (step.Has("if") && Must(variables_.Evaluate(step["if"].AsString())) != Value(true)) {
      has_skipped_citation_ |= Cites(step);
      return;
    }
    for (const auto& [name, value] : step["let"].members())
      variables_.Set(std::string(name.text()), Must(variables_.Filled(value)));
    if (!step.Has("steps")) return RunStep(step);
    for (const Value& inner : StepsWithin(step)) RunEach(inner);
  }

  void RunStep(const Value& written) {
    t_.Cite(written["cites"].AsString());
    has_cited_ |= written.Has("cites");
    const Value step = Must(variables_.Filled(written.Without("each").Without("let").Without("has")));
    const std::string title = TitleOf(step);
    t_.Step(title);
    std::string wrong;
    const auto holds = [&] { return (wrong = Try(step, written["has"])).empty(); };
    if (step.Has("wait") && step["wait"] != Value(false)) {
      try {
        t_.Eventually(title, holds, TimeOf(step["wait"], 30s));
      } catch (TestEnd& end) {
        if (end.IsTimeout()) EndOtherwise(step);
        if (end.IsTimeout()) end.message += ": " + wrong;
        throw;
      }
    } else if (!holds()) {
      EndOtherwise(step);
      // Later steps cannot depend on a dry run, so one run of a table shows all of its wrong rows.
      if (!step["dry"].AsBool() || step.Has("save")) t_.Fail(title + ": " + wrong);
      return Note(title + ": " + wrong);
    }
    const Time end = t_.cluster().env().Now() + TimeOf(step["stays"], 0s);
    while (t_.cluster().env().Now() < end) {
      t_.Sleep(200ms);
      if (!holds()) t_.Fail(title + ": it changed, and now " + wrong);
    }
  }

  // Returns only if the step's expectations are required of every cluster.
  void EndOtherwise(const Value& step) {
    if (step.Has("inconclusive")) t_.Inconclusive(step["inconclusive"].str());
    if (step.Has("setting")) t_.NotApplicable(reports::Inferred(step["setting"].str(), step["otherwise"].str()));
    if (step.Has("otherwise")) t_.NotApplicable(step["otherwise"].str());
  }

  Duration TimeOf(const Value& text, Duration otherwise) {
    if (!text.is_string()) return otherwise;
    const Result<Duration> time = ParseDuration(text.AsString());
    if (!time.ok()) t_.Fail(time.status().message());
    return *time;
  }

  Context::ApiResult Act(const Value& step) {
    if (!step.Has("as")) return actions_.Do(step);
    (void)t_.ns();
    std::optional<Context::ApiResult> result;
    t_.As(IdentityOf(step["as"]), [&] { result = actions_.Do(step); });
    const bool is_refused = step["as"]["anonymous"].AsBool() && !result->ok() && result->error().code() == 401;
    // The bundled cluster always accepts them, so there this is a failure.
    if (is_refused && step["status"] != Value(401) && IsRemote(t_))
      t_.NotApplicable(
          reports::Inferred("anonymous-auth", "the API server does not accept anonymous requests for this path"));
    return *result;
  }

  // The object counts as accepted if only a policy of the cluster refuses it.
  Context::ApiResult Validate(const Value& step) {
    try {
      return Act(step);
    } catch (const TestEnd& end) {
      if (!IsRejectionAfterValidation(t_, end)) throw;
      return Value::EmptyObject();
    }
  }

  // Returns what is wrong, or "".
  std::string Try(const Value& step, const Value& has) {
    const Context::ApiResult result = step.Has("invalid") ? Validate(step) : Act(step);
    if (std::string wrong = WrongOutcome(step, result); !wrong.empty()) return wrong;
    const Value self = result.ok() ? WithOwnPhase(*result) : result.error().ToValue();
    variables_.Set("self", self);
    if (step.Has("save") && !step.Has("watch") && !step.Has("background")) variables_.Set(step["save"].str(), self);
    const Result<Value> parts = variables_.Filled(has);
    if (!parts.ok()) return parts.status().message();
    for (const std::string& error : ExpectationTypeErrors(has.is_null() ? step : step.With("has", *parts)))
      Must(Status(Code::kInvalidArgument, error));
    if (std::string missing = MissingPart(self, *parts); !missing.empty()) return missing;
    const Value& expect = step["expect"];
    const Value conditions = expect.is_string() ? Arr({expect}) : expect;
    for (const Value& condition : conditions.items()) {
      const Result<Value> value = variables_.Evaluate(condition.AsString());
      if (value.ok() && *value == Value(true)) continue;
      // A mistake in the case must not count as an expectation that does not hold, which `otherwise` would excuse.
      const bool lacks_self = self.is_null() && condition.AsString().find("self") != std::string_view::npos;
      if (!value.ok() && (lacks_self || value.status().code() == Code::kInvalidArgument)) Must(value);
      const Value shown =
          self["metadata"].is_object() ? self.With("metadata", self["metadata"].Without("managedFields")) : self;
      return (value.ok() ? "this is false: " + std::string(Trim(condition.AsString())) : value.status().message()) +
             (self.is_null() ? "" : "\nself: " + api::ToJson(shown).substr(0, 4 * kShownBytes));
    }
    return "";
  }

  void Note(std::string failure) {
    failures_.push_back(std::move(failure));
    failed_statements_ += " " + std::string(t_.citation());
  }

  Context& t_;
  const Value& test_;
  std::string own_;
  Variables variables_;
  Actions actions_;
  std::vector<std::string> failures_;
  std::string failed_statements_;
  bool has_cited_ = false;
  bool has_skipped_citation_ = false;
};

std::vector<Behaviour> BehavioursOfCases() {
  std::vector<Behaviour> behaviours;
  for (const auto& [id, test] : BuiltinCases().by_id) {
    behaviours.push_back({.id = id, .file = "conformance/cases", .body = [](Context& t) {
                            CaseRun(t, BuiltinCases().by_id.at(t.id())).Run();
                          }});
  }
  return behaviours;
}

const BehaviourRegistrar kRegistrar(&BehavioursOfCases);

}  // namespace
}  // namespace kp::conformance::cases

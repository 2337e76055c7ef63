#include "conformance/properties/admission/quota_trial.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "conformance/guest/footprint.h"
#include "conformance/properties/admission/neighbour.h"
#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

constexpr Rule kUsage{
    "The status of a quota has its limits, and the usage of the objects that match all of its scopes.",
    "concepts/policy/resource-quotas/#types-of-resource-quota",
    "fd0dd99453 f2a71c5620 32eb648277 4580fa8a39 fe068aeb38 44e28db76f 322b4fac44 152a91885c a178d84b75 65f279cff4 "
    "6104981f2b 7bd0409a8f b144f037a4 14d5cf4cd3 1215ec3578 71b90291eb 4e432b66d0 6a167db919 70b9ad045c d2d54dc03f "
    "cf95a27916"};
constexpr Rule kEnforcement{
    "A request is forbidden exactly if it raises a usage above the limit of a quota, or if a new pod lacks an amount "
    "of CPU or memory that a quota limits.",
    "concepts/policy/resource-quotas/#how-kubernetes-resourcequotas-work",
    "30945c5df8 5ec02bbab1 458612994c f5e95b1148 b1509b10af da43b80e31 ccc95d4bb3 8439593cba 4b5a65933b 3c6224950e "
    "c28401777b 30f75296b4 e34936303d 44c58fdf43 2050704b5b 4a74815ca4 52e0af78d9 42c82e6035 626569c289 25c75020ac "
    "4e066f5455 a176c65133 6e02adf539 ff0ede5698 72614c4510"};
// The default of the controller manager's flag --resource-quota-sync-period.
constexpr Duration kRecountPeriod = 300s;
constexpr int64_t kPlenty = 1'000'000;

Value AmountOfMilli(int64_t milli) {
  using Format = api::Quantity::Format;
  return api::Quantity::FromMilli(milli, milli % (1 << 20) == 0 ? Format::kBinarySi : Format::kDecimalSi).ToString();
}

// The amounts may be quantities or numbers of thousandths.
Value Canonical(const Value& amounts) {
  Value all = Value::EmptyObject();
  for (const api::Member& each : amounts.members())
    all = all.With(each.key.text(), AmountOfMilli(each.value.is_string() ? Milli(each.value) : each.value.AsInt()));
  return all;
}

enum class Pace : unsigned char { kFast, kSlow };

// One attempt at a trial.
class QuotaPlay {
 public:
  QuotaPlay(Trial& t, const Counted& counted, const std::vector<std::string_view>& contradictions, Pace pace)
      : t_(t), counted_(counted), usage_(counted), judge_(t, contradictions), is_slow_(pace == Pace::kSlow) {}

  void Run(const Value& input) {
    is_patient_ = input["patient"].AsBool() && IsCalmSimulation(t_);
    for (const Value& object : t_.MustList(counted_.resource())) {
      if (!IsTerminating(object)) usage_.Put(NameOf(object), object);
    }
    for (const Value& object : input["existing"].items()) Create(object);
    watcher_ = t_.Watch(client::kResourceQuotas);
    Pause();
    first_object_ = input["steps"][0]["object"];
    const bool has_neighbour = input["neighbour"].AsBool() && IsCalmSimulation(t_);
    if (has_neighbour) CreateNextDoor(t_, counted_.resource(), counted_.Manifest(t_.Name("tried"), first_object_));
    for (const Value& drawn : input["quotas"].items()) {
      quotas_.push_back(QuotaOf(drawn));
      t_.MustCreate(client::kResourceQuotas, quotas_.back());
      spare_keys_.push_back(drawn["spare"]);
    }
    if (has_neighbour) {
      const Value hard = Value().With("count/" + counted_.resource().QualifiedName(), "0");
      CreateNextDoor(t_, client::kResourceQuotas, quotas_[0].With("spec", Obj({{"hard", hard}})));
    }
    AwaitStatus("at first");
    for (const Value& step : input["steps"].items()) {
      const Value before = usage_.Used(quotas_[0], {});
      Take(step);
      AwaitStatus("after the step " + api::ToJson(step));
      if (usage_.Used(quotas_[0], {}) == before) continue;
      if (step["do"] == Value("create")) t_.Saw("charged");
      if (step["do"] == Value("delete")) t_.Saw("released");
    }
    judge_.Finish();
  }

 private:
  void Pause() {
    if (is_slow_) t_.Sleep(4s);
  }
  std::string NewName() { return t_.Name((is_slow_ ? "1-" : "0-") + std::to_string(names_++)); }

  std::vector<Value> Verdicts(const Value& old, const Value& object, const Reading& reading) const {
    Admission admission = Admission::kAdmitted;
    for (const Value& quota : quotas_) {
      if (!usage_.Exceeded(quota, old, object, reading).empty()) return {"forbidden"};
      admission = std::max(admission, usage_.Specifies(quota, object));
    }
    if (admission == Admission::kAdmitted) return {"admitted"};
    if (admission == Admission::kForbidden && old.is_null()) return {"forbidden"};
    return {"admitted", "forbidden"};
  }

  Value QuotaOf(const Value& drawn) {
    Value quota = Named(NewName()).With("spec", drawn["spec"]);
    if (counted_.resource() == client::kResourceQuotas) usage_.Put(NameOf(quota), quota);
    for (const Value& key : drawn["keys"].items())
      quota = quota.With({"spec", "hard", key.AsString()}, AmountOf(key.AsString(), kPlenty));
    const std::string tight = drawn["keys"][0].str();
    const int64_t enough = usage_.Used(quota, {})[tight].AsInt() + counted_.Usage(first_object_, {})[tight].AsInt();
    const int64_t limit = std::max<int64_t>(0, enough + drawn["slack"].AsInt() * Milli(AmountOf(tight, 1)));
    return quota.With({"spec", "hard", tight}, AmountOfMilli(limit));
  }

  Value StatusOfQuota(const Value& quota) const {
    const std::vector<WatchRecord>& events = watcher_->events();
    const auto last = std::find_if(events.rbegin(), events.rend(), [&](const WatchRecord& event) {
      return event.object["metadata"]["name"] == quota["metadata"]["name"];
    });
    return last == events.rend() ? Value() : last->object["status"];
  }

  void AwaitStatus(const std::string& when) {
    // A status that has to stay as it is would otherwise be read before a wrong one can arrive.
    if (IsCalmSimulation(t_)) t_.Sleep(20ms);
    for (const Value& quota : quotas_) {
      const Value hard = Canonical(quota["spec"]["hard"]);
      const auto read = [&] {
        const Value status = StatusOfQuota(quota);
        return Obj({{"hard", Canonical(status["hard"])}, {"used", Canonical(status["used"])}});
      };
      const auto allowed = [&](const Reading& reading) {
        return std::vector{Obj({{"hard", hard}, {"used", Canonical(usage_.Used(quota, reading))}})};
      };
      judge_.Await(kUsage, when + ", the status of the quota " + NameOf(quota), read, allowed, patience_);
    }
    Pause();
  }

  Value AwaitAdmission(const std::string& what, FunctionRef<Context::ApiResult()> request) {
    Value stored;
    const auto read = [&] {
      const Context::ApiResult result = request();
      if (result.ok()) stored = *result;
      return Value(VerdictOf(result));
    };
    judge_.Await(
        kEnforcement, what, read, [](const Reading&) { return std::vector<Value>{"admitted"}; }, patience_);
    return stored;
  }

  void Create(const Value& drawn) {
    const std::string name = NewName();
    const Value stored = AwaitAdmission("the object " + api::ToJson(drawn), [&] {
      return t_.Create(counted_.resource(), counted_.Manifest(name, drawn.Without("status")));
    });
    Value object = counted_.Settled(t_, stored, drawn);
    if (drawn.Has("status")) {
      // The server drops the fields of disabled features.
      const Value patch = Obj({{"status", drawn["status"]}});
      const Value patched = t_.Must(t_.Patch(counted_.resource(), name, client::PatchType::kMerge, patch, "status"),
                                    "patch the status of " + name);
      object = object.With("status", patched["status"]);
    }
    usage_.Put(name, object);
    own_.push_back(name);
  }

  // The message must name a limit that is exceeded. Elsewhere, a cache that lags may give another reason.
  void CheckMessage(const std::string& message, const Value& old, const Value& object) {
    if (!IsCalmSimulation(t_)) return;
    std::string named;
    for (const Value& quota : quotas_) {
      const std::vector<std::string> keys = usage_.Exceeded(quota, old, object, {});
      const bool is_plain = keys == usage_.Exceeded(quota, old, object, {kSidecarsAddToInit, kReleasesStorage});
      if (!is_plain || usage_.Specifies(quota, object) != Admission::kAdmitted) return;
      for (const std::string& key : keys) {
        if (named.empty() || message.find(key) != std::string::npos) named = key;
      }
    }
    t_.ExpectSays(message, named);
  }

  bool Admits(const Value& step, const Value& old, const Value& object, FunctionRef<Context::ApiResult()> dry_run) {
    const auto allowed = [&](const Reading& reading) {
      std::vector<Value> verdicts = Verdicts(old, object, reading);
      if (!old.is_null()) verdicts.emplace_back("invalid");  // an edit need not suit its target
      return verdicts;
    };
    std::string message;
    const auto read = [&] {
      const Context::ApiResult result = dry_run();
      if (!result.ok()) message = result.error().ToString();
      return Value(VerdictOf(result));
    };
    const Value verdict = judge_.Await(kEnforcement, "the step " + api::ToJson(step), read, allowed, patience_);
    t_.Saw(verdict.str());
    if (verdict == Value("forbidden")) CheckMessage(message, old, object);
    return verdict == Value("admitted");
  }

  // With `fit`, one limit is the only obstacle, and is then raised by the missing unit.
  bool IsAdmitted(const Value& step, const Value& old, const Value& object, FunctionRef<Context::ApiResult()> dry_run) {
    if (!step.Has("fit")) return Admits(step, old, object, dry_run);
    const auto choice = static_cast<size_t>(step["fit"].AsInt());
    size_t tight = 0;
    Value enough;
    for (size_t turn = 0; turn < quotas_.size(); ++turn) {
      const size_t i = (choice + turn) % quotas_.size();
      Value hard;
      for (const std::string& key : usage_.Exceeded(quotas_[i], old, object, {}))
        hard = hard.With(key, AmountOf(key, kPlenty));
      const Value raised = usage_.Raised(quotas_[i], old, object, {});
      if (enough.is_null() && !raised.empty()) {
        const api::Member& total = raised.members()[choice % raised.size()];
        const std::string_view key = total.key.text();
        tight = i;
        enough = Value().With(key, AmountOfMilli(total.value.AsInt()));
        hard = hard.With(key, AmountOfMilli(total.value.AsInt() - Milli(AmountOf(key, 1))));
      }
      if (!hard.is_null()) SetLimits(i, hard);
    }
    if (enough.is_null()) return Admits(step, old, object, dry_run);
    AwaitStatus("with a limit just below the step " + api::ToJson(step));
    Admits(step, old, object, dry_run);
    SetLimits(tight, enough);
    AwaitStatus("with a limit that fits the step " + api::ToJson(step));
    return Admits(step, old, object, dry_run);
  }

  bool Shrinks(const Value& old, const Value& object) const {
    return std::ranges::any_of(std::vector<Reading>{{}, {kSidecarsAddToInit}}, [&](const Reading& reading) {
      const Value before = counted_.Usage(old, reading);
      const Value after = counted_.Usage(object, reading);
      return std::ranges::any_of(before.members(), [&](const api::Member& each) {
        return after[each.key.text()].AsInt() < each.value.AsInt();
      });
    });
  }

  void Edit(const Value& step, const std::string& name) {
    const Value& patch = step["edit"]["patch"];
    const std::string subresource = step["edit"]["subresource"].str();
    const Value old = usage_.At(name);
    const Value edited = counted_.Edited(old, patch);
    if (edited == old) return;
    const auto send = [&](const client::WriteOptions& options) {
      const auto type = subresource == "resize" ? client::PatchType::kStrategic : client::PatchType::kMerge;
      return t_.Patch(counted_.resource(), name, type, patch, subresource, options);
    };
    if (subresource == "status") {
      if (send({}).ok()) usage_.Put(name, edited);  // the text does not say whether quotas restrict a status
      return;
    }
    if (!IsAdmitted(step, old, edited, [&] { return send({.dry_run = true}); })) return;
    const bool is_late = counted_.IsReleasedLate(old, patch) && Shrinks(old, edited);
    if (is_late && !is_patient_) return;
    AwaitAdmission("the step " + api::ToJson(step), [&] { return send({}); });
    usage_.Put(name, edited);
    if (is_late) t_.Sleep(kRecountPeriod);
  }

  // An object counts for as long as a finalizer or its grace period keeps it.
  void Delete(const std::string& name) {
    const Context::ApiResult left = t_.Delete(counted_.resource(), name, {client::Propagation::kBackground});
    if (!left.ok()) t_.Discard("somebody else has deleted or protected " + name);
    const bool has_grace = (*left)["metadata"]["deletionGracePeriodSeconds"].AsInt() > 0;
    if (has_grace || ReleasingPatch(*left)) {
      ChangeLimits(0, "raise", 0);  // which causes a recount
      AwaitStatus("while " + name + " is being deleted");
      if (has_grace) t_.MustDelete(counted_.resource(), name, {client::Propagation::kBackground, 0});
      t_.Eventually("the finalizer of " + name + " is removed", [&] {
        const Context::ApiResult kept = t_.Get(counted_.resource(), name);
        const std::optional<Value> patch = kept.ok() ? ReleasingPatch(*kept) : std::nullopt;
        return !patch || t_.Patch(counted_.resource(), name, client::PatchType::kMerge, *patch).ok();
      });
    }
    usage_.Erase(name);
    std::erase(own_, name);
  }

  // A null amount removes its limit.
  void SetLimits(size_t quota, const Value& hard) {
    const Value patch = Value().With({"spec", "hard"}, hard);
    t_.MustPatch(client::kResourceQuotas, NameOf(quotas_[quota]), client::PatchType::kMerge, patch);
    quotas_[quota] = api::ApplyMergePatch(quotas_[quota], patch);
  }

  void ChangeLimits(size_t quota, const std::string& change, size_t choice) {
    const Value hard = quotas_[quota]["spec"]["hard"];
    if (change == "clear") return SetLimits(quota, {});
    const bool adds = change == "add" || hard.empty();
    const std::string key(adds ? spare_keys_[quota].AsString() : hard.members()[choice % hard.size()].key.text());
    const Value amount = change == "remove"  ? Value()
                         : change == "raise" ? AmountOfMilli(Milli(hard[key]) + Milli(AmountOf(key, 1)))
                                             : AmountOf(key, static_cast<int64_t>(choice % 2));
    SetLimits(quota, Value().With(key, amount));
  }

  // The field `scopes` is immutable. If only the scopeSelector changes, Kubernetes waits for its periodic recount. In
  // both cases, a new quota takes the place of the old one. It has the old name, unless that could confuse a cache.
  void ReplaceQuota(const Value& drawn) {
    const Value old = std::exchange(quotas_[0], QuotaOf(drawn));
    const Value spec = quotas_[0]["spec"];
    spare_keys_[0] = drawn["spare"];
    if (spec["scopes"] != old["spec"]["scopes"] || Canonical(spec["hard"]) == Canonical(old["spec"]["hard"])) {
      if (IsCalmSimulation(t_)) quotas_[0] = old.With("spec", spec);
      t_.MustDelete(client::kResourceQuotas, NameOf(old));
      t_.MustCreate(client::kResourceQuotas, quotas_[0]);
      return;
    }
    Value patch = spec.With("scopeSelector", spec["scopeSelector"]);
    for (const api::Member& limit : old["spec"]["hard"].members()) {
      patch = patch.With({"hard", limit.key.text()}, spec["hard"][limit.key.text()]);
    }
    t_.MustPatch(client::kResourceQuotas, NameOf(old), client::PatchType::kMerge, Obj({{"spec", patch}}));
    quotas_[0] = old.With("spec", spec);
  }

  void Take(const Value& step) {
    const std::string action = step["do"].str();
    const auto target = static_cast<size_t>(step["target"].AsInt());
    if (action == "limit") return ChangeLimits(target % quotas_.size(), step["change"].str(), target);
    if (action == "replace") {
      // A quota that counts quotas could forbid its successor.
      if (counted_.resource() != client::kResourceQuotas) ReplaceQuota(step["quota"]);
    } else if (step.Has("object")) {
      const Value manifest = counted_.Manifest(t_.Name("tried"), step["object"]);
      const auto dry_run = [&] { return t_.Create(counted_.resource(), manifest, {.dry_run = true}); };
      if (IsAdmitted(step, {}, step["object"], dry_run) && action == "create") Create(step["object"]);
    } else if (!own_.empty()) {
      const std::string name = own_[target % own_.size()];
      action == "edit" ? Edit(step, name) : Delete(name);
    }
  }

  Trial& t_;
  const Counted& counted_;
  QuotaUsage usage_;
  Judge judge_;
  bool is_slow_;
  Duration patience_ = is_slow_ ? 30s : 10s;
  bool is_patient_ = false;
  int names_ = 0;
  Value first_object_;
  std::vector<std::string> own_;
  std::vector<Value> quotas_;
  std::vector<Value> spare_keys_;  // of each quota
  std::unique_ptr<Watcher> watcher_;
};

}  // namespace

// Admission and the controller both write status.used, each from its own caches. If one of those lags, the usage can be
// wrong until the controller's periodic recount, minutes later, which would also repair the effect of a bug. Outside a
// calm simulation, a trial that does not settle is therefore played again with pauses in which the caches catch up.
// That can show a bug, but it cannot show that the first result was none, so the trial then fails or has no verdict.
void CheckQuotaTrial(Trial& t, const Value& input, const Counted& counted,
                     const std::vector<std::string_view>& contradictions) {
  std::string unsettled;
  try {
    return QuotaPlay(t, counted, contradictions, Pace::kFast).Run(input);
  } catch (const Violation& violation) {
    if (!violation.is_timeout || IsCalmSimulation(t)) throw;
    unsettled = violation.what + " stayed " + violation.actual;
  }
  t.Step(unsettled + ", so the trial starts again with pauses");
  t.DeleteObjects();
  const auto play = [&] { QuotaPlay(t, counted, contradictions, Pace::kSlow).Run(input); };
  try {
    // A write that is repeated after a lost answer is charged twice.
    t.UnderFaults() ? t.Once(play) : play();
  } catch (const Violation& violation) {
    if (violation.contradiction.empty()) throw;
  }
  t.Discard(unsettled + ", but not with pauses between the steps");
}

}  // namespace kp::conformance

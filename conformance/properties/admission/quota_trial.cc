#include "conformance/properties/admission/quota_trial.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

constexpr Rule kUsage{
    "The status of a quota has its limits, and the usage of the objects that match all of its scopes.",
    "concepts/policy/resource-quotas/#types-of-resource-quota"};
constexpr Rule kEnforcement{"A request is forbidden exactly if it raises a usage above the limit of a quota.",
                            "concepts/policy/resource-quotas/#how-kubernetes-resourcequotas-work"};

Value AmountOfMilli(int64_t milli) {
  using Format = api::Quantity::Format;
  return api::Quantity::FromMilli(milli, milli % (1 << 20) == 0 ? Format::kBinarySi : Format::kDecimalSi).ToString();
}

Value Canonical(const Value& amounts) {
  Value all = Value::EmptyObject();
  for (const api::Member& each : amounts.members()) all = all.With(each.key.text(), AmountOfMilli(Milli(each.value)));
  return all;
}

// One attempt at a trial.
class QuotaPlay {
 public:
  QuotaPlay(Trial& t, const Counted& counted, const std::vector<std::string_view>& contradictions, int attempt,
            Duration patience)
      : t_(t), counted_(counted), judge_(t, contradictions), attempt_(attempt), patience_(patience) {}

  void Run(const Value& input) {
    for (const Value& object : t_.MustList(counted_.resource())) {
      if (!IsTerminating(object)) objects_[NameOf(object)] = object;
    }
    for (const Value& object : input["existing"].items()) Create(object);
    watcher_ = t_.Watch(client::kResourceQuotas);
    Pause();
    first_object_ = input["steps"][0]["object"];
    for (const Value& drawn : input["quotas"].items()) {
      quotas_.push_back(QuotaOf(drawn));
      t_.MustCreate(client::kResourceQuotas, quotas_.back());
    }
    AwaitStatus("at first");
    for (const Value& step : input["steps"].items()) {
      const Value before = Used(quotas_[0], {});
      if (!Take(step)) continue;
      AwaitStatus("after the step " + api::ToJson(step));
      if (step["do"] == Value("create") && Used(quotas_[0], {}) != before) t_.Saw("charged");
      if (step["do"] == Value("delete") && Used(quotas_[0], {}) != before) t_.Saw("released");
    }
    judge_.Finish();
  }

 private:
  void Pause() {
    if (attempt_ > 0) t_.Sleep(attempt_ * attempt_ * 1s);
  }
  std::string NewName() { return t_.Name(std::to_string(attempt_) + "-" + std::to_string(names_++)); }

  bool Meets(const Value& object, const Value& requirement) const {
    const Value values = counted_.ValuesFor(object, requirement["scopeName"].AsString());
    const std::string op = requirement["operator"].str();
    if (op == "Exists" || op == "DoesNotExist") return values.empty() == (op == "DoesNotExist");
    const auto is_listed = [&](const Value& each) {
      return std::ranges::count(requirement["values"].items(), each) > 0;
    };
    return std::ranges::any_of(values.items(), is_listed) == (op == "In");
  }

  bool IsInScope(const Value& object, const Value& quota) const {
    Value all = quota["spec"]["scopeSelector"]["matchExpressions"];
    for (const Value& scope : quota["spec"]["scopes"].items())
      all = all.Append(Obj({{"scopeName", scope}, {"operator", "Exists"}}));
    return !object.is_null() &&
           std::ranges::all_of(all.items(), [&](const Value& each) { return Meets(object, each); });
  }

  Value Charge(const Value& object, const Value& quota, const Reading& reading) const {
    return IsInScope(object, quota) ? counted_.Usage(object, reading) : Value();
  }

  Value Used(const Value& quota, const Reading& reading) const {
    std::vector<Value> charges;
    for (const auto& [name, object] : objects_) charges.push_back(Charge(object, quota, reading));
    Value used = Value::EmptyObject();
    for (const api::Member& limit : quota["spec"]["hard"].members()) {
      int64_t sum = 0;
      for (const Value& charge : charges) sum += charge[limit.key.text()].AsInt();
      used = used.With(limit.key.text(), AmountOfMilli(sum));
    }
    return used;
  }

  std::vector<Value> Verdicts(const Value& old, const Value& object, const Reading& reading) const {
    bool lacks = false;
    for (const Value& quota : quotas_) {
      const Value used = Used(quota, reading);
      const Value before = Charge(old, quota, reading);
      const Value after = Charge(object, quota, reading);
      for (const api::Member& limit : quota["spec"]["hard"].members()) {
        const std::string_view key = limit.key.text();
        const int64_t more = after[key].AsInt() - before[key].AsInt();
        if (more > 0 && Milli(used[key]) + more > Milli(limit.value)) return {"forbidden"};
        lacks = lacks || (IsInScope(object, quota) && counted_.Lacks(object, key));
      }
    }
    return lacks ? std::vector<Value>{"admitted", "forbidden"} : std::vector<Value>{"admitted"};
  }

  Value QuotaOf(const Value& drawn) {
    Value quota = Named(NewName()).With("spec", drawn["spec"]);
    for (const Value& key : drawn["keys"].items())
      quota = quota.With({"spec", "hard", key.AsString()}, AmountOf(key.AsString(), 1'000'000));
    const std::string tight = drawn["keys"][0].str();
    const int64_t enough = Milli(Used(quota, {})[tight]) + counted_.Usage(first_object_, {})[tight].AsInt();
    const int64_t limit = std::max<int64_t>(0, enough + drawn["slack"].AsInt() * Milli(AmountOf(tight, 1)));
    return quota.With({"spec", "hard", tight}, AmountOfMilli(limit));
  }

  void AwaitStatus(const std::string& when) {
    for (const Value& quota : quotas_) {
      for (const std::string field : {"hard", "used"}) {
        const auto read = [&] {
          Value status;
          for (const WatchRecord& event : watcher_->events()) {
            if (NameOf(event.object) == NameOf(quota)) status = event.object["status"];
          }
          return Canonical(status[field]);
        };
        const auto allowed = [&](const Reading& reading) {
          return std::vector{field == "hard" ? Canonical(quota["spec"]["hard"]) : Used(quota, reading)};
        };
        judge_.Await(kUsage, when + ", status." + field + " of the quota " + NameOf(quota), read, allowed, patience_);
      }
    }
    Pause();
  }

  void AwaitAdmission(const std::string& what, FunctionRef<Context::ApiResult()> request) {
    judge_.Await(
        kEnforcement, what, [&] { return Value(VerdictOf(request())); },
        [](const Reading&) { return std::vector<Value>{"admitted"}; }, patience_);
  }

  void Create(const Value& object) {
    const std::string name = NewName();
    AwaitAdmission("the object " + api::ToJson(object),
                   [&] { return t_.Create(counted_.resource(), counted_.Manifest(name, object.Without("status"))); });
    objects_[name] = object;
    own_.push_back(name);
    if (!object.Has("status")) return;
    // The server drops the fields of disabled features.
    const Value stored = t_.Must(
        t_.Patch(counted_.resource(), name, client::PatchType::kMerge, Obj({{"status", object["status"]}}), "status"),
        "patch the status of " + name);
    objects_[name] = object.With("status", stored["status"]);
  }

  bool IsAdmitted(const Value& step, const Value& old, const Value& object, FunctionRef<Context::ApiResult()> dry_run) {
    const auto allowed = [&](const Reading& reading) {
      std::vector<Value> verdicts = Verdicts(old, object, reading);
      if (!old.is_null()) verdicts.emplace_back("invalid");  // an edit need not suit its target
      return verdicts;
    };
    const Value verdict = judge_.Await(
        kEnforcement, "the step " + api::ToJson(step), [&] { return Value(VerdictOf(dry_run())); }, allowed, patience_);
    t_.Saw(verdict.str());
    return verdict == Value("admitted");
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

  bool Edit(const Value& step, const std::string& name) {
    const Value& patch = step["edit"]["patch"];
    const std::string subresource = step["edit"]["subresource"].str();
    const Value edited = counted_.Edited(objects_[name], patch);
    const auto send = [&](const client::WriteOptions& options) {
      const auto type = subresource == "resize" ? client::PatchType::kStrategic : client::PatchType::kMerge;
      return t_.Patch(counted_.resource(), name, type, patch, subresource, options);
    };
    if (subresource == "status") {
      if (edited == objects_[name]) return false;
      if (!send({}).ok()) return false;  // the text does not say whether quotas restrict a status
    } else {
      if (!IsAdmitted(step, objects_[name], edited, [&] { return send({.dry_run = true}); })) return false;

      if (counted_.IsReleasedLate(objects_[name], patch) && Shrinks(objects_[name], edited)) return false;
      AwaitAdmission("the step " + api::ToJson(step), [&] { return send({}); });
    }
    objects_[name] = edited;
    return true;
  }

  // Sets the first limit to one unit, and removes the last one.
  void EditQuota() {
    const auto limits = quotas_[0]["spec"]["hard"].members();
    const Value hard = Value()
                           .With(limits[limits.size() - 1].key.text(), nullptr)
                           .With(limits[0].key.text(), AmountOf(limits[0].key.text(), 1));
    const Value patch = Value().With({"spec", "hard"}, hard);
    t_.MustPatch(client::kResourceQuotas, NameOf(quotas_[0]), client::PatchType::kMerge, patch);
    quotas_[0] = api::ApplyMergePatch(quotas_[0], patch);
  }

  // The field `scopes` is immutable. If only the scopeSelector changes, Kubernetes waits for its periodic recount, for
  // which the text promises no time. In both cases, a new quota takes the place of the old one.
  void ReplaceQuota(const Value& drawn) {
    const Value old = std::exchange(quotas_[0], QuotaOf(drawn));
    const Value spec = quotas_[0]["spec"];
    if (spec["scopes"] != old["spec"]["scopes"] || Canonical(spec["hard"]) == Canonical(old["spec"]["hard"])) {
      t_.MustCreate(client::kResourceQuotas, quotas_[0]);
      t_.MustDelete(client::kResourceQuotas, NameOf(old));
      return;
    }
    Value patch = spec.With("scopeSelector", spec["scopeSelector"]);
    for (const api::Member& limit : old["spec"]["hard"].members()) {
      patch = patch.With({"hard", limit.key.text()}, spec["hard"][limit.key.text()]);
    }
    t_.MustPatch(client::kResourceQuotas, NameOf(old), client::PatchType::kMerge, Obj({{"spec", patch}}));
    quotas_[0] = old.With("spec", spec);
  }

  // Returns whether anything has changed.
  bool Take(const Value& step) {
    const std::string action = step["do"].str();
    if (action == "limit" || action == "replace") {
      action == "limit" ? EditQuota() : ReplaceQuota(step["quota"]);
      return true;
    }
    if (step.Has("object")) {
      const Value manifest = counted_.Manifest(t_.Name("tried"), step["object"]);
      const auto dry_run = [&] { return t_.Create(counted_.resource(), manifest, {.dry_run = true}); };
      if (!IsAdmitted(step, {}, step["object"], dry_run) || action == "try") return false;
      Create(step["object"]);
      return true;
    }
    if (own_.empty()) return false;
    const std::string name = own_[static_cast<size_t>(step["target"].AsInt()) % own_.size()];
    if (action == "edit") return Edit(step, name);
    if (!t_.Delete(counted_.resource(), name).ok()) t_.Discard("somebody else has deleted or protected " + name);
    objects_.erase(name);
    std::erase(own_, name);
    return true;
  }

  Trial& t_;
  const Counted& counted_;
  Judge judge_;
  int attempt_;
  Duration patience_;
  int names_ = 0;
  Value first_object_;
  std::map<std::string, Value> objects_;
  std::vector<std::string> own_;
  std::vector<Value> quotas_;
  std::unique_ptr<Watcher> watcher_;
};

}  // namespace

Value DrawQuota(Draw& draw, const std::vector<Value>& keys, const Value& spec) {
  Value chosen = Arr({draw.Pick("tight", keys)});
  const Value others = draw.Subset("keys", keys);
  for (const Value& key : others.items()) {
    if (key != chosen[0]) chosen = chosen.Append(key);
  }
  return Obj({{"spec", spec}, {"keys", chosen}, {"slack", draw.Pick("slack", {0, 0, -1, -1, 1, 9000, 9000, -9000})}});
}

Value DrawQuotaTrial(Draw& draw, Draw::Part object, Draw::Part quota, Draw::Part edit) {
  const auto step = [&](Draw& in) {
    const std::string action =
        in.Text("do", {"try", "try", "create", "create", "edit", "edit", "edit", "delete", "limit", "replace"});
    if (action == "replace") return Obj({{"do", action}, {"quota", in.One("quota", quota)}});
    if (action == "try" || action == "create")
      return Obj({{"do", action}, {"object", in.One("object", object).Without("status")}});
    const Value drawn = Obj({{"do", action}, {"target", in.Between("target", 0, 2)}});
    return action == "edit" ? drawn.With("edit", in.One("edit", edit)) : drawn;
  };
  Value steps = Arr({Obj({{"do", draw.Pick("first", {"try", "create"})},
                          {"object", draw.One("first object", object).Without("status")}})});
  const Value later = draw.List("steps", 0, 10, step);
  for (const Value& each : later.items()) steps = steps.Append(each);
  return Obj({{"existing", draw.List("existing", 0, 4, object)},
              {"quotas", draw.List("quotas", 1, 3, quota)},
              {"steps", steps}});
}

// Admission and the controller both write status.used, each from its own caches. If one of those lags, the usage can be
// wrong until the controller's periodic recount, minutes later. A trial that does not settle therefore starts again
// with pauses between its steps, and only the slowest attempt can fail.
void CheckQuotaTrial(Trial& t, const Value& input, const Counted& counted,
                     const std::vector<std::string_view>& contradictions) {
  for (int attempt = 0; attempt < 2; ++attempt) {
    try {
      return QuotaPlay(t, counted, contradictions, attempt, 3s).Run(input);
    } catch (const Violation& violation) {
      if (!violation.is_timeout) throw;
      t.Step(violation.what + " stays " + violation.actual + ", so the trial starts again more slowly");
    }
    t.DeleteObjects();
  }
  const auto play = [&] { QuotaPlay(t, counted, contradictions, 2, 30s).Run(input); };
  // A write that is repeated after a lost answer is charged twice.
  t.UnderFaults() ? t.Once(play) : play();
}

}  // namespace kp::conformance

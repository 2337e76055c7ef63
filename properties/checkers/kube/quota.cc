// "kube-quota": whatever is created, no namespace holds more than its ResourceQuotas allow: counts of objects ("pods",
// "count/RESOURCE") and the pods' requests of cpu and memory. An object counts from its creation to the last that
// anybody saw of it, or to its end, so that a delete which nobody saw blames no one. A quota does not affect objects
// that already exist, so an excess is a failure only if the history shows the creation that caused it.
//
// details: {quotas, created, exceeded, undecided}
#include <algorithm>
#include <map>
#include <set>

#include "properties/checkers/kube/kinds.h"
#include "properties/checkers/kube/words.h"
#include "reference/api/quantity.h"

namespace kp::checkers {

namespace kube {
namespace {

using api::Quantity;
using api::Value;

bool Ended(const Value& object) {
  const std::string_view phase = object.At({"status", "phase"}).AsString();
  return phase == "Succeeded" || phase == "Failed";
}

// In thousandths; 0 where the object does not count.
int64_t AmountOf(std::string_view limited, std::string_view resource, const Value& object) {
  const bool counted = limited == resource || (limited.starts_with("count/") && limited.substr(6) == resource);
  if (counted) return 1000;
  if (resource != "pods") return 0;
  const std::string_view name = limited.starts_with("requests.") ? limited.substr(9) : limited;
  if (name != "cpu" && name != "memory") return 0;
  int64_t sum = 0;
  for (const Value& container : object.At({"spec", "containers"}).items()) {
    sum += Quantity::OrZero(container.At({"resources", "requests", name})).MilliValue();
  }
  return sum;
}

// The versions at which the use of one limit changes.
struct Turn {
  int64_t version;
  bool created;  // ends come first where versions are equal
  int64_t amount;
  const std::string* key;
};

// By UID: the newest version of a list that has the object.
using LastListed = std::map<std::string, int64_t>;

LastListed ListedIn(const std::vector<Operation>& operations) {
  LastListed listed;
  for (const Operation& operation : operations) {
    for (const Value& item : operation.output["items"].items()) {
      int64_t& last = listed[item["metadata"]["uid"].str()];
      last = std::max(last, NumberOf(operation.output["resourceVersion"]));
    }
  }
  listed.erase("");
  return listed;
}

void AddTurns(const std::string& key, const std::map<int64_t, Change>& changes, std::string_view limited,
              const LastListed& listed, std::vector<Turn>& turns) {
  for (auto change = changes.begin(); change != changes.end();) {
    const Value uid = change->second.value.At({"metadata", "uid"});
    const auto first = change;
    int64_t end = 0;
    for (; change != changes.end() && change->second.value.At({"metadata", "uid"}) == uid; ++change) {
      if (end == 0 && (change->second.deleted || Ended(change->second.value))) end = change->first;
    }
    const auto last = listed.find(uid.str());
    if (end == 0) end = std::max(std::prev(change)->first, last == listed.end() ? 0 : last->second) + 1;
    const int64_t amount = AmountOf(limited, ResourceOf(key), first->second.value);
    if (amount == 0 || end <= first->first) continue;
    turns.push_back({first->first, true, amount, &key});
    turns.push_back({end, false, -amount, &key});
  }
}

// The keys and versions of the objects that were seen at their creation.
std::set<std::pair<std::string, int64_t>> CreationsIn(const std::vector<Operation>& operations) {
  std::set<std::pair<std::string, int64_t>> creations;
  for (const Operation& operation : operations) {
    if (operation.outcome != history::EventType::kOk) continue;
    const auto add = [&](const Value& object) {
      creations.emplace(KeyOf(operation.key.AsString(), object), VersionOf(object));
    };
    if (operation.function == "create") add(operation.output);
    // A watch without a version begins with ADDED events for the existing objects.
    const std::string_view start = operation.input["resourceVersion"].AsString();
    if (operation.function != "watch" || start.empty() || start == "0") continue;
    for (const Value& event : operation.output["events"].items()) {
      if (event["type"].AsString() == "ADDED") add(event["object"]);
    }
  }
  return creations;
}

class Quotas {
 public:
  explicit Quotas(const std::vector<Operation>& operations)
      : log_(ReadLog(operations)), creations_(CreationsIn(operations)), listed_(ListedIn(operations)) {}

  Verdict Take() {
    for (const auto& [key, changes] : log_.keys()) {
      if (ResourceOf(key) != "resourcequotas") continue;
      ++quotas_;
      std::set<std::string> limits;
      for (const auto& [version, change] : changes) {
        for (const api::Member& hard : change.value.At({"status", "hard"}).members()) {
          limits.insert(std::string(hard.key.text()));
        }
      }
      for (const std::string& limited : limits) CheckLimit(key, limited);
    }
    Verdict verdict{!exceeded_.empty()                   ? Valid::kFalse
                    : created_ > 0 && undecided_.empty() ? Valid::kTrue
                                                         : Valid::kUnknown};
    verdict.Observed(limited_, "creations were checked against a limit",
                     "nothing was created while a quota limited it");
    verdict.details = api::Obj({{"quotas", quotas_},
                                {"created", created_},
                                {"exceeded", exceeded_.ToValue()},
                                {"undecided", undecided_.ToValue()}});
    verdict.explanation = std::to_string(quotas_) + " quotas\n" + exceeded_.ToText("exceeded") +
                          undecided_.ToText("exceeded by objects that may be older than the limit");
    return verdict;
  }

 private:
  void CheckLimit(const std::string& quota, const std::string& limited) {
    const size_t slash = quota.find('/');
    const std::string name_space = quota.substr(slash, quota.find('/', slash + 1) - slash + 1);  // "/default/"
    std::vector<Turn> turns;
    for (const auto& [key, changes] : log_.keys()) {
      if (std::string_view(key).substr(ResourceOf(key).size()).starts_with(name_space)) {
        AddTurns(key, changes, limited, listed_, turns);
      }
    }
    std::sort(turns.begin(), turns.end(), [](const Turn& a, const Turn& b) {
      return a.version != b.version ? a.version < b.version : a.created < b.created;
    });
    int64_t used = 0;
    for (const Turn& turn : turns) {
      used += turn.amount;
      if (!turn.created) continue;
      ++created_;
      const Change* change = log_.At(quota, turn.version);
      if (!change || change->deleted) continue;
      const Value& hard = change->value.At({"status", "hard", limited});
      const int64_t most = Quantity::OrZero(hard).MilliValue();
      if (hard.is_null()) continue;
      ++limited_;
      if (used <= most) continue;
      const bool is_creation = creations_.contains({*turn.key, turn.version});
      (is_creation ? exceeded_ : undecided_).Add([&] {
        return *turn.key + (is_creation ? " was created" : " was first seen") + " at version " +
               std::to_string(turn.version) + " and raised " + limited + " to " + Quantity::FromMilli(used).ToString() +
               ", above " + quota + "'s limit of " + hard.str();
      });
    }
  }

  Log log_;
  const std::set<std::pair<std::string, int64_t>> creations_;
  const LastListed listed_;
  size_t quotas_ = 0;
  size_t created_ = 0;
  size_t limited_ = 0;
  Findings exceeded_;
  Findings undecided_;
};

}  // namespace
}  // namespace kube

Made MakeKubeQuota(std::string_view argument) {
  if (Status status = CheckArgument("kube-quota", argument, {}); !status.ok()) return status;
  return FromFunction([](const std::vector<Event>& events) -> Result<Verdict> {
    Result<std::vector<Operation>> operations = history::Pair(events);
    if (!operations.ok()) return operations.status();
    return kube::Quotas(*operations).Take();
  });
}

}  // namespace kp::checkers

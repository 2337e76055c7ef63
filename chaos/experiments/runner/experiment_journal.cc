#include "chaos/experiments/runner/experiment_journal.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "chaos/agent/orders.h"
#include "chaos/experiments/runner/object_edits.h"
#include "chaos/operators/world.h"
#include "reference/api/codecs/yaml.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr Duration kAnswerTime = 20s;
constexpr char kNamespace[] = "default";
constexpr char kLabel[] = "chaos.kubeproof/journal";
constexpr int kNumberLength = 8;

// One call of a client, waited for.
Result<Value> Await(fixtures::Cluster& cluster, const std::function<void(client::ObjectDone)>& call) {
  const auto answer = std::make_shared<std::optional<api::ApiResult<Value>>>();
  call([answer](const api::ApiResult<Value>& result) { *answer = result; });
  cluster.Pump([answer] { return answer->has_value(); }, kAnswerTime);
  if (!answer->has_value()) return Status(Code::kUnavailable, "the API server does not answer");
  if (!(*answer)->ok()) {
    const api::ApiStatus& error = (*answer)->error();
    return Status(error.code() == 404 ? Code::kNotFound : Code::kUnavailable, error.message());
  }
  return ***answer;
}

// What is there belongs to somebody else, and would be deleted in the end.
Status CheckIsNew(fixtures::Cluster& cluster, const Value& object) {
  const auto ref = World(cluster).RefTo(object);
  // Of a kind that the experiment itself defines.
  if (ref.status().code() == Code::kNotFound) return Status::Ok();
  if (!ref.ok()) return ref.status();
  const auto found = Await(cluster, [&](client::ObjectDone done) { cluster.client().Get(*ref, std::move(done)); });
  if (!found.ok()) return found.status().code() == Code::kNotFound ? Status::Ok() : found.status();
  return {Code::kAlreadyExists, object["kind"].str() + " " + ref->name + " is there already: give it another name in " +
                                    "the experiment, which deletes its objects"};
}

Status UncordonNodes(fixtures::Cluster& cluster, const std::string& number) {
  const auto nodes = Await(cluster, [&](client::ObjectDone done) {
    cluster.client().List({client::kNodes, "", "", ""}, {}, std::move(done));
  });
  if (!nodes.ok()) return nodes.status();
  for (const Value& node : (*nodes)["items"].items()) {
    if (node["metadata"]["annotations"][kCordonedBy].AsString() != number) continue;
    const Value patch = api::Obj({{"metadata", api::Obj({{"annotations", api::Obj({{kCordonedBy, nullptr}})}})},
                                  {"spec", api::Obj({{"unschedulable", nullptr}})}});
    const auto opened = Await(cluster, [&](client::ObjectDone done) {
      cluster.client().Patch(client::RefTo(client::kNodes, node), client::PatchType::kMerge, patch, {},
                             std::move(done));
    });
    if (!opened.ok() && opened.status().code() != Code::kNotFound) return opened.status();
  }
  return Status::Ok();
}

// What a fault may have changed: the object that it names, or all that it chooses from.
Result<std::vector<client::ObjectRef>> EditedBy(fixtures::Cluster& cluster, const ObjectFault& fault,
                                                const std::string& owner) {
  std::vector<client::ObjectRef> refs;
  if (fault.kind == FaultKind::kChangeObject) {
    const auto ref = World(cluster).RefTo(fault.object);
    if (ref.ok()) refs.push_back(*ref);
    return refs;
  }
  if (fault.kind != FaultKind::kTaint && fault.kind != FaultKind::kFailPods) return refs;
  const bool on_nodes = fault.on_nodes();
  const client::ObjectRef all = {on_nodes ? client::kNodes : client::kPods, on_nodes ? "" : fault.ns, "", ""};
  const auto list = Await(cluster, [&](client::ObjectDone done) { cluster.client().List(all, {}, std::move(done)); });
  if (!list.ok()) return list.status();
  for (const Value& object : (*list)["items"].items()) {
    if (IsEditedBy(object, owner)) refs.push_back(client::RefTo(all.resource, object));
  }
  return refs;
}

Status UndoEdits(fixtures::Cluster& cluster, const OpenRun& run) {
  const std::string owner = run.number + "/";
  for (const PlannedBreak& fault : run.experiment.faults) {
    if (!fault.object) continue;
    const auto refs = EditedBy(cluster, *fault.object, owner);
    if (!refs.ok()) return refs.status();
    for (const client::ObjectRef& ref : *refs) {
      const auto undone = std::make_shared<std::optional<Status>>();
      UndoEdit(cluster.client(), ref, owner, [undone](const Status& status) { *undone = status; });
      cluster.Pump([undone] { return undone->has_value(); }, kAnswerTime);
      Status status = undone->value_or(Status(Code::kUnavailable, "the API server does not answer"));
      if (!status.ok()) return status;
    }
  }
  return Status::Ok();
}

// Agents end the faults that nobody orders any more.
Status EndOrders(fixtures::Cluster& cluster, const std::string& number) {
  const std::string label = std::string(kOrderLabel) + "=" + number;
  const auto orders = Await(cluster, [&](client::ObjectDone done) {
    cluster.client().List(OrderRef(""), {.label_selector = label}, std::move(done));
  });
  if (!orders.ok()) return orders.status();
  for (const Value& order : (*orders)["items"].items()) {
    const auto ended = Await(cluster, [&](client::ObjectDone done) {
      cluster.client().Delete(client::RefTo(client::kConfigMaps, order), {}, std::move(done));
    });
    if (!ended.ok() && ended.status().code() != Code::kNotFound) return ended.status();
  }
  return Status::Ok();
}

}  // namespace

client::ObjectRef JournalOf(const std::string& number) {
  return {client::kConfigMaps, kNamespace, "kubeproof-chaos-" + number, ""};
}

Status AskToStop(fixtures::Cluster& cluster, const std::string& number, const std::string& who) {
  const Value patch = api::Obj({{"data", api::Obj({{kStoppedBy, who}})}});
  return Await(cluster,
               [&](client::ObjectDone done) {
                 cluster.client().Patch(JournalOf(number), client::PatchType::kMerge, patch, {}, std::move(done));
               })
      .status();
}

Result<std::string> OpenJournal(fixtures::Cluster& cluster, const Experiment& experiment, const std::string& wanted) {
  for (const Value& object : experiment.objects) {
    if (Status is_new = CheckIsNew(cluster, object); !is_new.ok()) return is_new;
  }
  const std::string number = wanted.empty() ? cluster.env().random().NameSuffix(kNumberLength) : wanted;
  const client::ObjectRef ref = JournalOf(number);
  const Value journal =
      api::Obj({{"metadata", api::Obj({{"name", ref.name}, {"labels", api::Obj({{kLabel, number}})}})},
                {"data", api::Obj({{"experiment", api::ToYaml(experiment.source)}})}});
  const auto written = Await(cluster, [&](client::ObjectDone done) {
    cluster.client().Create({client::kConfigMaps, kNamespace, "", ""}, journal, {}, std::move(done));
  });
  if (!written.ok())
    return Status(written.status().code(), "the journal cannot be written: " + written.status().message());
  return number;
}

Result<std::vector<OpenRun>> OpenRuns(fixtures::Cluster& cluster, const std::string& number) {
  const client::ListOptions options{.label_selector = kLabel,
                                    .field_selector = number.empty() ? "" : "metadata.name=" + JournalOf(number).name};
  const auto journals = Await(cluster, [&](client::ObjectDone done) {
    cluster.client().List({client::kConfigMaps, kNamespace, "", ""}, options, std::move(done));
  });
  if (!journals.ok()) return journals.status();
  std::vector<OpenRun> runs;
  for (const Value& journal : (*journals)["items"].items()) {
    const Value& metadata = journal["metadata"];
    auto experiment = Experiment::Parse(journal["data"]["experiment"].AsString());
    if (!experiment.ok()) {
      return Status(Code::kDataLoss, "ConfigMap " + metadata["name"].str() + ": " + experiment.status().message());
    }
    runs.push_back({metadata["labels"][kLabel].str(), metadata["creationTimestamp"].str(), *std::move(experiment)});
  }
  return runs;
}

Status Undo(fixtures::Cluster& cluster, const OpenRun& run) {
  // It asks for no rights that the faults themselves did not need.
  const auto has_orders = [](const PlannedBreak& fault) { return fault.node || fault.process; };
  const auto marks_nodes = [](const PlannedBreak& fault) { return fault.object && fault.object->on_nodes(); };
  if (std::ranges::any_of(run.experiment.faults, has_orders)) {
    if (Status ended = EndOrders(cluster, run.number); !ended.ok()) return ended;
  }
  if (std::ranges::any_of(run.experiment.faults, marks_nodes)) {
    if (Status opened = UncordonNodes(cluster, run.number); !opened.ok()) return opened;
  }
  if (Status restored = UndoEdits(cluster, run); !restored.ok()) return restored;
  World world(cluster);
  const std::vector<Value>& objects = run.experiment.objects;
  for (size_t left = objects.size(); left > 0; --left) {
    if (Status deleted = world.Delete(objects[left - 1]); !deleted.ok()) return deleted;
  }
  const auto closed = Await(
      cluster, [&](client::ObjectDone done) { cluster.client().Delete(JournalOf(run.number), {}, std::move(done)); });
  return closed.ok() || closed.status().code() == Code::kNotFound ? Status::Ok() : closed.status();
}

}  // namespace kp::chaos

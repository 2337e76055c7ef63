#include "reference/controllers/framework/revisions.h"

#include <algorithm>
#include <tuple>

#include "reference/api/codecs/typed_json.h"
#include "reference/client/resources.h"
#include "reference/controllers/framework/ownership.h"
#include "reference/controllers/framework/template_hash.h"

namespace kp::controllers {

using api::ControllerRevisionView;
using api::Obj;
using api::RevisedWorkloadView;
using api::Value;
using client::kControllerRevisions;

namespace {

Value PatchTo(const Value& pod_template) {
  return Obj({{"spec", Obj({{"template", pod_template.With("$patch", "replace")}})}});
}

// kubectl and Kubernetes's own controllers compare the bytes of a revision with those that they would write.
Value AsWrittenByGo(const Value& pod_template) {
  return api::AsTyped(api::BuiltinKind("", "v1", "PodTemplate"), Obj({{"template", pod_template}}))["template"];
}

void CreateRevision(const ClusterView& view, const client::Resource& owners, const RevisedWorkloadView& owner,
                    std::string_view hash_label, const Value& data, int64_t number, Plan& plan) {
  const std::string hash = TemplateHash(owner.Template(), owner.CollisionCount());
  // The pods of a StatefulSet have the whole name of their revision in a label.
  constexpr size_t kLongestLabel = 63;
  const size_t room = owner.Kind() == "StatefulSet" ? kLongestLabel - 1 - hash.size() : owner.Name().size();
  const std::string name = NameWithHash(owner.Name().substr(0, room), hash);
  if (!view.Get(kControllerRevisions, owner.Namespace(), name).is_null()) {
    // Another template has this hash: hash again with the next collision count.
    const Value status = owner.WorkloadStatus().With("collisionCount", owner.CollisionCount() + 1);
    plan.writes.push_back(Write::UpdateStatus(owners, owner.object(), status));
    return;
  }
  const api::MetadataView pod_template(owner.Template());
  Value meta = Obj({{"name", name},
                    {"namespace", owner.Namespace()},
                    {"labels", pod_template.Labels().With(hash_label, hash)},
                    {"ownerReferences", api::Arr({api::OwnerReference::ToController(owner.object()).ToValue()})}});
  if (!owner.Annotations().empty()) meta = meta.With("annotations", owner.Annotations());
  plan.writes.push_back(
      Write::Create({kControllerRevisions, std::string(owner.Namespace()), "", ""}, Obj({{"apiVersion", "apps/v1"},
                                                                                         {"kind", "ControllerRevision"},
                                                                                         {"metadata", meta},
                                                                                         {"data", data},
                                                                                         {"revision", number}})));
}

}  // namespace

std::optional<RevisionList> SyncRevisions(const ClusterView& view, const client::Resource& owners,
                                          const RevisedWorkloadView& owner, std::string_view hash_label, Plan& plan) {
  const auto claimed = Claim(view, kControllerRevisions, owner.object(), plan);
  if (!claimed || !plan.writes.empty()) return std::nullopt;
  RevisionList revisions(claimed->begin(), claimed->end());
  std::ranges::sort(revisions, {}, [](const ControllerRevisionView& revision) {
    return std::tuple(revision.Revision(), revision.CreationTimestamp(), revision.Name());
  });
  const Value data = PatchTo(AsWrittenByGo(owner.Template()));
  // Earlier versions of kubeproof stored the template without its empty fields.
  const auto has_template = [&](const ControllerRevisionView& revision) {
    return revision.Data() == data || revision.Data() == PatchTo(owner.Template());
  };
  if (!revisions.empty() && has_template(revisions.back())) return revisions;
  if (owner.IsBeingDeleted()) return std::nullopt;
  const int64_t next = revisions.empty() ? 1 : revisions.back().Revision() + 1;
  const auto former = std::find_if(revisions.rbegin(), revisions.rend(), has_template);
  if (former == revisions.rend()) {
    CreateRevision(view, owners, owner, hash_label, data, next, plan);
  } else {
    // The owner returns to a template that it has had.
    plan.writes.push_back(
        Write::Update(client::RefTo(kControllerRevisions, former->object()), former->object().With("revision", next)));
  }
  return std::nullopt;
}

void CleanUpRevisions(const RevisedWorkloadView& owner, const RevisionList& revisions,
                      const std::set<std::string, std::less<>>& used, Plan& plan) {
  if (owner.RevisionHistoryLimit() < 0) return;  // a StatefulSet may have that, and then keeps all revisions
  RevisionList old(revisions.begin(), std::prev(revisions.end()));
  std::erase_if(old, [&](const ControllerRevisionView& revision) { return used.contains(revision.Name()); });
  const int64_t counted = owner.Kind() == "DaemonSet" ? std::ssize(revisions) - 1 : std::ssize(old);
  const int64_t surplus = counted - owner.RevisionHistoryLimit();
  for (int64_t i = 0; i < surplus && i < std::ssize(old); ++i) {
    const Value& revision = old[static_cast<size_t>(i)].object();
    if (!api::MetadataView(revision).IsBeingDeleted()) {
      plan.writes.push_back(Write::DeleteThis(kControllerRevisions, revision));
    }
  }
}

}  // namespace kp::controllers

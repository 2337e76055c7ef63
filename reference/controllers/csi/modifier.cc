// Has a driver change volumes whose claims name another VolumeAttributesClass.
//
// Source: kubernetes-csi/external-resizer pkg/modifycontroller.
#include <vector>

#include "reference/api/views/storage.h"
#include "reference/base/strings.h"
#include "reference/client/csi/csi.pb.h"
#include "reference/client/csi/csi_capability.h"
#include "reference/client/resources.h"
#include "reference/controllers/csi/driver_answers.h"
#include "reference/controllers/csi/storage_driver.h"

namespace kp::controllers {
namespace {

using api::Obj;
using api::Value;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kVolumeAttributesClasses;
using ClaimView = api::PersistentVolumeClaimView;
using VolumeView = api::PersistentVolumeView;
using Answer = ::csi::v1::ControllerModifyVolumeResponse;

constexpr Duration kNotReady = 500ms;
constexpr Duration kModifyPatience = 60s;

std::string WantedBy(const ClaimView& claim) { return claim.Spec()["volumeAttributesClassName"].str(); }
std::string ClassOf(const ClaimView& claim) {
  return claim.object()["status"]["currentVolumeAttributesClassName"].str();
}

Value WithoutModifying(const Value& status) {
  std::vector<Value> others;
  for (const Value& condition : status["conditions"].items()) {
    const std::string_view type = condition["type"].AsString();
    if (type != "ModifyingVolume" && type != "ModifyVolumeError") others.push_back(condition);
  }
  return others.empty() ? status.Without("conditions") : status.With("conditions", Value::Array(std::move(others)));
}

// `state` is "Pending", "InProgress" or "Infeasible". `why` is "" while nothing has gone wrong.
Value Modifying(const ClaimView& claim, const std::string& target, std::string_view state, const std::string& why,
                WallTime now) {
  Value status = WithoutModifying(claim.object()["status"]);
  status = status.With("modifyVolumeStatus", Obj({{"targetVolumeAttributesClassName", target}, {"status", state}}));
  if (state == "Pending") return status;
  const std::string end = why.empty() ? " is in progress." : " failed. Waiting for retry.";
  const auto add = [&](std::string_view type, const std::string& message) {
    const Value condition =
        Obj({{"type", type}, {"status", "True"}, {"lastTransitionTime", FormatRfc3339(now)}, {"message", message}});
    status = status.With("conditions", status["conditions"].Append(condition));
  };
  add("ModifyingVolume", "Modifying volume to " + Quote(target) + end);
  if (!why.empty()) add("ModifyVolumeError", why);
  return status;
}

class VolumeModifier : public Controller {
 public:
  explicit VolumeModifier(std::shared_ptr<StorageDriver> driver) : driver_(std::move(driver)) {}

  std::string_view name() const override { return "csi-resizer"; }
  std::vector<Watch> watches() const override {
    return {{kPersistentVolumeClaims, WakeChanging},
            {kPersistentVolumes, WakeClaimOfVolume},
            {kVolumeAttributesClasses, WakeClaims}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const ClaimView claim(view.Get(kPersistentVolumeClaims, key));
    if (!WantsOther(claim)) return plan;
    if (!driver_->IsReady()) {
      plan.requeue_after = kNotReady;
      return plan;
    }
    const VolumeView volume(view.Get(kPersistentVolumes, claim.VolumeName()));
    if (volume.CsiDriver() != driver_->name() ||
        !driver_->Can(::csi::v1::ControllerServiceCapability::RPC::MODIFY_VOLUME))
      return plan;
    const Value& wanted = view.Get(kVolumeAttributesClasses, WantedBy(claim));
    if (wanted.is_null() || wanted["driverName"].AsString() != driver_->name()) {
      plan.SetStatus(kPersistentVolumeClaims, claim.object(), Modifying(claim, WantedBy(claim), "Pending", "", now));
      return plan;
    }
    Modify(claim, volume, wanted, view.steady(), now, plan);
    return plan;
  }

 private:
  static bool WantsOther(const ClaimView& claim) {
    return claim.Phase() == "Bound" && !WantedBy(claim).empty() && WantedBy(claim) != ClassOf(claim);
  }
  static void WakeChanging(const Change& change, const ClusterView& view, Keys& keys) {
    if (WantsOther(ClaimView(change.now))) WakeItself(change, view, keys);
  }
  static void WakeClaimOfVolume(const Change& change, const ClusterView& view, Keys& keys) {
    const auto claim = api::ClaimReference::Of(VolumeView(change.now).ClaimRef());
    WakeChanging({Value(), view.Get(kPersistentVolumeClaims, claim.ns, claim.name)}, view, keys);
  }
  static void WakeClaims(const Change& change, const ClusterView& view, Keys& keys) {
    for (const auto& claim : view.List<ClaimView>(kPersistentVolumeClaims, "")) {
      if (WantsOther(claim) && WantedBy(claim) == api::MetadataView(change.object()).Name())
        keys.insert(client::KeyOf(claim.object()));
    }
  }

  void Modify(const ClaimView& claim, const VolumeView& volume, const Value& wanted, Time steady, WallTime now,
              Plan& plan) const {
    const std::string target = WantedBy(claim);
    const std::string call = std::string(claim.Uid()) + " " + target;
    const std::string about = "volume " + std::string(claim.Name()) + " with vac " + target;
    if (answers_.Find(call) != nullptr) return Finish(claim, volume, target, about, plan);
    if (const auto error = answers_.TakeError(call)) {
      plan.Record(claim.object(), "Warning", "VolumeModifyFailed", client::RpcError(*error));
      const char* state = error->code() == Code::kInvalidArgument ? "Infeasible" : "InProgress";
      return plan.SetStatus(kPersistentVolumeClaims, claim.object(),
                            Modifying(claim, target, state, error->message(), now));
    }
    if (!answers_.MayAsk(call, steady, plan)) return;
    const Value& before = claim.object()["status"]["modifyVolumeStatus"];
    if (before["targetVolumeAttributesClassName"].AsString() != target || before["status"].AsString() == "Pending") {
      return plan.SetStatus(kPersistentVolumeClaims, claim.object(), Modifying(claim, target, "InProgress", "", now));
    }
    plan.Record(claim.object(), "Normal", "VolumeModify", "external resizer is modifying " + about);
    ::csi::v1::ControllerModifyVolumeRequest request;
    request.set_volume_id(std::string(volume.CsiVolumeHandle()));
    for (const auto& [key, value] : client::TextsOf(wanted["parameters"]))
      (*request.mutable_mutable_parameters())[key] = value;
    plan.errand = [this, call, request](const Completion<Status>& done) {
      driver_->calls().Call<Answer>("csi.v1.Controller/ControllerModifyVolume", request,
                                    alive_.Wrap([this, call, done](const Result<Answer>& answer) {
                                      answers_.Put(call, driver_->Now(), answer);
                                      done(Status::Ok());
                                    }),
                                    kModifyPatience);
    };
  }

  void Finish(const ClaimView& claim, const VolumeView& volume, const std::string& target, const std::string& about,
              Plan& plan) const {
    if (volume.Spec()["volumeAttributesClassName"].AsString() != target) {
      const Value changed = volume.object().With({"spec", "volumeAttributesClassName"}, target);
      return plan.writes.push_back(Write::Update(client::RefTo(kPersistentVolumes, changed), changed));
    }
    const Value status = WithoutModifying(claim.object()["status"])
                             .Without("modifyVolumeStatus")
                             .With("currentVolumeAttributesClassName", target);
    Write end = Write::UpdateStatus(kPersistentVolumeClaims, claim.object(), status);
    end.event = EventNote{claim.object(), "Normal", "VolumeModifySuccessful",
                          "external resizer modified " + about + " successfully"};
    plan.writes.push_back(std::move(end));
    answers_.Forget(std::string(claim.Uid()) + " " + target);
  }

  std::shared_ptr<StorageDriver> driver_;
  mutable DriverAnswers<Answer> answers_;  // by the claim's uid and the class
  Alive alive_;
};

}  // namespace

std::unique_ptr<Controller> MakeVolumeModifier(std::shared_ptr<StorageDriver> driver) {
  return std::make_unique<VolumeModifier>(std::move(driver));
}

}  // namespace kp::controllers

// Says how much room a driver has for volumes of its classes, as CSIStorageCapacity objects: schedulers keep pods from
// nodes where a volume cannot be made. Only for drivers whose CSIDriver asks for it (storageCapacity).
//
// Source: kubernetes-csi/external-provisioner pkg/capacity/capacity.go.
#include <set>

#include "reference/api/quantity.h"
#include "reference/api/views/storage.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/client/csi/csi.pb.h"
#include "reference/client/resources.h"
#include "reference/controllers/csi/class_parameters.h"
#include "reference/controllers/csi/driver_answers.h"
#include "reference/controllers/csi/storage_driver.h"
#include "reference/controllers/csi/volume_topology.h"

namespace kp::controllers {
namespace {

using api::Obj;
using api::Value;
using client::kCSIStorageCapacities;
using client::kStorageClasses;
using Answer = ::csi::v1::GetCapacityResponse;

constexpr Duration kNotReady = 500ms;
constexpr Duration kCapacityPeriod = 1min;
constexpr Duration kCapacityPatience = 60s;
constexpr char kCapacityNamespace[] = "kube-system";

class CapacityReporter : public Controller {
 public:
  explicit CapacityReporter(std::shared_ptr<StorageDriver> driver) : driver_(std::move(driver)) {}

  std::string_view name() const override { return "csi-provisioner"; }
  std::vector<Watch> watches() const override {
    return {{kStorageClasses, WakeItself},
            {client::kCSIDrivers, WakeClasses},
            {client::kCSINodes, WakeClasses},
            {client::kNodes, OnNewLabels(WakeClasses)},
            {kCSIStorageCapacities}};
  }

  // Keys are the names of classes.
  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    if (!driver_->IsReady()) {
      plan.requeue_after = kNotReady;
      return plan;
    }
    const api::StorageClassView storage_class(view.Get(kStorageClasses, key));
    const bool is_asked = storage_class.Provisioner() == driver_->name() &&
                          driver_->Can(::csi::v1::ControllerServiceCapability::RPC::GET_CAPACITY) &&
                          view.Get(client::kCSIDrivers, driver_->name())["spec"]["storageCapacity"].AsBool();
    std::vector<Segments> places;
    if (is_asked && driver_->HasTopology()) places = PlacesFor(view, driver_->name(), storage_class.object(), "");
    if (is_asked && !driver_->HasTopology()) places.emplace_back();
    std::set<std::string> names;
    for (const Segments& place : places) {
      const std::string name = NameOf(key, place);
      names.insert(name);
      Report(view, storage_class, place, name, plan);
    }
    DropOthers(view, key, names, plan);
    return plan;
  }

 private:
  static void WakeClasses(const Change&, const ClusterView& view, Keys& keys) {
    for (const Value& each : view.List(kStorageClasses, "")) keys.insert(client::KeyOf(each));
  }

  std::string NameOf(const std::string& storage_class, const Segments& place) const {
    std::string text = driver_->name() + "\n" + storage_class;
    for (const auto& [label, value] : place) text += "\n" + label + "=" + value;
    return "csisc-" + HexEncode(Sha256(text)).substr(0, 16);
  }

  void Report(const ClusterView& view, const api::StorageClassView& storage_class, const Segments& place,
              const std::string& name, Plan& plan) const {
    const Answer* answer = answers_.Find(name);
    const auto asked = asked_at_.find(name);
    const bool is_old = asked == asked_at_.end() || view.steady() - asked->second >= kCapacityPeriod;
    if (answer != nullptr) Write(view, storage_class, place, name, *answer, plan);
    plan.RequeueAfter(is_old ? kCapacityPeriod : kCapacityPeriod - (view.steady() - asked->second));
    if (!is_old || plan.errand || !answers_.MayAsk(name, view.steady(), plan)) return;
    const auto own = DriverParameters(storage_class.object()["parameters"]);
    if (!own.ok()) return;
    ::csi::v1::GetCapacityRequest request;
    request.mutable_parameters()->insert(own->begin(), own->end());
    request.mutable_accessible_topology()->mutable_segments()->insert(place.begin(), place.end());
    asked_at_[name] = view.steady();
    plan.errand = [this, name, request](const Completion<Status>& done) {
      driver_->calls().Call<Answer>("csi.v1.Controller/GetCapacity", request,
                                    alive_.Wrap([this, name, done](const Result<Answer>& got) {
                                      answers_.Put(name, driver_->Now(), got);
                                      done(Status::Ok());
                                    }),
                                    kCapacityPatience);
    };
  }

  void Write(const ClusterView& view, const api::StorageClassView& storage_class, const Segments& place,
             const std::string& name, const Answer& answer, Plan& plan) const {
    Value labels = Value::EmptyObject();
    for (const auto& [label, value] : place) labels = labels.With(std::string_view(label), value);
    const Value& before = view.Get(kCSIStorageCapacities, kCapacityNamespace, name);
    const Value capacity(std::to_string(answer.available_capacity()));
    if (!before.is_null() && api::Quantity::OrZero(before["capacity"]) == api::Quantity::OrZero(capacity)) return;
    Value object = before;
    if (before.is_null()) {
      object = Obj({{"apiVersion", "storage.k8s.io/v1"},
                    {"kind", "CSIStorageCapacity"},
                    {"metadata", Obj({{"name", name},
                                      {"namespace", kCapacityNamespace},
                                      {"labels", Obj({{"csi.storage.k8s.io/drivername", driver_->name()}})}})},
                    {"storageClassName", storage_class.Name()},
                    {"nodeTopology", Obj({{"matchLabels", labels}})}});
    }
    object = object.With("capacity", capacity);
    if (answer.has_maximum_volume_size())
      object = object.With("maximumVolumeSize", std::to_string(answer.maximum_volume_size().value()));
    const client::ObjectRef ref{kCSIStorageCapacities, kCapacityNamespace, before.is_null() ? "" : name, ""};
    plan.writes.push_back(before.is_null() ? controllers::Write::Create(ref, object)
                                           : controllers::Write::Update(ref, object));
  }

  // Of places where the driver is no more, and of classes that are gone.
  void DropOthers(const ClusterView& view, const std::string& storage_class, const std::set<std::string>& names,
                  Plan& plan) const {
    for (const Value& object : view.List(kCSIStorageCapacities, kCapacityNamespace)) {
      const api::MetadataView capacity(object);
      const bool is_ours = capacity.Label("csi.storage.k8s.io/drivername") == driver_->name() &&
                           object["storageClassName"].AsString() == storage_class;
      if (is_ours && !names.contains(std::string(capacity.Name())))
        plan.writes.push_back(controllers::Write::DeleteThis(kCSIStorageCapacities, object));
    }
  }

  std::shared_ptr<StorageDriver> driver_;
  mutable DriverAnswers<Answer> answers_;         // by name of the object
  mutable std::map<std::string, Time> asked_at_;  // the same
  Alive alive_;
};

}  // namespace

std::unique_ptr<Controller> MakeCapacityReporter(std::shared_ptr<StorageDriver> driver) {
  return std::make_unique<CapacityReporter>(std::move(driver));
}

}  // namespace kp::controllers

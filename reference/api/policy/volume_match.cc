#include "reference/api/policy/volume_match.h"

#include <algorithm>

#include "reference/api/quantity.h"
#include "reference/api/selectors/node_selector.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/storage.h"

namespace kp::api {

namespace {

Quantity SizeOf(const Value& volume) { return Quantity::OrZero(volume["spec"]["capacity"]["storage"]); }

bool OffersModes(const Value& volume, const Value& claim) {
  const auto offered = volume["spec"]["accessModes"].items();
  const auto asked = claim["spec"]["accessModes"].items();
  return std::all_of(asked.begin(), asked.end(), [&](const Value& mode) {
    return std::find(offered.begin(), offered.end(), mode) != offered.end();
  });
}

bool HasLabelsFor(const Value& volume, const Value& claim) {
  const Value& wanted = claim["spec"]["selector"];
  if (wanted.is_null()) return true;
  const auto selector = Selector::FromLabelSelector(wanted);
  return selector.ok() && selector->Matches(volume["metadata"]["labels"]);
}

bool IsReachable(const Value& volume, const Value& node) {
  const Value& required = volume["spec"]["nodeAffinity"]["required"];
  return node.is_null() || required.is_null() || MatchesNodeSelector(required, node);
}

// For a node, the scheduler chooses, and it only compares sizes.
bool IsBetter(const Value& volume, const Value& best, const Value& node) {
  const size_t modes = volume["spec"]["accessModes"].size();
  const size_t best_modes = best["spec"]["accessModes"].size();
  if (node.is_null() && modes != best_modes) return modes < best_modes;
  return SizeOf(volume) < SizeOf(best);
}

}  // namespace

bool IsReservedFor(const Value& volume, const Value& claim) {
  const Value& reference = volume["spec"]["claimRef"];
  const Value& meta = claim["metadata"];
  return !reference.is_null() && reference["name"] == meta["name"] && reference["namespace"] == meta["namespace"] &&
         (reference["uid"].empty() || reference["uid"] == meta["uid"]);
}

bool IsBoundTo(const Value& volume, const Value& claim) {
  return IsReservedFor(volume, claim) && !volume["spec"]["claimRef"]["uid"].empty();
}

std::string MismatchOf(const Value& volume, const Value& claim) {
  const Value& asked = claim["spec"];
  const Value& offered = volume["spec"];
  if (volume["metadata"].Has("deletionTimestamp"))
    return "the volume is marked for deletion \"" + volume["metadata"]["name"].str() + "\"";
  if (SizeOf(volume) < Quantity::OrZero(asked["resources"]["requests"]["storage"])) return "requested PV is too small";
  if (StorageClassNameOf(volume).AsString() != StorageClassNameOf(claim).AsString())
    return "storageClassName does not match";
  if (offered["volumeAttributesClassName"].AsString() != asked["volumeAttributesClassName"].AsString())
    return "volumeAttributesClassName does not match";
  if (offered["volumeMode"].AsString("Filesystem") != asked["volumeMode"].AsString("Filesystem"))
    return "incompatible volumeMode";
  if (!OffersModes(volume, claim)) return "incompatible accessMode";
  return "";
}

Value BestVolume(const std::vector<Value>& volumes, const Value& claim, const Value& node) {
  Value best;
  for (const Value& volume : volumes) {
    // A volume that is reserved for the claim may have any StorageClass.
    const Value offer = IsReservedFor(volume, claim) ? volume.With({"metadata", "annotations", kOldClassAnnotation},
                                                                   StorageClassNameOf(claim).str())
                                                     : volume;
    if (!MismatchOf(offer, claim).empty()) continue;
    if (IsReservedFor(volume, claim)) return volume;
    if (volume["spec"].Has("claimRef") || volume["status"]["phase"].AsString() != "Available") continue;
    if (!HasLabelsFor(volume, claim) || !IsReachable(volume, node)) continue;
    if (best.is_null() || IsBetter(volume, best, node)) best = volume;
  }
  return best;
}

}  // namespace kp::api

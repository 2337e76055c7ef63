// The managers of an object's replicas as those of its Scale, which is another kind, and back.
//
// Source: k8s.io/apimachinery/pkg/util/managedfields, ScaleHandler.
#pragma once

#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// metadata.managedFields of the Scale of an object of kind `parent` that has `managed`.
api::Value ManagersOfScale(const api::Kind& parent, const api::Value& managed);
// `managed` of an object of kind `parent` after its Scale got `scaled`.
api::Value ManagersAfterScale(const api::Kind& parent, const api::Value& managed, const api::Value& scaled);

}  // namespace kp::apiserver

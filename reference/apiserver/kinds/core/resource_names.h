// Names of resources (cpu, requests.storage, example.com/gpu) and the amounts that they may have.
// Source: kubernetes pkg/apis/core/helper/helpers.go, pkg/apis/core/validation/validation.go.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// Without a domain, or with one of Kubernetes' own.
bool IsNativeResource(std::string_view name);
// "hugepages-2Mi".
bool IsHugePageResource(std::string_view name);
// Of devices and the like, which are counted.
bool IsExtendedResource(std::string_view name);
// Requests may be below limits.
bool IsOvercommitAllowed(std::string_view name);
// What a ResourceQuota limits: all that has no domain and is known, but for "storage".
bool IsStandardQuotaResource(std::string_view name);

// Any resource; one of a container; one of a quota. `field` is the entry.
void CheckResourceName(std::string_view name, const std::string& field, api::FieldCauses& causes);
void CheckContainerResourceName(std::string_view name, const std::string& field, api::FieldCauses& causes);
void CheckQuotaResourceName(std::string_view name, const std::string& field, api::FieldCauses& causes);
// Never negative, and whole where things are counted.
void CheckResourceAmount(std::string_view name, const api::Value& amount, const std::string& field,
                         api::FieldCauses& causes);

}  // namespace kp::apiserver

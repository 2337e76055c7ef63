// Source: kubernetes pkg/apis/resource/v1/defaults.go, SetDefaults_DeviceTaint.
#pragma once

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::apiserver {

inline api::Value WithTimeAdded(const api::Value& taint, WallTime now) {
  return taint["timeAdded"].empty() ? taint.With("timeAdded", FormatRfc3339(now)) : taint;
}

}  // namespace kp::apiserver

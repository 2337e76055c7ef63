// The generator of the model of LimitRanges. Its input has these members:
//
//   ranges:    the spec.limits of each LimitRange
//   pods:      the specs of pods, most of which are at a bound or next to it
//   claims:    the sizes of claims in mebibytes
//   existing:  a `pod` and the `claim size` that precede the ranges, and `new sizes` of that pod; or null
//   changes:   each with `do`, which is nudge (the `amount` with that number), replace, recreate or delete, with the
//   number of
//              a `target`, and with a new `range`
//   both defaults: an item of spec.limits that has them for one resource
//   neighbour: whether a calm simulation has a LimitRange in another namespace
#pragma once

#include "conformance/properties/admission/pod_resources.h"

namespace kp::conformance {

Value DrawLimitRangeTrial(Draw& draw, const PodFeatures& features);

}  // namespace kp::conformance

// The documented meaning of selectors and tolerations, for drawn pods and described nodes (see stage.h).
#pragma once

#include "conformance/behaviours/objects.h"
#include "conformance/trials/draw.h"

namespace kp::conformance::scheduling {

inline constexpr char kRequired[] = "requiredDuringSchedulingIgnoredDuringExecution";
inline constexpr char kPreferred[] = "preferredDuringSchedulingIgnoredDuringExecution";

// A null selector selects nothing, and an empty one selects everything.
bool Selects(const Value& selector, const Value& labels);
bool Mentions(const Value& selector, const Value& key);
// The labelSelector of a spread constraint or an affinity term, with the requirements that its matchLabelKeys and
// mismatchLabelKeys take from the labels of its pod.
Value MergedSelector(const Value& term, const Value& labels);

bool MeetsNodeSelector(const Value& spec, const Value& node);
bool MeetsNodeTerm(const Value& term, const Value& node);
bool MeetsNodeAffinity(const Value& spec, const Value& node);
bool Tolerates(const Value& spec, const Value& taint);
// Whether the node has a PreferNoSchedule taint that the pod does not tolerate.
bool IsDiscouraged(const Value& spec, const Value& node);

// The labels trial, app and rev of a pod, and a selector of them that requires the trial.
Value DrawPodLabels(Draw& draw);
Value DrawPodSelector(Draw& draw);
// A fate for Stage::Populate; mostly none.
Value DrawFate(Draw& draw);

}  // namespace kp::conformance::scheduling

// The check that the expressions and patches of an experiment name only fields that their objects can have.
#pragma once

#include <string>

#include "chaos/experiments/runner/plan/experiment.h"
#include "fixtures/backends/cluster/cluster.h"
#include "reference/api/schema.h"

namespace kp::chaos {

class SteadyState;

// Checks probes, abort conditions, triggers and patches against the schemas of the API server, or of the CRDs that the
// experiment creates. Returns kInvalidArgument for a mistake, and kUnavailable if a schema cannot be read. A kind that
// the server does not describe yet is left to CheckLateFields.
Status CheckFields(const Experiment& experiment, fixtures::Cluster& cluster);

// The same once the steady state holds, for custom kinds, which an operator may have installed meanwhile, and for the
// objects that `path` probes have returned.
Status CheckLateFields(const Experiment& experiment, const SteadyState& steady, fixtures::Cluster& cluster);

// The same for one expression, in which `self` is an object of this kind.
Status CheckExpressionOf(const api::GroupVersionKind& kind, const std::string& expression, fixtures::Cluster& cluster);

}  // namespace kp::chaos

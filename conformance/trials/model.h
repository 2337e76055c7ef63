// An executable model of a documented feature: a generator of inputs, and a check of the results that the text allows.
// conformance/properties/README.md explains how to write one.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/behaviour.h"
#include "conformance/trials/draw.h"
#include "conformance/trials/field_use.h"
#include "conformance/trials/trial.h"

namespace kp::conformance {

struct Model {
  Input::Generator generate;
  std::function<void(Trial&, const api::Value& input)> check;
  // Each must be seen by a trial, or the test has no verdict. They cover both directions, as "allowed" and "denied" do.
  std::vector<std::string> outcomes;
  // The fields of the feature. The report lists those of their schema that no trial has sent.
  std::vector<FieldRoot> covers = {};
  int trials = 100;  // for each seed
  int at_once = 10;
  // Gives each of the `at_once` trials a namespace, which later trials reuse. It is for objects that affect their whole
  // namespace. Namespaces are expensive, so keep `at_once` small.
  bool own_namespaces = false;
};

// Runs the trials of the test's seed. The first failure is shrunk, and fails the test. Objects that `t` has created
// before, such as Nodes or a CRD, serve all trials.
void CheckModel(Context& t, const Model& model);

}  // namespace kp::conformance

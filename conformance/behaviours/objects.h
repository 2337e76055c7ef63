// Objects that tests make, as short as the API allows.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"
#include "conformance/guest/pod_aspect.h"
#include "conformance/guest/sidecars.h"
#include "reference/api/views/conditions.h"

namespace kp::conformance {

using api::Arr;
using api::ConditionOf;
using api::HasCondition;
using api::Obj;
using api::Value;

// Whether the cluster is a user's, which others use and which has its own add-ons.
bool IsRemote(Context& t);
// False where the API server is the bundled one, which has the metrics APIs built in.
bool HasStockApiserver(Context& t);

// A merge of `labels` into an object's metadata.
Value WithLabels(const Value& object, const Value& labels);
// {"metadata": {"name": name}}.
Value Named(std::string_view name);

// A pod with one container "c" of the test image that runs until it is stopped, or does what `args` say
// (see the test image's commands: exit CODE, crash, sleep T, http ...).
Value Pod(std::string_view name, const Value& labels = Value(), const std::vector<std::string>& args = {});
// The same as spec.template of a workload.
Value PodTemplate(const Value& labels, const std::vector<std::string>& args = {});
Value ReplicaSet(std::string_view name, int replicas, const Value& labels);
Value Deployment(std::string_view name, int replicas, const Value& labels);
Value ConfigMap(std::string_view name, const Value& data = Value());
Value Service(std::string_view name, const Value& selector, int port = 80);

std::string NameOf(const Value& object);
std::string UidOf(const Value& object);
std::string VersionOf(const Value& object);
bool IsTerminating(const Value& object);
// The owner reference with controller: true; null when there is none.
const Value& ControllerOf(const Value& object KP_BORROWED);
bool IsReady(const Value& pod);

// The container or init container with this name in the spec of a pod; null if there is none. Admission may inject
// containers at any place, so tests do not use indexes on pods that they have read.
const Value& ContainerOf(const Value& pod KP_BORROWED, std::string_view name);
// The container to name in a request about a pod whose only own container is "c". It is "" unless there are sidecars.
std::string OnlyContainer();
// End the test as not applicable if the cluster injects a container that keeps pods from ending, or any container.
void NeedPodsThatEnd(Context& t);
void NeedNoSidecars(Context& t);

// Pods of the test's namespace that match a selector and are not being deleted.
std::vector<Value> ActivePods(Context& t, const std::string& selector);
// The ReplicaSets that a Deployment controls, oldest revision first.
std::vector<Value> SetsOf(Context& t, const Value& deployment);
// Waits until the Deployment's spec is seen and all its replicas are new and available; the Deployment.
Value AwaitRollout(Context& t, const std::string& name);
// Events about an object, by reason. Those about a pod's injected containers are left out.
std::vector<Value> EventsAbout(Context& t, const Value& object, std::string_view reason);
bool IsAboutSidecar(const Value& event);

}  // namespace kp::conformance

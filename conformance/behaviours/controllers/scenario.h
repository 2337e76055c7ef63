// Steps of tests that edit objects and follow the reaction of a controller. Fields are written in YAML's flow style,
// without the outer braces: "spec: {replicas: 2}". No pod of these tests runs; the test reports its status.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance::scenario {

Value Fields(std::string_view fields);
// Applies `fields` as a merge patch.
Value Merged(const Value& object, std::string_view fields);
Value Edit(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields);
void EditStatus(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields);

// Compares only the given fields. Lists must have the same length, null also matches an empty value, and 0 also matches
// a missing one.
bool HasFields(const Value& object, std::string_view fields);
void ExpectFields(Context& t, const Value& object, std::string_view fields);
Value AwaitFields(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields);
// Also waits until observedGeneration is current.
Value AwaitStatus(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields);

using Words = std::vector<std::string>;
// Waits until the result of `read`, sorted and joined by spaces, equals `expected`.
void AwaitWords(Context& t, const std::string& what, FunctionRef<Words()> read, std::string_view expected);
// The same with one word for each selected object that is not terminating.
void AwaitEach(Context& t, const client::Resource& resource, const std::string& selector,
               FunctionRef<std::string(const Value&)> describe, std::string_view expected);
void AwaitNames(Context& t, const client::Resource& resource, const std::string& selector, std::string_view expected);
// The time for which a test watches for an unwanted action, if no later action can show that it was omitted.
inline constexpr Duration kBriefly = 300ms;

// A workload of any kind whose pods have the label app=NAME and are never scheduled. A DaemonSet gets the
// nodes of IdleDaemonSpec. A StatefulSet manages its pods in parallel.
Value IdleWorkload(Context& t, const client::Resource& kind, const std::string& name, int pods);
// Creates it with more fields in its spec, and returns the names of its pods.
Words StartWorkload(Context& t, const client::Resource& kind, const std::string& name, int pods,
                    std::string_view spec = "");
Value UnscheduledPod(std::string_view name, std::string_view labels = "");
// Creates a second namespace with these pods, and returns its name.
std::string OtherNamespace(Context& t, const std::vector<Value>& pods);
Value ReferenceTo(const Value& owner);
Value WithOwners(const Value& object, const Value& references);
// A quoted timestamp, for use in fields.
std::string Ago(Context& t, Duration age);

}  // namespace kp::conformance::scenario

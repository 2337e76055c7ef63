// The record of a test's writes on a shared cluster. It decides whether the next test can reuse the namespace, and what
// has to be removed so that a deleted namespace terminates quickly.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

// A Context reports to the Footprint that its TestSettings name.
class Footprint {
 public:
  struct Options {
    std::string mark;
    bool shares = false;     // the test does not need a new namespace
    std::string spare = {};  // an empty namespace of an earlier test
  };

  explicit Footprint(Options options) : options_(std::move(options)) {}
  Footprint(const Footprint&) = delete;
  Footprint& operator=(const Footprint&) = delete;

  // The namespace for the test; "" if it has to create one.
  std::string TakeSpare();
  // Records a write that was carried out, or may have been. `object` is what was sent.
  void Wrote(std::string_view method, std::string_view target, const api::Value& object);

  // Empties the test's namespace if its writes left no other traces. Returns false if it has to be deleted.
  bool Recycle(fixtures::Cluster& cluster, const std::string& ns);
  // Call it after the test's namespaces were deleted, so that controllers cannot replace the pods that it removes.
  void Vacate(fixtures::Cluster& cluster);

  // The namespace that the next test can use; "" if there is none.
  const std::string& spare() const { return options_.spare; }
  // The paths that the test has sent a DELETE to.
  const std::set<std::string>& deletions() const { return deletions_; }

 private:
  Options options_;
  bool has_side_effects_ = false;
  std::set<std::string> deletions_;
  std::set<std::string> collections_;  // paths of those with inert objects
  std::set<std::string> held_;         // paths of those whose objects were given finalizers
  std::set<std::string> busy_;         // namespaces that may have pods
};

// The merge patch that removes the finalizers of tests from an object; nothing if it has none.
std::optional<api::Value> ReleasingPatch(const api::Value& object);

}  // namespace kp::conformance

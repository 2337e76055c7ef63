// The usage that the documentation derives from the objects of one resource in a namespace.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/properties/admission/pod_resources.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {

// In rising order of precedence. kEither stands where the text allows both results.
enum class Admission : unsigned char { kAdmitted, kEither, kForbidden };

// The meaning of one resource's objects for quotas.
class Counted {
 public:
  virtual ~Counted() = default;
  virtual client::Resource resource() const = 0;
  // The amounts that the object uses, in thousandths and by the keys of spec.hard.
  virtual Value Usage(const Value& object, const Reading& reading) const = 0;
  // The values that the object has for a scope; [""] if it is in a scope that has no values.
  virtual Value ValuesFor(const Value& /*object*/, std::string_view /*scope*/) const { return {}; }
  // Whether a new object has the amounts that a quota with this key requires.
  virtual Admission Specifies(const Value& /*object*/, std::string_view /*key*/) const { return Admission::kAdmitted; }
  virtual Value Manifest(const std::string& name, const Value& object) const {
    return object.With({"metadata", "name"}, name);
  }
  // Gives a new object the other objects that it needs, and returns it in its resulting state.
  virtual Value Settled(Trial& /*t*/, const Value& /*stored*/, const Value& object) const { return object; }
  // Whether only the controller's periodic recount releases what the patch frees.
  virtual bool IsReleasedLate(const Value& /*object*/, const Value& /*patch*/) const { return false; }
  virtual Value Edited(const Value& object, const Value& patch) const { return api::ApplyMergePatch(object, patch); }
};

// The objects of a resource, by their number.
class CountedObjects : public Counted {
 public:
  explicit CountedObjects(client::Resource resource) : resource_(std::move(resource)) {}
  client::Resource resource() const override { return resource_; }
  Value Usage(const Value&, const Reading&) const override {
    return Obj({{resource_.plural, 1000}, {"count/" + resource_.QualifiedName(), 1000}});
  }

 private:
  client::Resource resource_;
};

// All amounts are in thousandths, and by the keys of the quota's spec.hard.
class QuotaUsage {
 public:
  explicit QuotaUsage(const Counted& counted) : counted_(counted) {}

  void Put(const std::string& name, const Value& object) { objects_[name] = {object, {}}; }
  void Erase(const std::string& name) { objects_.erase(name); }
  Value At(const std::string& name) const { return objects_.at(name).object; }

  Value Used(const Value& quota, const Reading& reading) const;
  // The amounts that rise if `object` takes the place of `old`, with their new totals. `old` is null for a creation.
  Value Raised(const Value& quota, const Value& old, const Value& object, const Reading& reading) const;
  // The keys whose limits that would exceed.
  std::vector<std::string> Exceeded(const Value& quota, const Value& old, const Value& object,
                                    const Reading& reading) const;
  // Whether the object has the amounts that the quota requires.
  Admission Specifies(const Value& quota, const Value& object) const;

 private:
  struct Entry {
    Value object;
    mutable std::map<Reading, Value> usage;  // computed at first use
  };

  bool IsInScope(const Value& object, const Value& quota) const;

  const Counted& counted_;
  std::map<std::string, Entry> objects_;
};

}  // namespace kp::conformance

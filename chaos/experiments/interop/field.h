// Reads an object of another tool so that nothing in it is passed over: each field is either used, or shown to the user
// as one that has another effect here, or refused.
#pragma once

#include <initializer_list>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::chaos::interop {

// What became of the fields of one object.
struct Reading {
  std::vector<std::string> refusals;     // "spec.selector.nodes: pods cannot be selected by their node"
  std::vector<std::string> differences;  // in the same form
  std::set<std::string> visited;         // paths whose names are known
  std::set<std::string> used;            // paths that are accounted for, with all below them
};

// A place in the object, which may be missing there. Reading its value uses it, and refuses a value of a wrong type.
class Field {
 public:
  Field(Reading& reading, api::Value value, std::string path)
      : reading_(&reading), value_(std::move(value)), path_(std::move(path)) {}

  Field operator[](std::string_view key) const;
  std::vector<Field> Items() const;
  // Of a mapping.
  std::vector<std::string> Keys() const;
  // A list of {name, value} as a mapping of those that have a value. The caller calls its RefuseRest.
  Field Variables() const;

  // Neither missing nor empty.
  bool given() const { return !value_.empty(); }
  // Numbers and booleans are taken as text, and the other way round: both tools have most numbers in strings.
  std::string Text(std::string_view otherwise = "") const;
  std::string Required() const;
  // Only a string, for values that YAML would change otherwise: 1.10, yes.
  std::string Word() const;
  int64_t Integer(int64_t otherwise, int64_t least, int64_t most) const;
  bool Boolean(bool otherwise) const;
  // Of a percentage above 0.
  double Share(double otherwise) const;
  // "1m30s", which is above 0.
  std::optional<Duration> Time() const;

  void Refuse(const std::string& why) const;
  void RefuseIfGiven(const std::string& why) const;
  // Refuses any value but the one that is also the default.
  void RefuseUnless(std::string_view usual, const std::string& why) const;
  void Differs(const std::string& how) const;
  // Shows those of these fields that are given.
  void WithoutEffect(std::initializer_list<std::string_view> keys, const std::string& why) const;
  // For what means nothing to the other tool's faults either, such as the status.
  void Skip() const { reading_->used.insert(path_); }
  // Refuses all in this field that is not accounted for.
  void RefuseRest() const;

 private:
  Field Member(std::string_view key) const;
  Field Item(size_t index) const;

  Reading* reading_;
  api::Value value_;
  std::string path_;
};

}  // namespace kp::chaos::interop

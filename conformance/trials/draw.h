// The generator of a model's inputs.
//
//   Value DrawToleration(Draw& draw) {
//     Value toleration = Value::EmptyObject();
//     draw.Set(toleration, "key", {nullptr, "a", "b"});   // null leaves the member out
//     draw.Set(toleration, "operator", {nullptr, "Exists", "Equal"});
//     return toleration;
//   }
//   ... Obj({{"tolerations", draw.List("tolerations", 0, 3, DrawToleration)}}) ...
//
// RapidCheck draws and shrinks the choices. A choice is known by its name and by the names of the lists around it, so
// it keeps its value when another one shrinks. The first option is the simplest, and repeating an option makes it
// likelier. A name can be used only once in each item. Calls are independent, so their order does not matter.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/function_ref.h"
#include "reference/api/value.h"

namespace kp::conformance {

// Whether each option was chosen, by a name such as "tolerations.operator=Exists".
using OptionUse = std::map<std::string, bool>;

class Draw {
 public:
  // Returns a number below `count`, for the choice with this path.
  using Chooser = FunctionRef<size_t(const std::string& path, size_t count)>;
  Draw(const Chooser& choose, OptionUse& use) : choose_(choose), use_(use) {}

  api::Value Pick(std::string_view name, const std::vector<api::Value>& options);
  std::string Text(std::string_view name, const std::vector<api::Value>& options) { return Pick(name, options).str(); }
  int64_t Between(std::string_view name, int64_t low, int64_t high);
  // True once in `one_in` times.
  bool Flag(std::string_view name, size_t one_in = 2);
  // Picks the member `key` of `object`.
  void Set(api::Value& object, std::string_view key, const std::vector<api::Value>& options);
  // An array of each option with the chance 1/2, and of at least `least` of them.
  api::Value Subset(std::string_view name, const std::vector<api::Value>& options, size_t least = 0);

  using Part = FunctionRef<api::Value(Draw&)>;
  // A part with names of its own.
  api::Value One(std::string_view name, Part part);
  // Null in half of the cases.
  api::Value Maybe(std::string_view name, Part part);
  // An array of `least` to `most` items. Shrinking can remove any of them.
  api::Value List(std::string_view name, size_t least, size_t most, Part item);

 private:
  api::Value Inside(std::string_view name, std::string_view place, Part part);

  Chooser choose_;
  OptionUse& use_;
  std::string path_;    // "tolerations.2."
  std::string option_;  // "tolerations."
};

// A generated input, which knows its simpler variants.
class Input {
 public:
  using Generator = std::function<api::Value(Draw&)>;
  // Nothing in a build without RapidCheck. `use` is updated.
  static std::optional<Input> Generate(const Generator& generator, uint64_t seed, OptionUse& use);

  api::Value value() const;
  // Returns one variant for each call, and nothing after the last. Each has one choice lowered. Those that follow the
  // choice which made this input come first.
  using Variants = std::function<std::optional<Input>()>;
  Variants Shrinks() const;

 private:
  struct Tree;
  explicit Input(std::shared_ptr<const Tree> tree) : tree_(std::move(tree)) {}
  std::shared_ptr<const Tree> tree_;
};

// The value of YAML text that stands in a test: Yaml("{spec: {replicas: 3}}").
api::Value Yaml(std::string_view text);

}  // namespace kp::conformance

// The only file of the models that includes RapidCheck, whose templates take long to compile.
#include <algorithm>
#include <set>
#include <utility>

#include "conformance/trials/draw.h"
#include "reference/base/random.h"

#if __has_include(<rapidcheck.h>)
#include <rapidcheck.h>

namespace kp::conformance {
namespace {

using api::Value;
using Choice = std::pair<std::string, size_t>;

struct Case {
  Value value;
  std::vector<Choice> choices;  // each enclosing one before those inside it
  size_t lowered = 0;           // the place of the choice by which it differs from its parent
};

Case Build(const Input::Generator& generator, Draw::Chooser choose, OptionUse& use) {
  Case built;
  std::set<std::string> paths;
  auto record = [&](const std::string& path, size_t count) {
    CHECK(paths.insert(path).second) << "the generator makes the choice " << path << " twice";
    return built.choices.emplace_back(path, std::min(choose(path, count), count - 1)).second;
  };
  Draw draw(Draw::Chooser(record), use);
  built.value = generator(draw);
  return built;
}

// A choice that the parent did not make gets its simplest option.
Case Lowered(const Input::Generator& generator, const Case& parent, size_t place, size_t option) {
  std::map<std::string, size_t> choices(parent.choices.begin(), parent.choices.end());
  choices[parent.choices[place].first] = option;
  OptionUse ignored;
  Case child = Build(
      generator, [&](const std::string& path, size_t) { return choices[path]; }, ignored);
  child.lowered = place;
  return child;
}

rc::Seq<Case> Simpler(const Input::Generator& generator, const Case& parent) {
  using Step = std::pair<size_t, size_t>;  // the place of a choice, and its new option
  std::vector<Step> steps;
  for (size_t i = 0; i < parent.choices.size(); ++i) {
    const size_t place = (parent.lowered + i) % parent.choices.size();
    rc::seq::forEach(rc::shrink::towards<size_t>(parent.choices[place].second, 0),
                     [&](size_t option) { steps.emplace_back(place, option); });
  }
  // Lazily, because an input can have thousands of choices.
  return rc::seq::map(rc::seq::fromContainer(std::move(steps)), [generator, parent](const Step& step) {
    return Lowered(generator, parent, step.first, step.second);
  });
}

rc::Gen<Case> Cases(const Input::Generator& generator, OptionUse& use) {
  return [generator, &use](const rc::Random& random, int size) {
    const uint64_t seed = rc::Random(random).next();
    auto choose = [&](const std::string& path, size_t count) {
      return rc::gen::inRange<size_t>(0, count)(rc::Random(StableHash(path, seed)), size).value();
    };
    return rc::shrinkable::shrinkRecur(Build(generator, choose, use),
                                       [generator](const Case& parent) { return Simpler(generator, parent); });
  };
}

}  // namespace

struct Input::Tree {
  rc::Shrinkable<Case> root;
};

std::optional<Input> Input::Generate(const Generator& generator, uint64_t seed, OptionUse& use) {
  return Input(std::make_shared<Tree>(Tree{Cases(generator, use)(rc::Random(seed))}));
}

Value Input::value() const { return tree_->root.value().value; }

Input::Variants Input::Shrinks() const {
  return [children = tree_->root.shrinks()]() mutable -> std::optional<Input> {
    rc::Maybe<rc::Shrinkable<Case>> child = children.next();
    if (!child) return std::nullopt;
    return Input(std::make_shared<Tree>(Tree{std::move(*child)}));
  };
}

}  // namespace kp::conformance
#else
namespace kp::conformance {

std::optional<Input> Input::Generate(const Generator&, uint64_t, OptionUse&) { return std::nullopt; }
api::Value Input::value() const { UNREACHABLE(); }
Input::Variants Input::Shrinks() const { UNREACHABLE(); }

}  // namespace kp::conformance
#endif

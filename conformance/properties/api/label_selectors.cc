// Label selectors in list requests.
#include <algorithm>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kSelection{
    "A list contains exactly the objects whose labels meet all requirements. != and notin also select objects that "
    "lack the key.",
    "concepts/overview/working-with-objects/labels/#label-selectors"};

Value DrawLabels(Draw& draw) {
  Value labels = Obj({{"trial", "$T"}});
  for (const char* key : {"a", "example.com/b"}) draw.Set(labels, key, {nullptr, "x", "xy", "X", ""});
  return labels;
}

Value DrawRequirement(Draw& draw) {
  const std::string op = draw.Text("operator", {"exists", "!", "=", "==", "!=", "in", "notin"});
  const std::vector<Value> values = {"x", "xy", "X", ""};
  return Obj({{"key", draw.Pick("key", {"a", "example.com/b", "b"})},
              {"operator", op},
              {"values", op.ends_with("in") ? draw.Subset("values", values, 1) : Arr({draw.Pick("value", values)})},
              {"space", draw.Pick("space", {"", " "})}});
}

Value DrawSelection(Draw& draw) {
  return Obj({{"objects", draw.List("objects", 1, 5, DrawLabels)},
              {"selectors", draw.List("selectors", 1, 7,
                                      [](Draw& inner) { return inner.List("requirements", 1, 3, DrawRequirement); })}});
}

std::string TextOf(const Value& requirement) {
  const std::string key = requirement["key"].str();
  const std::string op = requirement["operator"].str();
  const std::string space = requirement["space"].str();
  if (op == "exists") return key;
  if (op == "!") return "!" + key;
  std::vector<std::string> values;
  for (const Value& value : requirement["values"].items()) values.push_back(value.str());
  if (op.ends_with("in")) return key + " " + op + space + "(" + Join(values, "," + space) + ")";
  return key + space + op + space + values[0];
}

bool Meets(const Value& labels, const Value& requirement) {
  const Value& label = labels[requirement["key"].AsString()];
  const std::string op = requirement["operator"].str();
  if (op == "exists" || op == "!") return label.is_null() == (op == "!");
  const bool is_listed = std::ranges::count(requirement["values"].items(), label) > 0;
  return is_listed != (op == "!=" || op == "notin");
}

void CheckSelection(Trial& t, const Value& input) {
  const Value& objects = input["objects"];
  for (size_t i = 0; i < objects.size(); ++i) {
    t.MustCreate(client::kConfigMaps, WithLabels(ConfigMap(t.Name(std::to_string(i))), objects[i]));
  }
  for (const Value& requirements : input["selectors"].items()) {
    std::string selector = "trial=" + t.prefix();
    for (const Value& requirement : requirements.items()) selector += "," + TextOf(requirement);
    std::set<std::string> listed;
    for (const Value& item : t.MustList(client::kConfigMaps, {selector})) listed.insert(NameOf(item));
    for (size_t i = 0; i < objects.size(); ++i) {
      const std::string name = t.Name(std::to_string(i));
      const bool meets =
          std::ranges::all_of(requirements.items(), [&](const Value& each) { return Meets(objects[i], each); });
      t.Equal(kSelection, "in a list with the selector " + Quote(selector) + ", the ConfigMap " + name,
              listed.contains(name) ? "selected" : "left out", meets ? "selected" : "left out");
      t.Saw(meets ? "selected" : "left out");
    }
  }
}

}  // namespace

BEHAVIOUR("properties/api/label-selectors") {
  CheckModel(t,
             {.generate = DrawSelection, .check = CheckSelection, .outcomes = {"selected", "left out"}, .trials = 40});
}

}  // namespace kp::conformance

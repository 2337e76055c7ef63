// The syntax of labels, and label selectors in list and watch requests.
#include <algorithm>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kSelection{
    "A list or a watch shows exactly the objects whose labels meet all requirements. != and notin also select objects "
    "that lack the key.",
    "concepts/overview/working-with-objects/labels/#label-selectors"};
constexpr Rule kLabelSyntax{
    "A value, and the name in a key, have up to 63 letters, digits, dashes, underscores and dots, and begin and end "
    "with a letter or digit. A value may be empty. The prefix of a key is a DNS subdomain of up to 253 characters.",
    "concepts/overview/working-with-objects/labels/#syntax-and-character-set"};

// Valid as names and as values. Some look like operators, numbers or constants.
std::vector<Value> LabelWords() { return {"z", "in", "notin", "1", "01", "true", "A-b_c.d", std::string(63, 'w')}; }

std::string PrefixOfLength(size_t length) {
  const std::string part = std::string(63, 'p') + ".";
  return part + part + part + std::string(length - 3 * part.size(), 'p') + "/";
}

Value DrawRequirement(Draw& draw, const std::vector<Value>& keys, const std::vector<Value>& values) {
  const std::string op = draw.Text("operator", {"exists", "!", "=", "==", "!=", "in", "notin"});
  const Value places =
      op.ends_with("in") ? draw.Subset("values", {0, 1, 2, 3, 4}, 1) : Arr({draw.Between("value", 0, 4)});
  Value chosen;
  for (const Value& place : places.items()) chosen = chosen.Append(values[static_cast<size_t>(place.AsInt())]);
  return Obj({{"key", keys[static_cast<size_t>(draw.Between("key", 0, 3))]},
              {"operator", op},
              {"values", chosen},
              {"space", draw.Pick("space", {"", " "})}});
}

Value DrawInvalidLabel(Draw& draw) {
  const std::string word = draw.Text("word", {"-a", "a_", ".a", "a b", "a/b/c", "a:b", "é", std::string(64, 'w')});
  const std::string part = draw.Text("part", {"value", "name", "prefixed name", "prefix"});
  if (part == "value") return Obj({{"a", word}});
  if (part != "prefix") return Obj({{(part == "name" ? "" : "example.com/") + word, "x"}});
  return Obj({{draw.Text("key", {"", "/a", "example.com/", "a_b/a", "a..b/a", PrefixOfLength(254) + "a"}), "x"}});
}

Value DrawSelection(Draw& draw) {
  const std::string name = draw.Text("name", LabelWords());
  const std::string prefixed = draw.Text("prefix", {"example.com/", "1-a/", PrefixOfLength(253)}) + name;
  const std::vector<Value> values = {"x", "xy", "X", draw.Pick("word", LabelWords()), ""};
  const auto labels = [&](Draw& inner) {
    Value drawn = Obj({{"trial", "$T"}});
    for (const std::string& key : {name, prefixed}) {
      const std::string kind = key == name ? "plain" : "prefixed";
      if (!inner.Flag("no " + kind, 5)) drawn = drawn.With(key, values[static_cast<size_t>(inner.Between(kind, 0, 4))]);
    }
    return drawn;
  };
  const auto requirement = [&](Draw& inner) { return DrawRequirement(inner, {name, name, prefixed, "b"}, values); };
  const auto selector = [&](Draw& inner) { return inner.List("requirements", 1, 3, requirement); };
  return Obj({{"objects", draw.List("objects", 1, 5, labels)},
              {"relabelled", draw.List("relabelled", 0, 3, labels)},
              {"selectors", draw.List("selectors", 1, 7, selector)},
              {"own-first", draw.Flag("own-first")},
              {"invalid", draw.List("invalid", 0, 3, DrawInvalidLabel)}});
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

bool MeetsAll(const Value& labels, const Value& requirements) {
  return std::ranges::all_of(requirements.items(), [&](const Value& each) { return Meets(labels, each); });
}

// The names of the objects that the events of a watch leave a client with.
Value WatchedNames(Trial& t, const Watcher& watcher, const Value& requirements) {
  if (watcher.ended()) t.Discard("the watch has ended: " + watcher.end_status().ToString());
  std::set<std::string> names;
  for (const WatchRecord& event : watcher.events()) {
    if (event.type == client::EventType::kError) t.Discard("the watch has ended with an error");
    const std::string name = NameOf(event.object);
    names.erase(name);
    if (event.type == client::EventType::kDeleted) continue;
    t.Equal(kSelection, "in a watch, the ConfigMap " + name, "selected",
            MeetsAll(event.object["metadata"]["labels"], requirements) ? "selected" : "left out");
    names.insert(name);
  }
  return Value::Array(std::vector<Value>(names.begin(), names.end()));
}

void CheckSelection(Trial& t, const Value& input) {
  const auto selector_of = [&](const Value& requirements) {
    std::vector<std::string> parts;
    for (const Value& requirement : requirements.items()) parts.push_back(TextOf(requirement));
    parts.insert(input["own-first"].AsBool() ? parts.begin() : parts.end(), "trial=" + t.prefix());
    return Join(parts, ",");
  };
  const auto object = [&](size_t i, const Value& labels) {
    return WithLabels(ConfigMap(t.Name(std::to_string(i))), labels);
  };
  const Value& watched = input["selectors"][0];
  const Value start = t.Must(t.List(client::kConfigMaps, {selector_of(watched)}), "list ConfigMaps");
  const auto watcher = t.Watch(client::kConfigMaps, {selector_of(watched), "", VersionOf(start)});
  Value objects = input["objects"];
  for (size_t i = 0; i < objects.size(); ++i) t.MustCreate(client::kConfigMaps, object(i, objects[i]));
  for (size_t i = 0; i < input["relabelled"].size(); ++i) {
    const size_t place = i / 2 % objects.size();
    Value patch = input["relabelled"][i];
    for (const api::Member& old : objects[place].members()) patch = patch.With(old.key.text(), patch[old.key.text()]);
    t.MustPatch(client::kConfigMaps, t.Name(std::to_string(place)), client::PatchType::kMerge,
                Obj({{"metadata", Obj({{"labels", patch}})}}));
    objects = objects.WithItem(place, input["relabelled"][i]);
  }
  for (const Value& requirements : input["selectors"].items()) {
    const std::string selector = selector_of(requirements);
    std::set<std::string> listed;
    for (const Value& item : t.MustList(client::kConfigMaps, {selector})) listed.insert(NameOf(item));
    for (size_t i = 0; i < objects.size(); ++i) {
      const std::string name = t.Name(std::to_string(i));
      const bool meets = MeetsAll(objects[i], requirements);
      t.Equal(kSelection, "in a list with the selector " + Quote(selector) + ", the ConfigMap " + name,
              listed.contains(name) ? "selected" : "left out", meets ? "selected" : "left out");
      t.Saw(meets ? "selected" : "left out");
    }
    if (requirements != watched) continue;
    t.Becomes(
        kSelection, "the result of a watch with the selector " + Quote(selector),
        [&] { return WatchedNames(t, *watcher, watched); },
        Value::Array(std::vector<Value>(listed.begin(), listed.end())));
  }
  for (const Value& label : input["invalid"].items()) {
    const bool is_ok = t.Create(client::kConfigMaps, object(9, label), {.dry_run = true}).ok();
    t.Equal(kLabelSyntax, "the label " + api::ToJson(label), is_ok ? "accepted" : "rejected", "rejected");
  }
}

}  // namespace

BEHAVIOUR("properties/api/label-selectors") {
  CheckModel(t,
             {.generate = DrawSelection, .check = CheckSelection, .outcomes = {"selected", "left out"}, .trials = 40});
}

}  // namespace kp::conformance

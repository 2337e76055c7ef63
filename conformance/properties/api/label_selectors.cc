// The syntax of labels, and label selectors in list, watch and deletecollection requests.
#include <algorithm>
#include <set>

#include "conformance/behaviours/exchange.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kSelection{
    "A request selects exactly the objects whose labels meet all requirements. != and notin also select objects that "
    "lack the key.",
    "concepts/overview/working-with-objects/labels/#label-selectors",
    "4d100a4644 0571c8449e 872d16ccea c7fef03927 6cbfb015c6 329ada7680 0f4b6b2447 52d9916f03 4293ad086e 655181aa58 "
    "c001ae18ea a91f6efd02 896f8ff6c4 0571edd16d c866b82c0c 060858d155 f8ddb84fe1 08eea50328 571b162fb3 456145cecc"};
constexpr Rule kSelectorSyntax{
    "A selector consists of the documented operators, and of keys and values that labels can have.",
    "concepts/overview/working-with-objects/labels/#label-selectors", "e46580a152 952f0b97c7"};
constexpr Rule kUnknownRest{"A page of a list with a selector has no remainingItemCount.",
                            "reference/using-api/api-concepts/#retrieving-large-results-sets-in-chunks"};
constexpr Rule kLabelSyntax{
    "A value, and the name in a key, have up to 63 letters, digits, dashes, underscores and dots, and begin and end "
    "with a letter or digit. A value may be empty. The prefix of a key is a DNS subdomain of up to 253 characters.",
    "concepts/overview/working-with-objects/labels/#syntax-and-character-set",
    "3dd90757f3 39642af82f 38235a6ead ee33541d7b bacdc80f56 d9c236bf56"};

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
  const std::string word =
      draw.Text("word", {"-a", "a_", ".a", "a-", "_", "a b", "a/b/c", "a:b", "é", std::string(64, 'w')});
  const std::string part = draw.Text("part", {"value", "name", "prefixed name", "prefix"});
  if (part == "value") return Obj({{"a", word}});
  if (part != "prefix") return Obj({{(part == "name" ? "" : "example.com/") + word, "x"}});
  return Obj(
      {{draw.Text("key", {"", "/a", "example.com/", "a_b/a", "a..b/a", "A/a", "a-/a", PrefixOfLength(254) + "a"}),
        "x"}});
}

Value DrawInvalidSelector(Draw& draw) {
  return draw.Pick("text", {"a=x||a=z", "a=x a=z", "a in x", "a in (x", "a in (x z)", "a notin", "a is (x)", "!a=x",
                            "=x", "-a", "!a/b/c", "a_b/a!=x", "a=-x", "a notin (x,z_)", "a!=" + std::string(64, 'w')});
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
  return Obj({{"objects", draw.List("objects", 2, 5, labels)},
              {"relabelled", draw.List("relabelled", 0, 3, labels)},
              {"selectors", draw.List("selectors", 2, 12, selector)},
              {"own-first", draw.Flag("own-first")},
              {"separator", draw.Pick("separator", {",", ", "})},
              {"page-size", draw.Between("page-size", 0, 2)},
              {"invalid", draw.List("invalid", 1, 5, DrawInvalidLabel)},
              {"malformed", draw.List("malformed", 1, 3, DrawInvalidSelector)}});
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

Value ListedNames(Trial& t, client::ListOptions options) {
  std::vector<Value> names;
  do {
    const Context::ApiResult result = t.List(client::kConfigMaps, options);
    if (!result.ok() && result.error().code() == 410) t.Discard("the list has expired");
    const Value page = t.Must(result, "list ConfigMaps with the selector " + Quote(options.label_selector));
    for (const Value& item : page["items"].items()) names.emplace_back(NameOf(item));
    t.Equal(kUnknownRest, "remainingItemCount", page["metadata"]["remainingItemCount"], nullptr);
    options.continue_token = page["metadata"]["continue"].str();
  } while (!options.continue_token.empty());
  std::ranges::sort(names, {}, &Value::str);
  return Value::Array(std::move(names));
}

// The labels of all objects, after the last change.
Value CreateAndRelabel(Trial& t, const Value& input) {
  Value objects = input["objects"];
  for (size_t i = 0; i < objects.size(); ++i)
    t.MustCreate(client::kConfigMaps, WithLabels(ConfigMap(t.Name(std::to_string(i))), objects[i]));
  for (size_t i = 0; i < input["relabelled"].size(); ++i) {
    const size_t place = i / 2 % objects.size();
    Value patch = input["relabelled"][i];
    for (const api::Member& old : objects[place].members()) patch = patch.With(old.key.text(), patch[old.key.text()]);
    t.MustPatch(client::kConfigMaps, t.Name(std::to_string(place)), client::PatchType::kMerge,
                Obj({{"metadata", Obj({{"labels", patch}})}}));
    objects = objects.WithItem(place, input["relabelled"][i]);
  }
  return objects;
}

void CheckSyntax(Trial& t, const Value& input) {
  for (size_t i = 0; i < input["invalid"].size(); ++i) {
    const Value object = WithLabels(ConfigMap(t.Name(i % 2 == 0 ? "new" : "0")), input["invalid"][i]);
    const Context::ApiResult result = i % 2 == 0 ? t.Create(client::kConfigMaps, object, {.dry_run = true})
                                                 : t.Patch(client::kConfigMaps, NameOf(object),
                                                           client::PatchType::kMerge, object, "", {.dry_run = true});
    t.Equal(kLabelSyntax, "the label " + api::ToJson(input["invalid"][i]), result.ok() ? "accepted" : "rejected",
            "rejected");
  }
  for (const Value& text : input["malformed"].items()) {
    const bool is_ok = t.List(client::kConfigMaps, {"trial=" + t.prefix() + "," + text.str()}).ok();
    t.Equal(kSelectorSyntax, "the selector " + text.str(), is_ok ? "accepted" : "rejected", "rejected");
  }
}

void CheckSelection(Trial& t, const Value& input) {
  const auto selector_of = [&](const Value& requirements) {
    std::vector<std::string> parts;
    for (const Value& requirement : requirements.items()) parts.push_back(TextOf(requirement));
    parts.insert(input["own-first"].AsBool() ? parts.begin() : parts.end(), "trial=" + t.prefix());
    return Join(parts, input["separator"].str());
  };
  const Value& selectors = input["selectors"];
  const Value start = t.Must(t.List(client::kConfigMaps, {selector_of(selectors[0])}), "list ConfigMaps");
  const auto early = t.Watch(client::kConfigMaps, {selector_of(selectors[0]), "", VersionOf(start)});
  const Value objects = CreateAndRelabel(t, input);
  const auto late = t.Watch(client::kConfigMaps, {selector_of(selectors[1])});
  const auto names = [&](const Value& requirements, bool meet) {
    Value found = Value::EmptyArray();
    for (size_t i = 0; i < objects.size(); ++i) {
      if (MeetsAll(objects[i], requirements) == meet) found = found.Append(t.Name(std::to_string(i)));
    }
    return found;
  };
  for (size_t i = 0; i < selectors.size(); ++i) {
    const std::string selector = selector_of(selectors[i]);
    const Value expected = names(selectors[i], true);
    t.Equal(kSelection, "the list with the selector " + Quote(selector),
            ListedNames(t, {.label_selector = selector, .limit = i < 2 ? input["page-size"].AsInt() : 0}), expected);
    t.Saw(expected.empty() ? "left out" : "selected");
    if (i >= 2) continue;
    t.Becomes(
        kSelection, "the result of a watch with the selector " + Quote(selector),
        [&] { return WatchedNames(t, i == 0 ? *early : *late, selectors[i]); }, expected);
  }
  CheckSyntax(t, input);
  const Value& last = selectors[selectors.size() - 1];
  MustSend(t, "DELETE", PathTo(t, client::kConfigMaps) + "?labelSelector=" + PercentEncode(selector_of(last)), 200);
  t.Equal(kSelection, "the rest of the collection after a deletion with the selector " + Quote(selector_of(last)),
          ListedNames(t, {"trial=" + t.prefix()}), names(last, false));
}

}  // namespace

BEHAVIOUR("properties/api/label-selectors") {
  CheckModel(t,
             {.generate = DrawSelection, .check = CheckSelection, .outcomes = {"selected", "left out"}, .trials = 22});
}

}  // namespace kp::conformance

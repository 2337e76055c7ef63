#include "conformance/properties/constraint_table.h"

#include <algorithm>

#include "conformance/behaviours/objects.h"
#include "conformance/guest/served_release.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

struct TabledKind {
  ConstraintTable table;
  Value fresh;   // the valid object, with an unused name
  Value stored;  // null if the kind is only created
  std::vector<Value> fields = {};
};

Value ExpandedValue(const Value& value) {
  if (value.Has("text")) return std::string(static_cast<size_t>(value["text"].AsInt()), 'a');
  Value result = value.Has("entries") ? Value::EmptyObject() : value;
  for (int64_t i = 0; i < value["entries"].AsInt(); ++i) result = result.With("k" + std::to_string(i), "v");
  if (value.Has("copies")) {
    std::vector<Value> items;
    for (int64_t i = 0; i < value["copies"].AsInt(); ++i) {
      std::string json = api::ToJson(value["of"]);
      if (const size_t at = json.find('#'); at != std::string::npos) json.replace(at, 1, std::to_string(i));
      items.push_back(*api::ParseJson(json));
    }
    return Value::Array(std::move(items));
  }
  if (value.Has("entries")) return result;
  for (const api::Member& member : value.members()) {
    result = result.With(member.key.text(), ExpandedValue(member.value));
  }
  return result;
}

size_t IndexOfStep(std::string_view step) { return static_cast<size_t>(step[0] - '0'); }

Value ValueAtSteps(Value value, const std::string& path) {
  for (const std::string_view step : Split(path, '/')) {
    value = value.is_array() ? value[IndexOfStep(step)] : value[step];
  }
  return value;
}

Value WithValueAtSteps(const Value& object, std::string_view path, const Value& value) {
  const size_t end = path.find('/');
  const std::string_view step = path.substr(0, end);
  const Value& old = object.is_array() ? object[IndexOfStep(step)] : object[step];
  const Value part = end == std::string_view::npos ? value : WithValueAtSteps(old, path.substr(end + 1), value);
  if (object.is_array()) return object.WithItem(IndexOfStep(step), part);
  return part.is_null() ? object.Without(step) : object.With(step, part);
}

// Objects may have further members, and an empty value may be left out.
bool ContainsSent(const Value& actual, const Value& sent) {
  if (sent.is_object()) {
    return std::ranges::all_of(
        sent.members(), [&](const api::Member& each) { return ContainsSent(actual[each.key.text()], each.value); });
  }
  if (!sent.is_array()) return actual == sent || (actual.is_null() && sent == Value(""));
  bool contains = actual.size() == sent.size();
  for (size_t i = 0; contains && i < sent.size(); ++i) contains = ContainsSent(actual[i], sent[i]);
  return contains;
}

Value DrawFieldRequest(Draw& draw, const Value& field) {
  if (!draw.Flag("a") && !draw.Flag("b") && !draw.Flag("c")) return Value();
  const auto choice = static_cast<size_t>(draw.Between("at", 0, std::ssize(field["at"].items()) - 1));
  std::string path = field["at"][choice].str();
  for (size_t i = 0; i < path.size(); ++i) {
    if (path[i] == '*') path[i] = draw.Flag("index-" + std::to_string(i)) ? '1' : '0';
  }
  return Obj({{"at", path}, {"verb", field.Has("only") ? field["only"] : draw.Pick("verb", {"create", "update"})}});
}

void CheckTabledField(Trial& t, const TabledKind& kind, const Value& field, const Value& request) {
  const std::string path = request["at"].str();
  const std::string verb = request["verb"].str();
  const auto check = [&](const Value& written, bool is_valid, const Value& due) {
    const Value& base = verb == "create" ? kind.fresh : kind.stored;
    Value value = ExpandedValue(written);
    if (field["merge"].AsBool()) value = api::ApplyMergePatch(ValueAtSteps(base, path), value);
    const Value object = WithValueAtSteps(base, path, value);
    const Context::ApiResult result =
        verb == "create" ? t.Create(kind.table.resource, object, {.dry_run = true})
                         : t.Update(kind.table.resource, object, verb == "status" ? verb : "", {.dry_run = true});
    const std::string what = "the request (" + verb + ") with " + api::ToJson(written) + " at " + path;
    const std::string answer = result.ok() ? "accepted" : "rejected with " + result.error().ToString();
    t.Equal(kind.table.rule, what, is_valid || result.ok() ? answer : "rejected", is_valid ? "accepted" : "rejected");
    t.Saw(is_valid ? "accepted" : "rejected");
    if (!is_valid) return;
    const Value actual = ValueAtSteps(*result, path);
    if (!ContainsSent(actual, ExpandedValue(due))) t.Equal(kind.table.rule, "the result of " + what, actual, due);
  };
  for (const Value& value : field["valid"].items()) check(value, true, value);
  for (const Value& pair : field["becomes"].items()) check(pair[0], true, pair[1]);
  for (const Value& value : field["invalid"].items()) check(value, false, Value());
}

}  // namespace

void CheckConstraintTables(Context& t, const std::vector<ConstraintTable>& tables) {
  const int64_t release = ServedRelease(t.cluster().ServerIdentity()).value_or(kNewestRelease);
  std::vector<TabledKind> kinds;
  for (const ConstraintTable& table : tables) {
    const Value all = Yaml(table.yaml);
    if (all["since"].AsInt() > release) continue;
    TabledKind kind{table, all["object"].With({"metadata", "name"}, t.UniqueName("new")), Value()};
    if (!all.Has("only")) {
      const Value made = t.MustCreate(table.resource, all["object"].With({"metadata", "name"}, t.UniqueName("old")));
      kind.stored = made.Without({"metadata", "resourceVersion"}).Without({"metadata", "managedFields"});
    }
    for (const Value& field : all["fields"].items()) {
      if (field["since"].AsInt() > release) continue;
      kind.fields.push_back(all.Has("only") ? field.With("only", all["only"]) : field);
    }
    kinds.push_back(std::move(kind));
  }
  const auto generate = [&](Draw& draw) {
    Value requests = Value::EmptyArray();
    for (size_t k = 0; k < kinds.size(); ++k) {
      for (size_t f = 0; f < kinds[k].fields.size(); ++f) {
        const Value request = draw.One(std::to_string(k) + "-" + std::to_string(f),
                                       [&](Draw& inner) { return DrawFieldRequest(inner, kinds[k].fields[f]); });
        if (!request.is_null()) requests = requests.Append(request.With("kind", k).With("field", f));
      }
    }
    return requests;
  };
  const auto check = [&](Trial& trial, const Value& input) {
    for (const Value& request : input.items()) {
      const TabledKind& kind = kinds[static_cast<size_t>(request["kind"].AsInt())];
      CheckTabledField(trial, kind, kind.fields[static_cast<size_t>(request["field"].AsInt())], request);
    }
  };
  CheckModel(t, {.generate = generate,
                 .check = check,
                 .outcomes = {"accepted", "rejected"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 8 : 2,
                 .at_once = 2});
}

}  // namespace kp::conformance

// JSON patches and JSON merge patches of a custom resource whose spec may be any object.
#include <algorithm>
#include <optional>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kJsonPatch{"A JSON patch has the result that RFC 6902 defines, and fails if one of its operations does.",
                          "reference/using-api/api-concepts/#patch-and-apply", "025a3b197d"};
constexpr Rule kMergePatch{"A JSON merge patch has the result that RFC 7386 defines.",
                           "reference/using-api/api-concepts/#patch-and-apply", "78a1a09d07"};

// The choices are numbers, because a report of the unused options at each place of a tree would be useless.
Value DrawJson(Draw& draw, int depth) {
  const int64_t type = depth == 0 ? 2 : depth == 3 ? 0 : draw.Between("type", 0, 2);
  const auto child = [depth](Draw& inner) { return DrawJson(inner, depth + 1); };
  if (type == 0) return Yaml("[1, '1', 2, '', false, null]")[static_cast<size_t>(draw.Between("scalar", 0, 5))];
  if (type == 1) return draw.List("items", 0, 3, child);
  Value object = Value::EmptyObject();
  for (const char* key : {"a", "b", "0", "/", "~1"}) {
    const bool has = draw.Between(std::string("has ") + key, 0, *key == 'a' || depth == 0 ? 1 : 4) == 1;
    if (has) object = object.With(key, draw.One(key, child));
  }
  return object;
}

std::string Unescaped(std::string_view token) {
  return token == "~1" ? "/" : token == "~01" ? "~1" : std::string(token);
}

std::optional<size_t> IndexIn(std::string_view token, size_t end) {
  const bool is_index = token.size() == 1 && token[0] >= '0' && static_cast<size_t>(token[0] - '0') < end;
  return is_index ? std::optional<size_t>(token[0] - '0') : std::nullopt;
}

// Nothing if the document lacks the location.
std::optional<Value> Pointed(Value document, std::string_view pointer) {
  if (pointer.empty()) return document;
  for (const std::string_view token : Split(pointer.substr(1), '/')) {
    const std::optional<size_t> index = IndexIn(token, document.items().size());
    if (!index && !document.Has(Unescaped(token))) return std::nullopt;
    document = index ? document[*index] : document[Unescaped(token)];
  }
  return document;
}

// Adds `value`, or removes the location if there is no value.
std::optional<Value> Edited(const Value& document, std::string_view pointer, const std::optional<Value>& value) {
  const std::string_view first = pointer.substr(0, pointer.find('/', 1));
  const std::string key = Unescaped(first.substr(1));
  const std::optional<Value> child = Pointed(document, first);
  if (first != pointer) {
    const std::optional<Value> inner = child ? Edited(*child, pointer.substr(first.size()), value) : std::nullopt;
    if (!inner) return std::nullopt;
    return document.is_array() ? document.WithItem(static_cast<size_t>(key[0] - '0'), *inner)
                               : document.With(key, *inner);
  }
  if (!value && !child) return std::nullopt;
  if (document.is_object()) return value ? document.With(key, *value) : document.Without(key);
  const std::optional<size_t> index = key == "-" ? document.size() : IndexIn(key, document.size() + 1);
  if (!document.is_array() || !index) return std::nullopt;
  std::vector<Value> items(document.items().begin(), document.items().end());
  const auto place = items.begin() + static_cast<ptrdiff_t>(*index);
  value ? items.insert(place, *value) : items.erase(place);
  return Value::Array(std::move(items));
}

std::optional<Value> AfterOperation(const Value& document, const Value& operation) {
  const std::string op = operation["op"].str();
  const std::string path = operation["path"].str();
  const std::string from = operation["from"].str();
  const std::optional<Value> value = from.empty() ? operation["value"] : Pointed(document, from);
  if (op == "remove") return Edited(document, path, std::nullopt);
  if (op == "test") return Pointed(document, path) == value ? std::optional(document) : std::nullopt;
  if (!value || (op == "move" && path.starts_with(from + "/"))) return std::nullopt;
  const std::optional<Value> rest =
      op == "add" || op == "copy" ? document : Edited(document, op == "move" ? from : path, std::nullopt);
  return rest ? Edited(*rest, path, value) : std::nullopt;
}

// Mostly a location that exists, or one beside it.
Value DrawPointer(Draw& draw, const Value& document) {
  std::string pointer = "/spec";
  for (int depth = 0; depth < 4; ++depth) {
    const std::string name = std::to_string(depth);
    const Value here = Pointed(document, pointer).value_or(Value());
    if (depth > 0 && draw.Between("deeper " + name, 0, 11) < (here.is_array() || here.is_object() ? 3 : 11)) break;
    const auto index = static_cast<size_t>(draw.Between("child " + name, 0, 11));
    const std::string key(here.members().empty() ? "" : here.members()[index % here.size()].key.text());
    if ((!here.items().empty() || !here.members().empty()) && index < 9) {
      pointer += "/" + (key.empty()   ? std::to_string(index % here.size())
                        : key == "/"  ? "~1"
                        : key == "~1" ? "~01"
                                      : key);
    } else if (here.is_array()) {
      const std::string end = std::to_string(here.size());
      const std::vector<std::string> tokens = {"-", end, "-", end, std::to_string(here.size() + 1), "a", "-1", "00"};
      pointer += "/" + tokens[static_cast<size_t>(draw.Between("index " + name, 0, 7))];
    } else {
      pointer += "/" + Yaml("[a, b, '0', '-', ~1, ~01]")[static_cast<size_t>(draw.Between("key " + name, 0, 5))].str();
    }
  }
  return pointer;
}

// Whether an array in the value has an item, or an object inside an array has a member, that is null.
bool HasNullInArray(const Value& value, bool is_inside = false) {
  return (is_inside && value.is_null()) ||
         std::ranges::any_of(value.items(), [](const Value& item) { return HasNullInArray(item, true); }) ||
         std::ranges::any_of(value.members(),
                             [&](const api::Member& each) { return HasNullInArray(each.value, is_inside); });
}

// A value that differs in one small way.
Value DrawNearMiss(Draw& draw, const Value& value) {
  if (value.is_object())
    return value.empty() || draw.Flag("larger") ? value.With("c", 1) : value.Without(value.members()[0].key.text());
  if (!value.is_array()) return value.is_string() ? Value(value.str() + " ") : Value(api::ToJson(value));
  std::vector<Value> items(value.items().begin(), value.items().end());
  const int64_t way = items.empty() ? 0 : draw.Between("way", 0, 2);
  if (way == 0) items.emplace_back(1);
  if (way == 1) items.pop_back();
  if (way == 2) std::ranges::reverse(items);
  return Value::Array(std::move(items));
}

// It ends with the first operation that fails.
Value DrawJsonPatch(Draw& draw, const Value& spec) {
  std::optional<Value> document = Obj({{"spec", spec}});
  const Value operations = draw.List("operations", 1, 4, [&](Draw& inner) {
    if (!document) return Value();
    const auto pointer = [&](Draw& part) { return DrawPointer(part, *document); };
    const std::string op = inner.Text("op", {"add", "remove", "replace", "move", "copy", "test"});
    Value operation = Obj({{"op", op}, {"path", inner.One("path", pointer)}});
    if (op == "move" || op == "copy") operation = operation.With("from", inner.One("from", pointer));
    if (op == "add" || op == "replace" || op == "test") {
      const Value value = inner.One("value", [](Draw& part) { return DrawJson(part, 2); });
      const int64_t likeness = op == "test" ? inner.Between("likeness", 0, 3) : 0;
      const Value like = likeness == 0 ? value : Pointed(*document, operation["path"].str()).value_or(value);
      operation = operation.With("value", likeness == 3 ? DrawNearMiss(inner, like) : like);
    }
    const Value present = Pointed(*document, operation["path"].str()).value_or(Value());
    // The patch library of the API server would panic; see the contradiction json-patch-test-panics-on-null.
    if (op == "test" && (HasNullInArray(present) || HasNullInArray(operation["value"])))
      operation = operation.With("op", "add");
    document = AfterOperation(*document, operation);
    // That library has also had panics at a null that the same patch has written.
    if (document && Pointed(*document, operation["path"].str()) == Value() && op != "test") document.reset();
    return operation;
  });
  const api::View<Value> items = operations.items();
  return Value::Array(std::vector(items.begin(), std::ranges::find(items, Value())));
}

Value DrawPatches(Draw& draw) {
  const auto object = [](Draw& inner) { return DrawJson(inner, 0); };
  const Value spec = draw.One("spec", object);
  return Obj({{"spec", spec},
              {"json", draw.List("json", 0, 22, [&](Draw& inner) { return DrawJsonPatch(inner, spec); })},
              {"merge", draw.List("merge", 0, 8, object)}});
}

Value AfterMergePatch(const Value& target, const Value& patch) {
  if (!patch.is_object()) return patch;
  Value result = target.is_object() ? target : Value::EmptyObject();
  for (const api::Member& member : patch.members()) {
    const std::string_view key = member.key.text();
    result =
        member.value.is_null() ? result.Without(key) : result.With(key, AfterMergePatch(result[key], member.value));
  }
  return result;
}

// Replaces the indexes -1 and 00 by those for which Kubernetes takes them. An insertion at -1 appends.
std::string WithValidIndexes(const Value& document, std::string_view pointer, std::string_view op) {
  const std::vector<std::string_view> tokens = Split(pointer.substr(1), '/');
  std::string valid;
  for (const std::string_view& token : tokens) {
    const Value parent = Pointed(document, valid).value_or(Value());
    const bool inserts = &token == &tokens.back() && (op == "add" || op == "copy" || op == "move");
    const std::string last = inserts ? "-" : std::to_string(std::ssize(parent.items()) - 1);
    valid += "/" + (!parent.is_array() ? std::string(token)
                    : token == "-1"    ? last
                    : token == "00"    ? "0"
                                       : std::string(token));
  }
  return valid;
}

// The known contradiction by which an operation that must fail has exactly the result `actual`.
std::string_view LeniencyOf(const Value& document, const Value& operation, const Value& actual) {
  const std::string op = operation["op"].str();
  const bool has_source = op == "copy" || op == "move";
  const std::string from = has_source ? WithValidIndexes(document, operation["from"].AsString(), "") : "";
  const std::optional<Value> rest = op == "move" ? Edited(document, from, std::nullopt) : document;
  if (!rest) return "";
  const std::string path = WithValidIndexes(*rest, operation["path"].AsString(), op);
  const auto is_actual = [&](const std::optional<Value>& result) { return result && (*result)["spec"] == actual; };
  if (op == "move" && path.starts_with(from + "/"))
    return is_actual(Edited(*rest, path, Pointed(document, from))) ? "json-patch-moves-an-item-into-itself" : "";
  if (is_actual(AfterOperation(document, operation.With("path", path).With("from", from))))
    return "json-patch-accepts-invalid-indexes";
  const std::string source = op == "copy" ? from : path;
  const bool is_member = Pointed(document, source.substr(0, source.rfind('/'))).value_or(Value()).is_object();
  if (!is_member || Pointed(document, source)) return "";
  const bool is_like_null =
      op == "test" ? operation["value"].is_null() && is_actual(document)
                   : (op == "replace" || op == "copy") && is_actual(Edited(document, path, operation["value"]));
  return is_like_null ? "json-patch-takes-missing-members-for-null" : "";
}

Value WithoutNullsInArrays(Value value, bool is_inside = false) {
  for (size_t i = 0; i < value.items().size(); ++i) value = value.WithItem(i, WithoutNullsInArrays(value[i], true));
  for (const Value object = value; const api::Member& member : object.members()) {
    const std::string_view key = member.key.text();
    value = is_inside && member.value.is_null() ? value.Without(key)
                                                : value.With(key, WithoutNullsInArrays(member.value, is_inside));
  }
  return value;
}

void CheckPatches(Trial& t, const things::OwnKind& kind, const Value& input) {
  t.MustCreate(kind.resource, kind.Object(t.Name("a"), "{}").With("spec", input["spec"]));
  const auto send = [&](client::PatchType type, const Value& patch) {
    const Context::ApiResult result = t.Patch(kind.resource, t.Name("a"), type, patch, "", {.dry_run = true});
    return result.ok() ? (*result)["spec"] : result.error().code() < 500 ? "an error" : result.error().ToString();
  };
  const auto describe = [&](const Value& patch) {
    return "the result of " + api::ToJson(patch) + " on the spec " + api::ToJson(input["spec"]);
  };
  Postponed postponed;
  for (const Value& patch : input["json"].items()) {
    Value before;
    std::optional<Value> document = Obj({{"spec", input["spec"]}});
    for (const Value& operation : patch.items()) {
      before = *document;
      document = AfterOperation(before, operation);
    }
    const Value actual = send(client::PatchType::kJson, patch);
    postponed.Check([&] {
      t.Equal(kJsonPatch, describe(patch), actual, document ? (*document)["spec"] : "an error",
              document ? "" : LeniencyOf(before, patch[patch.size() - 1], actual));
    });
    t.Saw(document ? "patched" : "rejected");
  }
  for (const Value& patch : input["merge"].items()) {
    const Value actual = send(client::PatchType::kMerge, Obj({{"spec", patch}}));
    const Value expected = AfterMergePatch(input["spec"], patch);
    const bool lacks_nulls = HasNullInArray(patch) && WithoutNullsInArrays(actual) == WithoutNullsInArrays(expected);
    postponed.Check([&] {
      t.Equal(kMergePatch, describe(patch), actual, expected,
              lacks_nulls ? "merge-patch-drops-nulls-inside-arrays" : "");
    });
    t.Saw("merged");
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/patches") {
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith("{type: object, x-kubernetes-preserve-unknown-fields: true}")}));
  CheckModel(t, {.generate = DrawPatches,
                 .check = [&](Trial& trial, const Value& input) { CheckPatches(trial, kind, input); },
                 .outcomes = {"patched", "rejected", "merged"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 55 : 28});
}

}  // namespace kp::conformance

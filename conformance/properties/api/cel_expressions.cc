// The functions of CEL and of its libraries, as the rules of a CRD see them.
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/cel_samples.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kFunctions{
    "Each function of CEL and of its libraries has the documented result, or fails as documented.",
    "reference/using-api/cel/#cel-options-language-features-and-libraries",
    "cba330272e 628b7da04d e0efb30268 47069851ce 0ec3eba8b9 198e17306a c772f51572 a78ff76702 9a7a9bb583 d3e0fdd67a "
    "6e98ef8a40 b088549113 5b7ef45d05 f51f1a7d68 db5f284c77 dc20744afb 08f1fc7e42 b42abf4c19 5613c54596 3d677d10b9 "
    "f3acd825e4 d6617a9626 8f47a652cc 98f5604edd 447935d762 2bb141b3ff 94b2d1f7d7 ca0672f383 c928625a32 3c032e73c5 "
    "30cc298b06 0de53acdbd 5ce310f29a 3adbf018d0 990b09d43e 4421347af6 603c42e9d0 e4a5958249 03b89cc83f 1e54fd2aaf "
    "972b7a4732 c95ba96ff8 2ba158a8f0 3ceefa3463 afd611c51d 721d892324 c4bc193ff8 d0112fdc57 5000482161 9e0ab9190c "
    "c47e9231ec 1e01f0fbc3 409a63005d 6d69126d03 a94c8874ca 413bcc411f 9063e42636 faec5743c3 8d0381c8c5 a91aeaa301 "
    "558983535e b745ceda53 efc9025944 c021d4bff1 9eba61d09e 4f1cb00460 a364901c5d 23312dbfee 35923630ea 03c328b150"};

Value SchemaLike(const Value& value) {
  if (value.is_array()) return Yaml("{type: array, maxItems: 8}").With("items", SchemaLike(value[0]));
  if (value.is_object())
    return Yaml("{type: object, maxProperties: 8}").With("additionalProperties", SchemaLike(value.members()[0].value));
  if (value.is_string()) return Yaml("{type: string, maxLength: 80}");
  return Obj({{"type", value.is_bool() ? "boolean" : value.is_int() ? "integer" : "number"}});
}

// Each expression has a property, which is a map of calls. A call is valid if the expression has the result `is`.
// Without that member, it is valid if the expression has any result.
struct Calls {
  Value properties;
  std::vector<std::vector<Value>> all;  // for each expression, each of its {property, expression, call}
};

void AddCalls(Calls& calls, const Value& table, size_t column) {
  const size_t place = column + static_cast<size_t>(table["arguments"].AsInt(1));
  const auto call_in = [&](const Value& row) {
    const Value call = table.Has("arguments") ? Obj({{"a", row[0]}, {"b", row[1]}}) : Obj({{"a", row[0]}});
    return place < row.size() && !row[place].is_null() ? call.With("is", row[place]) : call;
  };
  std::string expression;
  for (const char letter : table["of"][column].str()) expression += letter == '$' ? "self." : std::string(1, letter);
  const std::string rule = "has(self.is) ? (" + expression + ") == self.is : size([" + expression + "]) == 1";
  Value schema = Obj({{"type", "object"}, {"x-kubernetes-validations", Arr({Obj({{"rule", rule}})})}});
  for (const Value first = call_in(table["rows"][0]); const api::Member& member : first.members())
    schema = schema.With({"properties", member.key.text()}, SchemaLike(member.value));
  for (const Value& row : table["rows"].items()) {
    const Value result = call_in(row)["is"];
    if (result.is_number() && !result.is_int()) schema = schema.With({"properties", "is"}, SchemaLike(result));
  }
  const std::string name = "p" + std::to_string(calls.properties.size());
  calls.properties =
      calls.properties.With(name, Yaml("{type: object, maxProperties: 32}").With("additionalProperties", schema));
  std::vector<Value>& own = calls.all.emplace_back();
  for (const Value& row : table["rows"].items()) {
    if (const Value call = call_in(row); call["is"] != Value("?"))
      own.push_back(Obj({{"property", name}, {"expression", expression}, {"call", call}}));
  }
}

void CheckCalls(Trial& t, const things::OwnKind& kind, const Calls& calls, const Value& input) {
  const auto send = [&](const Value& cases) {
    Value spec = Value::EmptyObject();
    for (const api::Member& each : cases.members())
      spec = spec.With({each.value["property"].AsString(), each.key.text()}, each.value["call"]);
    return t.Create(kind.resource, kind.Object(t.Name("a"), "{}").With("spec", spec), {.dry_run = true});
  };
  const auto describe = [](const Batch::Case& each) {
    return std::string(each.is_valid ? "the claim that self.is is the result of " : "the claim of any result of ") +
           each.value["expression"].str() + " for " + api::ToJson(each.value["call"]);
  };
  Batch batch{kFunctions, send, describe};
  for (const Value& number : input.items()) {
    for (const Value& each : calls.all[static_cast<size_t>(number.AsInt())])
      batch.Add({"c" + std::to_string(batch.cases.size()), each, each["call"].Has("is")});
  }
  Postponed postponed;
  batch.Judge(t, postponed);
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/cel-expressions") {
  const std::string version = MustSend(t, "GET", "/version", 200).body["gitVersion"].str() + ".";
  const int64_t release = ParseInt(Split(version, '.')[1]).value_or(0);
  Calls calls;
  for (const Value tables = CelSamples(); const Value& table : tables.items()) {
    for (size_t i = 0; i < table["of"].size() && table["since"].AsInt() <= release; ++i) AddCalls(calls, table, i);
  }
  const auto generate = [&](Draw& draw) {
    std::vector<Value> numbers;
    for (size_t i = 0; i < calls.all.size(); ++i) {
      if (draw.Between("expression-" + std::to_string(i), 0, 7) > 0) numbers.emplace_back(i);
    }
    return Value::Array(std::move(numbers));
  };
  const things::OwnKind kind = things::Define(t, Arr({schemas::VersionFor("v1", calls.properties)}));
  CheckModel(t, {.generate = generate,
                 .check = [&](Trial& trial, const Value& input) { CheckCalls(trial, kind, calls, input); },
                 .outcomes = {"accepted", "invalid"},
                 .trials = 4,
                 .at_once = 2});
}

}  // namespace kp::conformance

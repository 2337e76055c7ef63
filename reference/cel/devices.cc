#include "reference/cel/devices.h"

#include <functional>
#include <list>
#include <map>
#include <utility>

#include "reference/cel/library/quantities.h"
#include "reference/cel/library/versions.h"
#include "reference/cel/program.h"

namespace kp::cel {
namespace {

// Source: CELSelectorExpressionMaxCost in k8s.io/api/resource/v1.
constexpr uint64_t kMostCost = 1'000'000;

Environment MakeEnvironment() {
  const Type device = Type::Object("kubernetes.DRADevice",
                                   {{"driver", Type::Of(Type::Kind::kString)},
                                    {"allowMultipleAllocations", Type::Of(Type::Kind::kBool)},
                                    {"attributes", Type::Parse("map(string, map(string, dyn))")},
                                    {"capacity", Type::Parse("map(string, map(string, kubernetes.Quantity))")}});
  return {.variables = {{"device", device}}, .container = "", .bindings = true};
}

Type Bounded(Type type, uint64_t most_size) {
  type.most_size = most_size;
  return type;
}

// The limits of a ResourceSlice, for estimates of cost.
Type LargestDevice() {
  constexpr uint64_t kDomainBytes = 63;
  constexpr uint64_t kNameBytes = 32;
  constexpr uint64_t kValueBytes = 64;
  constexpr uint64_t kEntries = 32;
  const Type text = Type::Of(Type::Kind::kString);
  const auto by_domain = [&](const Type& value) {
    Type names = Bounded(Type::MapOf(Bounded(text, kNameBytes), value), kEntries);
    names.fields = std::make_shared<const Type::Fields>(Type::Fields{{"*", value}});
    return Bounded(Type::MapOf(Bounded(text, kDomainBytes), names), kEntries);
  };
  return Type::Object("kubernetes.DRADevice",
                      {{"driver", Bounded(text, kDomainBytes)},
                       {"allowMultipleAllocations", Bounded(Type::Of(Type::Kind::kBool), 1)},
                       {"attributes", by_domain(Bounded(Type::Of(Type::Kind::kDyn), kValueBytes))},
                       {"capacity", by_domain(Bounded(Type::Parse("kubernetes.Quantity"), 1))}});
}

Result<Program> Compile(std::string_view expression) {
  static const auto* largest = new Type(LargestDevice());
  static const auto* environment = new Environment(MakeEnvironment());
  Result<Program> program = Program::Compile(expression, *environment, {.subject = largest});
  if (!program.ok()) return Status(Code::kInvalidArgument, "compilation failed: " + program.status().message());
  const Type& type = program->type();
  if (type.Is(Type::Kind::kBool) || type.Is(Type::Kind::kDyn)) return program;
  return Status(Code::kInvalidArgument, "must evaluate to bool or the unknown type, not " + type.ToString());
}

// The same conditions are put on one device after the other.
const Result<Program>& Compiled(std::string_view expression) {
  constexpr size_t kMost = 64;
  static auto& recent = *new std::list<std::pair<std::string, Result<Program>>>();
  for (auto known = recent.begin(); known != recent.end(); ++known) {
    if (known->first != expression) continue;
    recent.splice(recent.begin(), recent, known);
    return recent.front().second;
  }
  recent.emplace_front(expression, Compile(expression));
  if (recent.size() > kMost) recent.pop_back();
  return recent.front().second;
}

Value AttributeValue(const api::Value& attribute) {
  if (!attribute["version"].is_null()) return MakeVersion(attribute["version"].AsString());
  for (const char* type : {"string", "int", "bool"}) {
    if (!attribute[type].is_null()) return Value::FromJson(attribute[type]);
  }
  return Value::Error("unsupported attribute value");
}

Value CapacityValue(const api::Value& capacity) { return MakeQuantity(api::Quantity::OrZero(capacity["value"])); }

// What the device has, by domain and name. Names without a domain are of the driver's. A domain that it has nothing of
// is an empty one.
Value ByDomain(const api::Value& all, std::string_view driver, const std::function<Value(const api::Value&)>& convert) {
  std::map<std::string, std::vector<std::pair<Value, Value>>> domains;
  for (const api::Member& member : all.members()) {
    const std::string_view name = member.key.text();
    const size_t slash = name.find('/');
    const bool has_domain = slash != std::string_view::npos;
    domains[std::string(has_domain ? name.substr(0, slash) : driver)].emplace_back(
        Value::String(has_domain ? name.substr(slash + 1) : name), convert(member.value));
  }
  std::vector<std::pair<Value, Value>> entries;
  for (auto& [domain, values] : domains) entries.emplace_back(Value::String(domain), Value::Map(std::move(values)));
  return Value::Map(std::move(entries), Value::Map({}));
}

}  // namespace

Status CheckDeviceCondition(std::string_view expression) {
  const Result<Program> program = Compile(expression);
  if (!program.ok() || program->most_cost() <= kMostCost) return program.status();
  return {Code::kFailedPrecondition, "too complex, exceeds cost limit"};
}

Result<bool> MatchesDevice(std::string_view expression, std::string_view driver, const api::Value& device) {
  const Result<Program>& program = Compiled(expression);
  if (!program.ok()) return Status(Code::kFailedPrecondition, program.status().message());
  const Value described =
      Value::Map({{Value::String("driver"), Value::String(driver)},
                  {Value::String("allowMultipleAllocations"), Value::Bool(device["allowMultipleAllocations"].AsBool())},
                  {Value::String("attributes"), ByDomain(device["attributes"], driver, AttributeValue)},
                  {Value::String("capacity"), ByDomain(device["capacity"], driver, CapacityValue)}});
  const Value result = program->Evaluate({{"device", described}}, kMostCost).value;
  if (result.Is(Value::Kind::kBool)) return result.IsTrue();
  return Status(Code::kFailedPrecondition, result.is_error() ? std::string(result.text())
                                                             : "CEL result of type " + std::string(result.TypeName()) +
                                                                   " could not be converted to bool");
}

}  // namespace kp::cel

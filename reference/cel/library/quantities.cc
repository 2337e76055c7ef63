// Amounts with units. Source: kubernetes/apiserver pkg/cel/library/quantity.go.
#include "reference/cel/library/quantities.h"

#include <compare>
#include <cstdlib>
#include <memory>

#include "reference/api/quantity.h"
#include "reference/cel/functions.h"

namespace kp::cel {
namespace {

using api::Quantity;

class QuantityValue : public Opaque {
 public:
  QuantityValue(const Quantity& quantity, double approximation) : quantity_(quantity), approximation_(approximation) {}
  std::string_view type() const override { return "kubernetes.Quantity"; }
  bool Equals(const Opaque& other) const override {
    return quantity_ == static_cast<const QuantityValue&>(other).quantity_;
  }
  std::string ToString() const override { return quantity_.ToString(); }
  const Quantity& quantity() const { return quantity_; }
  double approximation() const { return approximation_; }

 private:
  const Quantity quantity_;
  const double approximation_;  // not capped
};

const Quantity& Of(const Value& value) { return static_cast<const QuantityValue&>(value.opaque()).quantity(); }

int Order(Arguments a) {
  const auto order = Of(a[0]) <=> Of(a[1]);
  return std::is_lt(order) ? -1 : std::is_gt(order) ? 1 : 0;
}

// A Quantity stops at the largest int64, so this value stands for all larger ones.
bool IsCapped(const Quantity& quantity) { return quantity.Value() == INT64_MAX || quantity.Value() <= -INT64_MAX; }
bool IsInteger(const Quantity& quantity) { return quantity.IsWhole() && !IsCapped(quantity); }

// `text` is a valid quantity with a decimal suffix or an exponent.
double Approximate(const std::string& text) {
  char* suffix = nullptr;
  const double number = std::strtod(text.c_str(), &suffix);
  return number * Quantity::OrZero(api::Value("1" + std::string(suffix))).AsDouble();
}

Value ParseAmount(Arguments a) {
  const Result<Quantity> quantity = Quantity::Parse(a[0].text());
  if (!quantity.ok()) return Value::Error(quantity.status().message());
  if (!IsCapped(*quantity) || quantity->format() == Quantity::Format::kBinarySi) return MakeQuantity(*quantity);
  return Value::Of(std::make_shared<const QuantityValue>(*quantity, Approximate(std::string(a[0].text()))));
}

}  // namespace

Value MakeQuantity(const Quantity& quantity) {
  return Value::Of(std::make_shared<const QuantityValue>(quantity, quantity.AsDouble()));
}

Library QuantityFunctions() {
  return {
      {"quantity(string) kubernetes.Quantity", ParseAmount},
      {"isQuantity(string) bool", [](Arguments a) { return Value::Bool(Quantity::Parse(a[0].text()).ok()); }},
      {"sign(kubernetes.Quantity) int", [](Arguments a) { return Value::Int(Of(a[0]).Sign()); }},
      {".isInteger(kubernetes.Quantity) bool", [](Arguments a) { return Value::Bool(IsInteger(Of(a[0]))); }},
      {".asInteger(kubernetes.Quantity) int",
       [](Arguments a) {
         return IsInteger(Of(a[0])) ? Value::Int(Of(a[0]).Value()) : Value::Error("cannot convert value to integer");
       }},
      {".asApproximateFloat(kubernetes.Quantity) double",
       [](Arguments a) { return Value::Double(static_cast<const QuantityValue&>(a[0].opaque()).approximation()); }},
      {".add(kubernetes.Quantity, kubernetes.Quantity) kubernetes.Quantity",
       [](Arguments a) { return MakeQuantity(Of(a[0]) + Of(a[1])); }},
      {".add(kubernetes.Quantity, int) kubernetes.Quantity",
       [](Arguments a) { return MakeQuantity(Of(a[0]) + Quantity::FromInt(a[1].AsInt())); }},
      {".sub(kubernetes.Quantity, kubernetes.Quantity) kubernetes.Quantity",
       [](Arguments a) { return MakeQuantity(Of(a[0]) - Of(a[1])); }},
      {".sub(kubernetes.Quantity, int) kubernetes.Quantity",
       [](Arguments a) { return MakeQuantity(Of(a[0]) - Quantity::FromInt(a[1].AsInt())); }},
      {".isLessThan(kubernetes.Quantity, kubernetes.Quantity) bool",
       [](Arguments a) { return Value::Bool(Order(a) < 0); }},
      {".isGreaterThan(kubernetes.Quantity, kubernetes.Quantity) bool",
       [](Arguments a) { return Value::Bool(Order(a) > 0); }},
      {".compareTo(kubernetes.Quantity, kubernetes.Quantity) int", [](Arguments a) { return Value::Int(Order(a)); }}};
}

}  // namespace kp::cel

// Pruning, defaulting and validation of new custom resources.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kValidation{
    "A custom resource is accepted exactly if it satisfies its OpenAPI schema after pruning and defaulting.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation"};
constexpr Rule kPruning{
    "Unknown fields are removed unless their object preserves them, and nulls unless their field is nullable. Fields "
    "that are then absent get their defaults.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning"};
constexpr Rule kFormats{"A string must have the format of its schema, as the API reference defines it.",
                        "reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps"};

constexpr int kSchemaProperties = 120;
constexpr int kMostRejections = 12;  // of a trial, because each needs its own request

// For each format, the strings that have it, and those that do not.
constexpr char kFormatSamples[] = R"(
  bsonobjectid: [[507f1f77bcf86cd799439011], [507f1f77bcf86cd7994390, 507f1f77bcf86cd79943901g]]
  uri: [['https://example.com/a?b', /a], [a/b, '']]
  email: [[a@example.com, 'A <a@example.com>'], [example.com, 'a@']]
  hostname: [[example.com, a, a-b.example.com, a-b, a.bc, ab-c, a.b, a.b1], [-a.com, a..com, 'a b']]
  ipv4: [[192.0.2.1], [192.0.2.256, 192.0.2, '2001:db8::1', 192.0.02.1]]
  ipv6: [['2001:db8::1', '::ffff:192.0.2.1'], [192.0.2.1, '2001::db8::1']]
  cidr: [[192.0.2.1/24, '2001:db8::/128'], [192.0.2.0, 192.0.2.0/33, 192.0.02.0/24]]
  mac: [['00:00:5e:00:53:01', 00-00-5E-00-53-01, 0000.5e00.5301], ['00:00:5e:00:53']]
  uuid: [[A987FBC9-4BED-3078-CF07-9141BA07C9F3, a987fbc94bed3078cf079141ba07c9f3],
         [a987fbc9-4bed-3078-cf07-9141ba07c9f]]
  uuid3: [[a987fbc9-4bed-3078-cf07-9141ba07c9f3], [a987fbc9-4bed-4078-8f07-9141ba07c9f3]]
  uuid4: [[a987fbc9-4bed-4078-8f07-9141ba07c9f3], [a987fbc9-4bed-4078-cf07-9141ba07c9f3]]
  uuid5: [[a987fbc9-4bed-5078-bf07-9141ba07c9f3], [a987fbc9-4bed-4078-bf07-9141ba07c9f3]]
  isbn: [['0321751043', 978-0321751041], ['032175104']]
  isbn10: [['0321751043'], [978-0321751041]]
  isbn13: [[978-0321751041], ['0321751043']]
  creditcard: [[4111-1111-1111-1111, '4111111111111112'], ['1111111111111117']]
  ssn: [[123-45-6789, 123 45 6789, '123456789'], [123-45-678]]
  hexcolor: [['#FFFFFF', abc], ['#FFFF', '#GGG']]
  rgbcolor: [['rgb(255,0,255)'], ['rgb(256,0,0)', 'rgb(1,2)']]
  byte: [[YQ==, YWJj, ''], ['Y', 'YQ!=']]
  password: [['', a], []]
  date: [['2024-02-29'], ['2023-02-29', '2024-2-9']]
  duration: [[22 ns, 1h30m, 3 days], [a, '1', 'a 1s b']]
  datetime: [['2014-12-15T19:30:20.000Z', '2014-12-15T19:30:20+01:00'],
             ['2014-12-15', '2014-12-15T19:30:20', '2014-12-15T24:30:20Z', '2014-12-15T19:30:20+25:00']]
)";

// The samples that Kubernetes judges otherwise.
constexpr char kMisjudgedSamples[] = R"(
  hostname ab-c: hostname-format-rejects-valid-names
  hostname a.b: hostname-format-rejects-valid-names
  hostname a.b1: hostname-format-rejects-valid-names
  ipv4 192.0.02.1: address-formats-accept-leading-zeros
  cidr 192.0.02.0/24: address-formats-accept-leading-zeros
  creditcard 4111111111111112: formats-demand-more-than-their-expressions
  ssn 123456789: formats-demand-more-than-their-expressions
  'byte ': byte-format-rejects-the-empty-string
  duration a 1s b: time-formats-accept-malformed-strings
  datetime 2014-12-15T19:30:20+25:00: time-formats-accept-malformed-strings
)";

// Each is an array of a format, a string, and whether the string has the format.
std::vector<Value> FormatSamples() {
  std::vector<Value> samples;
  for (const Value formats = Yaml(kFormatSamples); const api::Member& format : formats.members()) {
    for (const Value& text : format.value[0].items()) samples.push_back(Arr({format.key.text(), text, true}));
    for (const Value& text : format.value[1].items()) samples.push_back(Arr({format.key.text(), text, false}));
  }
  return samples;
}

Value DrawCustomFields(Draw& draw, const Value& properties, const std::vector<Value>& samples) {
  const auto field = [&](Draw& inner) {
    const std::string name = "p" + std::to_string(inner.Between("property", 0, kSchemaProperties - 1));
    return Obj({{"name", name}, {"value", schemas::DrawValue(inner, properties[name])}});
  };
  const auto sample = [&](Draw& inner) {
    return samples[static_cast<size_t>(inner.Between("sample", 0, std::ssize(samples) - 1))];
  };
  return Obj({{"fields", draw.List("fields", 1, 80, field)}, {"formats", draw.List("formats", 0, 8, sample)}});
}

Value VerdictOn(const Context::ApiResult& result) {
  if (result.ok()) return "accepted";
  return result.error().code() == 422 ? "invalid" : result.error().ToString();
}

void CheckCustomFields(Trial& t, const things::OwnKind& kind, const Value& properties, const Value& input) {
  const auto create = [&](const Value& spec) {
    return t.Create(kind.resource, kind.Object(t.Name("a"), "{}").With("spec", spec), {.dry_run = true});
  };
  const auto describe = [&](const Value& spec) {
    const std::string name(spec.size() == 1 ? spec.members()[0].key.text() : "");
    return "the spec " + api::ToJson(spec) + (name.empty() ? "" : " with the schema " + api::ToJson(properties[name]));
  };
  const Value schema = Obj({{"type", "object"}, {"properties", properties}});
  Postponed postponed;
  Value valid = Value::EmptyObject();
  int rejections = 0;
  for (const Value& field : input["fields"].items()) {
    const Value spec = Obj({{field["name"].AsString(), field["value"]}});
    const Value normalized = schemas::Normalized(schema, spec);
    const size_t flaws = schemas::FlawsOf(schema, normalized).size();
    const std::string_view known = schemas::LostFractionIn(schema, normalized);
    const bool is_suspect = !known.empty();
    if (flaws == 0 && !is_suspect) valid = valid.With(field["name"].str(), field["value"]);
    // A second flaw would hide that the first is overlooked.
    if (flaws > 1 || (flaws == 0 && !is_suspect) || ++rejections > kMostRejections) continue;
    const Value verdict = VerdictOn(create(spec));
    postponed.Check([&] { t.Equal(kValidation, describe(spec), verdict, flaws == 0 ? "accepted" : "invalid", known); });
    if (flaws == 1) t.Saw("invalid");
  }
  const Context::ApiResult result = create(valid);
  t.Equal(kValidation, describe(valid), result.ok() ? "accepted" : result.error().ToString(), "accepted");
  t.Equal(kPruning, "the result of " + describe(valid), (*result)["spec"], schemas::Normalized(schema, valid));
  t.Saw((*result)["spec"] == valid ? "unchanged" : "pruned or defaulted");
  for (const Value& sample : input["formats"].items()) {
    const Value verdict = VerdictOn(create(Obj({{sample[0].AsString(), sample[1]}})));
    postponed.Check([&] {
      t.Equal(kFormats, "the " + sample[0].str() + " " + api::ToJson(sample[1]), verdict,
              sample[2].AsBool() ? "accepted" : "invalid",
              Yaml(kMisjudgedSamples)[sample[0].str() + " " + sample[1].str()].str());
    });
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/custom-resource-schemas") {
  Value properties = schemas::DrawProperties(t, kSchemaProperties);
  const std::vector<Value> samples = FormatSamples();
  for (const Value& sample : samples) {
    properties = properties.With(sample[0].str(), Obj({{"type", "string"}, {"format", sample[0]}}));
  }
  const things::OwnKind kind = things::Define(t, Arr({schemas::VersionFor("v1", properties)}));
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawCustomFields(draw, properties, samples); },
                 .check = [&](Trial& trial, const Value& input) { CheckCustomFields(trial, kind, properties, input); },
                 .outcomes = {"invalid", "pruned or defaulted"},
                 .trials = 60});
}

}  // namespace kp::conformance

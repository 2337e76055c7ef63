// Pruning, defaulting and validation of the spec and the status of custom resources.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kValidation{
    "A custom resource is accepted exactly if it satisfies its OpenAPI schema after pruning and defaulting.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation",
    "0518883cbf 4c04f92f29 8977d0f72c 85914c4cc4 e710c347f7 975e327d15 3654115bbe"};
constexpr Rule kPruning{
    "Unknown fields are removed unless their object preserves them, and nulls unless their field is nullable. Fields "
    "that are then absent get their defaults.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#field-pruning",
    "0f5bcea013 15456ac415 d7c2830158 2d17e5c4fb 7b6d6c9ea2 117965e59b 534ba31c5a cfafa2628c e128373830 7bc3d39341 "
    "0713fe5eeb 594f9723ef 4830ee7f22 f89d4de62a"};
constexpr Rule kFormats{"A string must have the format of its schema, as the API reference defines it.",
                        "reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps"};

constexpr Rule kStrictness{"Strict field validation rejects a request exactly if it has a field that would be pruned.",
                           "reference/using-api/api-concepts/#field-validation"};
constexpr Rule kPublication{
    "The OpenAPI v3 document of a CRD has its schema without loss.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#publish-validation-schema-in-openapi",
    "794c871b58"};

constexpr int kSchemaProperties = 120;

// For each format, the strings that have it, and those that do not.
constexpr char kFormatSamples[] = R"(
  bsonobjectid: [[507f1f77bcf86cd799439011, 507F1F77BCF86CD799439011],
                 [507f1f77bcf86cd7994390, 507f1f77bcf86cd79943901g, 507f1f77bcf86cd79943901122]]
  uri: [['https://example.com/a?b', /a, 'mailto:a'], [a/b, '', 'http://a b/', '://a', /%zz]]
  email: [[a@example.com, 'A <a@example.com>', a.b+c@d], [example.com, 'a@', '@a', a@b@c, a b@c, a..b@c]]
  hostname: [[example.com, a, a-b.example.com, a-b, a.bc, ab-c, a.b, a.b1, 1a.EXAMPLE.com,
              a23456789012345678901234567890123456789012345678901234567890123.com],
             [-a.com, a-.com, a..com, 'a b', a_b.com, '',
              a234567890123456789012345678901234567890123456789012345678901234.com]]
  ipv4: [[192.0.2.1, 0.0.0.0, 255.255.255.255], [192.0.2.256, 192.0.2, '2001:db8::1', 192.0.02.1, 1.2.3.4.5, 1.2.3.4/8]]
  ipv6: [['2001:db8::1', '::ffff:192.0.2.1', '::', '1:2:3:4:5:6:7:A'],
         [192.0.2.1, '2001::db8::1', '1:2:3:4:5:6:7', '::12345', 'fe80::1%eth0', '::1/128']]
  cidr: [[192.0.2.1/24, '2001:db8::/128', 0.0.0.0/0, 192.0.2.1/32],
         [192.0.2.0, 192.0.2.0/33, 192.0.02.0/24, '::/129', 192.0.2.0/-1, 192.0.2/24]]
  mac: [['00:00:5e:00:53:01', 00-00-5E-00-53-01, 0000.5e00.5301, '02:00:5e:10:00:00:00:01'],
        ['00:00:5e:00:53', '00:00:5e:00:53:01:02', '00:00-5e:00:53:01', '00:00:5g:00:53:01']]
  uuid: [[A987FBC9-4BED-3078-CF07-9141BA07C9F3, a987fbc94bed3078cf079141ba07c9f3, a987fbc9-4bed3078-cf079141ba07c9f3],
         [a987fbc9-4bed-3078-cf07-9141ba07c9f, a987fbc9-4bed-3078-cf07-9141ba07c9f33,
          g987fbc9-4bed-3078-cf07-9141ba07c9f3, a987fbc-94bed-3078-cf07-9141ba07c9f3]]
  uuid3: [[a987fbc9-4bed-3078-cf07-9141ba07c9f3, A987FBC94BED3078CF079141BA07C9F3],
          [a987fbc9-4bed-4078-8f07-9141ba07c9f3]]
  uuid4: [[a987fbc9-4bed-4078-8f07-9141ba07c9f3, A987FBC94BED4078BF079141BA07C9F3],
          [a987fbc9-4bed-4078-cf07-9141ba07c9f3, a987fbc9-4bed-5078-9f07-9141ba07c9f3]]
  uuid5: [[a987fbc9-4bed-5078-bf07-9141ba07c9f3, A987FBC94BED5078AF079141BA07C9F3],
          [a987fbc9-4bed-4078-bf07-9141ba07c9f3, a987fbc9-4bed-5078-7f07-9141ba07c9f3]]
  isbn: [['0321751043', 978-0321751041], ['032175104', '0321751044']]
  isbn10: [['0321751043', 0-8044-2957-X], [978-0321751041, '0321751044', X321751043]]
  isbn13: [[978-0321751041, '9780306406157', '9780000000040'], ['0321751043', 978-0321751042]]
  creditcard: [[4111-1111-1111-1111, '4111111111111112', 5500 0000 0000 0004, '378282246310005', '6011111111111117',
                '30569309025904', '3530111333300000', '4222222222222'],
               ['1111111111111117', '5600000000000003', '411111111111116']]
  ssn: [[123-45-6789, 123 45 6789, '123456789', 123-45 6789], [123-45-678, 123-456-789, 123.45.6789, 123-45-67890]]
  hexcolor: [['#FFFFFF', abc, '#a1B', 00ff0a], ['#FFFF', '#GGG', '#FFFFFFF', '##FFF', '']]
  rgbcolor: [['rgb(255,0,255)'], ['rgb(256,0,0)', 'rgb(0,0,256)', 'rgb(1,2)', 'rgb(1,2,3,4)', 'rgb(1,2,3']]
  byte: [[YQ==, YWJj, '', YWI=, +/+/], ['Y', 'YQ!=', Y===, YQ=Y]]
  password: [['', a], []]
  date: [['2024-02-29', '2000-02-29', '2023-12-31'],
         ['2023-02-29', '2024-2-9', '1900-02-29', '2024-04-31', '2024-13-01', '2024-01-00', '2024-01-01T00:00:00Z']]
  duration: [[22 ns, 1h30m, 3 days, 1.5h, -1s, '0', 1 hour, 5 millis], [a, '1', 'a 1s b', 1 parsec, '']]
  datetime: [['2014-12-15T19:30:20.000Z', '2014-12-15T19:30:20+01:00', '2014-12-15t23:59:59z'],
             ['2014-12-15', '2014-12-15T19:30:20', '2014-12-15T24:30:20Z', '2014-12-15T19:30:20+25:00',
              '2014-12-15T19:60:20Z', '2014-12-15T19:30:61Z', '2014-02-30T19:30:20Z']]
  date-time: [['2014-12-15T19:30:20-01:00'], ['2014-12-15T19:30Z']]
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
  const auto sample = [&](Draw& inner) { return Value(inner.Between("sample", 0, std::ssize(samples) - 1)); };
  return Obj({{"way", draw.Pick("way", {"create", "create", "spec", "status"})},
              {"fields", draw.List("fields", 1, 120, field)},
              {"formats", draw.List("formats", 0, 48, sample)}});
}

struct SchemaWorld {
  things::OwnKind kind;
  Value properties;
  std::vector<Value> samples;
  Value published = {};
};

// The paths of the keywords of `schema` that `published` lacks.
Value LostKeywords(const Value& schema, const Value& published, const std::string& path = "", Value lost = {}) {
  for (const api::Member& member : schema.members()) {
    const std::string key(member.key.text());
    // The document may omit what is false, and adds the implicit fields of embedded resources to the required ones.
    const bool may_differ = (key == "nullable" && !member.value.AsBool()) ||
                            (key == "required" && schema.Has("x-kubernetes-embedded-resource"));
    if (!may_differ) lost = LostKeywords(member.value, published[key], path + "." + key, lost);
  }
  return schema.is_object() || schema == published ? lost : lost.Append(path);
}

void CheckStrictness(Trial& t, const SchemaWorld& world, const Value& valid) {
  Value known = valid;
  Value unknown;
  for (const api::Member& field : valid.members()) {
    if (!schemas::HasPrunedField(world.properties.Get(field.key), field.value)) continue;
    known = known.Without(field.key.text());
    unknown = Obj({{field.key.text(), field.value}});
  }
  for (const Value& spec : {known, unknown}) {
    if (spec.is_null()) continue;
    const Context::ApiResult result =
        t.Create(world.kind.resource, world.kind.Object(t.Name("a"), "{}").With("spec", spec),
                 {.dry_run = true, .field_validation = "Strict"});
    t.Equal(kStrictness, "the code for " + api::ToJson(spec), result.ok() ? 201 : result.error().code(),
            spec == known ? 201 : 400);
  }
}

void CheckCustomFields(Trial& t, const SchemaWorld& world, const Value& input) {
  const std::string way = input["way"].str();
  const auto send = [&](const Value& spec) {
    if (way != "create") return schemas::TryStanza(t, world.kind.resource, "stored", way, spec);
    const Value object =
        world.kind.Object(t.Name("a"), "{}").With("spec", spec).With("z", 1).With({"metadata", "z"}, 1);
    return t.Create(world.kind.resource, object, {.dry_run = true});
  };
  const auto describe = [&](const Batch::Case& each) {
    return "the value " + api::ToJson(each.value) + " with the schema " + api::ToJson(world.properties[each.name]);
  };
  const Value schema = Obj({{"type", "object"}, {"properties", world.properties}});
  Batch fields{kValidation, send, describe};
  for (const Value& field : input["fields"].items()) {
    const std::string name = field["name"].str();
    const Value normalized = schemas::Normalized(schema, Obj({{name, field["value"]}}));
    const std::vector<schemas::Flaw> flaws = schemas::FlawsOf(schema, normalized);
    // A lost fraction does not explain why a flaw of another value is overlooked.
    const bool is_about_number = flaws.empty() || flaws[0].value.is_number();
    std::string known(is_about_number ? schemas::LostFractionIn(schema, normalized) : "");
    if (way == "status" && flaws.size() == 1 && flaws[0].keyword == "x-kubernetes-embedded-resource")
      known = "embedded-resources-in-a-status-are-not-validated";
    // A second flaw would hide that the first is overlooked.
    if (flaws.size() <= 1) fields.Add({name, field["value"], flaws.empty(), known});
  }
  Postponed postponed;
  const Batch::Answers answers = fields.Judge(t, postponed);
  const Value& result = answers.accepted[way == "status" ? "status" : "spec"];
  const Value expected = schemas::Normalized(schema, answers.sent);
  for (const auto& [name, each] : fields.cases) {
    if (result.Has(name) != expected.Has(name) || result[name] != expected[name])
      t.Equal(kPruning, "the result of " + describe(each), result.Has(name) ? result[name] : "absent",
              expected.Has(name) ? expected[name] : "absent");
  }
  t.Equal(kPruning, "an unknown field of the root or the metadata",
          answers.accepted.Has("z") || answers.accepted["metadata"].Has("z"), false);
  t.Saw(result == answers.sent ? "unchanged" : "pruned or defaulted");
  if (way == "create") CheckStrictness(t, world, answers.sent);
  Batch formats{kFormats, send, describe};
  for (const Value& number : input["formats"].items()) {
    const Value& sample = world.samples[static_cast<size_t>(number.AsInt())];
    formats.Add({"f" + api::ToJson(number), sample[1], sample[2].AsBool(),
                 Yaml(kMisjudgedSamples)[sample[0].str() + " " + sample[1].str()].str()});
  }
  formats.Judge(t, postponed);
  for (const Value& field : input["fields"].items()) {
    const std::string name = field["name"].str();
    t.Equal(kPublication, "the lost keywords of " + name, LostKeywords(world.properties[name], world.published[name]),
            {});
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/custom-resource-schemas") {
  SchemaWorld world{.properties = schemas::DrawProperties(t, kSchemaProperties), .samples = FormatSamples()};
  for (size_t i = 0; i < world.samples.size(); ++i) {
    world.properties =
        world.properties.With("f" + std::to_string(i), Obj({{"type", "string"}, {"format", world.samples[i][0]}}));
  }
  world.kind = things::Define(t, Arr({schemas::VersionWithStatus("v1", world.properties)}));
  t.MustCreate(world.kind.resource, world.kind.Object("stored", "{}"));
  t.Eventually("its schema is published", [&] {
    const Value document = Send(t, "GET", "/openapi/v3/apis/" + world.kind.resource.GroupVersion()).body;
    for (const api::Member& each : document["components"]["schemas"].members()) {
      if (each.key.text().ends_with(".Thing")) world.published = each.value.At({"properties", "spec", "properties"});
    }
    return !world.published.is_null();
  });
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawCustomFields(draw, world.properties, world.samples); },
                 .check = [&](Trial& trial, const Value& input) { CheckCustomFields(trial, world, input); },
                 .outcomes = {"invalid", "pruned or defaulted"},
                 .trials = 50});
}

}  // namespace kp::conformance

// Validation and defaulting of CustomResourceDefinitions themselves. All trials are dry runs.
#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/definition_samples.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kLegalSchema{
    "A schema is accepted exactly if it is structural, uses only allowed keywords, has valid and pruned defaults, and "
    "has rules that compile, can apply and are cheap enough.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema",
    "bb9740b188 75c4137c2c 1ac676106d 11e3e10614 79194b3c4e b1ea22ef00 a7ee6ec2ba fa781fd2de 48c3695110 0062ac662c "
    "c0a10e6330 a916ca8897 dfc7f30600 203714fd1d 252bbe74d9 7ce2952dba 31e08c2413 c5a1ff18e6 2aa23e43c3 a9a7594018 "
    "0f715eae02 c40de00ff6 656557af8a 5bc3f7013b 3e7ec82508 ae84e2444c 7515b091e2 d40a5da860 b788197b7c 35d67d23b5 "
    "3f700b5c8e 22015d56b7 2834dc4cdb 8e03ee782c c44eb90063 45381d6838 87365b0898 a514c8cad4 d03072dad6 66ff518d00 "
    "48e9d86db1 73276c1672 7dfac0952d 9946ddd3ae 7956237124 767827bea8 bd290e8431 a04e1971e8 9100eb5fab a192faa467 "
    "db65e24abc 7150601350 3cae52bb41 742be21cba e4e51024da 3f7d1c333f 2afdf64999 a0ae8e4d57 e13ce2ee42"};
constexpr Rule kLegalDefinition{
    "A definition is accepted exactly if its fields meet their documented constraints.",
    "reference/kubernetes-api/extend-resources/custom-resource-definition-v1/",
    "325012ca6b 4eb8895bac 5dcddd1290 7de768e34e 2aadb3ef44 638b69f8a3 0dcb9079cf 3e6070a806 7ffd6ba94a 8663f47b66 "
    "190219bcff 4b63c4d3ce 7efc7faab7 822d529c12 ab5c00ed31 84e807f418 acfe7b7a55 fc947ab882 f323414fa5 5f4836df99 "
    "1165df2370 5b4f36baf3 c195da5ed7 460f4cc0eb f29861c862 7fff7f060e 235b699f78 346c178109 3e9d10df62 110f28e365 "
    "acc6926b35 6683bbb7fe 5f97c018a5 414838e854 8622baaf23 83c3c6001d 1aa9b48eb7 e8fdfde1e1 a6c6ce4147 4493bce2c0 "
    "a3b4553952"};
constexpr Rule kDefinitionDefaults{
    "The singular defaults to the kind in lower case, listKind to the kind with List, the conversion to None, and the "
    "port of its service to 443.",
    "reference/kubernetes-api/extend-resources/custom-resource-definition-v1/",
    "1200feb70d 5ef74d4468 8969415402 722ad7e514"};

// Schemas around another one. The last two are lists without keys.
constexpr char kSchemaFrames[] = R"(
  - $
  - {type: object, properties: {a: {type: string}, b: $}}
  - {type: object, maxProperties: 2, additionalProperties: $}
  - {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {a: $}}
  - {type: object, x-kubernetes-embedded-resource: true, properties: {a: $}}
  - {type: array, maxItems: 2, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k],
     items: {type: object, required: [k], properties: {k: {type: integer}, v: $}}}
  - {type: array, maxItems: 2, items: $}
  - {type: array, maxItems: 2, x-kubernetes-list-type: set,
     items: {type: object, x-kubernetes-map-type: atomic, properties: {a: $}}}
)";
constexpr int64_t kMapFrame = 2;
constexpr int64_t kFirstFrameWithoutKeys = 6;

constexpr char kEditedSchema[] = R"(
  type: object
  properties:
    spec:
      type: object
      properties: {s: {type: string}, i: {type: integer}, b: {type: boolean}, f: {type: number},
                   e: {type: string, enum: [a]}, d: {type: string, format: date},
                   l: {type: array, items: {type: string}},
                   o: {type: object, properties: {i: {type: integer}, s: {type: string}}}}
    status: {type: object, properties: {s: {type: string}, i: {type: integer}}}
)";

// Some samples of the topic, each inside two frames. The result has {schema, valid, known} by the names of properties.
Value DrawSamples(Draw& draw, const std::string& name, const Value& topic) {
  Value cases = Value::EmptyObject();
  for (const api::Member& group : topic.members()) {
    const std::string verdict(group.key.text());
    for (size_t i = 0; i < group.value.size(); ++i) {
      const Value drawn = draw.One(name + "-" + verdict + std::to_string(i), [&](Draw& inner) {
        if (inner.Between("use", 0, 3) == 0) return Value();
        const Value& sample = group.value[i];
        Value schema = verdict != "misjudged" ? sample : sample[sample.Has("valid") ? "valid" : "invalid"];
        bool is_valid = verdict != "invalid" && verdict != "nested" && !sample.Has("invalid");
        std::string known = sample["by"].str();
        if (verdict == "nested") {
          const Value junctors = Yaml("[{allOf: [{}, $]}, {anyOf: [{}, $]}, {oneOf: [$, {}]}, {not: $}, $]");
          schema = schemas::Placed(junctors[static_cast<size_t>(inner.Between("inner", 0, 4))], schema);
          schema =
              schemas::Merged(Yaml("{type: object, properties: {a: {type: array, items: {type: string}}}}"),
                              schemas::Placed(junctors[static_cast<size_t>(inner.Between("outer", 0, 3))], schema));
        }
        for (const char* level : {"first", "second"}) {
          const int64_t frame = verdict == "unbounded" ? 0 : inner.Between(level, 0, 7);
          schema = schemas::Placed(Yaml(kSchemaFrames)[static_cast<size_t>(frame)], schema);
          if (verdict == "correlated" && frame >= kFirstFrameWithoutKeys) is_valid = false;
          if (name == "defaults" && !is_valid && frame == kMapFrame) known = "defaults-below-maps-are-not-validated";
        }
        return Obj({{"schema", schema}, {"valid", is_valid}, {"known", known}});
      });
      if (!drawn.is_null()) cases = cases.With("p" + std::to_string(cases.size()), drawn);
    }
  }
  return cases;
}

Value DrawDefinitions(Draw& draw, const Value& topics, const std::vector<Value>& edits) {
  std::vector<Value> names;
  for (const api::Member& topic : topics.members()) names.emplace_back(topic.key.text());
  const std::string topic = draw.Text("topic", names);
  const auto edit = [&](Draw& inner) {
    return edits[static_cast<size_t>(inner.Between("edit", 0, std::ssize(edits) - 1))];
  };
  return Obj({{"update", draw.Flag("update")},
              {"version", draw.Between("version", 0, 2)},
              {"schemas", DrawSamples(draw, topic, topics[topic])},
              {"edits", draw.List("edits", 0, 14, edit)}});
}

// The second version stores the objects. The description sets the schemas apart from that of an edited version.
Value PlainVersions() {
  const Value version =
      things::VersionWith("{}").With({"schema", "openAPIV3Schema"}, Yaml(kEditedSchema).With("description", "plain"));
  return Arr(
      {version.With("name", "v2").With("storage", false), version, version.With("name", "a").With("storage", false)});
}

// An edit may abbreviate the `scale` subresource, the `selectable` fields and the conversion `webhook`.
Value EditedSpec(const Value& spec, size_t index, const Value& edit) {
  const auto merged = [](const Value& value, const Value& patch) {
    return patch.is_null() ? value : schemas::Merged(value, patch);
  };
  const Value& old = spec["versions"][index];
  Value version = old.With({"schema", "openAPIV3Schema"}, merged(Yaml(kEditedSchema), edit["root"]));
  version = merged(version, edit["version"]);
  if (version["storage"].is_string()) version = version.With("storage", !old["storage"].AsBool());
  if (edit.Has("scale")) {
    version = version.With({"subresources", "scale"},
                           merged(Yaml("{specReplicasPath: .spec.i, statusReplicasPath: .status.i}"), edit["scale"]));
  }
  for (const Value& path : edit["selectable"].items())
    version = version.With("selectableFields", version["selectableFields"].Append(Obj({{"jsonPath", path}})));
  const Value result = merged(spec.With("versions", spec["versions"].WithItem(index, version)), edit["spec"]);
  if (!edit.Has("webhook")) return result;
  const Value webhook = Yaml("{conversionReviewVersions: [v1], clientConfig: {url: 'https://a.invalid'}}");
  return result.With("conversion", Obj({{"strategy", "Webhook"}, {"webhook", merged(webhook, edit["webhook"])}}));
}

void CheckDefinitionDefaults(Trial& t, const Value& sent, const Value& result) {
  const std::string kind = sent["names"]["kind"].str();
  const Value names = Obj({{"singular", Lower(kind)}, {"listKind", kind + "List"}});
  t.Equal(kDefinitionDefaults, "the names", result["names"], schemas::Merged(names, sent["names"]));
  Value conversion = sent.Has("conversion") ? sent["conversion"] : Yaml("{strategy: None}");
  if (const Value service = conversion.At({"webhook", "clientConfig", "service"}); service.is_object())
    conversion = conversion.With({"webhook", "clientConfig", "service", "port"}, service["port"].AsInt(443));
  t.Equal(kDefinitionDefaults, "the conversion", result["conversion"], conversion);
}

void CheckDefinitions(Trial& t, const things::OwnKind& kind, const Value& input) {
  const size_t index = static_cast<size_t>(input["version"].AsInt());
  const auto send = [&](const Value& edit) {
    const bool is_update = input["update"].AsBool() && !edit.Has("creation");
    const Value plain = things::Definition(is_update ? kind.resource.group : t.Name("g.example.com"), PlainVersions());
    const Value spec = EditedSpec(plain["spec"], index, edit);
    const Context::ApiResult result =
        is_update ? schemas::TryStanza(t, client::kCustomResourceDefinitions, kind.definition, "spec", spec)
                  : t.Create(client::kCustomResourceDefinitions, plain.With("spec", spec), {.dry_run = true});
    if (result.ok()) CheckDefinitionDefaults(t, spec, (*result)["spec"]);
    return result;
  };
  Batch batch{kLegalSchema,
              [&](const Value& properties) {
                return send(Obj({{"root", Obj({{"properties", properties}})}}));
              },
              [](const Batch::Case& each) { return "the schema " + api::ToJson(each.value); }};
  for (const api::Member& each : input["schemas"].members())
    batch.Add(
        {std::string(each.key.text()), each.value["schema"], each.value["valid"].AsBool(), each.value["known"].str()});
  Postponed postponed;
  batch.Judge(t, postponed);
  for (const Value& edit : input["edits"].items()) {
    const Context::ApiResult result = send(edit);
    const std::string expected = edit["valid"].AsBool() ? "accepted" : "invalid";
    postponed.Check([&] {
      t.Equal(kLegalDefinition, "the edit " + api::ToJson(edit.Without("valid")),
              expected == "accepted" && !result.ok() ? result.error().ToString() : VerdictOn(result), expected,
              VerdictOn(result) == "invalid" ? edit["by"].str() : "");
    });
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/custom-resource-definitions") {
  const Value topics = SampleSchemas();
  std::vector<Value> edits;
  for (const Value samples = SampleEdits(); const api::Member& group : samples.members()) {
    for (const Value& edit : group.value.items()) edits.push_back(edit.With("valid", group.key.text() == "valid"));
  }
  const things::OwnKind kind = things::Define(t, PlainVersions());
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawDefinitions(draw, topics, edits); },
                 .check = [&](Trial& trial, const Value& input) { CheckDefinitions(trial, kind, input); },
                 .outcomes = {"accepted", "invalid"},
                 .trials = 56});
}

}  // namespace kp::conformance

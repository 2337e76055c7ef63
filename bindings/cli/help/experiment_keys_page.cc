// docs/reference/experiment-keys.md, from the schema of experiments.
#include <algorithm>

#include "bindings/cli/help/reference_pages.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

std::string LiteralOf(const api::Value& value) {
  return MarkdownCode(value.is_string() && !value.AsString().empty() ? value.str() : api::ToJson(value));
}

std::string TypeNameOf(const api::Value& schema) {
  const std::string type = schema["type"].str();
  if (schema["x-kubernetes-int-or-string"].AsBool()) return "integer or string";
  if (schema["format"].AsString() == "duration") return "duration";
  return type == "array" ? "list of " + TypeNameOf(schema["items"]) + "s" : type;
}

// The description of a key, followed by the limits on its value.
std::string MeaningOf(const api::Value& schema) {
  std::vector<std::string> sentences;
  if (schema.Has("description")) sentences.push_back(MarkdownText(schema["description"].AsString()));
  std::vector<std::string> choices;
  for (const api::Value& choice : (schema.Has("items") ? schema["items"] : schema)["enum"].items()) {
    choices.push_back(LiteralOf(choice));
  }
  if (!choices.empty()) sentences.push_back("Values: " + Join(choices, ", ") + ".");
  if (schema.Has("minimum")) sentences.push_back("Minimum: " + api::ToJson(schema["minimum"]) + ".");
  if (schema.Has("maximum")) sentences.push_back("Maximum: " + api::ToJson(schema["maximum"]) + ".");
  return Join(sentences, " ");
}

// A table of the keys of the object at `path`, followed by those of the objects in it.
std::string KeySections(const std::string& path, const api::Value& schema) {
  std::string table = "\n## " + (path.empty() ? "Top level" : MarkdownCode(path)) +
                      "\n\n| Key | Type | Default | Meaning |\n|---|---|---|---|\n";
  std::string nested;
  for (const api::Member& member : schema["properties"].members()) {
    const std::string key(member.key.text());
    const api::Value& field = member.value;
    bool is_required = false;
    for (const api::Value& name : schema["required"].items()) is_required |= name.AsString() == key;
    const bool has_default = field.Has("default") && !field["default"].is_object();
    const std::string usual = has_default ? LiteralOf(field["default"]) : is_required ? "required" : "";
    table += "| " + Join({MarkdownCode(key), TypeNameOf(field), usual, MeaningOf(field)}, " | ") + " |\n";
    const std::string below = (path.empty() ? "" : path + ".") + key;
    if (field.Has("properties")) nested += KeySections(below, field);
    if (field["items"].Has("properties")) nested += KeySections(below + "[]", field["items"]);
  }
  return table + nested;
}

}  // namespace

std::string ExperimentKeysPage() {
  return MarkdownTitle("Experiment keys", "chaos/experiments/runner/plan/schema.yaml") +
         "\nThis page lists every key of an experiment file. [Faults](faults.md) says which parameters each fault "
         "takes. "
         "A duration needs a unit, as in `500ms`, `30s` or `5m`. `kubeproof chaos schema` prints the same information "
         "as "
         "a JSON schema for editors.\n" +
         KeySections("", chaos::ExperimentSchema());
}

}  // namespace kp::cli

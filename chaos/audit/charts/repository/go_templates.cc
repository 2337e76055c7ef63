// tidy: allow-file file, because Helm reads a chart from files
#include "chaos/audit/charts/repository/go_templates.h"

#include <algorithm>
#include <filesystem>
#include <functional>

#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/helm.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

Value MapTemplates(const Value& value, const std::function<std::string(const std::string&)>& change) {
  const auto mapped = [&](const std::string& text) {
    return text.find("{{") == std::string::npos ? text : change(text);
  };
  if (value.is_string()) return mapped(value.str());
  Value result = value.is_object() ? Value::EmptyObject() : value;
  for (size_t i = 0; i < value.items().size(); ++i) result = result.WithItem(i, MapTemplates(value[i], change));
  for (const auto& [key, member] : value.members())
    result = result.With(mapped(std::string(key.text())), MapTemplates(member, change));
  return result;
}

// Argo CD adds these functions to Sprig's.
std::string ForHelm(std::string text) {
  for (const std::string_view name : {"normalize", "slugify"}) {
    for (size_t at = 0; (at = text.find(name, at)) != std::string::npos; ++at) {
      const char before = text[text.find_last_not_of(' ', at - 1) % text.size()];
      if (before == '|') text.replace(at, name.size(), R"(lower | replace "_" "-" | replace "/" "-")");
      if (before == '{' || before == '(') text.replace(at, name.size(), "lower");
    }
  }
  return text;
}

}  // namespace

Result<std::vector<Value>> EvaluateTemplates(const Value& document, const std::vector<Value>& parameters,
                                             const std::string& scratch) {
  std::vector<std::string> texts;
  MapTemplates(document, [&](const std::string& text) { return texts.emplace_back(text); });
  if (texts.empty() || parameters.empty()) return std::vector(parameters.size(), document);
  std::string definitions;
  std::string calls;
  for (size_t i = 0; i < texts.size(); ++i) {
    definitions += "{{ define \"" + std::to_string(i) + "\" }}" + ForHelm(texts[i]) + "{{ end }}\n";
    calls += " (include \"" + std::to_string(i) + "\" .)";
  }
  const std::string chart = NewDirectoryIn(scratch);
  std::error_code error;
  std::filesystem::create_directory(chart + "/templates", error);
  for (const auto& [file, text] :
       {std::pair("Chart.yaml", std::string("{apiVersion: v2, name: template, version: 1.0.0}")),
        {"values.yaml", api::ToJson(api::Obj({{"all", Value::Array(parameters)}}))},
        {"templates/_all.tpl", definitions},
        {"templates/all.yaml", "items:\n{{- range .Values.all }}\n- {{ toJson (list" + calls + ") }}\n{{- end }}\n"}}) {
    if (Status written = fixtures::WriteFile(Below(chart, file), text); !written.ok()) return written;
  }
  const auto output = fixtures::RunHelm({"template", chart});
  const auto results = output.ok() ? api::ParseYaml(*output) : output.status();
  if (!results.ok()) return results.status();
  std::vector<Value> documents;
  for (const Value& result : (*results)["items"].items()) {
    documents.push_back(MapTemplates(document, [&](const std::string& text) {
      return result[static_cast<size_t>(std::ranges::find(texts, text) - texts.begin())].str();
    }));
  }
  return documents;
}

}  // namespace kp::chaos::charts

// tidy: allow-file file, because the author of a case names a directory that is read once, before any cluster starts
// tidy: allow-file environment, because each process of a run must read the same cases
#include "conformance/cases.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "conformance/case_schema.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::conformance {

// Generated from conformance/cases/*.yaml, as JSON (kp_embed).
std::vector<CatalogueFile> EmbeddedCases();

namespace {

using api::Value;
using Keys = std::initializer_list<std::string_view>;

const Keys kVerbs = {"create", "update", "patch",   "get",     "list",   "delete", "watch",   "exec",
                     "logs",   "sleep",  "request", "webhook", "server", "plugin", "registry"};
const Keys kExpectations = {"invalid", "status", "has", "expect"};
// These apply to a group as a whole.
const Keys kKeysOfGroup = {"steps", "each", "if", "let"};

bool IsAmong(std::string_view key, Keys keys) { return std::ranges::count(keys, key) > 0; }

void CheckStep(const Value& step, const std::string& where, std::vector<std::string>& problems) {
  int verbs = 0;
  bool has_expectation = false;
  for (const auto& member : step.members()) {
    const std::string_view key = member.key.text();
    verbs += IsAmong(key, kVerbs) ? 1 : 0;
    // An empty `has` or `expect` only cancels that of the group.
    has_expectation |= IsAmong(key, kExpectations) && (key == "status" || !member.value.empty());
  }
  for (const std::string& error : StepTypeErrors(step)) problems.push_back(where + ": " + error);
  if (step.empty() || verbs > 1) problems.push_back(where + ": a step must be a mapping with at most one verb");
  if (step.Has("background") && !step.Has("steps") && !step.Has("save"))
    problems.push_back(where + ": `background` needs `save`");
  if (step.Has("delete") && step["dry"].AsBool()) problems.push_back(where + ": `delete` has no dry run");
  if (step.Has("cites") && !step.Has("steps") && !has_expectation)
    problems.push_back(where + ": it cites a statement, but has no expectation");
  int number = 0;
  for (const Value& inner : StepsWithin(step)) CheckStep(inner, where + "." + std::to_string(++number), problems);
}

void CheckCase(const Value& test, const std::string& where, std::vector<std::string>& problems) {
  for (const std::string& error : CaseTypeErrors(test)) problems.push_back(where + ": " + error);
  if (!IsCase(test["id"].AsString()) || std::ranges::count(test["id"].AsString(), '/') != 2)
    problems.push_back(where + ": the id must be documented/TOPIC/FACT");
  if (test["then"].empty() || test["steps"].empty()) problems.push_back(where + ": it needs `then` and `steps`");
  if (test.Has("contradicts") != test.Has("correction"))
    problems.push_back(where + ": `contradicts` and `correction` belong together");
  for (const Value& need : test["needs"].items()) {
    if (const Result<Need> read = ParseNeed(need.AsString()); !read.ok())
      problems.push_back(where + ": " + read.status().message());
  }
  int number = 0;
  for (const Value& step : test["steps"].items())
    CheckStep(step, where + ", step " + std::to_string(++number), problems);
}

Result<Cases> ReadCases(const std::string& directory) {
  std::error_code error;
  std::map<std::string, std::string> texts;
  for (const auto& file : std::filesystem::directory_iterator(directory, error)) {
    if (file.path().extension() != ".yaml") continue;
    std::ifstream stream(file.path());
    Result<std::string> text =
        api::PlainText(std::string(std::istreambuf_iterator<char>(stream), {}), file.path().string());
    if (!text.ok()) return text.status();
    texts[file.path()] = std::move(*text);
  }
  if (error) return Status(Code::kInvalidArgument, directory + ": " + error.message());
  return ParseCases({texts.begin(), texts.end()});
}

}  // namespace

Result<Cases> ParseCases(const std::vector<CatalogueFile>& files) {
  Cases cases;
  std::vector<std::string> problems;
  for (const auto& [name, text] : files) {
    Result<Value> root = api::ParseJson(text);
    if (!root.ok()) root = api::ParseYaml(text);
    if (root.ok() && name.ends_with("/samples.yaml")) {
      cases.samples = *root;
    } else if (!root.ok() || !root->is_array()) {
      problems.push_back(std::string(name) + ": " + (root.ok() ? "must be a list" : root.status().message()));
    } else {
      for (const Value& test : root->items()) {
        const std::string where = std::string(name) + ": " + test["id"].str();
        CheckCase(test, where, problems);
        if (!cases.by_id.emplace(test["id"].str(), test).second) problems.push_back(where + ": the id occurs twice");
      }
    }
  }
  if (!problems.empty()) return Status(Code::kInvalidArgument, Join(problems, "\n"));
  return cases;
}

const Cases& BuiltinCases() {
  static const Cases kCases = [] {
    const char* directory = std::getenv("KUBEPROOF_CASES");
    Result<Cases> cases = directory == nullptr ? ParseCases(EmbeddedCases()) : ReadCases(directory);
    if (cases.ok()) cases->is_from_directory = directory != nullptr;
    if (cases.ok()) return std::move(cases).value();
    std::fprintf(stderr, "kubeproof: %s\n", cases.status().message().c_str());
    std::_Exit(2);
  }();
  return kCases;
}

Entry EntryOf(const Value& test) {
  const bool is_evidence = test.Has("contradicts") || !Cites(test);
  Entry entry{.id = test["id"].str(),
              .level = is_evidence ? Level::kMay : Level::kShould,
              .sources = {std::string(kCaseSource)},
              .basis = is_evidence ? Basis::kImplementation : Basis::kDocumentation,
              .since = test["since"].str(),
              .until = test["until"].str(),
              .then = std::string(Trim(test["then"].AsString())),
              .runs_on = {"sim", "process", "remote"}};
  for (const Value& need : test["needs"].items()) {
    // The test itself finds out whether the containers of a cluster are simulated.
    const bool is_real = need == Value("real-containers");
    if (is_real) std::erase(entry.runs_on, "sim");
    entry.needs.push_back(*ParseNeed(is_real ? "nodes" : need.AsString()));
  }
  return entry;
}

std::vector<Value> StepsWithin(const Value& group) {
  const auto changes_of = [](const Value& step) {
    const Value& with = step["with"];
    if (with.is_array()) return std::vector<Value>(with.items().begin(), with.items().end());
    return with.is_null() ? std::vector<Value>() : std::vector{with};
  };
  std::vector<Value> steps;
  for (Value step : group["steps"].items()) {
    std::vector<Value> changes = changes_of(group);
    for (const Value& change : changes_of(step)) changes.push_back(change);
    const bool has_verb = !VerbOf(step).empty();
    for (const auto& [name, value] : group.members()) {
      const std::string_view key = name.text();
      if (step.Has(key) || IsAmong(key, kKeysOfGroup) || (has_verb && IsAmong(key, kVerbs))) continue;
      step = step.With(key, value);
    }
    steps.push_back(changes.empty() ? step : step.With("with", Value::Array(std::move(changes))));
  }
  return steps;
}

bool Cites(const Value& step) { return step.Has("cites") || std::ranges::any_of(step["steps"].items(), Cites); }

bool StartsServer(const Value& step) {
  return step.Has("webhook") || step.Has("server") || std::ranges::any_of(step["steps"].items(), StartsServer);
}

std::string_view VerbOf(const Value& step) {
  const auto* verb = std::ranges::find_if(kVerbs, [&](std::string_view key) { return step.Has(key); });
  return verb == kVerbs.end() ? "" : *verb;
}

}  // namespace kp::conformance

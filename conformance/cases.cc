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
const Keys kExpectations = {"valid", "invalid", "status", "has", "says", "expect"};
// These apply to a group as a whole.
const Keys kKeysOfGroup = {"steps", "accepts", "rejects", "each", "if", "let", "once"};

bool IsAmong(std::string_view key, Keys keys) { return std::ranges::count(keys, key) > 0; }

// Returns the path of a field that is named relative to `at`, where "." is `at` itself.
std::string FieldsAt(const std::string& at, std::string_view alternatives) {
  std::vector<std::string> fields;
  for (const std::string_view field : Split(alternatives, '|'))
    fields.push_back(field == "." ? at : at + (field.starts_with('[') ? "" : ".") + std::string(field));
  return Join(fields, "|");
}

// Returns the step that a row of the group's `accepts` or `rejects` stands for.
Value StepOfRow(const Value& group, Value row) {
  row = row.With("dry", true);
  std::string at = (row.Has("at") ? row : group)["at"].str();
  if (at.empty()) return row;
  if (row["invalid"].is_string()) row = row.With("invalid", FieldsAt(at, row["invalid"].AsString()));
  // The keys of `with` write a[0] as a.0.
  std::ranges::replace(at, '[', '.');
  std::erase(at, ']');
  return row.Has("with") ? row.With("with", Value::EmptyObject().With(at, row["with"])) : row;
}

// Returns the steps of a group before they inherit its keys.
std::vector<Value> OwnStepsOf(const Value& group) {
  std::vector<Value> steps(group["steps"].items().begin(), group["steps"].items().end());
  for (const Value& row : group["accepts"].items()) {
    if (row.is_object()) steps.push_back(StepOfRow(group, row.With("valid", true)));
  }
  for (const Value& row : group["rejects"].items()) {
    if (row.is_object()) steps.push_back(StepOfRow(group, row.Has("cause") ? row : row.With("cause", "Invalid")));
  }
  return steps;
}

void CheckStep(const Value& step, const std::string& where, std::vector<std::string>& problems) {
  int verbs = 0;
  int expectations = 0;
  for (const auto& member : step.members()) {
    const std::string_view key = member.key.text();
    verbs += IsAmong(key, kVerbs) ? 1 : 0;
    // An empty `has` or `expect` only cancels that of the group.
    const bool is_expectation = IsAmong(key, kExpectations);
    expectations += is_expectation && (key == "status" || key == "valid" || !member.value.empty()) ? 1 : 0;
  }
  for (const std::string& error : StepTypeErrors(step)) problems.push_back(where + ": " + error);
  if (step.empty() || verbs > 1) problems.push_back(where + ": a step must be a mapping with at most one verb");
  if (step.Has("background") && !IsGroup(step) && !step.Has("save"))
    problems.push_back(where + ": `background` needs `save`");
  if (step.Has("delete") && step["dry"].AsBool()) problems.push_back(where + ": `delete` has no dry run");
  if (step.Has("cites") && !IsGroup(step) && expectations == 0)
    problems.push_back(where + ": it cites a statement, but has no expectation");
  if (step.Has("cause") && !IsGroup(step) && !step.Has("invalid"))
    problems.push_back(where + ": `cause` and the rows of `rejects` need `invalid`");
  if ((step.Has("valid") || step.Has("cause")) && (expectations > 1 || step.Has("save") || step.Has("request")))
    problems.push_back(where + ": `valid` and `cause` allow no `request`, `save` or further expectation");
  int number = 0;
  for (const Value& inner : StepsWithin(step)) CheckStep(inner, where + "." + std::to_string(++number), problems);
}

void CheckCase(const Value& test, const std::string& where, std::vector<std::string>& problems) {
  for (const std::string& error : CaseTypeErrors(test)) problems.push_back(where + ": " + error);
  const std::string_view id = test["id"].AsString();
  if (IsCase(id) == test.Has("level") || std::ranges::count(id, '/') != 2)
    problems.push_back(where + ": the id must be documented/TOPIC/FACT, or AREA/TOPIC/FACT if the case has a `level`");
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
  for (const auto& file : std::filesystem::recursive_directory_iterator(directory, error)) {
    if (file.path().extension() != ".yaml") continue;
    std::ifstream stream(file.path());
    Result<std::string> text =
        api::PlainText(std::string(std::istreambuf_iterator<char>(stream), {}), file.path().string());
    if (!text.ok()) return text.status();
    texts[file.path()] = std::move(*text);
  }
  if (error) return Status(Code::kInvalidArgument, directory + ": " + error.message());
  Result<Cases> cases = ParseCases({texts.begin(), texts.end()});
  if (!cases.ok()) return cases;
  const Cases embedded = *ParseCases(EmbeddedCases());
  for (const auto& [id, test] : embedded.by_id) {
    if (!IsCase(id)) cases->by_id.emplace(id, test);
  }
  if (cases->samples.is_null()) cases->samples = embedded.samples;
  cases->is_from_directory = true;
  return cases;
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
    if (!cases.ok()) RejectCases(cases.status());
    return std::move(cases).value();
  }();
  return kCases;
}

void RejectCases(const Status& error) {
  std::fprintf(stderr, "kubeproof: %s\n", error.message().c_str());
  std::_Exit(2);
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

std::map<std::string, std::string> CatalogueFilesOf(const Cases& cases) {
  std::map<std::string, std::vector<Value>> entries;
  for (const auto& [id, test] : cases.by_id) {
    if (IsCase(id)) continue;
    const Value entry = test.Without("steps").Without("leaveAlone").Without("endsPods").Without("bundled");
    entries["cases/" + id.substr(0, id.find('/')) + ".yaml"].push_back(
        entry.Has("runs_on") ? entry : entry.With("runs_on", api::Arr({"sim", "process", "remote"})));
  }
  std::map<std::string, std::string> files;
  for (auto& [name, list] : entries) files[name] = api::ToJson(Value::Array(std::move(list)));
  return files;
}

bool IsGroup(const Value& step) { return step.Has("steps") || step.Has("accepts") || step.Has("rejects"); }

std::vector<Value> StepsWithin(const Value& group) {
  const auto changes_of = [](const Value& step) {
    const Value& with = step["with"];
    if (with.is_array()) return std::vector<Value>(with.items().begin(), with.items().end());
    return with.is_null() ? std::vector<Value>() : std::vector{with};
  };
  std::vector<Value> steps;
  for (Value step : OwnStepsOf(group)) {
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

bool Cites(const Value& step) { return step.Has("cites") || std::ranges::any_of(OwnStepsOf(step), Cites); }

bool StartsServer(const Value& step) {
  return step.Has("webhook") || step.Has("server") || std::ranges::any_of(step["steps"].items(), StartsServer);
}

std::string_view VerbOf(const Value& step) {
  const auto* verb = std::ranges::find_if(kVerbs, [&](std::string_view key) { return step.Has(key); });
  return verb == kVerbs.end() ? "" : *verb;
}

}  // namespace kp::conformance

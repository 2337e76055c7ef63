#include "reference/api/codecs/json.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "reports/changes.h"
#include "reports/finding_value.h"
#include "reports/reason.h"
#include "reports/render.h"
#include "reports/stored_commands.h"
#include "reports/verdict.h"

namespace kp::reports {
namespace {

// Keeps the order in which fields are written: people read these files.
using Json = nlohmann::ordered_json;

double ToMillis(Duration duration) { return static_cast<double>(duration.count()) / 1e6; }
Duration FromMillis(double millis) { return Duration(static_cast<int64_t>(millis * 1e6 + (millis < 0 ? -0.5 : 0.5))); }

Json ToJson(const BehaviourNote& note) {
  Json sources = Json::array();
  for (const SourceNote& s : note.sources) sources.push_back({{"id", s.id}, {"words", s.words}, {"page", s.page}});
  return {{"id", note.id},       {"level", note.level},     {"source", sources},
          {"since", note.since}, {"maps_to", note.maps_to}, {"given", note.given},
          {"when", note.when},   {"then", note.then},       {"basis", note.basis}};
}

// A run has many thousands of steps. A braced list would first make an array of each name and value.
Json EntryAt(Duration at) {
  Json entry = Json::object();
  entry.get_ref<Json::object_t&>().reserve(4);
  entry["at_ms"] = ToMillis(at);
  return entry;
}

Json ToJson(const Exploration& exploration) {
  Json json = {{"trials", exploration.trials},
               {"without_verdict", exploration.without_verdict},
               {"outcomes", exploration.outcomes},
               {"contradictions", exploration.contradictions},
               {"never_generated", exploration.never_generated}};
  if (exploration.counterexample.empty()) return json;
  json["expected"] = exploration.expected;
  json["actual"] = exploration.actual;
  json["counterexample"] = exploration.counterexample;
  return json;
}

Exploration ExplorationOf(const Json& json) {
  using Counts = std::map<std::string, int64_t>;
  return {json.at("trials"),
          json.at("without_verdict"),
          json.at("outcomes").get<Counts>(),
          json.at("contradictions").get<Counts>(),
          json.at("never_generated").get<std::vector<std::string>>(),
          json.value("expected", ""),
          json.value("actual", ""),
          json.value("counterexample", "")};
}

Json ToJson(const TestResult& result) {
  Json steps = Json::array();
  for (const Step& s : result.steps) {
    Json& step = steps.emplace_back(EntryAt(s.at));
    step["text"] = s.text;
    step["detail"] = s.detail;
    step["ok"] = s.ok;
  }
  Json timeline = Json::array();
  for (const TimelineEntry& t : result.timeline) {
    Json& entry = timeline.emplace_back(EntryAt(t.at));
    entry["object"] = t.object;
    entry["event"] = t.event;
    entry["detail"] = t.detail;
  }
  Json json = {{"id", result.id},
               {"test", result.test},
               {"backend", result.backend},
               {"seed", std::to_string(result.seed)},  // text: JavaScript's numbers end at 2^53
               {"outcome", OutcomeName(result.outcome)},
               {"duration_ms", ToMillis(result.duration)},
               {"message", result.message},
               {"steps", std::move(steps)},
               {"timeline", std::move(timeline)},
               {"recipe", result.recipe}};
  if (!result.failed_attempts.empty()) json["failed_attempts"] = result.failed_attempts;
  if (IsFlaky(result)) json["flaky"] = true;
  if (!result.change.empty()) json["change"] = result.change;
  if (!result.news.empty()) json["news"] = result.news;
  if (result.reason != Reason::kOther) json["reason"] = ReasonName(result.reason);
  if (!result.lacking.empty()) json["lacking"] = result.lacking;
  if (!result.failure.empty()) json["failure"] = result.failure;
  if (result.timed_out) json["timed_out"] = true;
  if (result.exploration != Exploration()) json["exploration"] = ToJson(result.exploration);
  if (!result.statements.empty()) json["statements"] = result.statements;
  if (!result.failed_statements.empty()) json["failed_statements"] = result.failed_statements;
  return json;
}

Json ToJson(const DocumentationResult& documentation) {
  Json pages = Json::array();
  for (const PageResult& page : documentation.pages) {
    Json& entry = pages.emplace_back(Json{{"page", page.page}, {"counts", page.counts}});
    for (const FailedStatement& each : page.failed)
      entry["failed"].push_back({{"id", each.id}, {"section", each.section}});
  }
  return {{"counts", documentation.counts}, {"pages", std::move(pages)}};
}

DocumentationResult DocumentationOf(const Json& json) {
  DocumentationResult documentation{json.at("counts").get<StatementCounts>()};
  for (const Json& entry : json.at("pages")) {
    PageResult page{entry.at("page"), entry.at("counts").get<StatementCounts>()};
    for (const Json& each : entry.value("failed", Json::array()))
      page.failed.push_back({each.at("id"), each.at("section")});
    documentation.pages.push_back(std::move(page));
  }
  return documentation;
}

Json ToJson(const Claim& claim) {
  Json evidence = Json::array();
  for (const Evidence& item : claim.evidence) {
    evidence.push_back({{"text", item.text}, {"count", item.count}, {"needed", item.needed}});
  }
  return {{"statement", claim.statement}, {"evidence", evidence},   {"refutations", claim.refutations},
          {"doubts", claim.doubts},       {"limits", claim.limits}, {"allows_inconclusive", claim.allows_inconclusive}};
}

Json ToJson(const Findings& findings) {
  Json list = Json::array();
  for (const Finding& each : findings) {
    const api::Value finding = ToValue(each);
    Json& entry = list.emplace_back();
    for (const auto& [key, value] : finding.members()) {
      Json& member = entry[std::string(key.text())];
      member = value.is_string() ? Json(value.str()) : value.is_array() ? Json::array() : Json(value.AsInt());
      for (const api::Value& line : value.items()) member.push_back(line.str());
    }
  }
  return list;
}

Json ToJson(const Verdict& verdict) {
  return {{"outcome", OutcomeName(verdict.outcome())},
          {"exit_code", verdict.exit_code()},
          {"line", verdict.Line()},
          {"reasons", verdict.reasons()},
          {"limits", verdict.limits()}};
}

Claim ClaimFrom(const Json& json) {
  Claim claim(json.at("statement").get<std::string>());
  for (const Json& item : json.at("evidence")) {
    claim.evidence.push_back({item.at("text"), item.at("count"), item.at("needed")});
  }
  json.at("refutations").get_to(claim.refutations);
  json.at("doubts").get_to(claim.doubts);
  json.at("limits").get_to(claim.limits);
  claim.allows_inconclusive = json.at("allows_inconclusive");
  return claim;
}

uint64_t SeedFrom(const Json& json) {
  if (json.at("seed").is_number_integer()) return json.at("seed").get<uint64_t>();  // as `run` writes it
  const std::string text = json.at("seed").get<std::string>();
  size_t used = 0;
  const uint64_t seed = std::stoull(text, &used);
  if (used != text.size()) throw std::invalid_argument("seed '" + text + "'");
  return seed;
}

BehaviourNote NoteFrom(const Json& json) {
  BehaviourNote note;
  note.id = json.at("id");
  note.level = json.at("level");
  for (const Json& s : json.at("source")) note.sources.push_back({s.at("id"), s.at("words"), s.at("page")});
  note.since = json.at("since");
  note.maps_to = json.at("maps_to").get<std::vector<std::string>>();
  note.given = json.at("given");
  note.when = json.at("when");
  note.then = json.at("then");
  if (json.contains("basis")) note.basis = json.at("basis");
  return note;
}

TestResult ResultFrom(const Json& json) {
  TestResult result;
  result.id = json.at("id");
  result.test = json.at("test");
  result.backend = json.at("backend");
  result.seed = SeedFrom(json);
  const auto outcome = ParseOutcome(json.at("outcome").get<std::string>());
  if (!outcome.ok()) throw std::invalid_argument(outcome.error().message());
  result.outcome = *outcome;
  result.duration = FromMillis(json.at("duration_ms"));
  result.message = json.at("message");
  for (const Json& s : json.at("steps")) {
    result.steps.push_back({FromMillis(s.at("at_ms")), s.at("text"), s.at("detail"), s.at("ok")});
  }
  for (const Json& t : json.at("timeline")) {
    result.timeline.push_back({FromMillis(t.at("at_ms")), t.at("object"), t.at("event"), t.at("detail")});
  }
  result.recipe = json.at("recipe");
  result.failed_attempts = json.value("failed_attempts", std::vector<std::string>());
  result.change = json.value("change", "");
  result.news = json.value("news", std::vector<std::string>());
  result.reason = ReasonNamed(json.value("reason", ""));
  result.lacking = json.value("lacking", "");
  result.failure = json.value("failure", "");
  result.timed_out = json.value("timed_out", false);
  if (json.contains("exploration")) result.exploration = ExplorationOf(json.at("exploration"));
  result.statements = json.value("statements", std::vector<std::string>());
  result.failed_statements = json.value("failed_statements", std::vector<std::string>());
  return result;
}

RunRecord RunFrom(const Json& json) {
  RunRecord run;
  run.schema_version = json.at("schema_version");
  if (run.schema_version != kSchemaVersion) {
    throw std::invalid_argument("schema_version " + std::to_string(run.schema_version) + " is not " +
                                std::to_string(kSchemaVersion));
  }
  run.tool = json.at("tool");
  const auto started = ParseRfc3339(json.at("started").get<std::string>());
  if (!started.ok()) throw std::invalid_argument(started.error().message());
  run.started = *started;
  run.duration = FromMillis(json.at("duration_ms"));
  run.backends = json.at("backends").get<std::vector<std::string>>();
  run.seed = SeedFrom(json);
  run.server = json.at("server");
  run.mutant = json.at("mutant");
  run.command = WithCurrentNames(json.at("command").get<std::string>());
  run.aborted = json.at("aborted");
  for (const Json& note : json.at("behaviours")) run.behaviours.push_back(NoteFrom(note));
  for (const Json& result : json.at("results")) run.results.push_back(ResultFrom(result));
  if (!json.contains("findings")) std::ranges::for_each(run.results, RecoverReason);
  if (json.contains("claim")) run.claim = ClaimFrom(json.at("claim"));
  if (json.contains("documentation")) run.documentation = DocumentationOf(json.at("documentation"));
  const auto findings = api::ParseJson(json.value("findings", Json::array()).dump());
  if (!findings.ok()) throw std::invalid_argument(findings.status().message());
  run.findings = FindingsFromValue(*findings);
  for (TestResult& result : run.results) result.recipe = WithCurrentNames(result.recipe);
  for (Finding& finding : run.findings) finding.replay = WithCurrentNames(finding.replay);
  return run;
}

}  // namespace

std::string RenderJson(const RunRecord& run, std::string_view own_fields) {
  Json json = {{"schema_version", run.schema_version},
               {"tool", run.tool},
               {"started", FormatRfc3339Micro(run.started)},
               {"duration_ms", ToMillis(run.duration)},
               {"backends", run.backends},
               {"seed", std::to_string(run.seed)},
               {"server", run.server},
               {"mutant", run.mutant},
               {"command", run.command},
               {"aborted", run.aborted},
               {"verdict", ToJson(VerdictOf(run))},
               {"claim", ToJson(run.claim)},
               {"findings", ToJson(run.findings)},
               {"behaviours", Json::array()},
               {"results", Json::array()}};
  for (const BehaviourNote& note : run.behaviours) json["behaviours"].push_back(ToJson(note));
  for (const TestResult& result : run.results) json["results"].push_back(ToJson(result));
  if (!run.documentation.pages.empty()) json["documentation"] = ToJson(run.documentation);
  if (!own_fields.empty()) json.update(Json::parse(own_fields));
  // A message may quote bytes that are no UTF-8.
  return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

Result<RunRecord> ParseJson(std::string_view text) {
  // The library below has no limit of nesting.
  if (const Status valid = api::ParseJson(text).status(); !valid.ok())
    return Status(Code::kInvalidArgument, "not a results.json: " + valid.message());
  try {
    return RunFrom(Json::parse(text));
  } catch (const std::exception& error) {
    return Status(Code::kInvalidArgument, std::string("not a results.json: ") + error.what());
  }
}

}  // namespace kp::reports

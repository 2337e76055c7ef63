#include <cstdio>
#include <initializer_list>

#include "reference/api/codecs/utf8.h"
#include "reference/base/strings.h"
#include "reports/basis_line.h"
#include "reports/changes.h"
#include "reports/render.h"
#include "reports/verdict.h"

namespace kp::reports {
namespace {

// XML 1.0 has no way to write most control characters, not even escaped; and bytes that are no
// UTF-8 make readers refuse the file.
std::string Xml(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::optional<char32_t> taken = api::TakeCharacter(text);
    // A malformed sequence is replaced as a whole, with its continuation bytes.
    while (!taken && !text.empty() && (text.front() & 0xc0) == 0x80) text.remove_prefix(1);
    switch (const char32_t code = taken.value_or(api::kReplacementCharacter)) {
      case '&': out += "&amp;"; break;
      case '<': out += "&lt;"; break;
      case '>': out += "&gt;"; break;
      case '"': out += "&quot;"; break;
      case '\n': out += "&#10;"; break;
      case '\t': out += "&#9;"; break;
      default:
        api::AppendUtf8(out, code < 0x20 || code == 0xfffe || code == 0xffff ? api::kReplacementCharacter : code);
    }
  }
  return out;
}

std::string SecondsText(Duration duration) {
  char text[32];
  std::snprintf(text, sizeof text, "%.3f", Seconds(duration));
  return text;
}

std::string Body(const TestResult& result) {
  std::string text = result.message;
  for (const Step& step : result.steps) {
    text += "\n" + SecondsText(step.at) + " s  " + (step.ok ? "" : "FAILED: ") + step.text;
    if (!step.detail.empty()) text += ": " + step.detail;
  }
  if (!result.recipe.empty()) text += "\nreplay: " + result.recipe;
  return text;
}

// The skips that call for no action have a type, by which a reader can tell them from the others.
std::string KindOfSkip(const TestResult& result) {
  return result.outcome == Outcome::kExpectedFailure ? "expected-failure" : IsOutOfScope(result) ? "out-of-scope" : "";
}

// As Maven Surefire writes them. Readers that do not know the element may still show the output.
std::string FlakyElements(const TestResult& result) {
  std::string xml;
  for (const std::string& failure : result.failed_attempts) {
    xml += "<flakyFailure type=\"flaky\" message=\"" + Xml(failure) + "\"/>";
  }
  return xml + "<system-out>" + Xml(result.message) + "</system-out>";
}

std::string OutcomeElement(const TestResult& result) {
  if (IsFlaky(result)) return FlakyElements(result);
  if (result.outcome == Outcome::kPass)
    return result.news.empty() ? "" : "<system-out>" + Xml(Join(result.news, "\n")) + "</system-out>";
  const std::string message = "message=\"" + Xml(result.message) + "\"";
  if (result.outcome == Outcome::kFail) return "<failure " + message + ">" + Xml(Body(result)) + "</failure>";
  if (result.outcome == Outcome::kInconclusive) {
    return "<error type=\"inconclusive\" " + message + ">" + Xml(Body(result)) + "</error>";
  }
  const std::string kind = KindOfSkip(result);
  return "<skipped message=\"" + Xml(std::string(OutcomeName(result.outcome)) + ": " + result.message) +
         (kind.empty() ? "" : "\" type=\"" + kind) + "\"/>";
}

std::string TestCase(const TestResult& result) {
  const size_t topic_end = result.id.rfind('/');
  std::string class_name = result.id.substr(0, topic_end);
  for (char& c : class_name) {
    if (c == '/') c = '.';
  }
  std::string name = topic_end == std::string::npos ? result.id : result.id.substr(topic_end + 1);
  if (!result.test.empty()) name += "#" + result.test;
  name += " seed=" + std::to_string(result.seed);
  const std::string verdict = OutcomeElement(result);
  return "    <testcase classname=\"" + Xml(class_name) + "\" name=\"" + Xml(name) + "\" time=\"" +
         SecondsText(result.duration) + "\"" +
         (verdict.empty() ? "/>\n" : ">\n      " + verdict + "\n    </testcase>\n");
}

std::string Sum(const Counts& counts, std::initializer_list<Outcome> outcomes) {
  int sum = 0;
  for (Outcome outcome : outcomes) {
    if (const auto it = counts.find(outcome); it != counts.end()) sum += it->second;
  }
  return std::to_string(sum);
}

std::string Totals(const RunRecord& run) {
  const Counts counts = CountOutcomes(run);
  Duration time{};
  for (const TestResult& result : run.results) time += result.duration;
  return "tests=\"" + std::to_string(run.results.size()) + "\" failures=\"" + Sum(counts, {Outcome::kFail}) +
         "\" errors=\"" + Sum(counts, {Outcome::kInconclusive}) + "\" skipped=\"" +
         Sum(counts, {Outcome::kNotApplicable, Outcome::kExpectedFailure, Outcome::kSkipped}) + "\" time=\"" +
         SecondsText(time) + "\"";
}

void AddCase(RunRecord& run, std::string id, Outcome outcome, std::string message) {
  run.results.push_back({.id = std::move(id),
                         .backend = run.backends.empty() ? "" : run.backends.front(),
                         .seed = run.seed,
                         .outcome = outcome,
                         .message = std::move(message)});
}

// A CI system that reads only this file must come to the same verdict as one that reads the exit code.
RunRecord InAgreement(RunRecord run) {
  const Verdict verdict = VerdictOf(run);
  for (TestResult& result : run.results) {
    if (!verdict.failed() || result.change != kLost || result.outcome != Outcome::kNotApplicable) continue;
    result.outcome = Outcome::kFail;
    result.message = "it ran in the baseline, and no longer runs: " + result.message;
  }
  if (!run.aborted.empty())
    AddCase(run, "run/completes", Outcome::kInconclusive, "the run was aborted: " + run.aborted);
  if (!CountOutcomes(run).contains(verdict.outcome())) AddCase(run, "run/verdict", verdict.outcome(), verdict.Line());
  for (TestResult& result : run.results) {
    if (!verdict.passed() || result.outcome != Outcome::kInconclusive) continue;
    result.outcome = Outcome::kSkipped;
    result.message = "inconclusive: " + result.message;
  }
  return run;
}

// The basis is part of a failure's message, because some CI systems show nothing else.
RunRecord WithBases(RunRecord run) {
  for (TestResult& result : run.results) {
    if (result.outcome != Outcome::kFail) continue;
    if (const std::string basis = BasisLine(run, result.id); !basis.empty()) result.message += "\n" + basis;
  }
  return run;
}

}  // namespace

std::string RenderJunit(const RunRecord& recorded) {
  const RunRecord run = WithBases(InAgreement(recorded));
  std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";
  xml += "<testsuites name=\"kubeproof\" " + Totals(run) + ">\n";
  std::map<std::string, RunRecord> suites;
  for (const TestResult& result : run.results) suites[result.backend].results.push_back(result);
  for (const auto& [backend, part] : suites) {
    xml += "  <testsuite name=\"" + Xml(backend) + "\" " + Totals(part) + " timestamp=\"" + FormatRfc3339(run.started) +
           "\">\n    <properties>\n";
    for (const auto& [name, value] : {std::pair{"tool", run.tool}, {"server", run.server}, {"mutant", run.mutant}}) {
      xml += "      <property name=\"" + std::string(name) + "\" value=\"" + Xml(value) + "\"/>\n";
    }
    xml += "    </properties>\n";
    for (const TestResult& result : part.results) xml += TestCase(result);
    xml += "  </testsuite>\n";
  }
  return xml + "</testsuites>\n";
}

}  // namespace kp::reports

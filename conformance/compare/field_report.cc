#include "conformance/compare/field_report.h"

#include <cstdio>
#include <set>

#include "fixtures/counted.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;
using requests::AgreementFigures;
using requests::DifferenceGroup;
using requests::Example;
using requests::Ratio;

struct Figure {
  const char* key;
  const char* title;
  Ratio AgreementFigures::*ratio;
};
constexpr Figure kFigures[] = {
    {"statusCode", "status code", &AgreementFigures::status_code},
    {"causes", "fields of the causes, if both refuse", &AgreementFigures::causes},
    {"object", "object after defaulting, if both accept", &AgreementFigures::object},
    {"outcome", "all three", &AgreementFigures::outcome},
    {"controllers", "what controllers make of an object", &AgreementFigures::controllers},
    {"warnings", "warnings, if both accept", &AgreementFigures::warnings},
    {"wording", "wording, if the causes agree", &AgreementFigures::wording},
};

std::string Shortened(const std::string& text) {
  constexpr size_t kLongest = 240;
  if (text.size() <= kLongest) return text;
  size_t end = kLongest;
  while ((static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) --end;  // not inside a UTF-8 character
  return text.substr(0, end) + "...";
}

std::string KindsOf(const DifferenceGroup& group) {
  constexpr size_t kMostNames = 4;
  std::set<std::string> kinds;
  for (const Example& example : group.examples) kinds.insert(example.trial.kind);
  return kinds.size() > kMostNames ? Counted(kinds.size(), "kind") : Join({kinds.begin(), kinds.end()}, ", ");
}

std::string ShowFigure(const Figure& figure, const Ratio& ratio) {
  if (ratio.total == 0) return "";
  // Rounded down, so that 100.00 % means all.
  const size_t hundredths = ratio.equal * 10000 / ratio.total;
  char line[128];
  std::snprintf(line, sizeof line, "  %-42s%7zu of %-7zu%3zu.%02zu %%\n", figure.title, ratio.equal, ratio.total,
                hundredths / 100, hundredths % 100);
  return line;
}

Value GroupValue(const DifferenceGroup& group, const FieldReport& report) {
  std::vector<Value> requests;
  for (const Example& example : group.examples) {
    requests.push_back(api::Obj({{"kind", example.trial.kind},
                                 {"name", example.trial.name},
                                 {"phase", example.trial.phase},
                                 {"change", example.trial.change.Describe()},
                                 {"first", example.answers[0]},
                                 {"second", example.answers[1]}}));
  }
  return api::Obj({{"aspect", NameOf(group.aspect)},
                   {"summary", group.signature},
                   {"again", report.command_of(group.examples.front().trial)},
                   {"requests", Value::Array(std::move(requests))}});
}

}  // namespace

std::string ShowGroup(const DifferenceGroup& group) {
  const auto& [trial, answers] = group.examples.front();
  return "in " + Counted(group.examples.size(), "request") + " for " + KindsOf(group) + ", such as " + trial.phase +
         " " + trial.kind + " " + trial.name + ", " + Shortened(trial.change.Describe()) +
         "\n  first:  " + Shortened(answers[0]) + "\n  second: " + Shortened(answers[1]) + "\n";
}

std::string ShowFieldReport(const FieldReport& report) {
  const AgreementFigures& figures = report.sweep.agreement.figures();
  std::string out;
  for (const auto& [reason, count] : report.known) out += "known: " + reason + " (" + Counted(count, "request") + ")\n";
  for (const std::string& note : report.sweep.notes) out += "note: " + note + "\n";
  for (size_t side : {0, 1}) {
    out += (side == 0 ? "first:  " : "second: ") + report.servers[side] + " " + report.versions[side] + "\n";
  }
  out += "agreement:\n";
  for (const Figure& figure : kFigures) out += ShowFigure(figure, figures.*figure.ratio);
  for (size_t side : {0, 1}) {
    if (figures.server_errors[side] == 0) continue;
    out += "  not counted: " + Counted(figures.server_errors[side], "refused request") + " for which the " +
           (side == 0 ? "first" : "second") + " server had an internal error\n";
  }
  return out + Counted(report.sweep.kinds.size(), "kind") + ", " + Counted(figures.requests, "request") + ", " +
         Counted(report.differences.size(), "difference") + "\n";
}

Value ToValue(const FieldReport& report) {
  const AgreementFigures& figures = report.sweep.agreement.figures();
  Value agreement = Value::EmptyObject();
  for (const Figure& figure : kFigures) {
    const Ratio& ratio = figures.*figure.ratio;
    agreement = agreement.With(figure.key, api::Obj({{"equal", ratio.equal}, {"total", ratio.total}}));
  }
  std::vector<Value> servers;
  for (size_t side : {0, 1}) {
    servers.push_back(api::Obj({{"name", report.servers[side]},
                                {"version", report.versions[side]},
                                {"serverErrors", figures.server_errors[side]}}));
  }
  std::vector<Value> differences;
  differences.reserve(report.differences.size());
  for (const DifferenceGroup& group : report.differences) differences.push_back(GroupValue(group, report));
  Value known = Value::EmptyObject();
  for (const auto& [reason, count] : report.known) known = known.With(reason, count);
  const Value value = api::Obj({{"servers", Value::Array(std::move(servers))},
                                {"kinds", report.sweep.kinds.size()},
                                {"requests", figures.requests},
                                {"agreement", agreement},
                                {"differences", Value::Array(std::move(differences))},
                                {"known", known},
                                {"notes", Value::Array({report.sweep.notes.begin(), report.sweep.notes.end()})}});
  return report.sweep.broken.empty() ? value : value.With("broken", report.sweep.broken);
}

}  // namespace kp::conformance

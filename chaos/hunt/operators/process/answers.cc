#include "chaos/hunt/operators/process/answers.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

Status BadAnswer(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

Result<PodAnswer> AnswerOf(const Value& entry) {
  const bool is_http = entry.Has("http");
  const std::string question = is_http ? "http" : entry.Has("logs") ? "logs" : "exec";
  const std::string text = is_http ? "body" : "output";
  const std::string code = is_http ? "status" : question == "exec" ? "exitCode" : "";
  if (!entry[question].is_string()) return BadAnswer("expected exec, logs or http, with a text to match");
  for (const auto& [key, value] : entry.members()) {
    if (key.text() == question || key.text() == text || key.text() == code) continue;
    if (is_http && key.text() == "containing") {
      if (!value.is_string()) return BadAnswer("containing: expected a text to match");
      continue;
    }
    return BadAnswer("unknown key " + Quote(key.text()) + ": expected " + (is_http ? "containing, " : "") + text +
                     (code.empty() ? "" : " or " + code));
  }
  const int64_t number = entry[code].is_null() ? (is_http ? 200 : 0) : entry[code].AsInt(-1);
  if (is_http ? number < 200 || number > 599 : number < 0 || number > 255)
    return BadAnswer(code + ": expected " + (is_http ? "200 to 599" : "0 to 255"));
  const Value& given = entry[text];
  return PodAnswer{is_http              ? PodAnswer::Kind::kHttp
                   : question == "logs" ? PodAnswer::Kind::kLogs
                                        : PodAnswer::Kind::kExec,
                   entry[question].str(), given.is_string() || given.is_null() ? given.str() : api::ToJson(given),
                   static_cast<int>(number), entry["containing"].str()};
}

}  // namespace

Result<PodAnswers> PodAnswers::Parse(std::string_view yaml) {
  const Result<std::vector<Value>> documents = api::ParseYamlDocuments(yaml);
  if (!documents.ok()) return documents.status();
  PodAnswers all;
  for (const Value& list : *documents) {
    if (!list.is_array() && !list.is_null()) return BadAnswer("expected a list of answers, each after a dash");
    for (const Value& entry : list.items()) {
      const Result<PodAnswer> answer = AnswerOf(entry);
      const std::string number = std::to_string(all.answers_.size() + 1);
      if (!answer.ok()) return BadAnswer("answer " + number + ": " + answer.status().message());
      all.answers_.push_back(*answer);
    }
  }
  return all;
}

std::optional<PodAnswer> PodAnswers::Find(PodAnswer::Kind kind, const std::string& question,
                                          std::string_view content) const {
  for (const PodAnswer& answer : answers_) {
    if (answer.kind == kind && MatchesWildcards("*" + answer.pattern + "*", question) &&
        MatchesWildcards("*" + answer.containing + "*", content))
      return answer;
  }
  return std::nullopt;
}

}  // namespace kp::chaos::operators

#include "reference/apiserver/custom/conversion.h"

#include <algorithm>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/apiserver/custom/conversion_review.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

constexpr size_t kMostKnown = 2000;

bool IsIn(const std::string& api_version, const Value& object) {
  return object["apiVersion"].AsString() == api_version;
}

// Its own version, which each write changes, makes no difference.
std::string ContentOf(const std::string& api_version, const Value& object) {
  return api_version + " " + api::ToJson(object.Without({"metadata", "resourceVersion"}));
}

}  // namespace

Conversion::Conversion(runtime::Env& env, WebhookClient& client, const Value& definition)
    : env_(env),
      client_(client),
      settings_(definition["spec"]["conversion"]),
      random_(env.random().Fork("apiserver/conversion/" + definition["metadata"]["name"].str())) {}

Value Conversion::In(const api::Kind& kind, const Value& stored) const {
  const std::string version = kind.api_version();
  if (IsIn(version, stored)) return stored;
  const Value* known = Find(ContentOf(version, stored));
  if (known == nullptr) return stored;
  return known->With({"metadata", "resourceVersion"}, stored["metadata"]["resourceVersion"]);
}

const Value* Conversion::Find(const std::string& content) const {
  for (const TextMap<Value>* known : {&newer_, &older_}) {
    if (const auto found = known->find(content); found != known->end()) return &found->second;
  }
  return nullptr;
}

bool Conversion::Knows(const api::Kind& kind, const Objects& stored) const {
  const std::string version = kind.api_version();
  return std::ranges::all_of(stored, [&](const Value& object) {
    return object.is_null() || IsIn(version, object) || Find(ContentOf(version, object)) != nullptr;
  });
}

void Conversion::Learn(const api::Kind& kind, const Objects& stored, Completion<ApiStatus> done) {
  const std::string version = kind.api_version();
  if (newer_.size() > kMostKnown) older_ = std::exchange(newer_, {});
  Objects unknown;
  std::vector<std::string> contents;
  for (const Value& object : stored) {
    if (object.is_null() || IsIn(version, object)) continue;
    std::string content = ContentOf(version, object);
    if (const auto old = older_.find(content); old != older_.end()) newer_[content] = old->second;
    if (newer_.contains(content) || std::ranges::find(contents, content) != contents.end()) continue;
    unknown.push_back(object);
    contents.push_back(std::move(content));
  }
  const auto keep = [this, &kind, contents, done = std::move(done)](const ApiResult<Objects>& converted) {
    if (!converted.ok()) return done(converted.error());
    for (size_t i = 0; i < contents.size(); ++i) {
      api::DecodeReport report;
      newer_[contents[i]] = api::Canonicalize(kind, (*converted)[i], report);
    }
    done({});
  };
  Convert(unknown, version, keep);
}

void Conversion::Convert(const Objects& objects, const std::string& api_version,
                         const Completion<ApiResult<Objects>>& done) {
  const auto fail = [done](const std::string& about, const std::string& why) {
    done(ApiStatus(500, "", "conversion webhook for " + about + " " + why));
  };
  if (objects.empty()) return env_.Post(alive_.Wrap([done] { done(Objects()); }));
  const std::string about = objects[0]["apiVersion"].str() + ", Kind=" + objects[0]["kind"].str();
  const Result<Value> question = MakeConversionReview(settings_, objects, api_version, random_.Uuid());
  if (!question.ok()) {
    return env_.Post(alive_.Wrap([fail, about, why = question.status().message()] { fail(about, "failed: " + why); }));
  }
  client_.Ask(settings_["webhook"]["clientConfig"], *question, {},
              alive_.Wrap([fail, done, about, question = *question](const Result<Value>& answer) {
                if (!answer.ok()) return fail(about, "failed: " + answer.status().message());
                const Result<Objects> converted = ReadConversionReview(*answer, question);
                if (!converted.ok()) return fail(about, converted.status().message());
                done(*converted);
              }));
}

ApiStatus CheckStoredVersion(const api::Kind& kind, const Value& stored) {
  const api::CustomMessage* message = api::CustomMessageOf(kind);
  if (message == nullptr || stored.is_null()) return {};
  const auto is_its_version = [&](const api::Kind* version) { return IsIn(version->api_version(), stored); };
  if (std::ranges::any_of(message->siblings, is_its_version)) return {};
  return {500, "", "request to convert CR from an invalid group/version: " + stored["apiVersion"].str()};
}

Conversion* ConversionOf(const api::Kind& kind) {
  const api::CustomMessage* message = api::CustomMessageOf(kind);
  // Whoever made the message made both.
  return message == nullptr ? nullptr : static_cast<Conversion*>(message->versions);
}

}  // namespace kp::apiserver

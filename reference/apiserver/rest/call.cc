#include "reference/apiserver/rest/call.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/older_rules.h"
#include "reference/apiserver/rest/encode.h"

namespace kp::apiserver {

using api::Value;

namespace {

// Source: k8s.io/apiserver/pkg/endpoints/filters, WithWarningRecorder.
constexpr size_t kMostWarningCharacters = 4096;
constexpr size_t kMostCharactersOfOne = 256;

bool IsContinuation(char c) { return (static_cast<unsigned char>(c) & 0xc0U) == 0x80U; }
size_t Characters(std::string_view text) {
  return static_cast<size_t>(std::ranges::count_if(text, [](char c) { return !IsContinuation(c); }));
}

std::string_view Shortened(std::string_view text) {
  size_t characters = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    if (!IsContinuation(text[at]) && ++characters > kMostCharactersOfOne) return text.substr(0, at);
  }
  return text;
}

// Each text once. Texts with control characters are left out, and long ones are cut where all would be too much.
void AddWarnings(std::string_view deprecation, const std::vector<std::string>& warnings, transport::Headers& headers) {
  std::vector<std::string_view> texts;
  if (!deprecation.empty()) texts.push_back(deprecation);
  size_t characters = Characters(deprecation);
  for (const std::string& warning : warnings) {
    const bool printable = std::ranges::none_of(warning, [](char c) { return (c >= 0 && c < 0x20) || c == 0x7f; });
    if (warning.empty() || !printable || std::ranges::find(texts, warning) != texts.end()) continue;
    characters += Characters(warning);
    texts.push_back(warning);
  }
  const bool cut = characters > kMostWarningCharacters;
  size_t written = 0;
  for (std::string_view text : texts) {
    if (cut && written >= kMostWarningCharacters) return;
    const std::string_view shown = cut ? Shortened(text) : text;
    written += Characters(shown);
    headers.Add("warning", WarningHeader(shown));
  }
}

// Whether metadata were asked for as those of something else. Source: k8s.io/apiserver/pkg/endpoints/handlers,
// asPartialObjectMetadata and asPartialObjectMetadataList, whose message has the object's type in Go.
api::ApiStatus MisnamedMetadata(const MediaForm& form, const api::Kind& kind, bool is_list) {
  if (form.shape != Shape::kMetadata || form.of_list == is_list) return {};
  const std::string end = is_list ? "List" : "";
  std::string type = "unstructured.Unstructured" + end;
  if (api::BuiltinRegistry().FindKind(kind.gvk) != nullptr) {
    const std::string group = kind.gvk.group.substr(0, kind.gvk.group.find('.'));
    type = (group.empty() || group == "events" ? "core" : group) + "." + kind.gvk.kind + end;
  } else if (!is_list) {
    return {500, "", "content is not a list"};  // Go's type for custom objects is that of lists, too
  }
  return {406, "NotAcceptable",
          std::string("you requested PartialObjectMetadata") + (is_list ? "" : "List") +
              ", but the requested object is " + (is_list ? "" : "not ") + "a list (*" + type + ")"};
}

}  // namespace

std::string_view DeprecationOf(const api::Kind& kind) {
  const std::string_view warning = HooksOf(kind).deprecation;
  return IsWarningOfLater(warning, kind) ? std::string_view() : warning;
}

std::string WarningHeader(std::string_view text) {
  std::string out = "299 - \"";
  for (char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + "\"";
}

transport::Headers Call::StandardHeaders(std::string_view content_type) const {
  transport::Headers headers;
  headers.Add("content-type", content_type);
  headers.Add("cache-control", "no-cache, private");
  AddWarnings(kind == nullptr || !custom_deprecation.empty() ? custom_deprecation : DeprecationOf(*kind), warnings,
              headers);
  return headers;
}

transport::Headers Call::OwnHeaders(transport::Headers headers) const {
  headers.Add("audit-id", audit_id);
  if (flow_schema.empty()) return headers;
  headers.Add("x-kubernetes-pf-flowschema-uid", flow_schema);
  headers.Add("x-kubernetes-pf-prioritylevel-uid", priority_level);
  return headers;
}

void Call::AnswerBytes(int code, transport::Headers headers, std::string body) {
  AnswerParts(code, std::move(headers), {wire::Share(std::move(body))});
}

void Call::AnswerParts(int code, transport::Headers headers, std::vector<wire::SharedBytes> body) {
  headers = OwnHeaders(std::move(headers));
  if (audit == nullptr) {
    responder->SendParts(code, std::move(headers), std::move(body));
  } else {
    audit->Begin(code);
    audit->End();
    audit->Afterwards([to = responder, code, headers = std::move(headers), body = std::move(body)] {
      to->SendParts(code, headers, body);
    });
  }
  if (on_answered) std::exchange(on_answered, nullptr)(code);
}

void Call::Begin(int code) {
  if (audit != nullptr) audit->Begin(code);
  if (on_answered) std::exchange(on_answered, nullptr)(code);
}

void Call::AnswerValue(int code, const Value& value) {
  if (audit != nullptr && audit->has_response()) audit->SetResponse(*api::ParseJson(Print({}, value)));
  const bool is_older = kind != nullptr && kind->today != nullptr;
  AnswerBytes(code, StandardHeaders(form.ContentType()),
              is_older ? PrintAsOf(kind->release, form, value) : Print(form, value));
}

void Call::AnswerObject(int code, const api::Kind& object_kind, const Value& object, WallTime now) {
  if (form.compact && audit == nullptr) {
    std::string body = R"({"metadata":{"name":)";
    api::AppendJson(body, object["metadata"]["name"]);
    api::AppendJson(body += R"(,"resourceVersion":)", object["metadata"]["resourceVersion"]);
    responder->Send(code, {}, std::move(body += "}}"));
    return Begin(code);
  }
  const api::ApiStatus misnamed = MisnamedMetadata(form, object_kind, false);
  if (!misnamed.ok()) return Answer(misnamed);
  AnswerValue(code, Shaped(object_kind, form, object, now));
}

void Call::AnswerList(const ListPage& page, WallTime now, EncodedItems* encoded) {
  const api::ApiStatus misnamed = MisnamedMetadata(form, *kind, true);
  if (!misnamed.ok()) return Answer(misnamed);
  if (audit != nullptr && audit->has_response()) {
    MediaForm recorded = form;
    recorded.syntax = Syntax::kJson;
    audit->SetResponse(*api::ParseJson(wire::JoinParts(EncodeList(*kind, recorded, page, now))));
  }
  AnswerParts(200, StandardHeaders(form.ContentType()), EncodeList(*kind, form, page, now, encoded));
}

void Call::Answer(const api::ApiStatus& status) {
  const int code = status.code() == 0 ? 200 : status.code();
  // In the client's encoding where that can be; else in JSON. An error has no other shape, so a client that asks for
  // one gets JSON; a success is written as the object would have been.
  const MediaForm status_form = code < 400 ? MediaForm{.syntax = form.syntax, .pretty = form.pretty}
                                           : Negotiate(request, Answer::kStatus).value_or(MediaForm{});
  transport::Headers headers = StandardHeaders(status_form.ContentType());
  if (status.retry_after_seconds() > 0) headers.Add("retry-after", std::to_string(status.retry_after_seconds()));
  const Value document = status.ToValue();
  if (audit != nullptr) {
    audit->SetStatus(document);
    audit->SetResponse(document);
  }
  AnswerBytes(code, std::move(headers), Print(status_form, document));
}

void Call::AnswerText(int code, std::string_view content_type, std::string body) {
  transport::Headers headers = StandardHeaders(content_type);
  headers.Add("x-content-type-options", "nosniff");
  AnswerBytes(code, std::move(headers), std::move(body));
}

bool Call::dry_run() const { return dry_run_by_options.value_or(request.Query("dryRun") == "All"); }

}  // namespace kp::apiserver

#include "reference/apiserver/rest/encode.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/api/codecs/typed_json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/custom_schema.h"
#include "reference/api/recent_results.h"
#include "reference/api/stored_form.h"
#include "reference/api/tables/table.h"
#include "reference/base/check.h"

namespace kp::apiserver {

using api::Value;

namespace {

api::TableOptions TableOptionsOf(const MediaForm& form, WallTime now, bool with_columns) {
  return {.now = now,
          .include = api::ParseIncludeObject(form.include),
          .version = form.table_version,
          .column_definitions = with_columns};
}

Value ListMeta(const ListPage& page) {
  Value meta = api::Obj({{"resourceVersion", std::to_string(page.revision)}});
  if (!page.continue_token.empty()) meta = meta.With("continue", page.continue_token);
  if (page.remaining) meta = meta.With("remainingItemCount", *page.remaining);
  return meta;
}

// JSON in the form's syntax: a line, unless it is for people.
std::string InSyntax(const MediaForm& form, std::string json) {
  if (form.syntax == Syntax::kYaml) return api::ToYaml(*api::ParseJson(json));
  if (form.pretty) return api::ToPrettyJson(*api::ParseJson(json), 2);
  return std::move(json += '\n');
}

// In JSON, it begins with the comma that separates it from the previous item.
std::string ListItem(const api::Kind& kind, Syntax syntax, const Value& stored) {
  const Value item = api::FromStoredForm(kind, stored);
  if (syntax == Syntax::kProtobuf) return api::EncodeProtobufListItem(kind, item);
  std::string json = ",";
  // Items of kinds that Go has types for leave apiVersion and kind to the list.
  api::AppendTypedJson(json, *kind.message, item, kind.list ? api::TypeMeta::kLeftOut : api::TypeMeta::kWritten);
  return json;
}

api::ListEnds JsonListEnds(const api::Kind& kind, const Value& meta) {
  std::string json = "],\"kind\":\"" + api::ListKindOf(kind) + "\",\"metadata\":";
  const bool lacks_token = api::CustomMessageOf(kind) != nullptr && !meta.Has("continue");
  api::AppendJson(json, lacks_token ? meta.With("continue", "") : meta);
  return {"{\"apiVersion\":\"" + kind.api_version() + "\",\"items\":[", json + "}\n"};
}

// A list in protobuf, or else as a line of JSON.
std::vector<wire::SharedBytes> ListParts(const api::Kind& kind, Syntax syntax, const ListPage& page,
                                         EncodedItems::Table* table) {
  std::vector<wire::SharedBytes> parts;
  parts.reserve(page.items.size() + 2);
  for (const Value& stored : page.items) {
    wire::SharedBytes bytes = table == nullptr ? nullptr : table->Find(stored);
    if (bytes == nullptr) {
      std::string item = ListItem(kind, syntax, stored);
      if (syntax == Syntax::kProtobuf) item.shrink_to_fit();
      bytes = wire::Share(std::move(item));
      if (table != nullptr) table->Keep(stored, bytes);
    }
    parts.push_back(std::move(bytes));
  }
  if (syntax != Syntax::kProtobuf && !parts.empty()) parts[0] = wire::Share(parts[0]->substr(1));
  api::ListEnds ends = syntax == Syntax::kProtobuf
                           ? api::EncodeProtobufListEnds(kind, ListMeta(page), wire::SizeOfParts(parts))
                           : JsonListEnds(kind, ListMeta(page));
  parts.insert(parts.begin(), wire::Share(std::move(ends.head)));
  parts.push_back(wire::Share(std::move(ends.tail)));
  return parts;
}

// A Table, or the metadata of the objects.
std::string ShapedList(const api::Kind& kind, const MediaForm& form, const ListPage& page, WallTime now) {
  const Value meta = ListMeta(page);
  std::vector<Value> items = page.items;
  for (Value& item : items) item = api::FromStoredForm(kind, item);
  if (form.shape == Shape::kTable) {
    return Print(form, api::RenderTable(kind, items, meta, TableOptionsOf(form, now, true)));
  }
  for (Value& item : items) item = api::PartialObjectMetadata(item, form.table_version);
  return Print(form, api::Obj({{"apiVersion", "meta.k8s.io/" + form.table_version},
                               {"kind", "PartialObjectMetadataList"},
                               {"metadata", meta},
                               // Upstream's list begins as nil.
                               {"items", items.empty() ? Value() : Value::Array(std::move(items))}}));
}

// The client that wrote an object and those that watch it receive the same text within a short time: it is cached.
void AppendObject(std::string& json, const Value& object) {
  constexpr size_t kLongest = 16 << 10;
  static auto& recent = *new api::RecentResults<8>();
  const bool has_content = object.size() > 0;
  if (const Value* known = has_content ? recent.Find(nullptr, object) : nullptr) {
    json.reserve(json.size() + known->AsString().size() + 2);  // an event or a line ends behind it
    json += known->AsString();
    return;
  }
  const size_t before = json.size();
  api::AppendTypedJson(json, api::BuiltinRegistry(), object);
  const std::string_view text = std::string_view(json).substr(before);
  if (has_content && text.size() <= kLongest) recent.Keep(nullptr, object, text);
}

}  // namespace

std::string Print(const MediaForm& form, const Value& value) {
  if (form.syntax == Syntax::kProtobuf) {
    const api::Kind* kind = api::BuiltinRegistry().FindKind(api::GroupVersionKind::Of(value));
    CHECK(kind != nullptr) << "no protobuf of " << value["kind"].AsString();
    return api::EncodeProtobuf(*kind, value);
  }
  std::string json;
  AppendObject(json, value);
  return InSyntax(form, std::move(json));
}

std::string PrintAsOf(int release, const MediaForm& form, const Value& value) {
  if (form.syntax == Syntax::kProtobuf) return Print(form, value);
  std::string json;
  api::AppendTypedJson(json, api::RegistryOf(release), value);
  return InSyntax(form, std::move(json));
}

Value Shaped(const api::Kind& kind, const MediaForm& form, const Value& stored, WallTime now, bool with_columns) {
  const Value object = api::FromStoredForm(kind, stored);
  switch (form.shape) {
    case Shape::kTable: return api::RenderTable(kind, object, TableOptionsOf(form, now, with_columns));
    case Shape::kMetadata: return api::PartialObjectMetadata(object, form.table_version);
    case Shape::kObject: break;
  }
  return object;
}

std::vector<wire::SharedBytes> EncodeList(const api::Kind& kind, const MediaForm& form, const ListPage& page,
                                          WallTime now, EncodedItems* encoded) {
  if (form.shape != Shape::kObject) return {wire::Share(ShapedList(kind, form, page, now))};
  auto parts = ListParts(kind, form.syntax, page, encoded == nullptr ? nullptr : encoded->ForList(kind, form.syntax));
  const bool is_for_people = form.syntax == Syntax::kYaml || (form.pretty && form.syntax != Syntax::kProtobuf);
  if (is_for_people) return {wire::Share(InSyntax(form, wire::JoinParts(parts)))};
  return parts;
}

std::string EncodeEvent(Syntax syntax, std::string_view type, const Value& object) {
  if (syntax == Syntax::kProtobuf) return api::EncodeProtobufEvent(type, Print({.syntax = syntax}, object));
  std::string json = "{\"type\":\"";
  json.append(type).append("\",\"object\":");
  AppendObject(json, object);
  json += "}\n";
  return json;
}

std::string FrameEvent(Syntax syntax, std::string event) {
  // https://html.spec.whatwg.org/multipage/server-sent-events.html: JSON has no raw line breaks.
  if (syntax == Syntax::kEventStream) return "data: " + event + "\n";
  if (syntax != Syntax::kProtobuf) return event;
  std::string frame;
  for (int shift = 24; shift >= 0; shift -= 8) frame += static_cast<char>(event.size() >> shift);
  return frame + event;
}

}  // namespace kp::apiserver

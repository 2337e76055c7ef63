// Objects, lists and watch events in the form that was negotiated.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/rest/encoded_items.h"
#include "reference/apiserver/rest/media.h"
#include "reference/apiserver/storage/lister.h"
#include "reference/base/time.h"

namespace kp::apiserver {

// `value` as bytes of the form's syntax: an object of a built-in kind, or any document but for protobuf.
std::string Print(const MediaForm& form, const api::Value& value);
// The same without the empty fields that Go writes only in releases after 1.`release`.
std::string PrintAsOf(int release, const MediaForm& form, const api::Value& value);

// The object itself, a Table of one row or its metadata. Columns head the Table unless told otherwise.
api::Value Shaped(const api::Kind& kind, const MediaForm& form, const api::Value& object, WallTime now,
                  bool with_columns = true);
// Returns the body in parts, because lists share the bytes of their items.
std::vector<wire::SharedBytes> EncodeList(const api::Kind& kind, const MediaForm& form, const ListPage& page,
                                          WallTime now, EncodedItems* encoded = nullptr);

// One event of a watch by itself: what a message of a WebSocket holds.
std::string EncodeEvent(Syntax syntax, std::string_view type, const api::Value& object);
// The same as the next part of a body: a line of JSON, an event of Server-Sent Events, or protobuf behind its length.
std::string FrameEvent(Syntax syntax, std::string event);

}  // namespace kp::apiserver

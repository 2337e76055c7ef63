#include "reference/apiserver/rest/encoded_items.h"

#include "reference/api/custom_schema.h"

namespace kp::apiserver {
namespace {

// Everything is dropped after this time, including the versions of objects that have changed since.
constexpr Duration kEncodedLifetime = 30s;
constexpr size_t kMostEncodedBytes = size_t{128} << 20;

}  // namespace

wire::SharedBytes EncodedItems::Table::Find(const api::Value& object) const {
  const auto item = items_.find(object.members().first);
  return item == items_.end() ? nullptr : item->second.second;
}

void EncodedItems::Table::Keep(const api::Value& object, const wire::SharedBytes& encoded) {
  if (bytes_ + encoded->size() > kMostEncodedBytes) return;
  bytes_ += encoded->size();
  items_.try_emplace(object.members().first, object, encoded);
}

EncodedItems::Table* EncodedItems::ForList(const api::Kind& kind, Syntax syntax) {
  // What a client sees of a custom resource depends on its CRD, which can change.
  if (api::CustomSchemaOf(kind) != nullptr) return nullptr;
  if (tables_.empty()) {
    env_.After(kEncodedLifetime, alive_.Wrap([this] {
      tables_.clear();
      bytes_ = 0;
    }));
  }
  const auto [table, is_new] = tables_.try_emplace({kind.gvk, syntax}, bytes_);
  return is_new ? nullptr : &table->second;
}

}  // namespace kp::apiserver

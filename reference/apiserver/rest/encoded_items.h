// Keeps the bytes of listed objects, so that repeated lists share them.
#pragma once

#include <map>
#include <unordered_map>
#include <utility>

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/rest/media.h"
#include "reference/base/completion.h"
#include "reference/runtime/env.h"
#include "reference/wire/headers.h"

namespace kp::apiserver {

class EncodedItems {
 public:
  class Table {
   public:
    explicit Table(size_t& bytes) : bytes_(bytes) {}
    // Returns null if the object has not been kept.
    wire::SharedBytes Find(const api::Value& object) const;
    // Does nothing if there is no room.
    void Keep(const api::Value& object, const wire::SharedBytes& encoded);

   private:
    // Values are immutable, so the address of the members identifies one for as long as it is held here.
    std::unordered_map<const api::Member*, std::pair<api::Value, wire::SharedBytes>> items_;
    size_t& bytes_;
  };

  explicit EncodedItems(runtime::Env& env) : env_(env) {}

  // Returns null unless the kind was listed in this syntax recently, because most clients list only once. The table is
  // valid until the current task ends.
  Table* ForList(const api::Kind& kind, Syntax syntax);

 private:
  runtime::Env& env_;
  std::map<std::pair<api::GroupVersionKind, Syntax>, Table> tables_;
  size_t bytes_ = 0;
  Alive alive_;
};

}  // namespace kp::apiserver

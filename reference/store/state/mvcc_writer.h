// The changes of one revision. Internal to Mvcc.
#pragma once

#include <string>
#include <vector>

#include "reference/store/state/mvcc.h"

namespace kp::store {

class Mvcc::Writer {
 public:
  explicit Writer(Mvcc& store) : store_(store), revision_(store.revision_ + 1) {}
  ~Writer() {
    if (changes_ > 0) store_.revision_ = revision_;
  }
  Writer(const Writer&) = delete;
  Writer& operator=(const Writer&) = delete;

  // What a reader inside this transaction sees as the store's revision.
  Revision visible() const { return changes_ > 0 ? revision_ : revision_ - 1; }

  PutResponse Put(const PutRequest& request);
  DeleteRangeResponse DeleteRange(const DeleteRangeRequest& request);
  void Delete(const std::string& key);

 private:
  void Detach(const KeyValue& kv);
  void Add(History& history, KeyValue::View fields);

  Mvcc& store_;
  Revision revision_;
  uint32_t changes_ = 0;
};

}  // namespace kp::store

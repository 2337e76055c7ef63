// Carries out a list. If the client accepts an old state, the watch cache answers at once. Otherwise, one quorum read
// gets or checks the revision, and the cache shows the objects as they were at that revision. If it cannot, or if there
// are only a few objects, they are read from the store.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/apiserver/rest/list_options.h"
#include "reference/apiserver/rest/selection.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/time.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

struct ListPage {
  int64_t revision = 0;
  std::vector<api::Value> items;
  std::string continue_token;
  std::optional<int64_t> remaining;  // exact, and known only without selectors
};

class Lister {
 public:
  Lister(runtime::Env& env, Storage& storage) : env_(env), storage_(storage) {}

  void List(const Selection& selection, const ListOptions& options, Completion<api::ApiResult<ListPage>> done);
  // The same, but waits up to 3 s for a version that the store does not have yet, as upstream's cache does.
  void ListOnceThere(const Selection& selection, const ListOptions& options, Completion<api::ApiResult<ListPage>> done);

 private:
  struct Work;
  void ListUntil(Time deadline, const Selection& selection, const ListOptions& options,
                 Completion<api::ApiResult<ListPage>> done);
  // What such a list may show of the cache; nothing where it is not answered from there.
  std::vector<api::Value> Cached(const Selection& selection, const ListOptions& options) const;
  bool IsCached(const Selection& selection, const ListOptions& options) const;
  bool FromCache(const Selection& selection, const ListOptions& options, ListPage& page) const;
  void AwaitCache(const std::shared_ptr<Work>& work);
  void PageFromCache(Work& work);
  void ReadMore(const std::shared_ptr<Work>& work);
  void OnRead(const std::shared_ptr<Work>& work, const client::EtcdRangeResult& read);

  runtime::Env& env_;
  Storage& storage_;
  // How many objects follow a recent continue token, so that each page need not count them.
  std::map<std::string, int64_t> remainders_;
  Alive alive_;
};

}  // namespace kp::apiserver

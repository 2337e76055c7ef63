// The verbs of the steps of a case.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/cases/peers.h"
#include "conformance/behaviours/cases/requests.h"
#include "conformance/behaviours/cases/variables.h"

namespace kp::conformance::cases {

class Actions {
 public:
  // `own` begins the name of each object outside the test's namespace.
  Actions(Context& t, Variables& variables, std::string own)
      : t_(t), variables_(variables), own_(std::move(own)), requests_(t, variables) {}
  ~Actions();

  // The step has no expressions left, except in `answer`.
  Context::ApiResult Do(const Value& step);

 private:
  struct Target {
    client::ObjectRef ref;
    std::string kind;
  };
  Target TargetOf(const Value& step);
  Value ObjectFor(const Target& target, const Value& step, const Value& base) const;
  Context::ApiResult Create(const Target& target, const Value& step);
  Context::ApiResult Update(const Target& target, const Value& step);
  Context::ApiResult Patch(const Target& target, const Value& step);
  Context::ApiResult Logs(const Target& target, const Value& step);
  void LearnKind(const Value& definition);
  void Watch(const Target& target, const Value& step);
  void StartWebhook(const Value& step);

  Context& t_;
  Variables& variables_;
  std::string own_;
  std::map<std::string, client::Resource> custom_kinds_;
  std::vector<std::string> definitions_;
  std::vector<std::unique_ptr<Watcher>> watchers_;
  std::deque<OwnWebhook> webhooks_;
  std::vector<std::unique_ptr<Peer>> peers_;
  Requests requests_;
};

}  // namespace kp::conformance::cases

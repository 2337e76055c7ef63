// Operations on a few ConfigMaps, whose names are reused, in the words of properties/checkers/kube/words.h.
#pragma once

#include <map>

#include "conformance/histories/client.h"

namespace kp::conformance::histories {

class ConfigMaps {
 public:
  // One more client than the plan names watches all changes, so that the checkers know the state at each version.
  ConfigMaps(Context& t, Plan plan, int names);

  // Calls `step` again and again for each client, and then judges the history.
  void Check(const std::function<void(Client&)>& step, const std::vector<histories::Check>& checks);

  std::string AnyName(Client& c) const { return c.Pick(names_); }
  // One that some client has seen: mostly the newest, and otherwise a recent one.
  std::string AnyVersion(Client& c) const;
  // The same, or for one client now and then a version that the next few writes will reach.
  std::string VersionToRead(Client& c) const;
  // An input that selects everything, one value of a label, one name, or both.
  api::Value AnySelector(Client& c) const;

  // Creates, updates, patches or deletes any object, with preconditions from a recent state or without.
  void Write(Client& c);
  // Mostly creates or deletes the object of the client's own name. These writes succeed, so many of them reach the
  // store at the same moment.
  void Churn(Client& c);
  void Get(Client& c, const std::string& name, const std::string& version = "");
  // Reads all pages. Returns the output, which is null after an error.
  api::Value List(Client& c, const api::Value& input, const std::string& outcome);
  // Returns the version from which the watch can be resumed, or "" if it cannot.
  std::string Watch(Client& c, const api::Value& input, const WatchPlan& plan, const std::string& outcome);

 private:
  struct Name {
    std::vector<api::Value> states;  // that clients have seen, in this order
    bool seems_to_exist = false;
  };

  client::ObjectRef Ref(const std::string& name = "") { return {client::kConfigMaps, run_.ns(), name, ""}; }
  void Create(Client& c, const api::Value& object);
  void Update(Client& c, const api::Value& object, const api::Value& base);
  void Patch(Client& c, const api::Value& object, const api::Value& base);
  void Delete(Client& c, const std::string& name, const api::Value& base);
  void Perform(Client& c, const std::string& function, const std::string& name, const api::Value& input,
               const std::string& outcome, const Request& request);
  api::Value Saw(const api::Value& object);
  void WatchEverything(Client& c);

  Context& t_;
  const int workers_;
  Run run_;
  std::vector<std::string> names_;
  std::map<std::string, Name> known_;
  std::vector<std::string> versions_;
  std::map<std::string, api::Value> contents_;  // by the token of the write
  std::string foreign_change_;                  // the name of an object that somebody else has changed
  int working_ = 0;
  bool has_inexact_lists_of_one_ = false;  // the known contradiction, unless the run is strict
};

}  // namespace kp::conformance::histories

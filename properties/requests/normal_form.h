// An answer without what must differ between two servers: uids, versions, names that were made up and moments are
// replaced, each by when it first appeared, so that equal ones stay equal.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "properties/requests/servers.h"
#include "properties/requests/subject.h"
#include "reference/api/value.h"

namespace kp::requests {

// The answer as it came: {"code": 200, "headers": {...}, "warnings": [...], "body": ...}. The body is a value where it
// is JSON, YAML or protobuf of a kind that is known here, else text.
api::Value Parse(const Answer& answer);

// Why a request was refused: the message of a Status, or whatever came.
std::string Refusal(const Answer& answer);

// Names of objects that a server puts into every namespace by itself, also again after their deletion, as Kubernetes
// does with one ConfigMap. They are no part of a comparison.
using GivenNames = std::set<std::string, std::less<>>;
constexpr std::string_view kPublishedName = "kube-root-ca.crt";

// One for each server and sequence.
class NormalForm {
 public:
  // Texts get the namespace and, where the kinds differ, the names that the first has; then what is particular to
  // custom kinds goes.
  NormalForm(const Both<Subject>& subjects, size_t side, GivenNames given = {})
      : own_(subjects[side]),
        shown_(subjects[0]),
        same_kind_(subjects[0].SameKind(subjects[1])),
        given_(std::move(given)) {}

  // `generate_name` is what the request asked for: a refusal tells the name that was made up, and no object has it.
  api::Value Of(const api::Value& parsed, const api::Value& generate_name = {});
  // Of the body of a watch: its events, those of one object in their order, without bookmarks that only tell a version.
  api::Value OfEvents(std::string_view body);

 private:
  api::Value Walk(std::string_view key, const api::Value& value);
  api::Value WalkObject(std::string_view key, const api::Value& value);
  // Without the descriptions of columns, ages, and the rows of given objects.
  api::Value PlainTable(const api::Value& table) const;
  std::string Text(std::string_view text);
  void LearnName(const api::Value& name, const api::Value& generate_name);
  std::string Renamed(const std::string& what, const std::string& value);
  bool IsGiven(const api::Value& object) const;

  const Subject own_;
  const Subject shown_;
  const bool same_kind_;
  const GivenNames given_;
  std::map<std::pair<std::string, std::string>, std::string> names_;
  std::map<std::string, int> counts_;
};

}  // namespace kp::requests

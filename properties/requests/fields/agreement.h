// Agreement of two servers on single-field changes: the figures, and the differences grouped by their likely cause.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "properties/requests/difference.h"
#include "properties/requests/fields/field_changes.h"
#include "properties/requests/servers.h"

namespace kp::requests {

// What differs between two answers, the most serious first.
enum class Aspect : unsigned char { kStatusCode, kControllers, kObject, kServerError, kCauses, kWarnings, kWording };
std::string_view NameOf(Aspect aspect);

struct Trial {
  std::string kind;
  std::string name;
  std::string phase;  // "create", "update", "status" or "controllers"
  FieldChange change;
};

struct Example {
  Trial trial;
  Both<std::string> answers;  // the part that differs
};

struct DifferenceGroup {
  Aspect aspect = Aspect::kStatusCode;
  std::string signature;  // "status code 201 and 422: spec.replicas"
  std::vector<Example> examples;
};

struct Ratio {
  size_t equal = 0;
  size_t total = 0;
  // Returns `same`.
  bool Count(bool same);
};

struct AgreementFigures {
  size_t requests = 0;
  // Requests that both servers failed, one of them with a 5xx and the other with another code. They are in no ratio.
  Both<size_t> server_errors = {0, 0};
  Ratio status_code;
  Ratio causes;    // the set of their fields, where both refuse with one code
  Ratio object;    // after defaulting, where both accept
  Ratio outcome;   // status code, causes and object together
  Ratio warnings;  // where both accept
  Ratio wording;   // where the causes agree
  Ratio controllers;
};

class Agreement {
 public:
  // `answers` are in normal form. The objects are not compared at or below the places in `ignored`.
  void Add(const Trial& trial, const Both<api::Value>& answers, const std::set<std::string>& ignored = {});
  // `results` describe what the controllers of each cluster made of an object.
  void AddControllers(const Trial& trial, const Both<api::Value>& results);
  // Only one server has the kind; `served` is its side.
  void AddMissingKind(const Trial& trial, size_t served);

  const AgreementFigures& figures() const { return figures_; }
  // By aspect; within one, the largest group first.
  std::vector<DifferenceGroup> groups() const;

 private:
  bool CompareRefusals(const Trial& trial, const Both<api::Value>& answers);
  bool CompareObjects(const Trial& trial, const Both<api::Value>& answers, const std::set<std::string>& ignored);
  void Record(Aspect aspect, const std::string& detail, Example example);
  void RecordPlaces(Aspect aspect, const Trial& trial, const std::vector<Difference>& differences);

  AgreementFigures figures_;
  std::map<std::string, DifferenceGroup> groups_;
};

}  // namespace kp::requests

// Tests that are written as data. conformance/cases/README.md describes their format.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/catalogue.h"
#include "reference/api/value.h"

namespace kp::conformance {

inline constexpr std::string_view kCaseArea = "documented";
inline bool IsCase(std::string_view id) { return id.starts_with("documented/"); }

struct Cases {
  std::map<std::string, api::Value, std::less<>> by_id;
  api::Value samples;  // a valid object of each kind that has one
  bool is_from_directory = false;
};

// The error lists every unknown key and every step that checks nothing although it cites a statement.
Result<Cases> ParseCases(const std::vector<CatalogueFile>& files);
// Those in the binary. If $KUBEPROOF_CASES names a directory, its files replace them, so that an author needs no build.
const Cases& BuiltinCases();

// The entry of a case in the catalogue. Its only source is kCaseSource.
Entry EntryOf(const api::Value& test);
inline constexpr std::string_view kCaseSource = "https://kubernetes.io/docs/";

// The steps that a step with `steps` stands for, with the keys that they inherit. `with` becomes a list of changes.
std::vector<api::Value> StepsWithin(const api::Value& group);
// Whether a case or a step, or any step within it, cites a statement.
bool Cites(const api::Value& step);
// Whether the step or the case starts a server that the API server calls.
bool StartsServer(const api::Value& step);
// The key that says what a step does; "" if it only evaluates expressions.
std::string_view VerbOf(const api::Value& step);

}  // namespace kp::conformance

// Rules about what an object may hold, as tables. Objects are sent as dry runs: no pod starts, nothing stays.
//
//   BEHAVIOUR("validation/pods/tolerations") {
//     const auto pod = [](Value toleration) { return Pod("a").With({"spec", "tolerations"}, Arr({toleration})); };
//     ExpectAccepted(t, kPods, {{"a key with Exists", pod(Obj({{"key", "a"}, {"operator", "Exists"}}))}});
//     ExpectRefused(t, kPods, {
//         {"Exists with a value", pod(Obj({{"key", "a"}, {"operator", "Exists"}, {"value", "b"}})),
//          "spec.tolerations[0].operator"},
//     });
//   }
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// False where the cluster says that it is of a release before 1.<minor>.
bool IsSince(Context& t, int64_t minor);

struct GoodObject {
  std::string_view what;
  Value object;
  int64_t since = 0;  // the minor release that was the first to accept it; earlier ones are not asked
};

// Breaks one rule.
struct BadObject {
  std::string_view what;
  Value object;
  std::string_view field;                         // that a cause must name; "a|b" where releases differ
  std::string_view reason = "FieldValueInvalid";  // "" is any
  int64_t since = 0;
};

// Each is created as a dry run and accepted. All that are not are named.
void ExpectAccepted(Context& t, const client::Resource& resource, const std::vector<GoodObject>& objects);
// Each is refused with 422, and a cause of it names the field. All for which that does not hold are named.
void ExpectRefused(Context& t, const client::Resource& resource, const std::vector<BadObject>& objects);

// What the answer to the creation of an object warns of, line by line. It is a dry run, too.
std::string WarningsOf(Context& t, const client::Resource& resource, const Value& object);
// Objects of which nothing is wrong, and with which something is hardly meant so. All whose answer has no such warning
// are named.
struct OddObject {
  Value object;
  std::string_view warning;  // a part of it
  int64_t since = 0;
};
void ExpectWarnings(Context& t, const client::Resource& resource, const std::vector<OddObject>& objects);

// As above, of changes to an object that is there. `object` is a merge patch, or a JSON patch where it is a list.
struct Changed {
  const client::Resource& resource;
  std::string name;
  std::string subresource = {};
};
void ExpectAccepted(Context& t, const Changed& changed, const std::vector<GoodObject>& patches);
void ExpectRefused(Context& t, const Changed& changed, const std::vector<BadObject>& patches);

}  // namespace kp::conformance

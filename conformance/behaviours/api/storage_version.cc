// The storage version of a resource, as discovery shows it.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

BEHAVIOUR("api/discovery/storage-version-hash-follows-the-storage-version") {
  const Value first = things::VersionWith("{type: object}");
  const Value second = first.With("name", "v2");
  const things::OwnKind kind = things::Define(t, Arr({first, second.With("storage", false)}));
  const auto hash_in = [&](const std::string& version) {
    const Exchange list = Send(t, "GET", "/apis/" + std::string(kind.resource.group) + "/" + version);
    return list.body["resources"][0]["storageVersionHash"].str();
  };
  std::string hash;
  const auto have_same_hash = [&] {
    hash = hash_in("v1");
    return !hash.empty() && hash_in("v2") == hash;
  };
  t.Cite("f7cd65c074");
  t.Eventually("both versions have the same hash", have_same_hash);
  const std::string before = hash;
  t.Must(things::Redefine(t, kind, Arr({first.With("storage", false), second})), "make v2 the storage version");
  t.Eventually("both versions have a new hash", [&] { return have_same_hash() && hash != before; });
}

}  // namespace kp::conformance

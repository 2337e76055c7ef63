#include "bindings/python/core/methods.h"

#include <algorithm>
#include <cstdlib>

#include "bindings/python/core/guests.h"
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "bindings/python/core/pod_streams.h"
#include "chaos/mutants.h"
#include "fixtures/install/manifest_documents.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"

namespace kp::python {
namespace {

api::Value Drop(Session& session, int64_t number) {
  session.Drop(number);
  return nullptr;
}

api::Value SetMutant(Session&, const std::string& name) {
#ifdef KP_NO_MUTANTS
  if (!name.empty()) Raise({Code::kUnimplemented, "this build has no mutants"});
#else
  const auto& mutants = chaos::BuiltinMutants();
  const bool known = std::ranges::any_of(mutants, [&](const chaos::Mutant& mutant) { return mutant.name == name; });
  if (!name.empty() && !known) {
    Raise({Code::kInvalidArgument, "unknown mutant '" + name + "'; mutants are defined in chaos/mutants"});
  }
  SetActiveMutant(name);
#endif
  return nullptr;
}

// Replaces the environment with pairs of name and value. It is only for a core that has its own process.
api::Value SetEnvironment(Session&, const std::vector<std::vector<Bytes>>& variables) {
  clearenv();
  for (const std::vector<Bytes>& pair : variables) {
    // tidy: allow environment, because credential plugins and forked guards inherit it
    setenv(pair.at(0).text.c_str(), pair.at(1).text.c_str(), /*overwrite=*/1);
  }
  return nullptr;
}

// Every document of a manifest; of a file, errors name its path.
api::Value ParseYaml(Session&, const Bytes& bytes, const std::string& path) {
  const std::string plain = Must(api::PlainText(bytes.text, path.empty() ? "the manifest" : path));
  const auto documents = fixtures::ParseManifestDocuments(plain);
  if (!documents.ok() && !path.empty()) {
    Raise({Code::kInvalidArgument, path + ": " + documents.error().message()});
  }
  return api::Value::Array(Must(documents));
}

}  // namespace

Methods AllMethods(std::string_view version) {
  Methods methods;
  methods["version"] = [version](Session&, api::View<api::Value>) { return api::Value(version); };
  methods["drop"] = MethodOf(Drop);
  methods["set_mutant"] = MethodOf(SetMutant);
  methods["set_environment"] = MethodOf(SetEnvironment);
  methods["parse_yaml"] = MethodOf(ParseYaml);
  AddClusters(methods);
  AddGuests(methods);
  AddKube(methods);
  AddInstalls(methods);
  AddStores(methods);
  AddFaults(methods);
  AddInjections(methods);
  AddProxies(methods);
  AddExperiments(methods);
  AddPodTraffic(methods);
  AddHistories(methods);
  AddClaims(methods);
  AddReports(methods);
  AddRoutingLibrary(methods);
  AddRuns(methods);
  AddPodStreams(methods);
  AddTraffic(methods);
  return methods;
}

}  // namespace kp::python

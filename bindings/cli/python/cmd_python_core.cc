// kubeproof python-core: the process behind the Python package; see session.h.
#include <algorithm>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/version.h"
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "bindings/python/core/pod_streams.h"
#include "chaos/mutants.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {
namespace {

using python::Bytes;
using python::Must;
using python::Session;

api::Value VersionOf(Session&) { return Version(); }

api::Value Drop(Session& session, int64_t number) {
  session.Drop(number);
  return nullptr;
}

api::Value SetMutant(Session&, const std::string& name) {
#ifdef KP_NO_MUTANTS
  if (!name.empty()) python::Raise({Code::kUnimplemented, "this build has no mutants"});
#else
  const auto& mutants = chaos::BuiltinMutants();
  const bool known = std::ranges::any_of(mutants, [&](const chaos::Mutant& mutant) { return mutant.name == name; });
  if (!name.empty() && !known) {
    python::Raise({Code::kInvalidArgument, "no mutant '" + name + "'; chaos/mutants has them"});
  }
  SetActiveMutant(name);
#endif
  return nullptr;
}

// Every document of a manifest; of a file, errors name its path.
api::Value ParseYaml(Session&, const Bytes& bytes, const std::string& path) {
  const std::string plain = Must(api::PlainText(bytes.text, path.empty() ? "the manifest" : path));
  const auto documents = api::ParseYamlDocuments(plain);
  if (!documents.ok() && !path.empty()) {
    python::Raise({Code::kInvalidArgument, path + ": " + documents.error().message()});
  }
  return api::Value::Array(Must(documents));
}

}  // namespace

int RunPythonCore(int argc, char** argv) {
  bool die_with_parent = false;
  Flags flags;
  flags.Boolean("die-with-parent", &die_with_parent);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return Complain("python-core", parsed.message(), kUsage);
  if (die_with_parent) runtime::posix::DieWithParent();
  python::Methods methods;
  methods["version"] = python::MethodOf(VersionOf);
  methods["drop"] = python::MethodOf(Drop);
  methods["set_mutant"] = python::MethodOf(SetMutant);
  methods["parse_yaml"] = python::MethodOf(ParseYaml);
  python::AddClusters(methods);
  python::AddKube(methods);
  python::AddStores(methods);
  python::AddFaults(methods);
  python::AddHistories(methods);
  python::AddReports(methods);
  python::AddRuns(methods);
  python::AddPodStreams(methods);
  python::AddTraffic(methods);
  constexpr int kSocket = 0;  // in place of standard input
  Session(kSocket, std::move(methods)).Serve();
}

}  // namespace kp::cli

#include "conformance/compare/find_kinds.h"

#include "properties/requests/normal_form.h"

namespace kp::conformance {
namespace {

using api::Value;
using requests::Answer;
using requests::Both;
using requests::Subject;

// One server's side of the question.
class Discovery {
 public:
  Discovery(requests::Servers& servers, size_t side) : servers_(servers), side_(side) {}

  // "things.example.com": the plural, and the group after it.
  Result<Subject> ByName(std::string_view name) const {
    const size_t dot = name.find('.');
    Subject subject{.group = dot == std::string_view::npos ? "" : std::string(name.substr(dot + 1)),
                    .plural = std::string(name.substr(0, dot))};
    if (!subject.group.empty()) {
      const Result<Value> group = Get("/apis/" + subject.group);
      if (!group.ok()) return group.status();
      subject.version = (*group)["preferredVersion"]["version"].str();
    }
    return Find(subject, "name", subject.plural);
  }

  Result<Subject> OfManifest(const Value& manifest) const {
    const std::string api_version = manifest["apiVersion"].str();
    const size_t slash = api_version.find('/');
    const Subject subject{.group = slash == std::string::npos ? "" : api_version.substr(0, slash),
                          .version = slash == std::string::npos ? api_version : api_version.substr(slash + 1)};
    return Find(subject, "kind", manifest["kind"].str());
  }

 private:
  Status Failed(Code code, const std::string& why) const { return {code, servers_.Name(side_) + ": " + why}; }

  Result<Value> Get(const std::string& path) const {
    Both<requests::Call> calls;
    calls[1 - side_].method.clear();
    calls[side_] = {"GET", path, "", "application/json", ""};
    const Answer answer = servers_.Ask(calls)[side_];
    if (answer.status == 200) return requests::Parse(answer)["body"];
    if (answer.status == 0) return Failed(Code::kUnavailable, answer.body);
    return Failed(Code::kNotFound, "GET " + path + ": " + requests::Refusal(answer));
  }

  // In its group and version, the resource whose `field` is `value`.
  Result<Subject> Find(Subject subject, std::string_view field, const std::string& value) const {
    const Result<Value> resources =
        Get(subject.group.empty() ? "/api/" + subject.version : "/apis/" + subject.group + "/" + subject.version);
    if (!resources.ok()) return resources.status();
    for (const Value& resource : (*resources)["resources"].items()) {
      const bool subresource = resource["name"].AsString().find('/') != std::string_view::npos;
      if (subresource || resource[field].AsString() != value) continue;
      subject.plural = resource["name"].str();
      subject.kind = resource["kind"].str();
      if (resource["namespaced"].AsBool()) return subject;
      return Failed(Code::kInvalidArgument, subject.plural + " are not namespaced");
    }
    return Failed(Code::kNotFound, subject.ApiVersion() + " has no resource " + value);
  }

  requests::Servers& servers_;
  size_t side_;
};

}  // namespace

Result<Both<Subject>> FindKinds(requests::Servers& servers, const WantedKinds& wanted) {
  const std::string_view kinds = wanted.kinds;
  const size_t equals = kinds.find('=');
  const Both<std::string_view> names = {kinds.substr(0, equals),
                                        kinds.substr(equals == std::string_view::npos ? 0 : equals + 1)};
  Both<Subject> subjects;
  for (size_t side : {0, 1}) {
    const Discovery discovery(servers, side);
    const bool by_manifest = kinds.empty() && !wanted.manifest.is_null();
    Result<Subject> found = by_manifest ? discovery.OfManifest(wanted.manifest)
                                        : discovery.ByName(kinds.empty() ? "configmaps" : names[side]);
    if (!found.ok()) return found.status();
    subjects[side] = *std::move(found);
    subjects[side].ns = wanted.namespaces[side];
  }
  return subjects;
}

Both<std::string> VersionsOf(requests::Servers& servers) {
  const requests::Call get{"GET", "/version", "", "application/json", ""};
  const Both<Answer> answers = servers.Ask({get, get});
  Both<std::string> versions;
  for (size_t side : {0, 1}) versions[side] = requests::Parse(answers[side])["body"]["gitVersion"].str();
  return versions;
}

}  // namespace kp::conformance

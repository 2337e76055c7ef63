#include "conformance/trials/counterexample.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"

namespace kp::conformance {
namespace {

using api::Value;
using reports::ShellWord;

std::string Comment(std::string_view text) {
  std::string comment;
  for (const std::string_view line : Split(text, '\n'))
    comment += (line.empty() ? "#" : "# ") + std::string(line) + "\n";
  return comment;
}

// Tests leave out the type and the namespace, which the path of a request implies.
Value Manifest(const Write& write) {
  const client::Resource& resource = write.ref.resource;
  Value object = write.body;
  const api::Kind* kind = api::BuiltinRegistry().FindResource({resource.group, resource.version}, resource.plural);
  if (kind != nullptr && write.ref.subresource.empty()) {
    object = object.With("apiVersion", resource.GroupVersion()).With("kind", kind->gvk.kind);
  }
  return write.ref.ns.empty() ? object : object.With({"metadata", "namespace"}, write.ref.ns);
}

std::string Command(const Write& write) {
  const client::ObjectRef& ref = write.ref;
  const std::string kubectl = "kubectl" + (write.user.empty() ? "" : " --as " + ShellWord(write.user));
  const std::string json = ShellWord(api::ToJson(write.body));
  if (write.method != "PATCH") {
    const char* verb = write.method == "POST" ? " create" : write.method == "PUT" ? " replace" : " delete";
    return (write.body.is_null() ? "" : "echo " + json + " | ") + kubectl + verb + " --raw " + ShellWord(write.target) +
           (write.body.is_null() ? "" : " -f -");
  }
  if (ref.name.empty()) return "PATCH " + write.target + " " + write.flags + " " + json;
  const std::string place =
      (ref.ns.empty() ? "" : " -n " + ref.ns) + (ref.subresource.empty() ? "" : " --subresource " + ref.subresource);
  if (write.is_apply) {
    return "echo " + ShellWord(api::ToJson(Manifest(write))) + " | " + kubectl + " apply" + place + " " + write.flags +
           " -f -";
  }
  return kubectl + " patch " + ref.resource.QualifiedName() + " " + ref.name + place + " " + write.flags + " -p " +
         json;
}

}  // namespace

std::string CounterexampleOf(const std::string& report, const std::vector<Write>& writes) {
  std::string text = Comment(report);
  for (const Write& write : writes) {
    const std::string refusal = write.refusal.empty() ? "" : Comment("The server answered: " + write.refusal);
    const bool is_manifest = write.method == "POST" && write.user.empty() && !write.ref.resource.plural.empty() &&
                             write.ref.subresource.empty() && write.target.find('?') == std::string::npos;
    text +=
        is_manifest ? "---\n" + api::ToYaml(Manifest(write)) + refusal : Comment("Then: " + Command(write)) + refusal;
  }
  return text;
}

}  // namespace kp::conformance

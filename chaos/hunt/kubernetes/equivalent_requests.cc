#include "chaos/hunt/kubernetes/equivalent_requests.h"

#include "chaos/hunt/kubernetes/observation.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"

namespace kp::hunt {

using api::Obj;
using api::Value;

void CheckList(const Examination& examination, const std::string& collection, const Value& object,
               const std::string& selector) {
  const std::string kind = object["kind"].str();
  examination.send({"GET", collection + "?labelSelector=" + selector}, [=](const Response& list) {
    if (!list.ok()) return;
    examination.on_judged("response/list of " + kind);
    if (!list.body["items"].is_array())
      examination.report({"response/list of " + kind, "A list of the kind " + kind + " has no field items."});
  });
}

void CompareEmptyWrites(const Examination& examination, const std::string& path, const Value& object) {
  const std::string version = object["apiVersion"].str();
  const std::string what = object["kind"].str() + " in " + version.substr(version.find('/') + 1);
  examination.send({"GET", path}, [=](const Response& read) {
    if (!read.ok()) return;
    const auto judge = [=](const std::string& verb, const Response& written) {
      const std::string prefix = Named(object) + " was read in " + version + " and written back" + verb + ". ";
      const std::string field = written.body["details"]["causes"][0]["field"].str();
      if (written.ok()) examination.on_judged("round-trip/" + what + " ");
      if ((written.status == 422 && field != "metadata.uid") || written.status == 400) {
        examination.report({"round-trip/" + what + " refused " + Gist(field),
                            prefix + "That was refused: " + written.body["message"].str()});
      }
      const Value patch = api::DiffMergePatch(read.body.Without({"metadata", "managedFields"}),
                                              written.body.Without({"metadata", "managedFields"}));
      if (written.status != 200 || patch.empty()) return;
      examination.report({"round-trip/" + what + " changed " + FirstFieldOf(patch),
                          prefix + "That changed it: " + api::ToJson(patch)});
    };
    // A patch conflicts if the object has changed or disappeared since it was read.
    const Value unchanged = Obj({{"apiVersion", version},
                                 {"kind", object["kind"]},
                                 {"metadata", Obj({{"name", object["metadata"]["name"]},
                                                   {"uid", read.body["metadata"]["uid"]},
                                                   {"resourceVersion", read.body["metadata"]["resourceVersion"]}})}});
    const std::string target = path + "?dryRun=All&fieldManager=examiner";
    examination.send({"PUT", target, read.body}, std::bind_front(judge, ""));
    for (const std::string type : {"merge-patch+json", "strategic-merge-patch+json", "apply-patch+yaml"})
      examination.send({"PATCH", target, unchanged, "application/" + type},
                       std::bind_front(judge, " with an empty " + type));
    // The subresource status ignores the spec. If there is one, the object itself ignores the status.
    if (!read.body.Has("status")) return;
    const std::string status = path + "/status" + target.substr(path.size());
    examination.send({"PUT", status, read.body.Without("spec")}, [=](const Response& written) {
      judge(" to its status, without its spec", written);
      if (written.ok())
        examination.send({"PUT", target, read.body.Without("status")}, std::bind_front(judge, " without its status"));
    });
  });
}

}  // namespace kp::hunt

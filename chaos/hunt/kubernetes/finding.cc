// tidy: allow-file file, because findings are written outside of any cluster
#include "chaos/hunt/kubernetes/finding.h"

#include <filesystem>

#include "chaos/hunt/kubernetes/played_servers.h"
#include "chaos/hunt/kubernetes/real_node.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/check.h"
#include "reference/base/strings.h"
#include "reports/acceptance.h"
#include "reports/replay_command.h"

namespace kp::hunt {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedKnownFindings();

namespace {

using api::Value;

std::string ManifestFile(size_t index) { return "object-" + std::to_string(index) + ".yaml"; }

std::string AsCommand(const Step& step) {
  const std::string file = " -f " + ManifestFile(step.target);
  const std::string body = api::ToJson(step.body);
  const std::string pod = " \"$(pod " + std::to_string(step.target) + ")\"";
  const std::string patch = (!step.subresource.empty() ? " --subresource " + step.subresource
                             : step.body.Has("status") ? " --subresource status"
                                                       : " --type merge") +
                            " --patch " + reports::ShellWord(body);
  const std::string node = "\"$NODE" + (step.target == 0 ? "" : std::to_string(step.target)) + "\"";
  const std::string policy = step.body["propagationPolicy"].str();
  switch (step.verb) {
    case Verb::kWait: return ":";
    case Verb::kCreate: return "k create" + file;
    case Verb::kPatch: return "k patch" + file + patch;
    case Verb::kDelete:
      if (step.body.size() != 1 || policy.empty()) return "# DELETE " + ManifestFile(step.target) + " with " + body;
      return "k delete" + file + " --wait=false --cascade=" + Lower(policy);
    case Verb::kWriteBack: return "k get" + file + " -o json | k replace --dry-run=server -f -  # in each version";
    case Verb::kRequest:
    case Verb::kProbe:
      return "# Send this to the collection of " + ManifestFile(step.target) +
             (step.IsDryRun() ? " as a dry run" : "") +
             (step.user.is_null() ? "" : ", as the user " + api::ToJson(step.user)) + ": " + body;
    case Verb::kList: return "# List the kind of " + ManifestFile(step.target) + " with `kubectl get --raw`.";
    case Verb::kReportPod: return "# The kubelet reports" + pod + " as " + step.body.str() + ".";
    case Verb::kPatchPod: return "k patch" + pod + patch;
    case Verb::kDeletePod: return "k delete" + pod + " --wait=false" + (step.body.empty() ? "" : " --force");
    case Verb::kEvictPod: return "# Evict" + pod + ".";
    case Verb::kPatchNode: return "kubectl patch node " + node + patch;
    case Verb::kDeleteNode: return "kubectl delete node " + node;
    case Verb::kAddNode: return "# Restart the kubelet of " + node + ", so that it registers the node again.";
    case Verb::kWriteBackAll: return "k get all -o json | k replace --dry-run=server -f -";
    case Verb::kDisturb:
      return "# An object that a controller has made is " + Lower(step.body.AsString()) + ". timeline.txt shows which.";
    case Verb::kSilenceNode: return "# Stop the kubelet of $NODE, and wait until the node is unreachable.";
    case Verb::kSyncPods: return "# The kubelets now start the new pods, and end those that are being deleted.";
  }
  return "";
}

reports::Finding GroupAsFinding(const std::string& group, std::string_view fault) {
  return {.rule = "symptom", .field = group, .check = std::string(fault)};
}

reports::AcceptanceEntries EntriesOfTrackRecord() {
  reports::AcceptanceEntries entries;
  for (const Reproducer& known : KnownFindings()) {
    const std::string fault = known.only_under_fault ? known.trial.conditions.fault : "";
    CHECK(!known.only_under_fault || !fault.empty()) << known.name << " has onlyUnderFault, but no fault";
    const auto accept = [&](const std::string& group) {
      entries.push_back({.fingerprint = reports::Fingerprint(GroupAsFinding(group, fault)), .reason = known.name});
    };
    accept(GroupOf(known.symptom));
    for (const Symptom& other : known.companions) accept(other.signature);
  }
  return entries;
}

bool Matches(const Reproducer& known, const Symptom& symptom, std::string_view fault) {
  const std::string& known_fault = known.trial.conditions.fault;
  return (FindSymptom(known.companions, symptom.signature) != nullptr || GroupOf(known.symptom) == GroupOf(symptom)) &&
         (known.only_under_fault ? known_fault == fault : known_fault.empty() == fault.empty());
}

}  // namespace

std::string AsScript(const Trial& trial) {
  const std::string ns(kOwnNamespace);
  const Conditions& conditions = trial.conditions;
  std::string script = "# Use a cluster that you can lose. NODE names an idle node.";
  if (trial.node_capacity != Trial().node_capacity) {
    script += " It must have room for exactly " + std::to_string(trial.node_capacity) + " more pods.";
  }
  script += "\nkubectl create namespace " + ns + "\nkubectl label node \"$NODE\" hunt=" + ns +
            "\nk() { kubectl --namespace " + ns + " \"$@\" && sleep 2; }\n";
  if (trial.HasNeighbour()) {
    script +=
        "kubectl create namespace " + ns + std::string(kNeighbour) + "  # pass it for the manifests that name it\n";
  }
  if (trial.nodes > 1) {
    script += "# The trial has " + std::to_string(trial.nodes) +
              " nodes with that label: NODE and NODE1 in one zone, and the others in a second one.\n";
  }
  if (trial.slow_kubelets) script += "# The kubelets start and end pods only where this script says so.\n";
  const auto acts_on_pod = [](const Step& step) {
    return step.verb >= Verb::kReportPod && step.verb <= Verb::kEvictPod;
  };
  if (std::ranges::any_of(trial.steps, acts_on_pod)) {
    script +=
        "pod() { k get pods --sort-by=.metadata.creationTimestamp -o name | "
        "awk -v n=\"$1\" '{p[NR - 1] = $0} END {print p[n % NR]}'; }\n";
  }
  if (api::ToJson(ToValue(trial)).find(kUidOf) != std::string::npos) {
    script += "# Replace " + std::string(kUidOf) + "N in the manifests with the UID of object-N.\n";
  }
  if (api::ToJson(ToValue(trial)).find(kWebhookAddress) != std::string::npos) {
    script += "# The trial needs the webhook server of the hunt, which only --replay starts.\n";
  }
  for (size_t i = 0; i < trial.steps.size(); ++i) {
    const bool has_fault = !conditions.fault.empty();
    const bool is_stale = conditions.fault == "stale-server";
    if (is_stale && i == conditions.from) {
      script += "# Cut a second API server off from etcd after the next step, before a controller reacts.\n";
    } else if (has_fault && i == conditions.from && !conditions.Restarts()) {
      script += "# Inject " + conditions.fault + " for the " +
                (conditions.resource.empty() ? "requests" : conditions.resource) + " of the " + conditions.component +
                ".\n";
    }
    if (trial.steps[i].verb != Verb::kWait)
      script += (trial.steps[i].races ? "# Run this at the same time as the next step.\n" : "") +
                AsCommand(trial.steps[i]) + "\n";
    if (conditions.pace == Pace::kClock) script += "sleep 57\n";
    if (!has_fault || i != conditions.until) continue;
    if (is_stale) script += "# Restart the " + conditions.component + ", and let that server answer its informers.\n";
    const std::string component = conditions.component == "kubelet" ? "kubelet" : "control plane";
    const std::string action = conditions.fault == "upgrade" ? "Upgrade" : "Restart";
    script += conditions.Restarts() ? "# " + action + " the " + component + ".\n" : "# End the fault.\n";
  }
  if (conditions.resyncs) script += "# Wait a minute, and restart the controller manager and the scheduler.\n";
  return script;
}

reports::Finding FindingOf(const Reproducer& reproducer) {
  const Symptom& symptom = reproducer.symptom;
  const Reproducer* known = MatchKnown(reproducer);
  const std::string group = GroupOf(symptom);
  const size_t slash = std::min(group.find('/'), group.size());
  return {.rule = group.substr(0, slash),
          .field = group.substr(std::min(slash + 1, group.size())),
          .message = symptom.sentence,
          .evidence = {known == nullptr ? "not in the track record"
                                        : std::string(Trim("resembles " + known->name + " " + known->upstream))}};
}

Status WriteFinding(const std::string& directory, const Reproducer& finding, const std::string& replay_command) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  std::map<std::string, std::string> files = finding.logs;
  files["timeline.txt"] = finding.timeline;
  const Symptom& symptom = finding.symptom;
  const Value stored = api::Obj({{"signature", symptom.signature},
                                 {"sentence", symptom.sentence},
                                 {"server", finding.server},
                                 {"trial", ToValue(finding.trial)}});
  files["finding.yaml"] = api::ToYaml(symptom.refusal.empty() ? stored : stored.With("refusal", symptom.refusal));
  for (size_t i = 0; i < finding.trial.objects.size(); ++i) {
    const Value manifest = finding.trial.objects[i].Edited();
    files[ManifestFile(i)] = api::ToYaml(finding.trial.real_containers ? ForRealNode(manifest) : manifest);
  }
  files["report.md"] = "# " + finding.symptom.signature + "\n\n## What happened\n\nOn " + finding.server + ":\n\n    " +
                       finding.symptom.sentence + "\n\n## What was expected\n\n" +
                       std::string(PromiseOf(finding.symptom.signature)) + "\n\n## How to reproduce it\n\n    " +
                       replay_command + "\n\nOr with kubectl, in this directory:\n\n```sh\n" + AsScript(finding.trial) +
                       "```\n\ntimeline.txt lists every change of an object.\n";
  for (const auto& [name, text] : files) {
    if (Status written = fixtures::WriteFile((std::filesystem::path(directory) / name).string(), text); !written.ok())
      return written;
  }
  return Status::Ok();
}

Result<Reproducer> ParseFinding(std::string_view yaml) {
  std::vector<std::string> repeated;
  const Result<std::vector<Value>> documents = api::ParseYamlDocuments(yaml, {.duplicate_keys = &repeated});
  if (!documents.ok()) return documents.status();
  if (!repeated.empty()) return Status(Code::kInvalidArgument, repeated.front() + ": occurs twice");
  if (documents->size() != 1) return Status(Code::kInvalidArgument, "expected one YAML document with a finding");
  const Value& value = documents->front();
  if (PromiseOf(value["signature"].AsString()).empty()) {
    return Status(Code::kInvalidArgument, "signature: expected that of a finding, such as \"converges/Job pods\"");
  }
  // A key of the trial that has lost its indentation, such as `fault`, would otherwise be ignored.
  const std::vector<std::string> keys = {"signature", "sentence",        "refusal",  "server",
                                         "trial",     "otherSignatures", "upstream", "onlyUnderFault"};
  for (const api::Member& member : value.members()) {
    if (std::ranges::count(keys, member.key.text()) > 0) continue;
    return Status(Code::kInvalidArgument, "unknown key " + Quote(member.key.text()) + "; expected " + Join(keys, ", "));
  }
  const Result<Trial> trial = ParseTrial(value["trial"]);
  if (!trial.ok()) return trial.status();
  Symptoms companions;
  for (const Value& other : value["otherSignatures"].items()) companions.push_back({other.str(), ""});
  // Files of earlier releases have the refusal only at the end of their sentence.
  const Value& refusal = value.Has("refusal") ? value["refusal"] : value["sentence"];
  return Reproducer{
      .symptom = {.signature = value["signature"].str(), .sentence = value["sentence"].str(), .refusal = refusal.str()},
      .trial = *trial,
      .server = value["server"].str(),
      .companions = companions,
      .upstream = value["upstream"].str(),
      .only_under_fault = value["onlyUnderFault"].AsBool()};
}

const std::vector<Reproducer>& KnownFindings() {
  static thread_local const std::vector<Reproducer> kKnown = [] {
    std::vector<Reproducer> known;
    for (const auto& [file, text] : EmbeddedKnownFindings()) {
      const Result<Reproducer> finding = ParseFinding(text);
      CHECK(finding.ok()) << file << ": " << finding.status().message();
      known.push_back(*finding);
      known.back().name = std::filesystem::path(file).stem().string();
    }
    return known;
  }();
  return kKnown;
}

const Reproducer* MatchKnown(const Reproducer& finding) {
  for (const Reproducer& known : KnownFindings()) {
    if (Matches(known, finding.symptom, finding.trial.conditions.fault)) return &known;
  }
  return nullptr;
}

bool IsKnownSymptom(const Symptom& symptom, std::string_view fault) {
  static const auto* const kEntries = new reports::AcceptanceEntries(EntriesOfTrackRecord());
  const auto is_accepted = [&](std::string_view under) {
    return reports::FindAcceptance(*kEntries, GroupAsFinding(GroupOf(symptom), under)).is_accepted();
  };
  return is_accepted("") || is_accepted(fault);
}

}  // namespace kp::hunt

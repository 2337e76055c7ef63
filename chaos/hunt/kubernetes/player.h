// Performs the steps of one trial, and judges the responses to its own requests.
#pragma once

#include <map>
#include <set>
#include <string>

#include "chaos/hunt/kubernetes/arena.h"
#include "chaos/hunt/kubernetes/comparison.h"
#include "chaos/hunt/kubernetes/equivalent_requests.h"
#include "chaos/hunt/kubernetes/responses.h"
#include "properties/requests/normal_form.h"

namespace kp::hunt {

class Player {
 public:
  Player(Arena& arena, const Trial& trial);

  bool HasSteps() const { return next_ < trial_.steps.size() && !IsClosed(); }

  // These only send requests. The first returns whether its step may have changed anything.
  bool PerformStep();
  // Performs the dry runs that come next, all at once.
  void PerformDryRuns();
  // Creates a copy of a pod that the scheduler has rejected. If the copy gets a node, the pod was overlooked.
  void CopyPendingPod();
  void EndSteps();
  // Deletes the trial's objects. It then has no more steps, and its observation stays as it is.
  void Close();

  bool HasPendingPod() const { return !PendingPod().is_null(); }
  const Observation& seen() const { return last_seen_ ? *last_seen_ : arena_.seen(ns_); }
  bool IsClosed() const { return last_seen_.has_value(); }
  // Why the steps for pods or nodes did nothing, or "".
  std::string Futility() const;
  // The symptoms that no later event can take back.
  Symptoms Certain() const;
  // The same of the oracles that read the whole history, which are asked once. It counts the exemptions of all.
  Symptoms Final(Exemptions& exemptions) const;
  // The symptoms that count if they persist.
  Symptoms Unfinished() const;
  // What only an exemption keeps from being unfinished work.
  Symptoms HiddenWork() const;
  // Why the oracle of this signature does not look at the trial at all, or "".
  std::string BlindSpot(const std::string& signature) const;
  Facts facts() const;
  // The first kind, such as "Job in batch/v2", whose step was left out because the cluster does not serve it.
  const std::string& unserved_kind() const { return unserved_kind_; }
  std::vector<api::Value> States() const;

 private:
  api::Value Resolved(const api::Value& value) const;
  api::Value PendingPod() const;
  // Also checks the status code.
  void Send(const Request& request, const std::function<void(const Response&)>& done = nullptr);
  void CheckStatusCode(const std::string& method, const Response& response);
  // Returns a callback that keeps the response as the reply to the current step.
  std::function<void(const Response&)> Recording(const std::string& request);
  void Record(size_t step, const std::string& request, const Response& response);
  void NoteOwnWrites(const Step& step);
  void PatchNode(const std::string& node, const api::Value& patch);
  void Perform(const Step& step);
  void ActOnObject(const Step& step);
  void SendOwnRequest(const Step& step, const api::Value& object, const std::string& collection);
  // Sends the dry run if the response is missing.
  void CheckAnswer(const Request& dry_run, const Response& response, const std::string& what, size_t step);
  // Returns "" for a request that is not about one of the trial's objects or pods.
  std::string KindAt(const Request& request) const;
  void Disturb(const Step& step);
  void SyncPods();
  void ActOnPod(const Step& step);
  void Create(size_t index, const api::Value& object, const std::string& collection);
  void OnCreated(size_t index, const api::Value& object);
  void WriteBack(const api::Value& object);
  void WriteBackAll();
  Examination Examiner();
  // What the rule of this signature needs and the trial has not had, as a sentence, or "".
  std::string UnmetNeed(const std::string& signature) const;
  void ReleaseDependents(const std::string& owner);

  Arena& arena_;
  const Trial& trial_;
  const std::string ns_;
  std::map<size_t, api::Value> created_;         // by the index of the object
  std::map<std::string, std::string> paths_;     // of all objects that were created, with their kinds
  std::set<std::string> own_;                    // their UIDs
  std::map<std::string, api::Value> protected_;  // by UID: nobody has asked for their deletion, or for their owner's
  std::string copied_, copy_;                    // UIDs of pods
  std::string unserved_kind_;
  Symptoms symptoms_;
  Symptoms unanswered_;
  Responses responses_;
  std::set<std::string> examined_;  // see Examination::on_judged
  std::optional<Observation> last_seen_;
  std::string malformed_step_;
  int pod_steps_ = 0;
  int podless_steps_ = 0;
  size_t step_ = 0;
  size_t next_ = 0;
  const bool has_probes_ = trial_.Has(Verb::kProbe);
  const bool has_policy_ = trial_.HasPolicy() && trial_.nodes > 0;
  const fixtures::WebhookServer* webhooks_ = nullptr;  // if the trial uses them
  std::string token_ = "none";
  bool is_namespace_deleted_ = false;
  const bool has_new_schema_ = trial_.ChangesSchema();
  std::map<size_t, Reply> replies_;
  // What the responses to the steps kRequest have shown, by the index of the object.
  struct Dialogue {
    requests::Subject subject;
    requests::Memory memory{subject};
    requests::NormalForm form{
        {requests::Subject{subject.group, subject.version, subject.plural, subject.kind, std::string(kOwnNamespace)},
         subject},
        1};
  };
  std::map<size_t, Dialogue> dialogues_;
};

}  // namespace kp::hunt

#include "reference/containers/network/cni_attachments.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

#include "reference/api/codecs/json.h"

namespace kp::containers {

using api::Obj;
using api::Value;

namespace {

constexpr Duration kLongestPause = 1min;

// Before version 0.4.0, a DEL gets no result.
Value ResultForDelete(const CniAttachment& attachment) {
  return attachment.network["cniVersion"].AsString() >= "0.4.0" ? attachment.result : Value();
}

}  // namespace

CniAttachments::CniAttachments(runtime::Env& env, std::string folder, std::string node_network,
                               std::vector<std::string> plugin_folders)
    : env_(env),
      folder_(std::move(folder)),
      node_network_(std::move(node_network)),
      plugin_folders_(std::move(plugin_folders)) {
  for (const std::string& id : NamesIn(folder_)) {
    const Result<std::string> text = ReadFile(FileOf(id));
    const Result<Value> saved = text.ok() ? api::ParseJson(*text) : text.status();
    Pod& pod = pods_[id];
    if (!saved.ok()) continue;
    pod.arguments = (*saved)["arguments"].str();
    for (const Value& each : (*saved)["attachments"].items()) {
      pod.attachments.push_back(
          {each["name"].str(), each["interface"].str(), each["network"], each["capabilities"], each["result"]});
    }
    pod.begun = std::min(static_cast<size_t>((*saved)["begun"].AsInt()), pod.attachments.size());
  }
}

Status CniAttachments::Save(const std::string& id) const {
  const Pod& pod = pods_.at(id);
  Value list = Value::EmptyArray();
  for (const CniAttachment& each : pod.attachments) {
    list = list.Append(Obj({{"name", each.name},
                            {"interface", each.interface},
                            {"network", each.network},
                            {"capabilities", each.capabilities},
                            {"result", each.result}}));
  }
  const Value saved =
      Obj({{"arguments", pod.arguments}, {"attachments", list}, {"begun", static_cast<int64_t>(pod.begun)}});
  const Status made = MakeFolders(folder_, 0700);
  return made.ok() ? WriteFile(FileOf(id), api::ToJson(saved), 0600) : made;
}

Status CniAttachments::Plan(const std::string& id, std::string arguments, std::vector<CniAttachment> attachments) {
  for (const CniAttachment& attachment : attachments) {
    const Status found = CheckCniPlugins(attachment.network, plugin_folders_);
    if (!found.ok()) return {found.code(), "network " + attachment.name + ": " + found.message()};
  }
  Pod& pod = pods_[id];
  pod.arguments = std::move(arguments);
  pod.attachments = std::move(attachments);
  const Status saved = Save(id);
  if (!saved.ok()) pods_.erase(id);
  return saved;
}

Status CniAttachments::Hold(const std::string& id, const std::string& network) {
  Fd& held = pods_.at(id).network;
  held.Reset(open(network.c_str(), O_RDONLY | O_CLOEXEC));
  return held ? Status::Ok() : SystemError("open the pod's network");
}

std::vector<std::string> CniAttachments::pods() const {
  std::vector<std::string> ids;
  for (const auto& [id, pod] : pods_) ids.push_back(id);
  return ids;
}

const std::vector<CniAttachment>* CniAttachments::Find(const std::string& id) const {
  const auto pod = pods_.find(id);
  if (pod == pods_.end() || pod->second.attachments.empty()) return nullptr;
  return pod->second.attachments.back().result.is_null() ? nullptr : &pod->second.attachments;
}

void CniAttachments::Call(const std::string& command, const std::string& id, size_t index, size_t place,
                          const Value& previous, Completion<Result<Value>> done) {
  const Pod& pod = pods_.at(id);
  const std::string held = "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(pod.network.get());
  const CniCall call{.command = command,
                     .container = id,
                     .interface = pod.attachments[index].interface,
                     .pod_network = pod.network ? held : "",
                     .node_network = node_network_,
                     .arguments = pod.arguments,
                     .folders = plugin_folders_,
                     .request = CniRequest(pod.attachments[index], place, previous)};
  CallCniPlugin(env_, call, alive_.Wrap(std::move(done)));
}

void CniAttachments::Add(const std::string& id, Completion<Status> done) {
  env_.Post(alive_.Wrap([this, id, done = std::move(done)] { AddNext(id, 0, Value(), done); }));
}

// `place` is that of a plugin in the last attachment that has begun; with 0, the next one begins.
void CniAttachments::AddNext(const std::string& id, size_t place, const Value& previous,
                             const Completion<Status>& done) {
  Pod& pod = pods_.at(id);
  if (place == 0) {
    const bool is_complete = pod.begun == pod.attachments.size();
    if (!is_complete) ++pod.begun;
    if (const Status saved = Save(id); is_complete || !saved.ok()) return done(saved);
  }
  const size_t index = pod.begun - 1;
  Call("ADD", id, index, place, previous, [this, id, index, place, done](const Result<Value>& result) {
    CniAttachment& attachment = pods_.at(id).attachments[index];
    if (!result.ok())
      return done(Status(Code::kUnknown, "network " + attachment.name + ": " + result.status().message()));
    if (place + 1 < attachment.network["plugins"].size()) return AddNext(id, place + 1, *result, done);
    attachment.result = *result;
    AddNext(id, 0, Value(), done);
  });
}

void CniAttachments::Delete(const std::string& id, runtime::Task done) {
  const auto found = pods_.find(id);
  if (found == pods_.end()) return done();
  Pod& pod = found->second;
  pod.waiting.push_back(std::move(done));
  if (std::exchange(pod.is_deleting, true)) return;
  pod.attachments.resize(pod.begun);
  DeleteLastOf(id, pod.begun);
}

void CniAttachments::DeleteLastOf(const std::string& id, size_t attachments) {
  if (attachments == 0) return EndAttempt(id);
  DeleteNext(id, attachments, pods_.at(id).attachments[attachments - 1].network["plugins"].size());
}

void CniAttachments::DeleteNext(const std::string& id, size_t attachments, size_t plugins) {
  Pod& pod = pods_.at(id);
  const size_t index = attachments - 1;
  if (plugins == 0) {
    pod.attachments.erase(pod.attachments.begin() + static_cast<std::ptrdiff_t>(index));
    --pod.begun;
    return DeleteLastOf(id, index);
  }
  const bool was_added = !pod.attachments[index].result.is_null();
  Call("DEL", id, index, plugins - 1, ResultForDelete(pod.attachments[index]), [=, this](const Result<Value>& result) {
    if (!result.ok()) env_.Log(runtime::Severity::kWarning, "containers", result.status().message());
    // A plugin that has refused its configuration will do so for ever, and those before it hold addresses.
    if (result.ok() || !was_added) return DeleteNext(id, attachments, plugins - 1);
    DeleteLastOf(id, index);
  });
}

void CniAttachments::EndAttempt(const std::string& id) {
  Pod& pod = pods_.at(id);
  const std::vector<runtime::Task> waiting = std::exchange(pod.waiting, {});
  pod.is_deleting = false;
  pod.network.Reset();
  const bool is_done = pod.attachments.empty();
  const Status noted = is_done ? RemoveTree(FileOf(id)) : Save(id);
  if (!noted.ok()) env_.Log(runtime::Severity::kWarning, "containers", noted.message());
  if (is_done) {
    pods_.erase(id);
  } else {
    env_.After(pod.pause, alive_.Wrap([this, id] { Delete(id, [] {}); }));
    pod.pause = std::min(pod.pause * 2, kLongestPause);
  }
  for (const runtime::Task& done : waiting) done();
}

}  // namespace kp::containers

// The programs that register with the kubelet by a socket in its folder "plugins_registry": drivers of storage and of
// devices.
//
// Source: kubernetes pkg/kubelet/pluginmanager.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "reference/client/csi/csi_calls.h"

namespace pluginregistration {
class PluginInfo;
}  // namespace pluginregistration

namespace kp::kubelet {

class PluginRegistry {
 public:
  // `root` is the kubelet's folder, which plugins see under the same path; "": there are no plugins.
  PluginRegistry(runtime::Env& env, std::string root);

  struct Kind {
    // `endpoint` is where the plugin itself listens. An error says why it cannot be registered.
    std::function<void(const ::pluginregistration::PluginInfo& info, const std::string& endpoint,
                       Completion<Status> done)>
        adopt;
    // The last one of this name has gone.
    std::function<void(const std::string& name)> forget;
    // None of this name answers, though a socket is there. Called again and again, until one is adopted.
    std::function<void(const std::string& name)> miss = [](const std::string&) {};
  };
  // `type` is "CSIPlugin" or "DRAPlugin". Before Start.
  void Handle(const std::string& type, Kind kind) { kinds_[type] = std::move(kind); }
  void Start();

 private:
  struct Plugin {
    std::string type;
    std::string name;       // "": it has not registered yet
    bool is_asked = false;  // an answer is awaited
    bool is_known = false;  // it has been told that it is registered
    Time look_at{};         // when it is asked next
    std::unique_ptr<client::CsiCalls> calls;
  };
  void Look();
  void Ask(const std::string& socket);
  void OnInfo(const std::string& socket, const Result<::pluginregistration::PluginInfo>& info);
  void Notify(const std::string& socket, const Status& registered);
  void Forget(const std::string& type, const std::string& name);

  runtime::Env& env_;
  const std::string root_;
  std::map<std::string, Kind> kinds_;
  std::map<std::string, Plugin> plugins_;  // by path of the socket
  runtime::Timer timer_;
  Alive alive_;
};

}  // namespace kp::kubelet

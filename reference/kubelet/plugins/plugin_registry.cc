#include "reference/kubelet/plugins/plugin_registry.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "reference/client/csi/registration.pb.h"
#include "reference/kubelet/csi/csi_options.h"

namespace kp::kubelet {

using client::CsiCalls;

namespace {

constexpr Duration kPluginPeriod = 1s;
// A plugin that has been started again wants to be told anew that it is registered.
constexpr Duration kAskAgain = 5s;
constexpr Duration kPluginAnswer = 10s;

}  // namespace

PluginRegistry::PluginRegistry(runtime::Env& env, std::string root) : env_(env), root_(std::move(root)), timer_(env) {
  if (root_.empty()) return;
  // The pods of drivers mount these as hostPath volumes that must exist.
  for (const char* name : {"/plugins_registry", "/plugins"}) (void)env_.disk().MakeDirectories(root_ + name);
}

void PluginRegistry::Start() {
  if (!root_.empty()) Look();
}

void PluginRegistry::Look() {
  timer_.Start(kPluginPeriod, [this] { Look(); });
  const std::string folder = root_ + "/plugins_registry";
  std::set<std::string> sockets;
  const auto names = env_.disk().List(folder);
  for (const std::string& name : names.ok() ? *names : std::vector<std::string>()) {
    if (!name.starts_with('.')) sockets.insert(folder + "/" + name);
  }
  for (const std::string& socket : sockets) {
    const Plugin& plugin = plugins_[socket];
    if (!plugin.is_asked && plugin.look_at <= env_.Now()) Ask(socket);
  }
  for (auto at = plugins_.begin(); at != plugins_.end();) {
    if (sockets.contains(at->first)) {
      ++at;
      continue;
    }
    const Plugin gone = std::move(at->second);
    at = plugins_.erase(at);
    if (!gone.name.empty()) Forget(gone.type, gone.name);
  }
}

void PluginRegistry::Ask(const std::string& socket) {
  Plugin& plugin = plugins_.at(socket);
  plugin.look_at = env_.Now() + kAskAgain;
  if (plugin.calls == nullptr) {
    auto calls = CsiCalls::Create(env_, socket);
    if (!calls.ok()) return;
    plugin.calls = std::move(*calls);
  }
  plugin.is_asked = true;
  plugin.calls->Call<::pluginregistration::PluginInfo>(
      "pluginregistration.Registration/GetInfo", ::pluginregistration::InfoRequest(),
      alive_.Wrap([this, socket](const Result<::pluginregistration::PluginInfo>& info) { OnInfo(socket, info); }),
      kPluginAnswer);
}

void PluginRegistry::OnInfo(const std::string& socket, const Result<::pluginregistration::PluginInfo>& info) {
  const auto found = plugins_.find(socket);
  if (found == plugins_.end()) return;
  Plugin& plugin = found->second;
  plugin.is_asked = false;
  if (!info.ok()) {
    // It listens a moment later, or is being started again.
    plugin.is_known = false;
    plugin.look_at = env_.Now();
    const bool another_answers = std::ranges::any_of(plugins_, [&](const auto& other) {
      return other.second.is_known && other.second.type == plugin.type && other.second.name == plugin.name;
    });
    if (!plugin.name.empty() && !another_answers) kinds_.at(plugin.type).miss(plugin.name);
  }
  const auto kind = info.ok() ? kinds_.find(info->type()) : kinds_.end();
  if (kind == kinds_.end() || plugin.is_known) return;
  plugin.is_asked = true;
  plugin.type = info->type();
  const std::string endpoint = info->endpoint().empty() ? socket : InKubeletFolder(info->endpoint(), root_);
  kind->second.adopt(*info, endpoint,
                     alive_.Wrap([this, socket, type = info->type(), name = info->name()](const Status& adopted) {
                       const auto asked = plugins_.find(socket);
                       if (asked == plugins_.end()) return adopted.ok() ? Forget(type, name) : void();
                       asked->second.is_asked = false;
                       if (adopted.ok()) asked->second.name = name;
                       Notify(socket, adopted);
                     }));
}

void PluginRegistry::Notify(const std::string& socket, const Status& registered) {
  ::pluginregistration::RegistrationStatus status;
  status.set_plugin_registered(registered.ok());
  if (!registered.ok()) status.set_error(registered.message());
  Plugin& plugin = plugins_.at(socket);
  plugin.is_known = registered.ok();
  plugin.calls->Call<::pluginregistration::RegistrationStatusResponse>(
      "pluginregistration.Registration/NotifyRegistrationStatus", status,
      alive_.Wrap([this, socket](const Result<::pluginregistration::RegistrationStatusResponse>& answer) {
        const auto told = plugins_.find(socket);
        if (!answer.ok() && told != plugins_.end()) told->second.is_known = false;
      }),
      kPluginAnswer);
}

void PluginRegistry::Forget(const std::string& type, const std::string& name) {
  // While a driver is replaced, two sockets speak for it. The one that is left registers once more.
  bool is_left = false;
  for (auto& [socket, plugin] : plugins_) {
    if (plugin.type != type || plugin.name != name) continue;
    is_left = true;
    plugin.is_known = false;
    plugin.look_at = env_.Now();
  }
  if (!is_left) kinds_.at(type).forget(name);
}

}  // namespace kp::kubelet

// core/v1 HTTPGetAction: the request of a probe or a lifecycle handler, and those that its answers send it on to.
//
// Sources: kubernetes pkg/probe/http (http.go, request.go), pkg/kubelet/lifecycle/handlers.go, pkg/kubelet/kubelet.go
// (insecureContainerLifecycleHTTPClient); Go's net/http Client.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "reference/api/value.h"
#include "reference/base/completion.h"
#include "reference/transport/http.h"

namespace kp::containers {

// Runs what opens a socket in the network that the pod is reached from.
using InNetwork = std::function<void(const std::function<void()>& open)>;

struct HttpAction {
  std::string pod_address;
  api::Value get;  // HTTPGetAction, its port a number
  std::string_view purpose;
  Duration limit{};  // for all requests together
};

// The last answer, which is a redirect where it leads to another host: that is not asked. The servers' certificates are
// not looked at.
void Perform(runtime::Env& env, const InNetwork& inside, const HttpAction& action,
             Completion<Result<transport::HttpResponse>> done);

}  // namespace kp::containers

// Pods that serve a page, which is their host name, and pods that ask for it.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// The labels of the servers.
Value Web();
// Ready once it answers. `container` adds to its only container.
Value Server(std::string_view name, const Value& container = Value::EmptyObject());

// "10.96.0.7:80"; an address of IPv6 stands in brackets.
std::string At(const std::string& address, const std::string& port);

// By which the test image asks: over TCP, and by datagrams.
inline constexpr char kGet[] = "get";
inline constexpr char kSend[] = "send";

// A pod that asks.
struct Asker {
  Value spec = Value::EmptyObject();  // adds to the pod's
  std::string command = kGet;
  Value labels = Value::EmptyObject();
};

// Stands for the requests that got no response.
inline constexpr char kNobody[] = "nobody";

// The status code, a line end and the body that a new pod gets from "ADDRESS:PORT/PATH"; "" without a response.
std::string GetFromPod(Context& t, const std::string& target);

using Names = std::set<std::string>;
// Who answered when it was asked often.
Names Asked(Context& t, const std::string& host, const Asker& asker = {});
// Nodes hear of a Service's pods one after the other.
void ExpectAnswers(Context& t, const std::string& host, const Names& expected, std::string_view what,
                   const Asker& asker = {});

}  // namespace kp::conformance

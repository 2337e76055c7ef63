// Starts the programs of a pod: a container's first one, in namespaces of its own, and more of them inside of it.
#pragma once

#include <string>

#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/pod_protocol.h"

namespace kp::containers {

// A program that is on its way. `report` ends when it runs, or says first why it does not.
struct Launched {
  int pid = -1;
  Fd report;
  Fd input;   // only where the program reads
  Fd output;  // of a terminal: both ways
  Fd errors;
  UserReport user = {};  // of a container's first program, after ReadReport
};

// `folder` takes what the container writes. It sees the processes that process `beside` sees; 0: its own alone.
Result<Launched> LaunchContainer(const ContainerSpec& container, const std::string& folder, const Cgroup& group,
                                 int beside);
// Beside the container's first program, which has the number `pid` here.
Result<Launched> LaunchInside(const ProcessSpec& process, const ContainerSpec& container, int pid, const Cgroup& group);

// Where no namespaces can be made: a program that believes to be in the container, since a tracer answers for it.
enum class Order : unsigned char { kFirst, kLater };
Result<Launched> LaunchTraced(const ProcessSpec& process, const ContainerSpec& container, const PodSpec& pod,
                              const std::string& folder, const Cgroup& group, Order order);

// What a readable `report` tells: the reason of a failure, "" for a program that runs now. Takes the terminal.
std::string ReadReport(Launched& launched);

}  // namespace kp::containers

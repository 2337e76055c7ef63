// What a cluster of processes takes of this machine.
#pragma once

namespace kp::cli {

// Seconds of processor that the processes which this one has started have used.
double ClusterCpuSeconds();

// Proportional set size of a process and all that it started, in MB of 1000 kB. What processes share is counted once.
double ProportionalSetSize(int pid);
// The same without this process.
double ClusterMegabytes();

}  // namespace kp::cli

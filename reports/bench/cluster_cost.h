// What a cluster of processes takes of this machine.
#pragma once

#include <string>
#include <vector>

namespace kp::cli {

// The process and all that it started, directly or not.
std::vector<int> WithDescendants(int pid);

// Seconds of processor that the processes which this one has started have used.
double ClusterCpuSeconds();

// Proportional set size of a process and all that it started, in MB of 1000 kB. What processes share is counted once.
double ProportionalSetSize(int pid);
// The same without this process.
double ClusterMegabytes();
size_t ClusterProcesses();

// The disk space of the files below a directory. Hard links share that of their file.
double DirectoryMegabytes(const std::string& directory);

}  // namespace kp::cli

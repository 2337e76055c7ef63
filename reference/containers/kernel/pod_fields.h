// The fields of the structs of pod_protocol.h, for records.
#pragma once

#include "reference/containers/kernel/pod_protocol.h"

namespace kp::containers {

template <typename Visitor>
void Fields(Visitor& visit, MountSpec& mount) {
  visit("source", mount.source);
  visit("part", mount.part);
  visit("target", mount.target);
  visit("readOnly", mount.read_only);
  visit("device", mount.device);
  visit("noPrograms", mount.no_programs);
  visit("propagation", mount.propagation);
  visit("recursiveReadOnly", mount.recursive_read_only);
}

template <typename Visitor>
void Fields(Visitor& visit, ResourceLimit& limit) {
  visit("resource", limit.resource);
  visit("soft", limit.soft);
  visit("hard", limit.hard);
}

template <typename Visitor>
void Fields(Visitor& visit, ProcessSpec& process) {
  visit("arguments", process.arguments);
  visit("environment", process.environment);
  visit("folder", process.folder);
  visit("user", process.user);
  visit("groups", process.groups);
  visit("imageGroups", process.image_groups);
  visit("capabilities", process.capabilities);
  visit("noNewPrivileges", process.no_new_privileges);
  visit("seccomp", process.seccomp);
  visit("limits", process.limits);
  visit("terminal", process.terminal);
  visit("input", process.input);
  visit("inputOnce", process.input_once);
}

template <typename Visitor>
void Fields(Visitor& visit, CgroupLimits& limits) {
  visit("cpuShares", limits.cpu_shares);
  visit("cpuQuota", limits.cpu_quota_micros);
  visit("memory", limits.memory_bytes);
  visit("processes", limits.processes);
}

template <typename Visitor>
void Fields(Visitor& visit, CgroupHierarchy& hierarchy) {
  visit("folder", hierarchy.folder);
  visit("controllers", hierarchy.controllers);
  visit("unified", hierarchy.unified);
}

template <typename Visitor>
void Fields(Visitor& visit, ContainerSpec& container) {
  visit("id", container.id);
  visit("name", container.name);
  visit("attempt", container.attempt);
  visit("specImage", container.spec_image);
  visit("layers", container.layers);
  visit("readOnlyRoot", container.read_only_root);
  visit("privileged", container.privileged);
  visit("hidden", container.hidden);
  visit("readOnlyPaths", container.read_only_paths);
  visit("volumes", container.volumes);
  visit("mounts", container.mounts);
  visit("beside", container.beside);
  visit("process", container.process);
  visit("resources", container.resources);
  visit("oomScoreAdjustment", container.oom_score_adjustment);
  visit("stopSignal", container.stop_signal);
  visit("logPath", container.log_path);
  visit("messagePath", container.message_path);
  visit("messageFromLog", container.message_from_log);
}

template <typename Visitor>
void Fields(Visitor& visit, MemoryMount& mount) {
  visit("path", mount.path);
  visit("limit", mount.limit);
  visit("forAnyone", mount.for_anyone);
  visit("group", mount.group);
}

template <typename Visitor>
void Fields(Visitor& visit, PodSpec& pod) {
  visit("id", pod.id);
  visit("namespace", pod.ns);
  visit("name", pod.name);
  visit("uid", pod.uid);
  visit("hostname", pod.hostname);
  visit("hostNetwork", pod.host_network);
  visit("hostIpc", pod.host_ipc);
  visit("processes", pod.processes);
  visit("nodeNetwork", pod.node_network);
  visit("bridge", pod.bridge);
  visit("address", pod.address);
  visit("prefix", pod.prefix);
  visit("gateway", pod.gateway);
  visit("hierarchies", pod.hierarchies);
  visit("group", pod.group);
  visit("lifeline", pod.lifeline);
  visit("memory", pod.memory);
  visit("sysctls", pod.sysctls);
  visit("secondAddress", pod.second_address);
  visit("secondGateway", pod.second_gateway);
  visit("hasRecursiveReadOnly", pod.has_recursive_read_only);
}

template <typename Visitor>
void Fields(Visitor& visit, UserReport& report) {
  visit("user", report.user);
  visit("group", report.group);
  visit("groups", report.groups);
}

template <typename Visitor>
void Fields(Visitor& visit, ContainerReport& report) {
  visit("id", report.id);
  visit("name", report.name);
  visit("attempt", report.attempt);
  visit("specImage", report.spec_image);
  visit("running", report.running);
  visit("startedAt", report.started_at);
  visit("finishedAt", report.finished_at);
  visit("exitCode", report.exit_code);
  visit("outOfMemory", report.out_of_memory);
  visit("message", report.message);
  visit("user", report.user);
}

template <typename Visitor>
void Fields(Visitor& visit, PodReport& report) {
  visit("pod", report.pod);
  visit("error", report.error);
  visit("containers", report.containers);
}

template <typename Visitor>
void Fields(Visitor& visit, PodMessage& message) {
  visit("kind", message.kind);
  visit("id", message.id);
  visit("text", message.text);
  visit("number", message.number);
  visit("record", message.record);
}

}  // namespace kp::containers

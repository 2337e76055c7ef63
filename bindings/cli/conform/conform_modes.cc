#include "bindings/cli/conform/conform_modes.h"

#include <vector>

namespace kp::cli {
namespace {

using fixtures::Backend;
using Modes = std::vector<Flags::Exceptions>;

void AddStoreModes(const conformance::ClusterShape& shape, Modes& modes) {
  const bool is_running = shape.etcd.has_value();
  modes.push_back({.name = is_running ? "with --etcd-endpoints" : "with --etcd",
                   .ignores = {"nodes", "log-level"},
                   .refuses = {"experiment", "etcd-servers", "apiservers", "real-containers", "image", "docker-config",
                               "page", "complete", "emulated-version", "ip-family", "tls", "strict"}});
  if (is_running) modes.back().refuses.emplace_back("members");
  if (!is_running) modes.back().ignores.emplace_back("allow-disruptive");
}

void AddBackendModes(const ConformCommand& options, Modes& modes) {
  const conformance::ClusterShape& shape = options.shape;
  if (options.backends == std::vector{Backend::kRemote}) {
    modes.push_back({.name = "on your own cluster",
                     .ignores = {"real-containers", "tls", "log-level"},
                     .refuses = {"etcd-servers", "nodes", "members", "ip-family", "cni"}});
    if (shape.faults)
      modes.push_back({.name = "with --faults on your own cluster", .ignores = {"jobs"}, .refuses = {"quick"}});
    return;
  }
  if (shape.IsStoreAlone()) return AddStoreModes(shape, modes);
  modes.push_back({.name = "on a cluster that kubeproof starts", .ignores = {"allow-disruptive"}});
  if (options.backends == std::vector{Backend::kSim}) {
    modes.push_back({.name = "with --backend sim",
                     .ignores = {"slow", "retries"},
                     .refuses = {"etcd-servers", "real-containers", "image", "docker-config"}});
    return;
  }
  if (options.backends == std::vector{Backend::kProcess}) {
    modes.push_back({.name = "with --backend process", .ignores = {"tls", "log-level"}});
  }
  if (!shape.real_containers) {
    modes.push_back({.name = "without --real-containers or --kubeconfig", .refuses = {"image", "docker-config"}});
  }
  if (!shape.etcd_servers.empty()) {
    modes.push_back({.name = "with --etcd-servers", .refuses = {"members", "faults", "experiment"}});
  }
}

void AddActionModes(const ConformCommand& options, Modes& modes) {
  if (options.list) {
    modes.push_back({.name = "with --list",
                     .ignores = {"out", "baseline", "dry-run", "check-determinism", "transcripts", "for", "strict"}});
  } else if (options.dry_run) {
    modes.push_back({.name = "with --dry-run",
                     .ignores = {"out", "baseline", "check-determinism", "transcripts", "for", "strict"}});
  } else if (options.transcripts) {
    modes.push_back(
        {.name = "with --transcripts",
         .ignores = {"out", "timeout", "expected-failures", "extra-expected-failures", "messages", "strict"},
         .refuses = {"check-determinism", "baseline", "for"}});
  } else if (options.check_determinism) {
    modes.push_back({.name = "with --check-determinism",
                     .ignores = {"expected-failures", "extra-expected-failures"},
                     .refuses = {"baseline", "for", "messages", "strict"}});
  }
  // A failure that depends on the timing of a fault is what such a run looks for.
  const bool is_disturbed = options.shape.faults || !options.shape.experiment.empty() || options.shape.upgrade_to != 0;
  if (is_disturbed) modes.push_back({.name = "with --faults, --experiment or --upgrade-to", .refuses = {"retries"}});
  if (options.shape.quick) {
    modes.push_back({.name = "with --quick",
                     .ignores = {"allow-disruptive"},
                     .refuses = {"slow", "strict", "id", "page", "complete", "rerun-failed", "worlds", "for"}});
  }
  // The fixture `cluster` of such tests would not have these settings.
  if (!options.tests.empty()) {
    modes.push_back({.name = "with --tests",
                     .refuses = {"faults", "experiment", "upgrade-to", "emulated-version", "apiservers",
                                 "feature-gates", "ip-family", "cni", "etcd", "etcd-servers", "etcd-endpoints",
                                 "worlds", "check-determinism", "transcripts"}});
  }
  if (!options.worlds.empty()) modes.push_back({.name = "with --worlds", .refuses = {"seed", "seeds", "for"}});
}

}  // namespace

Status CheckModes(const Flags& flags, const ConformCommand& options) {
  if (!options.clean_up.empty()) {
    return flags.CheckMode({.name = "with --clean-up",
                            .uses = {"clean-up", "kubeconfig", "context", "backend", "timeout"},
                            .refuses = {"dry-run", "list", "print-rbac"}});
  }
  if (options.print_rbac) {
    return flags.CheckMode({.name = "with --print-rbac",
                            .uses = {"print-rbac",   "backend",
                                     "id",           "area",
                                     "basis",        "page",
                                     "complete",     "only",
                                     "skip",         "profile",
                                     "rerun-failed", "worlds",
                                     "shard",        "quick",
                                     "slow",         "allow-disruptive",
                                     "faults",       "require-add-ons",
                                     "image",        "docker-config"},
                            .refuses = {"dry-run", "list"}});
  }
  Modes modes;
  AddBackendModes(options, modes);
  AddActionModes(options, modes);
  for (const Flags::Exceptions& mode : modes) {
    if (Status status = flags.CheckExceptions(mode); !status.ok()) return status;
  }
  return Status::Ok();
}

}  // namespace kp::cli

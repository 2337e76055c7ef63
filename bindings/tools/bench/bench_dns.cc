// The cluster's DNS under Debian's dnsperf, and Debian's unbound with the same names beside it: in turn, in every
// round, since what else the machine does changes both.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/create_all.h"
#include "bindings/tools/bench/store_usage.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "fixtures/clients/dns_client.h"
#include "reference/client/resources.h"

namespace kp::cli {
namespace {

using api::Arr;
using api::Obj;
using fixtures::ChildProcess;
using fixtures::ProcessCluster;

constexpr Duration kPatience = 30s;
constexpr char kUnbound[] = "/usr/sbin/unbound";
constexpr char kDnsperf[] = "/usr/bin/dnsperf";

std::string NameOf(int number) { return "bench-" + std::to_string(number); }

std::string LogText(const std::string& path) {
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

// One question in ten is about a name that is not there.
std::string Questions(int services) {
  std::string text;
  for (int i = 0; i < services; ++i) {
    text += (i % 10 == 9 ? "no-" : "") + NameOf(i) + ".default.svc.cluster.local A\n";
  }
  return text;
}

// One thread, as ours has.
std::string UnboundSettings(const std::string& folder, int port, int services) {
  std::string text = "server:\n  interface: 127.0.0.1@" + std::to_string(port) +
                     "\n  username: \"\"\n  chroot: \"\"\n  directory: \"" + folder +
                     "\"\n  pidfile: \"\"\n  use-syslog: no\n  do-daemonize: no\n  num-threads: 1\n"
                     "  so-rcvbuf: 4m\n  local-zone: \"cluster.local.\" static\n";
  for (int i = 0; i < services; ++i) {
    text += "  local-data: \"" + NameOf(i) + ".default.svc.cluster.local. 5 IN A 10.96.1." + std::to_string(i % 250) +
            "\"\n";
  }
  return text + "remote-control:\n  control-enable: no\n";
}

struct Server {
  int pid = 0;
  int port = 0;
};

struct Load {
  double per_second = 0;
  double lost = 0;    // questions without an answer, of a hundred
  double cpu_us = 0;  // of the server, for each answer
};

// The number behind `label` in what dnsperf says.
double Figure(const std::string& text, const std::string& label) {
  const size_t at = text.find(label);
  return at == std::string::npos ? 0 : std::strtod(text.c_str() + at + label.size(), nullptr);
}

Result<Load> Press(ProcessCluster& cluster, const Server& server, const std::string& questions, int seconds) {
  const std::string output = cluster.folder() + "/dnsperf.log";
  std::filesystem::remove(output);
  const double before = CpuSecondsOf(server.pid);
  auto child = ChildProcess::Start(
      kDnsperf,
      {"-s", "127.0.0.1", "-p", std::to_string(server.port), "-d", questions, "-l", std::to_string(seconds), "-c", "8"},
      {.output_file = output});
  if (!child.ok()) return child.status();
  cluster.Pump([&] { return !(*child)->Running(); }, kPatience);
  const double used = CpuSecondsOf(server.pid) - before;
  const std::string said = LogText(output);
  const double answers = Figure(said, "Queries completed:");
  if (answers == 0) return Status(Code::kUnavailable, "dnsperf: " + said);
  return Load{Figure(said, "Queries per second:"), 100 * Figure(said, "Queries lost:") / Figure(said, "Queries sent:"),
              1e6 * used / answers};
}

Result<Server> OurServer(ProcessCluster& cluster, int services) {
  const std::string last = NameOf(services - 1) + ".default.svc.cluster.local";
  const Time deadline = cluster.env().Now() + kPatience;
  while (cluster.env().Now() < deadline) {
    const auto answer = fixtures::AskDns(cluster, last, "A");
    if (answer.ok() && answer->records.size() == 1) return Server{cluster.Pids().at("dns-0"), answer->server_port};
    cluster.Pump([] { return false; }, 20ms);
  }
  return Status(Code::kDeadlineExceeded, "DNS does not know " + last);
}

Result<std::unique_ptr<ChildProcess>> StartUnbound(ProcessCluster& cluster, int port, int services) {
  const std::string& folder = cluster.folder();
  std::ofstream(folder + "/unbound.conf") << UnboundSettings(folder, port, services);
  auto unbound =
      ChildProcess::Start(kUnbound, {"-c", folder + "/unbound.conf"}, {.output_file = folder + "/unbound.log"});
  if (!unbound.ok()) return unbound;
  cluster.Pump([&] { return !(*unbound)->Running(); }, 1s);
  if (!(*unbound)->Running()) return Status(Code::kUnavailable, "unbound: " + LogText(folder + "/unbound.log"));
  return unbound;
}

}  // namespace

Result<Measures> BenchDns(const BenchOptions& options) {
  for (const char* program : {kDnsperf, kUnbound}) {
    if (std::filesystem::exists(program)) continue;
    return Status(Code::kNotFound, std::string(program) + " is missing: install Debian's packages dnsperf and unbound");
  }
  const int services = options.quick ? 50 : 1000;
  const int seconds = options.quick ? 1 : 5;
  auto cluster = ProcessCluster::Start({.program = "/proc/self/exe", .nodes = 0});
  if (!cluster.ok()) return cluster.status();
  if (Status ready = (*cluster)->AwaitReady(60s); !ready.ok()) return ready;
  const api::Value spec = Obj({{"ports", Arr({Obj({{"port", 80}})})}});
  const auto service = [&](int i) {
    return NewObject{client::kServices, Obj({{"metadata", Obj({{"name", NameOf(i)}})}, {"spec", spec}})};
  };
  if (Status made = CreateAll(**cluster, services, service); !made.ok()) return made;
  const auto ours = OurServer(**cluster, services);
  if (!ours.ok()) return ours.status();
  const std::string questions = (*cluster)->folder() + "/questions";
  std::ofstream(questions) << Questions(services);
  const int free_port = ours->port == 65535 ? ours->port - 1 : ours->port + 1;
  const auto unbound = StartUnbound(**cluster, free_port, services);
  if (!unbound.ok()) return unbound.status();
  const Server peer{(*unbound)->pid(), free_port};
  Measure answers{"queries by dnsperf", "/s"};
  Measure lost{"queries without an answer", "%"};
  Measure peers{"unbound's queries", "/s"};
  Measure ratio{"queries, ratio to unbound's", "x"};
  Measure cpu{"CPU per query", "us"};
  Measure peers_cpu{"unbound's CPU per query", "us"};
  peers.is_context = peers_cpu.is_context = true;
  for (int round = 0; round < options.rounds; ++round) {
    const auto own = Press(**cluster, *ours, questions, seconds);
    if (!own.ok()) return own.status();
    const auto other = Press(**cluster, peer, questions, seconds);
    if (!other.ok()) return other.status();
    answers.rounds.push_back(own->per_second);
    lost.rounds.push_back(own->lost);
    peers.rounds.push_back(other->per_second);
    ratio.rounds.push_back(own->per_second / other->per_second);
    cpu.rounds.push_back(own->cpu_us);
    peers_cpu.rounds.push_back(other->cpu_us);
  }
  return Measures{answers, lost, peers, ratio, cpu, peers_cpu};
}

}  // namespace kp::cli

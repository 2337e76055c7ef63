#include "reference/kubelet/simulated/sim_runtime.h"

#include <algorithm>
#include <tuple>

#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/sandbox_config.h"
#include "reference/kubelet/simulated/sim_command.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {
namespace {

constexpr Duration kSandboxTime = 2ms;
constexpr Duration kStartTime = 1ms;
constexpr Duration kStopTime = 1ms;
constexpr Duration kWhilePaused = 100ms;
constexpr uint64_t kNanosPerCpuNano = 1000;  // one millicore
constexpr uint64_t kMemory = 4 << 20;
constexpr int64_t kDiskBytes = int64_t{100} << 30;
constexpr int64_t kMostProcesses = 32768;
constexpr int64_t kOwnProcesses = 100;  // of the node itself
// The folders of what every container finds in its /etc and in /dev/shm. No volume has a name with a dot.
constexpr char kEtc[] = "pod.etc";
constexpr char kSharedMemory[] = "pod.shm";
// And of what the kernel tells of the pod and of the program, with the container's name behind it.
constexpr char kKernel[] = "pod.sys";
constexpr char kOwnProcess[] = "pod.self.";
// The one file that all images have here: that of the test image.
constexpr char kPasswords[] = "root:x:0:0:root:/:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/sh\n";

bool IsTestImage(std::string_view image) { return image.find("kubeproof/testpod") != std::string_view::npos; }

std::vector<std::string> Words(const api::Value& list) {
  std::vector<std::string> words;
  for (const api::Value& word : list.items()) words.push_back(word.str());
  return words;
}

// A probe that names no port asks the server wherever it is.
bool ListensTo(const Script& script, const api::Value& probe) {
  for (std::string_view kind : {"httpGet", "tcpSocket", "grpc"}) {
    const api::Value& port = probe[kind]["port"];
    if (!port.is_null()) return script.port == 0 || port.AsInt() == script.port;
  }
  return true;
}

// What /proc/self/status says of whom a program runs as, and of what it may do.
std::string ProcessStatus(const Security& security) {
  const std::string user = std::to_string(security.user.value_or(0));
  const std::string group = std::to_string(security.group.value_or(0));
  return "Name:\ttestpod\nUid:\t" + user + "\nGid:\t" + group + "\nCapEff:\t" +
         (security.privileged ? "000001ffffffffff" : "00000000a80425fb") + "\nNoNewPrivs:\t" +
         (security.may_gain_privileges ? "0" : "1") + "\n";
}

// In place of a server that would never end. Outside of the test image `echo` prints.
Script TaskOf(const ContainerConfig& config, const Script& server) {
  std::vector<std::string> words = config.command;
  words.insert(words.end(), config.args.begin(), config.args.end());
  Script task{.ends_after = Duration(0), .output = server.output};
  if (server.known && words[0].ends_with("echo")) task.output = Join({words.begin() + 1, words.end()}, " ") + "\n";
  return task;
}

// What its program does, until it takes more memory than the container may have.
Script ScriptOf(const ContainerConfig& config) {
  Script script = ReadScript(config.command, config.args);
  script.serves |= !script.known && !IsTestImage(config.image);
  // As in KWOK, whose stages pod-ready and pod-complete end init containers and the pods of Jobs.
  if (config.is_task && script.serves && !IsTestImage(config.image)) script = TaskOf(config, script);
  const int64_t most = config.resources.memory_bytes;
  if (most > 0 && script.memory_bytes.value_or(0) > static_cast<uint64_t>(most)) {
    script.ends_after = script.starts_using;
    script.exit_code = 137;
    script.reason = "OOMKilled";
  }
  return script;
}

// The part of a config that is read while a container without files runs. Replicas share it.
std::shared_ptr<const ContainerConfig> Reduced(const ContainerConfig& config) {
  const auto part = [](auto& c) {
    return std::tie(c.name, c.image, c.command, c.args, c.beside, c.message_path, c.message_from_log,
                    c.resources.memory_bytes, c.resources.cpu_quota_micros, c.security.user, c.security.group,
                    c.security.groups);
  };
  ContainerConfig reduced;
  part(reduced) = part(config);
  return Shared(std::move(reduced), [&part](const auto& a, const auto& b) { return part(a) == part(b); });
}

// As a container's log is on disk: see server/log_text.h.
std::string LogOf(const std::string& output, WallTime now) {
  std::string log;
  for (std::string_view line : Split(output, '\n')) {
    const char* tag = line.data() + line.size() == output.data() + output.size() ? " stdout P " : " stdout F ";
    if (!line.empty()) log += FormatRfc3339Micro(now) + tag + std::string(line) + "\n";
  }
  return log;
}

}  // namespace

SimRuntime::SimRuntime(runtime::Env& env, std::string node_ip, Browser browser, std::string second_node_ip)
    : env_(env),
      node_ip_(std::move(node_ip)),
      second_node_ip_(std::move(second_node_ip)),
      browser_(std::move(browser)),
      random_(env.random().Fork("sim-runtime")) {}

void SimRuntime::SetPodCidr(const std::string& cidr) {
  if (auto subnets = api::ParseCidrPerFamily(cidr); subnets.ok()) addresses_.SetSubnets(std::move(*subnets));
}

Status SimRuntime::SetUpVolume(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) {
  const std::string path = SimPathOf(pod_uid, volume, place);
  if (place.kind == VolumePlace::Kind::kImage) files_.Write(path + "/etc/passwd", kPasswords);
  if (place.kind == VolumePlace::Kind::kHost && place.group) files_.GiveToGroup(path, *place.group);
  const std::string& type = place.type;
  if (type == "BlockDevice" && path.starts_with("/dev/")) return Status::Ok();  // it has as many as are asked for
  const bool creates = type.empty() || type.ends_with("OrCreate");
  if (!creates) {
    const bool there = type == "File" ? files_.HasFile(path) : type == "Directory" && files_.HasFolder(path);
    return there ? Status::Ok() : WrongHostPath(path, type);
  }
  if (type == "FileOrCreate") {
    if (!files_.HasFile(path)) files_.Write(path, "");
  } else if (!files_.HasFile(path)) {
    files_.MakeFolder(path);
  }
  return Status::Ok();
}

void SimRuntime::MeasureDisk(const DiskParts& parts, Completion<DiskUse> done) {
  DiskUse use;
  for (const std::string& volume : parts.volumes) {
    use.volumes[volume] = files_.BytesIn(SimPathOf(parts.pod_uid, volume, {}));
  }
  for (const auto& [name, id] : parts.containers) {
    use.containers[name] = files_.BytesIn(SimLayerOf(parts.pod_uid, name));
    const auto container = containers_.find(id);
    const bool fills =
        container != containers_.end() && IsUsing(container->second) && !container->second.script().hides_disk;
    if (fills) use.containers[name] += static_cast<int64_t>(container->second.script().disk_bytes);
  }
  env_.Post(alive_.Wrap([use = std::move(use), done = std::move(done)] { done(use); }));
}

bool SimRuntime::IsUsing(const Container& container) const {
  return env_.Now() - container.started_at >= container.script().starts_using;
}

NodeRoom SimRuntime::MeasureNode(const NodeSize& size) const {
  int64_t memory = 0;
  int64_t disk = images_.Bytes();
  int64_t processes = kOwnProcesses;
  for (const auto& [id, container] : containers_) {
    const Script& script = container.script();
    const bool uses = IsUsing(container);
    memory += static_cast<int64_t>(MemoryOf(container));
    disk += uses ? static_cast<int64_t>(script.disk_bytes) : 0;
    processes += uses ? static_cast<int64_t>(script.processes) : 1;
  }
  memory += TakenOfNode(PodFault::Kind::kMemory, size.memory - memory);
  disk += TakenOfNode(PodFault::Kind::kDisk, size.disk - disk);
  const auto left = [](int64_t capacity, int64_t used) {
    return Room{capacity, std::max<int64_t>(capacity - used, 0)};
  };
  const Room on_disk = left(size.disk, disk);
  return {.memory = left(size.memory, memory),
          .disk = on_disk,
          .files = {},
          .image_disk = on_disk,
          .image_files = {},
          .processes = left(kMostProcesses, processes)};
}

// Each volume has a disk of its own.
Result<VolumeUse> SimRuntime::RoomOf(const std::string& pod_uid, const std::string& volume, const VolumePlace& place) {
  const int64_t used = files_.BytesIn(SimPathOf(pod_uid, volume, place));
  return VolumeUse{.capacity_bytes = kDiskBytes, .available_bytes = kDiskBytes - used, .used_bytes = used};
}

Result<std::string> SimRuntime::ReadVolume(const std::string& pod_uid, const std::string& volume,
                                           const std::string& path) {
  const std::string* text = files_.Read(SimPathOf(pod_uid, volume, {}) + "/" + path);
  return text == nullptr ? Result<std::string>(Status(Code::kNotFound, path)) : *text;
}

Status SimRuntime::DropKept(const std::string& name) {
  files_.Remove("/kept/" + name);
  return Status::Ok();
}

Status SimRuntime::WriteVolume(const std::string& pod_uid, const std::string& volume, const VolumeFiles& files) {
  const std::string folder = SimPathOf(pod_uid, volume, {});
  files_.Remove(folder);
  for (const auto& [name, file] : files) files_.Write(folder + "/" + name, file);
  env_.Post(alive_.Wrap([this] { LookAgain(); }));
  return Status::Ok();
}

void SimRuntime::Recover(Completion<std::vector<FoundPod>> done) {
  env_.Post(alive_.Wrap([done = std::move(done)] { done({}); }));
}

void SimRuntime::RunSandbox(const SandboxConfig& config, Completion<Result<Sandbox>> done) {
  if (const Status able = CheckHandler(config.handler); !able.ok()) {
    return env_.Post(alive_.Wrap([able, done = std::move(done)] { done(able); }));
  }
  bool host = config.host_network;
  for (const auto& [name, value] : config.sysctls) {
    std::string path = name;
    std::ranges::replace(path, '.', '/');
    files_.Write(SimPathOf(config.uid, kKernel, {}) + "/" + path, value + "\n");
  }
  Pod pod{"", config.uid, config.ns, config.name, config.processes, config.host_ipc, config.hostname};
  pod.resolv_conf = Shared(config.resolv_conf);
  env_.After(kSandboxTime, alive_.Wrap([this, host, pod, done = std::move(done)] {
    const Result<std::string> address = host ? node_ip_ : addresses_.Take();
    if (!address.ok()) return done(address.status());
    const Sandbox sandbox{HexEncode(random_.Bytes(32)), *address,
                          host ? second_node_ip_ : addresses_.SecondOf(*address)};
    Pod& started = sandboxes_[sandbox.id] = pod;
    started.address = sandbox.ip;
    started.second_address = sandbox.second_ip;
    done(sandbox);
  }));
}

void SimRuntime::RemoveSandbox(const std::string& id, Completion<Status> done) {
  for (auto at = containers_.begin(); at != containers_.end();) {
    if (at->second.sandbox_id == id) {
      EndPrograms(at->second);
      at = containers_.erase(at);
    } else {
      ++at;
    }
  }
  auto sandbox = sandboxes_.find(id);
  if (sandbox != sandboxes_.end()) {
    addresses_.Free(sandbox->second.address);
    sandboxes_.erase(sandbox);
  }
  env_.Post(alive_.Wrap([done = std::move(done)] { done(Status::Ok()); }));
}

void SimRuntime::HasImage(const std::string& image, Completion<bool> done) {
  env_.Post([done = std::move(done), has = images_.Has(image)] { done(has); });
}

void SimRuntime::ListImages(Completion<std::vector<NodeImage>> done) {
  env_.Post([done = std::move(done), images = images_.List()] { done(images); });
}

void SimRuntime::PullImage(const std::string& image, const std::vector<std::string>&, Completion<Status> done) {
  images_.Pull(image, std::move(done));
}

void SimRuntime::RemoveUnused(std::function<void()> done) {
  std::set<std::string> used;
  for (const auto& [id, container] : containers_) used.insert(container.config->image);
  images_.RemoveUnused(used, std::move(done));
}

std::shared_ptr<const SimRuntime::Conduct> SimRuntime::ConductOf(const ContainerConfig& config, const SimPlan& plan) {
  Conduct conduct{ScriptOf(config), plan, SoughtWord(config)};
  if (!plan.nano_cpus) conduct.plan.nano_cpus = conduct.script.nano_cpus;
  if (plan.metrics.empty()) conduct.plan.metrics = conduct.script.metrics;
  if (plan.end) conduct.script = Script{.ends_after = plan.end, .exit_code = plan.exit_code, .serves = true};
  if (!AskedHost(config).empty()) conduct.script.ends_after = std::nullopt;
  // A load must not outlive its simulation, as a shared value would.
  return plan.load == nullptr ? Shared(std::move(conduct)) : std::make_shared<const Conduct>(std::move(conduct));
}

ContainerConfig SimRuntime::WithFiles(Pod& pod, ContainerConfig config) {
  // Once for each sandbox, because a container may change the file.
  if (const auto text = std::exchange(pod.resolv_conf, nullptr)) {
    files_.Write(SimPathOf(pod.uid, kEtc, {}) + "/resolv.conf", *text);
  }
  files_.Write(SimPathOf(pod.uid, kEtc, {}) + "/hostname", pod.hostname + "\n");
  files_.Write(SimPathOf(pod.uid, kKernel, {}) + "/kernel/hostname", pod.hostname + "\n");
  config.mounts.reserve(config.mounts.size() + 4);
  for (Mount& mount : config.mounts) {
    const auto shown = folders_->find(mount.place.path);
    if (mount.place.kind == VolumePlace::Kind::kMounted && shown != folders_->end()) mount.place.path = shown->second;
  }
  config.mounts.push_back({.volume = kEtc, .container_path = "/etc"});
  config.mounts.push_back({.volume = kKernel, .container_path = "/proc/sys"});
  config.mounts.push_back({.volume = kOwnProcess + config.name, .container_path = "/proc/self"});
  files_.Write(SimPathOf(pod.uid, kOwnProcess + config.name, {}) + "/oom_score_adj",
               std::to_string(config.resources.oom_score_adjustment) + "\n");
  files_.Write(SimPathOf(pod.uid, kOwnProcess + config.name, {}) + "/status", ProcessStatus(config.security));
  VolumePlace memory;
  if (pod.host_ipc) memory = {VolumePlace::Kind::kHost, "/dev/shm", "", false};
  config.mounts.push_back({kSharedMemory, memory, "/dev/shm", "", false});
  return config;
}

void SimRuntime::StartContainer(const ContainerConfig& config, Completion<Result<std::string>> done) {
  // Of an image that nobody has looked into, the user is not known.
  const bool is_root = config.security.user ? *config.security.user == 0 : IsTestImage(config.image);
  if (config.security.must_not_be_root && is_root) {
    const Status refused(Code::kInvalidArgument, "container has runAsNonRoot and image will run as root");
    return env_.Post(alive_.Wrap([refused, done = std::move(done)] { done(refused); }));
  }
  const auto pod = sandboxes_.find(config.sandbox_id);
  SimPlan plan;
  if (planner_ && pod != sandboxes_.end()) plan = planner_(pod->second.ns, pod->second.name).value_or(plan);
  env_.After(plan.start.value_or(kStartTime), alive_.Wrap([this, config, plan, done = std::move(done)] {
    auto sandbox = sandboxes_.find(config.sandbox_id);
    if (sandbox == sandboxes_.end()) return done(Status(Code::kNotFound, "sandbox is gone"));
    if (Status inside = CheckSimSubPaths(config, sandbox->second.uid, files_); !inside.ok()) return done(inside);
    std::string id = HexEncode(random_.Bytes(32));
    Container& container = containers_[id];
    container.sandbox_id = config.sandbox_id;
    container.started_at = env_.Now();

    files_.Remove(SimLayerOf(sandbox->second.uid, config.name));  // of the run before
    container.uses_files = UsesFiles(config);
    container.config = container.uses_files
                           ? std::make_shared<const ContainerConfig>(WithFiles(sandbox->second, config))
                           : Reduced(config);
    container.conduct = ConductOf(config, plan);
    WatchPodMemory(id);
    has_had_lookers_ |= container.uses_files || !container.sought().empty();
    if (plan.load != nullptr) container.share = std::make_shared<LoadShare>(env_, plan.load);
    if (!log_folder_.empty() && !container.script().output.empty()) {
      logs_[LogFile(sandbox->second.uid, config.name, config.attempt)] = LogOf(container.script().output, env_.Wall());
    }
    if (visits_ && container.script().web) {
      const std::string address = sandbox->second.address + ":" + std::to_string(container.script().port);
      container.pages = SimPages::Serve(env_, address, sandbox->second.name, *faults_,
                                        {id, config.sandbox_id, container.script().port});
    }
    const std::string host = AskedHost(config);
    host.empty() ? Look(id) : Browse(id, sandbox->second, host);
    // Told first: the exit of a program that ends at once comes after its start.
    if (!faults_->all().empty()) ApplyFaults();
    done(id);
    // Somebody may have waited for it.
    if (has_had_lookers_ &&
        std::ranges::any_of(containers_, [](const auto& entry) { return !entry.second.sought().empty(); }))
      LookAgain();
    auto started = containers_.find(id);
    if (started == containers_.end() || !started->second.script().ends_after) return;
    env_.After(*started->second.script().ends_after, alive_.Wrap([this, id] {
      auto at = containers_.find(id);
      if (at != containers_.end()) Exit(id, at->second.script().exit_code, at->second.script().reason);
    }));
  }));
}

// Images have no content here: their names stand for it.
std::string SimRuntime::ImageOf(const std::string& id) const {
  const auto container = containers_.find(id);
  return container == containers_.end() ? "" : "sha256:" + HexEncode(Sha256(container->second.config->image));
}

// Whether another program that the container sees has the word in its command line.
bool SimRuntime::Sees(const Container& container, std::string_view word) const {
  const Processes seen = sandboxes_.at(container.sandbox_id).processes;
  return std::ranges::any_of(containers_, [&](const auto& entry) {
    const auto& [id, other] = entry;
    const bool near = seen == Processes::kNode || id == container.config->beside ||
                      (seen == Processes::kPod && other.sandbox_id == container.sandbox_id);
    return near && &other != &container && HasWord(*other.config, word);
  });
}

// A program that waits for something may be at its end with the world as it is now.
void SimRuntime::Look(const std::string& id) {
  Container& container = containers_.at(id);
  auto outcome = RunSimProgram(*container.config, sandboxes_.at(container.sandbox_id).uid, files_, container.memory);
  if (!container.sought().empty() && Sees(container, container.sought())) outcome = SimOutcome{0, ""};
  if (!outcome) return;
  Conduct ending = *container.conduct;
  ending.script.ends_after = Duration(0);
  ending.script.exit_code = outcome->exit_code;
  container.conduct = std::make_shared<const Conduct>(std::move(ending));
  container.message = outcome->words;
}

void SimRuntime::LookAgain() {
  if (!has_had_lookers_) return;
  std::vector<std::string> ended;
  for (auto& [id, container] : containers_) {
    if (!container.uses_files && container.sought().empty()) continue;
    if (container.script().ends_after || !sandboxes_.contains(container.sandbox_id)) continue;
    Look(id);
    if (container.script().ends_after) ended.push_back(id);
  }
  for (const std::string& id : ended) {
    env_.Post(alive_.Wrap([this, id] {
      auto at = containers_.find(id);
      if (at != containers_.end()) Exit(id, at->second.script().exit_code, "");
    }));
  }
}

void SimRuntime::StopContainer(const std::string& id, Duration grace) {
  auto at = containers_.find(id);
  if (at == containers_.end()) return;
  auto kill = alive_.Wrap([this, id] { Exit(id, 137, "Error"); });
  if (grace <= Duration(0) || at->second.script().ignores_sigterm) {
    env_.After(std::max(grace, Duration(0)), kill);
    return;
  }
  if (IsPaused(id)) env_.After(grace, kill);
  env_.After(kStopTime, alive_.Wrap([this, id] { Exit(id, 0, ""); }));
}

std::string SimRuntime::LastWordsOf(const Container& container, int code) const {
  if (!container.message.empty()) return container.message;
  const ContainerConfig& config = *container.config;
  const auto pod = sandboxes_.find(container.sandbox_id);
  const std::string* file =
      pod == sandboxes_.end() ? nullptr : files_.Read(SimLayerOf(pod->second.uid, config.name) + config.message_path);
  if (file != nullptr && !file->empty()) return *file;
  return config.message_from_log && code != 0 ? container.script().output : "";
}

void SimRuntime::Exit(const std::string& id, int code, std::string reason) {
  auto at = containers_.find(id);
  if (at == containers_.end()) return;
  if (code != 137 && IsPaused(id)) {
    env_.After(kWhilePaused, alive_.Wrap([this, id, code, reason] { Exit(id, code, reason); }));
    return;
  }
  EndPrograms(at->second);
  std::string message = LastWordsOf(at->second, code);
  containers_.erase(at);
  if (reason.empty()) reason = code == 0 ? "Completed" : "Error";
  if (on_exit_) on_exit_({id, code, reason, env_.Wall(), std::move(message)});
}

void SimRuntime::Probe(const std::string& id, const api::Value& probe, Completion<ProbeResult> done) {
  auto at = containers_.find(id);
  ProbeResult result{Status(Code::kUnavailable, "connection refused")};
  const std::optional<Duration> ready = at == containers_.end() ? std::nullopt : at->second.plan().ready;
  if (ready) {
    if (env_.Now() - at->second.started_at >= *ready) result = {};
  } else if (at != containers_.end()) {
    if (probe.Has("exec")) {
      Script script = ReadScript(Words(probe["exec"]["command"]), {});
      Duration limit = std::chrono::seconds(probe["timeoutSeconds"].AsInt(1));
      if (script.exit_code == 0 && script.ends_after.value_or(Duration(0)) <= limit) result = {};
    } else if (at->second.script().serves && ListensTo(at->second.script(), probe)) {
      std::string path = probe["httpGet"]["path"].str();
      if (at->second.pages) path = at->second.pages->Resolve(path);
      result = IsTestImage(at->second.config->image) ? AskSimPage(path) : ProbeResult();
    }
  }
  if (result.status.ok() && !faults_->all().empty()) {
    const auto answered = [done](const Status& status) { done({status}); };
    if (probes_.Make(*faults_, {id, at->second.sandbox_id}, probe, answered)) return;
  }
  env_.Post(alive_.Wrap([result, done = std::move(done)] { done(result); }));
}

void SimRuntime::RunHook(const std::string& id, const api::Value& handler, Completion<Status> done) {
  Duration takes{};
  Status status;
  if (!containers_.contains(id)) status = Status(Code::kNotFound, "container is gone");
  const std::string page = visits_ && status.ok() ? PageOfHook(handler) : "";
  if (!page.empty()) return visits_->Get(page, alive_.Wrap(std::move(done)));
  if (handler.Has("exec")) {
    Script script = ReadScript(Words(handler["exec"]["command"]), {});
    takes = script.ends_after.value_or(Duration(0));
    if (script.exit_code != 0) {
      status = Status(Code::kUnknown, "command exited with " + std::to_string(script.exit_code));
    }
  } else if (handler.Has("sleep")) {
    takes = std::chrono::seconds(handler["sleep"]["seconds"].AsInt());
  }
  env_.After(takes, alive_.Wrap([status, done = std::move(done)] { done(status); }));
}

std::unique_ptr<Program> SimRuntime::Run(const std::string& id, const ProgramConfig& config, ProgramHandler& handler) {
  const auto at = containers_.find(id);
  if (at != containers_.end()) return RunIn(at->second, config, handler);
  // Only a container that runs is asked for: it has ended since.
  return RunSimulated(env_, ProgramConfig{.command = {"exit", "137"}}, handler).program;
}

std::unique_ptr<Program> SimRuntime::RunIn(Container& container, const ProgramConfig& config, ProgramHandler& handler) {
  SimulatedRun run = RunSimulated(env_, config, handler);
  std::erase_if(container.programs, [](const auto& kill) { return kill.expired(); });
  container.programs.push_back(run.kill);
  return std::move(run.program);
}

void SimRuntime::EndPrograms(const Container& container) {
  for (const auto& program : container.programs) {
    if (const auto kill = program.lock()) (*kill)();
  }
}

std::unique_ptr<Program> SimRuntime::Attach(const std::string&, const ProgramConfig&, ProgramHandler& handler) {
  return RefuseSimulated(env_, "simulated containers do not support attach", handler);
}

// A server sends back what it gets.
std::unique_ptr<Program> SimRuntime::Forward(const std::string& sandbox, int port, ProgramHandler& handler) {
  for (auto& [id, container] : containers_) {
    if (container.sandbox_id == sandbox && container.script().serves) {
      return RunIn(container, {.command = {"cat"}, .terminal = false, .input = true}, handler);
    }
  }
  return RefuseSimulated(env_, "connect to port " + std::to_string(port) + ": connection refused", handler);
}

Result<ContainerUsage> SimRuntime::Usage(const std::string& id) {
  const auto at = containers_.find(id);
  if (at == containers_.end()) return Status(Code::kNotFound, "container not running");
  const auto age = static_cast<uint64_t>((env_.Now() - at->second.started_at).count());
  const SimPlan& plan = at->second.plan();
  // Nanoseconds of a processor, of which it has a billionth as often as the plan says.
  const uint64_t used =
      plan.nano_cpus ? static_cast<uint64_t>(static_cast<double>(age) * 1e-9 * static_cast<double>(*plan.nano_cpus))
                     : age / kNanosPerCpuNano;
  const auto& share = at->second.share;
  CountBusyCpus(id, at->second);
  return ContainerUsage{.cpu_nanos = (share == nullptr ? used : share->Nanos()) + at->second.busy_nanos,
                        .memory_bytes = MemoryOf(at->second),
                        .processes = IsUsing(at->second) ? at->second.script().processes : 1,
                        .rss_bytes = MemoryOf(at->second)};
}

uint64_t SimRuntime::MemoryOf(const Container& container) const {
  if (container.plan().memory_bytes) return *container.plan().memory_bytes + container.taken_bytes;
  return (IsUsing(container) ? container.script().memory_bytes.value_or(kMemory) : kMemory) + container.taken_bytes;
}

std::map<std::string, double> SimRuntime::MetricsOf(const std::string& container_id) const {
  std::map<std::string, double> metrics;
  const auto at = containers_.find(container_id);
  if (at == containers_.end()) return metrics;
  const Duration age = env_.Now() - at->second.started_at;
  for (const auto& [name, metric] : at->second.plan().metrics) metrics[name] = metric.At(age);
  return metrics;
}

std::string SimRuntime::LogFile(const std::string& pod_uid, const std::string& container, int64_t attempt) const {
  return log_folder_ + "/" + pod_uid + "_" + container + "_" + std::to_string(attempt) + ".log";
}

// Written when somebody wants to read it: few do.
Result<std::string> SimRuntime::LogPath(const std::string& pod_uid, const std::string& container, int64_t attempt) {
  if (log_folder_.empty()) {
    return Status(Code::kUnimplemented, "simulated container " + Quote(container) + " has no log");
  }
  std::string path = LogFile(pod_uid, container, attempt);
  if (Status made = env_.disk().MakeDirectories(log_folder_); !made.ok()) return made;
  auto file = env_.disk().Open(path, runtime::Disk::OpenMode::kCreate);
  if (!file.ok()) return file.status();
  const auto log = logs_.find(path);
  if (log == logs_.end()) return path;
  if (Status written = (*file)->Write(0, log->second); !written.ok()) return written;
  return path;
}

}  // namespace kp::kubelet

#include "reference/containers/supervisor/container.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "reference/containers/kernel/user_namespace.h"
#include "reference/containers/supervisor/sandbox.h"

namespace kp::containers {

namespace {

// Limits of https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/
constexpr size_t kLongestMessage = 4096;
constexpr size_t kLongestLogMessage = 2048;
constexpr int kMostLogLines = 80;
// So long, and so much of it, what a program says is kept for a client that has waited for its start.
constexpr Duration kEarly = 3s;
constexpr size_t kMostEarlyBytes = 8 << 20;

// The end of a log without times, streams and tags.
std::string EndOfLog(const std::string& log) {
  std::string_view rest = log;
  std::string text;
  for (int lines = 0; lines < kMostLogLines && !rest.empty(); ++lines) {
    if (rest.ends_with('\n')) rest.remove_suffix(1);
    const size_t start = rest.rfind('\n') + 1;  // 0 when there is none
    std::string_view line = rest.substr(start);
    const auto drop_word = [&] { line.remove_prefix(std::min(line.find(' ') + 1, line.size())); };
    drop_word();  // the time
    drop_word();  // the stream
    const bool is_partial = line.starts_with('P');
    drop_word();
    text.insert(0, std::string(line) + (is_partial ? "" : "\n"));
    rest = rest.substr(0, start);
  }
  return text.size() <= kLongestLogMessage ? text : text.substr(text.size() - kLongestLogMessage);
}

std::string LastWords(const ContainerSpec& spec, bool failed) {
  if (spec.message_path.empty()) return "";
  const auto written = ReadFile(spec.message_path);
  if (written.ok() && !written->empty()) return written->substr(0, kLongestMessage);
  const auto log = ReadFile(spec.log_path);
  return failed && spec.message_from_log && log.ok() ? EndOfLog(*log) : "";
}

// Raw volumes, as control groups name devices.
std::vector<std::string> DevicesOf(const ContainerSpec& spec) {
  std::vector<std::string> devices;
  for (const MountSpec& mount : spec.mounts) {
    struct stat found {};
    if (!mount.device || stat(mount.source.c_str(), &found) != 0) continue;
    devices.push_back((S_ISBLK(found.st_mode) ? "b " : "c ") + std::to_string(major(found.st_rdev)) + ":" +
                      std::to_string(minor(found.st_rdev)));
  }
  return devices;
}

}  // namespace

int ExitCodeOf(int status) { return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status); }

Container::Container(Loop& loop, ContainerSpec spec, std::string folder, const PodSpec& pod, int beside)
    : loop_(loop),
      spec_(std::move(spec)),
      folder_(std::move(folder)),
      pod_(pod),
      traced_(IsTraced(pod)),
      beside_(beside),
      group_(pod.hierarchies, pod.group + "/" + spec_.id),
      input_(
          loop,
          [this](bool paused) {
            for (const Attached& attached : clients_) attached.client->PauseReading(paused && attached.input);
          },
          [this] {
            for (const Attached& attached : clients_) attached.client->Send({"input-taken", "", "", 0, ""});
          }),
      output_(loop, ListenerFor("stdout", "output")),
      errors_(loop, ListenerFor("stderr", "errors")) {
  report_.id = spec_.id;
  report_.name = spec_.name;
  report_.attempt = spec_.attempt;
  report_.spec_image = spec_.spec_image;
}

Container::~Container() {
  loop_.Forget(launched_.report.get());
  input_.Close();
  Kill();
}

Status Container::Prepare() {
  auto log = LogWriter::Open(spec_.log_path);
  if (!log.ok()) return log.status();
  log_.emplace(std::move(*log));
  Status status = group_.Create();
  if (status.ok()) status = group_.Limit(spec_.resources);
  // The root of a user namespace may neither make devices nor limit them, nor may one who has to trace.
  const bool limits_devices = !spec_.privileged && !traced_ && !InUserNamespace();
  if (status.ok() && limits_devices) status = group_.LimitDevices(DevicesOf(spec_));
  if (status.ok()) status = MakeFolders(folder_, 0700);
  if (status.ok() && !spec_.message_path.empty()) {
    status = WriteFile(spec_.message_path, "");
    // Whoever the program runs as.
    if (status.ok() && chmod(spec_.message_path.c_str(), 0666) != 0) status = SystemError("make the message file");
  }
  if (!status.ok()) return status;
  auto launched = traced_ ? LaunchTraced(spec_.process, spec_, pod_, folder_, group_, Order::kFirst)
                          : LaunchContainer(spec_, folder_, group_, beside_);
  if (launched.ok()) launched_ = std::move(*launched);
  return launched.status();
}

void Container::Start(std::function<void(const std::string&)> done) {
  if (Status prepared = Prepare(); !prepared.ok()) {
    CleanUp();
    return done(prepared.message());
  }
  done_ = std::move(done);
  loop_.Watch(launched_.report.get(), [this] { OnReport(); });
}

void Container::OnReport() {
  failure_ = ReadReport(launched_);
  loop_.Forget(launched_.report.get());
  launched_.report.Reset();
  if (!failure_.empty()) return;  // told by OnExit, which follows
  report_.running = true;
  report_.user = launched_.user;
  report_.started_at = WallNanos();
  output_.Open(launched_.output);
  errors_.Open(launched_.errors);
  input_.Open(launched_, spec_.process.terminal);
  early_.emplace();
  loop_.After(kEarly, [this, alive = std::weak_ptr<char>(alive_)] {
    if (!alive.expired()) early_.reset();
  });
  done_("");
}

ProgramOutput::Listener Container::ListenerFor(const char* stream, const char* kind) {
  const auto take = [this, stream, kind](std::string_view text) {
    log_->Write(stream, text);
    const PodMessage message{kind, "", std::string(text), 0, ""};
    for (const Attached& attached : clients_) attached.client->Send(message);
    if (early_) KeepEarly(message);
  };
  const auto is_behind = [this] {
    return std::ranges::any_of(clients_, [](const Attached& each) { return each.client->IsBehind(); });
  };
  return {take, is_behind, [this] { input_.Write(); }, nullptr};
}

void Container::KeepEarly(const PodMessage& message) {
  early_->push_back(message);
  early_bytes_ += message.text.size();
  if (early_bytes_ > kMostEarlyBytes) early_.reset();
}

// Who runs a program in order to attach to it comes a moment late, and would miss all of a short one.
void Container::Attach(Client& client, bool input) {
  if (early_) {
    for (const PodMessage& message : *early_) client.Send(message);
    early_.reset();
  }
  clients_.push_back({&client, input});
}

void Container::Detach(const Client& client) {
  const auto at = std::ranges::find(clients_, &client, &Attached::client);
  if (at == clients_.end()) return;
  if (at->input && spec_.process.input_once) input_.OnMessage({"close-input", "", "", 0, ""});
  clients_.erase(at);
}

// A client without more input leaves, and the program's own goes on. Only what is given once ends with it, and the
// client stays to hear the answer. Source: containerd, internal/cri/io/container_io.go, Attach.
void Container::OnMessage(Client& client, const PodMessage& message) {
  const ProcessSpec& own = spec_.process;
  if (message.kind == "close-input" && (own.terminal || !own.input_once)) return EndClient(client);
  input_.OnMessage(message);
}

// The program's exit code is the pod's to tell.
void Container::EndClient(Client& client) {
  client.Send({"exited", "", "", 0, ""});
  client.PauseReading(false);
  client.Finish();
}

void Container::EndClients() {
  for (const Attached& attached : std::exchange(clients_, {})) EndClient(*attached.client);
}

void Container::Stop(Duration grace) {
  if (launched_.pid <= 0 || first_has_ended_) return;
  if (grace <= Duration(0)) return Kill();
  kill(launched_.pid, spec_.stop_signal > 0 ? static_cast<int>(spec_.stop_signal) : SIGTERM);
  loop_.After(grace, [this, alive = std::weak_ptr<char>(alive_)] {
    if (!alive.expired()) Kill();
  });
}

void Container::Kill() {
  if (launched_.pid > 0 && !first_has_ended_) kill(launched_.pid, SIGKILL);
}

bool Container::EndOthers() {
  first_has_ended_ = true;
  // Also with process ids of its own: the load of a fault is in its group, and would keep that from being removed.
  const std::vector<int> others = group_.Processes();
  for (int pid : others) kill(pid, SIGKILL);
  return others.empty();
}

bool Container::OnExit(int status) {
  launched_.pid = -1;
  if (launched_.report) OnReport();  // it was faster than we
  const bool ran = report_.running;
  input_.Close();
  output_.Finish();
  errors_.Finish();
  EndClients();
  if (log_) log_->Finish();
  report_.running = false;
  report_.finished_at = WallNanos();
  report_.exit_code = ExitCodeOf(status);
  report_.out_of_memory = report_.exit_code != 0 && group_.OomKills() > 0;
  report_.message = LastWords(spec_, report_.exit_code != 0);
  CleanUp();
  if (!failure_.empty()) done_(failure_);
  return ran;
}

// What it wrote goes with it; its log stays.
void Container::CleanUp() {
  (void)group_.Remove();
  (void)RemoveTree(folder_);
}

Result<Launched> Container::Execute(ProcessSpec process) {
  if (!report_.running) return Status(Code::kNotFound, "container not running");
  const ProcessSpec& own = spec_.process;
  if (process.environment.empty()) process.environment = own.environment;
  process.folder = own.folder;
  process.user = own.user;
  process.groups = own.groups;
  process.image_groups = own.image_groups;
  process.capabilities = own.capabilities;
  process.no_new_privileges = own.no_new_privileges;
  process.seccomp = own.seccomp;
  process.limits = own.limits;
  if (traced_) return LaunchTraced(process, spec_, pod_, folder_, group_, Order::kLater);
  return LaunchInside(process, spec_, launched_.pid, group_);
}

}  // namespace kp::containers

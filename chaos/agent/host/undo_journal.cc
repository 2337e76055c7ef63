#include "chaos/agent/host/undo_journal.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "chaos/agent/host/clock_patch.h"
#include "chaos/agent/host/container_mount.h"
#include "chaos/agent/host/processes.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/proxy/kernel/command.h"

namespace kp::chaos {

using api::Value;
using containers::Fd;
using containers::SystemError;

namespace {

constexpr std::string_view kEnding = ".undo";

bool StillRuns(const Value& step) {
  const ProcessStat stat = StatOf(static_cast<int>(step["pid"].AsInt()));
  return stat.state != 'X' && stat.started == step["started"].AsInt();
}

// A file that is nowhere is gone with its control group.
Status WriteBack(const Value& step) {
  Status status;
  if (step.Has("pid") && !StillRuns(step)) return status;
  for (const std::string& place : PlacesInGroups(step["setting"].AsString())) {
    if (access(place.c_str(), F_OK) != 0) continue;
    if (access(place.c_str(), W_OK) == 0) {
      // What the kernel refuses here, it has refused to change as well, or the disk is gone.
      (void)containers::WriteSetting(place, step["text"].AsString());
      return Status::Ok();
    }
    status = SystemError("write " + place);
  }
  return status;
}

std::vector<std::string> TextsOf(const Value& list) {
  std::vector<std::string> texts;
  for (const Value& text : list.items()) texts.push_back(text.str());
  return texts;
}

// iptables cannot tell a rule that was never added from other errors. One that stays hands packets to nobody.
Status TakeRuleBack(const Value& step) {
  std::string network = step["network"].str();
  if (step["pid"].AsInt() != 0 && !StillRuns(step)) {
    // A pod keeps its network when a container restarts.
    network = PathOfNetwork(static_cast<uint64_t>(step["inode"].AsInt()));
    if (network.empty()) return Status::Ok();
  }
  (void)proxy::RunCommandNow(network, TextsOf(step["command"]), "");
  return Status::Ok();
}

Status SetClocksRight(const Value& step) {
  const std::string component = step["component"].str();
  const std::vector<int> pids =
      component.empty() ? ProcessesOfContainers(TextsOf(step["containers"])) : ProcessesOfComponent(component, "", "");
  for (const int pid : pids) RestoreClock(pid, step["clocks"].AsInt());
  return Status::Ok();
}

// What is gone needs no undo.
Status UndoStep(const Value& step) {
  if (step.Has("setting")) return WriteBack(step);
  if (step.Has("network")) return TakeRuleBack(step);
  if (step.Has("clocks")) return SetClocksRight(step);
  if (!step.Has("mount") || !StillRuns(step)) return Status::Ok();
  Status status = SetMountAccess(static_cast<int>(step["pid"].AsInt()), step["mount"].str(), Access::kWritable);
  return status.code() == Code::kNotFound || !StillRuns(step) ? Status::Ok() : status;
}

// A line that was cut off belongs to a step that was never done.
std::vector<Value> LinesOf(int file) {
  std::string text;
  char buffer[4096];
  for (ssize_t size = 0; (size = pread(file, buffer, sizeof buffer, static_cast<off_t>(text.size()))) > 0;)
    text.append(buffer, static_cast<size_t>(size));
  std::vector<Value> lines;
  for (const std::string_view line : Split(text, '\n')) {
    const auto parsed = api::ParseJson(line);
    if (parsed.ok()) lines.push_back(*parsed);
  }
  return lines;
}

// The caller has the lock. Whatever the error, the other steps are undone as well.
Status UndoLines(const std::string& path, int file) {
  std::vector<Value> lines = LinesOf(file);
  std::ranges::reverse(lines);
  Status status;
  for (const Value& line : lines) {
    if (Status undone = UndoStep(line); !undone.ok()) status = undone;
  }
  if (status.ok()) unlink(path.c_str());
  return status;
}

// Agents have folders of their own in the journal. Records of faults that were begun by hand are beside these.
std::vector<std::string> RecordsAround(const std::string& folder) {
  std::vector<std::string> folders = {folder, folder + "/.."};
  for (const std::string& name : containers::FoldersIn(folder)) folders.push_back(folder + "/" + name);
  std::vector<std::string> records;
  for (const std::string& each : folders) {
    for (const std::string& name : containers::NamesIn(each)) {
      if (name.ends_with(kEnding)) records.push_back(each + "/" + name);
    }
  }
  return records;
}

std::string FaultOf(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return std::string(name.substr(0, name.size() - kEnding.size()));
}

Value OfProcess(int pid, const char* what, const std::string& where) {
  return api::Obj({{what, where}, {"pid", pid}, {"started", StatOf(pid).started}});
}

Status Append(int file, const Value& line) {
  const std::string text = api::ToJson(line) + "\n";
  if (write(file, text.data(), text.size()) != static_cast<ssize_t>(text.size()) || fdatasync(file) != 0)
    return SystemError("write the journal");
  return Status::Ok();
}

// Ends the process that has the file, which undoes what the kernel undoes.
void EndOwner(int file) {
  const std::vector<Value> lines = LinesOf(file);
  if (lines.empty() || !lines.front().Has("owner")) return;
  const int pid = static_cast<int>(lines.front()["owner"].AsInt());
  if (StatOf(pid).started == lines.front()["started"].AsInt()) (void)SignalTo(pid, SIGKILL);
}

}  // namespace

Result<UndoRecord> UndoRecord::Open(const std::string& folder, const std::string& name) {
  const std::string path = folder + "/" + name + std::string(kEnding);
  for (;;) {
    if (Status made = containers::MakeFolders(folder, 0700); !made.ok()) return made;
    Fd file(open(path.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
    if (!file && errno == ENOENT) continue;  // the last one to leave has removed the folder
    if (!file) return SystemError("make " + path);
    if (flock(file.get(), LOCK_EX | LOCK_NB) != 0)
      return Status(Code::kAlreadyExists, "the fault " + name + " is already active");
    // Somebody may have undone and removed it between these calls.
    struct stat opened {};
    if (fstat(file.get(), &opened) != 0 || opened.st_nlink == 0) continue;
    if (opened.st_size > 0) {
      if (Status undone = UndoLines(path, file.get()); !undone.ok()) return undone;
      continue;
    }
    const int self = getpid();
    const Status begun = Append(file.get(), api::Obj({{"owner", self}, {"started", StatOf(self).started}}));
    if (!begun.ok()) return begun;
    return UndoRecord(path, std::move(file));
  }
}

UndoRecord::~UndoRecord() {
  if (file_) (void)Undo();
}

Status UndoRecord::Add(const Value& step) { return Append(file_.get(), step); }

Status UndoRecord::Undo() {
  const Fd file = std::move(file_);
  return UndoLines(path_, file.get());
}

std::string UndoRecord::OtherFaultOn(const std::string& path, const std::string& word) const {
  for (const std::string& record : RecordsAround(path_.substr(0, path_.rfind('/')))) {
    const Fd file(open(record.c_str(), O_RDONLY | O_CLOEXEC));
    if (!file || record == path_) continue;
    for (const Value& step : LinesOf(file.get())) {
      const bool is_same = PathInGroups(step["setting"].AsString()) == PathInGroups(path);
      if (is_same && step["text"].AsString().starts_with(word + " ")) return FaultOf(record);
    }
  }
  return "";
}

Value RestoreSetting(const std::string& path, const std::string& text, int owner) {
  return (owner == 0 ? api::Obj({{"setting", path}}) : OfProcess(owner, "setting", path)).With("text", text);
}

Value RestoreMount(int pid, const std::string& folder) { return OfProcess(pid, "mount", folder); }

Value RemoveRule(int pid, const std::string& network, const std::vector<std::string>& command) {
  return OfProcess(pid, "network", network)
      .With("inode", NetworkInode(network))
      .With("command", Value::Array({command.begin(), command.end()}));
}

Value RestoreClocks(int owner, const std::vector<std::string>& containers, const std::string& component) {
  const Value ids = Value::Array({containers.begin(), containers.end()});
  return api::Obj({{"clocks", owner}, {"containers", ids}, {"component", component}});
}

std::vector<UndoneFault> UndoAll(const std::string& folder, Running running) {
  std::vector<UndoneFault> undone;
  for (const std::string& name : containers::NamesIn(folder)) {
    if (!name.ends_with(kEnding)) continue;
    const std::string path = folder + "/" + name;
    const Fd file(open(path.c_str(), O_RDWR | O_CLOEXEC));
    if (!file) continue;
    if (running == Running::kEnd) EndOwner(file.get());
    // One that was killed lets go as soon as the kernel has ended it.
    if (flock(file.get(), LOCK_EX | (running == Running::kEnd ? 0 : LOCK_NB)) != 0) continue;
    struct stat opened {};
    if (fstat(file.get(), &opened) != 0 || opened.st_nlink == 0) continue;
    undone.push_back({FaultOf(path), UndoLines(path, file.get())});
  }
  return undone;
}

}  // namespace kp::chaos

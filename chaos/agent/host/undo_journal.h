// What has to be undone on this machine, written down before it is done.
//
// Each fault has a file of its own, which its process locks. The lock ends with the process, whatever ended it, and
// from then on anybody may undo what the file says.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {

class UndoRecord {
 public:
  static Result<UndoRecord> Open(const std::string& folder, const std::string& name);
  UndoRecord(UndoRecord&&) = default;
  UndoRecord& operator=(UndoRecord&&) = delete;
  ~UndoRecord();  // as Undo

  // On disk when this returns. Steps are made by the functions below.
  Status Add(const api::Value& step);
  // Undoes the steps, the last one first. After an error the record stays, for somebody who can undo them.
  Status Undo();
  // The name of another fault that has changed a setting of this file which begins with the same word; "": none.
  std::string OtherFaultOn(const std::string& path, const std::string& word) const;

 private:
  UndoRecord(std::string path, containers::Fd file) : path_(std::move(path)), file_(std::move(file)) {}

  std::string path_;
  containers::Fd file_;
};

// Writes the text into a file of the kernel, unless that is gone. One of a control group is also found from a container
// or from the node, whichever did not write the record. One of the process `owner` is left alone once that has ended.
api::Value RestoreSetting(const std::string& path, const std::string& text, int owner = 0);
// Makes a mount of the process writable again, if it still runs.
api::Value RestoreMount(int pid, const std::string& folder);
// Runs a command that removes a rule in a network, if that is still there. `pid` is the process whose it is; 0: none.
api::Value RemoveRule(int pid, const std::string& network, const std::vector<std::string>& command);
// Removes this owner's patch (clock_patch.h) from all processes of the containers, or of the component.
api::Value RestoreClocks(int owner, const std::vector<std::string>& containers, const std::string& component);

struct UndoneFault {
  std::string name;
  Status status;  // an error: it is still there
};
// Undoes what ended processes have left. kEnd ends those that still run.
enum class Running : unsigned char { kSpare, kEnd };
std::vector<UndoneFault> UndoAll(const std::string& folder, Running running);

}  // namespace kp::chaos

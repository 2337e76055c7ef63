// Replacements for the functions that the loaded shared libraries import.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

struct dl_phdr_info;

namespace kp::python {

// It overwrites entries of the libraries' global offset tables. Other threads may call the functions meanwhile, but
// only one at a time may use this object.
class ImportedFunctions {
 public:
  // The addresses of the replacements, by the names of the functions.
  using Replacements = std::map<std::string, void*, std::less<>>;

  // The program, and the libraries whose file names begin with one of `spared`, are left alone.
  ImportedFunctions(Replacements replacements, std::vector<std::string> spared)
      : replacements_(std::move(replacements)), spared_(std::move(spared)) {}

  // Covers the libraries that have been loaded since the last call. They stay loaded until `Restore`.
  void Replace();
  void Restore();

 private:
  struct Slot {
    void** address = nullptr;
    void* original = nullptr;
    bool is_read_only = false;
  };

  bool IsSpared(std::string_view path) const;
  void ReplaceIn(const dl_phdr_info& library);
  static void Write(const Slot& slot, void* function);

  const Replacements replacements_;
  const std::vector<std::string> spared_;
  std::map<std::string, void*> handles_;  // by path
  std::vector<Slot> slots_;
};

}  // namespace kp::python

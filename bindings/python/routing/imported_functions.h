// Replacements for the functions that the loaded shared libraries import.
#pragma once

#include <array>
#include <cstddef>
#include <span>

struct dl_phdr_info;

namespace kp::python {

// It overwrites entries of the libraries' global offset tables. Other threads may call the functions meanwhile, but
// only one at a time may use this object.
class ImportedFunctions {
 public:
  struct Replacement {
    const char* name;
    void* function;
  };

  // Covers the libraries that have been loaded since the last call. They stay loaded until `Restore`. The program, the
  // library of the replacements, and those whose file names begin with one of `spared`, are left alone.
  void Replace(std::span<const Replacement> replacements, std::span<const char* const> spared);
  void Restore();

 private:
  static constexpr size_t kMostLibraries = 4096;

  struct Library {
    char* path = nullptr;
    void* handle = nullptr;
  };
  struct Slot {
    void** address = nullptr;
    void* original = nullptr;
    bool is_read_only = false;
  };

  // Returns the number of libraries if it is not among them.
  size_t IndexOf(const char* path) const;
  void ReplaceIn(const dl_phdr_info& library, std::span<const Replacement> replacements);
  static void Write(const Slot& slot, void* function);

  std::array<Library, kMostLibraries> libraries_{};
  size_t library_count_ = 0;
  std::array<Slot, 4 * kMostLibraries> slots_{};
  size_t slot_count_ = 0;
};

}  // namespace kp::python

// Sources: elf(5) and dl_iterate_phdr(3).
#include "bindings/python/routing/imported_functions.h"

#include <dlfcn.h>
#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

namespace kp::python {
namespace {

template <typename Value>
Value* At(uintptr_t address) {
  return reinterpret_cast<Value*>(address);  // NOLINT(performance-no-int-to-ptr): ELF has addresses as numbers
}

uintptr_t StartOfPage(uintptr_t address) { return address & ~(static_cast<uintptr_t>(getpagesize()) - 1); }

template <typename Visit>
void ForEachLibrary(Visit visit) {
  const auto call = [](dl_phdr_info* library, size_t, void* function) {
    (*static_cast<Visit*>(function))(*library);
    return 0;
  };
  dl_iterate_phdr(call, &visit);
}

// The numbers of the two architectures do not collide: each library has only those of its own.
bool FillsOffsetTable(const Elf64_Rela& relocation) {
  const uint64_t type = ELF64_R_TYPE(relocation.r_info);
  return type == R_X86_64_JUMP_SLOT || type == R_X86_64_GLOB_DAT || type == R_AARCH64_JUMP_SLOT ||
         type == R_AARCH64_GLOB_DAT;
}

class Segments {
 public:
  explicit Segments(const dl_phdr_info& library) : base_(library.dlpi_addr) {
    for (const Elf64_Phdr& header : std::span(library.dlpi_phdr, library.dlpi_phnum)) {
      const uintptr_t begin = base_ + header.p_vaddr;
      if (header.p_type == PT_GNU_RELRO) read_only_ = {StartOfPage(begin), StartOfPage(begin + header.p_memsz)};
      if (header.p_type == PT_DYNAMIC) dynamic_ = At<const Elf64_Dyn>(begin);
    }
  }

  // The dynamic linker has added the base to these addresses only where the segment is writable.
  template <typename Entry>
  const Entry* Table(int64_t tag) const {
    const uintptr_t address = Value(tag);
    return At<const Entry>(address < base_ ? base_ + address : address);
  }
  std::span<const Elf64_Rela> Relocations(int64_t table, int64_t size) const {
    return {Table<Elf64_Rela>(table), Value(size) / sizeof(Elf64_Rela)};
  }
  bool IsReadOnly(uintptr_t address) const { return address >= read_only_.first && address < read_only_.second; }

 private:
  uint64_t Value(int64_t tag) const {
    for (const Elf64_Dyn* entry = dynamic_; entry != nullptr && entry->d_tag != DT_NULL; ++entry) {
      if (entry->d_tag == tag) return entry->d_un.d_val;
    }
    return 0;
  }

  const uintptr_t base_;
  const Elf64_Dyn* dynamic_ = nullptr;
  std::pair<uintptr_t, uintptr_t> read_only_;
};

bool Contains(const dl_phdr_info& library, const void* function) {
  return std::ranges::any_of(std::span(library.dlpi_phdr, library.dlpi_phnum), [&](const Elf64_Phdr& header) {
    return header.p_type == PT_LOAD &&
           reinterpret_cast<uintptr_t>(function) - (library.dlpi_addr + header.p_vaddr) < header.p_memsz;
  });
}

bool IsSpared(const char* path, std::span<const char* const> spared) {
  const char* slash = std::strrchr(path, '/');
  const char* name = slash == nullptr ? path : slash + 1;
  return *name == '\0' || std::ranges::any_of(spared, [&](const char* each) {
    return std::strncmp(name, each, std::strlen(each)) == 0;
  });
}

}  // namespace

void ImportedFunctions::Replace(std::span<const Replacement> replacements, std::span<const char* const> spared) {
  const size_t first = library_count_;
  ForEachLibrary([&](const dl_phdr_info& library) {
    const bool is_new = library_count_ < kMostLibraries && IndexOf(library.dlpi_name) == library_count_;
    if (!is_new || IsSpared(library.dlpi_name, spared) || Contains(library, replacements.front().function)) return;
    if (char* path = strdup(library.dlpi_name)) libraries_[library_count_++] = {path};
  });
  // The list has libraries that another thread is still relocating. dlopen waits for that.
  const std::span added = std::span(libraries_).subspan(first, library_count_ - first);
  library_count_ = first;
  for (const Library library : added) {
    void* handle = dlopen(library.path, RTLD_LAZY | RTLD_NOLOAD);
    if (handle == nullptr) {
      std::free(library.path);
    } else {
      libraries_[library_count_++] = {library.path, handle};
    }
  }
  ForEachLibrary([&](const dl_phdr_info& library) {
    const size_t index = IndexOf(library.dlpi_name);
    if (index >= first && index < library_count_) ReplaceIn(library, replacements);
  });
}

void ImportedFunctions::Restore() {
  for (const Slot& slot : std::span(slots_).first(slot_count_)) Write(slot, slot.original);
  for (const Library& library : std::span(libraries_).first(library_count_)) {
    dlclose(library.handle);
    std::free(library.path);
  }
  slot_count_ = library_count_ = 0;
}

size_t ImportedFunctions::IndexOf(const char* path) const {
  size_t index = 0;
  while (index < library_count_ && std::strcmp(libraries_[index].path, path) != 0) ++index;
  return index;
}

void ImportedFunctions::ReplaceIn(const dl_phdr_info& library, std::span<const Replacement> replacements) {
  const Segments segments(library);
  const auto* symbols = segments.Table<Elf64_Sym>(DT_SYMTAB);
  const auto* names = segments.Table<char>(DT_STRTAB);
  for (const auto table : {segments.Relocations(DT_JMPREL, DT_PLTRELSZ), segments.Relocations(DT_RELA, DT_RELASZ)}) {
    for (const Elf64_Rela& relocation : table) {
      if (!FillsOffsetTable(relocation)) continue;
      const Elf64_Sym& symbol = symbols[ELF64_R_SYM(relocation.r_info)];
      const auto found = std::ranges::find_if(
          replacements, [&](const Replacement& each) { return std::strcmp(each.name, names + symbol.st_name) == 0; });
      if (found == replacements.end() || symbol.st_shndx != SHN_UNDEF || slot_count_ == slots_.size()) continue;
      const uintptr_t address = library.dlpi_addr + relocation.r_offset;
      auto** entry = At<void*>(address);
      if (*entry == found->function) continue;  // the two tables may overlap
      slots_[slot_count_] = {entry, *entry, segments.IsReadOnly(address)};
      Write(slots_[slot_count_++], found->function);
    }
  }
}

void ImportedFunctions::Write(const Slot& slot, void* function) {
  auto* page = At<void>(StartOfPage(reinterpret_cast<uintptr_t>(slot.address)));
  if (slot.is_read_only && mprotect(page, 1, PROT_READ | PROT_WRITE) != 0) return;
  __atomic_store_n(slot.address, function, __ATOMIC_RELEASE);
  if (slot.is_read_only) mprotect(page, 1, PROT_READ);
}

}  // namespace kp::python

// Sources: elf(5) and dl_iterate_phdr(3).
#include "bindings/python/extension/imported_functions.h"

#include <dlfcn.h>
#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <set>
#include <span>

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
      if (header.p_type != PT_DYNAMIC) continue;
      for (const auto* entry = At<const Elf64_Dyn>(begin); entry->d_tag != DT_NULL; ++entry)
        dynamic_[entry->d_tag] = entry->d_un.d_val;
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
  uint64_t Value(int64_t tag) const { return dynamic_.contains(tag) ? dynamic_.at(tag) : 0; }

  const uintptr_t base_;
  std::map<int64_t, uint64_t> dynamic_;
  std::pair<uintptr_t, uintptr_t> read_only_;
};

}  // namespace

void ImportedFunctions::Replace() {
  std::set<std::string> added;
  ForEachLibrary([&](const dl_phdr_info& library) {
    if (!IsSpared(library.dlpi_name) && !handles_.contains(library.dlpi_name)) added.insert(library.dlpi_name);
  });
  // The list has libraries that another thread is still relocating. dlopen waits for that.
  std::erase_if(added, [&](const std::string& path) {
    void* handle = dlopen(path.c_str(), RTLD_LAZY | RTLD_NOLOAD);
    if (handle != nullptr) handles_[path] = handle;
    return handle == nullptr;
  });
  ForEachLibrary([&](const dl_phdr_info& library) {
    if (added.erase(library.dlpi_name) > 0) ReplaceIn(library);
  });
}

void ImportedFunctions::Restore() {
  for (const Slot& slot : slots_) Write(slot, slot.original);
  for (const auto& [path, handle] : handles_) dlclose(handle);
  slots_.clear();
  handles_.clear();
}

bool ImportedFunctions::IsSpared(std::string_view path) const {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.empty() || std::ranges::any_of(spared_, [&](const std::string& each) { return name.starts_with(each); });
}

void ImportedFunctions::ReplaceIn(const dl_phdr_info& library) {
  const Segments segments(library);
  const auto* symbols = segments.Table<Elf64_Sym>(DT_SYMTAB);
  const auto* names = segments.Table<char>(DT_STRTAB);
  for (const auto table : {segments.Relocations(DT_JMPREL, DT_PLTRELSZ), segments.Relocations(DT_RELA, DT_RELASZ)}) {
    for (const Elf64_Rela& relocation : table) {
      if (!FillsOffsetTable(relocation)) continue;
      const Elf64_Sym& symbol = symbols[ELF64_R_SYM(relocation.r_info)];
      const auto found = replacements_.find(std::string_view(names + symbol.st_name));
      if (found == replacements_.end() || symbol.st_shndx != SHN_UNDEF) continue;
      const uintptr_t address = library.dlpi_addr + relocation.r_offset;
      auto** entry = At<void*>(address);
      if (*entry == found->second) continue;  // the two tables may overlap
      Write(slots_.emplace_back(Slot{entry, *entry, segments.IsReadOnly(address)}), found->second);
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

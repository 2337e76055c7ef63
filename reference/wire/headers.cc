#include "reference/wire/headers.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::wire {

size_t SizeOfParts(const std::vector<SharedBytes>& parts) {
  size_t size = 0;
  for (const SharedBytes& part : parts) size += part->size();
  return size;
}

std::string JoinParts(const std::vector<SharedBytes>& parts) {
  std::string whole;
  whole.reserve(SizeOfParts(parts));
  for (const SharedBytes& part : parts) whole += *part;
  return whole;
}

// Its bytes follow.
struct Headers::Block {
  Block* earlier;
  size_t size;
  size_t used;
};

void Headers::FreeBlocks::operator()(Block* block) const {
  while (block != nullptr) {
    const Block gone = *block;
    std::allocator<char>().deallocate(reinterpret_cast<char*>(block), sizeof(Block) + gone.size);
    block = gone.earlier;
  }
}

std::string_view Headers::Keep(std::string_view text) {
  constexpr size_t kUsualSize = 320 - sizeof(Block);
  if (last_block_ == nullptr || last_block_->size - last_block_->used < text.size()) {
    const size_t size = std::max(text.size(), kUsualSize);
    last_block_.reset(new (std::allocator<char>().allocate(sizeof(Block) + size))
                          Block{last_block_.release(), size, 0});
  }
  char* const to = reinterpret_cast<char*>(last_block_.get() + 1) + last_block_->used;
  last_block_->used += text.copy(to, text.size());
  return {to, text.size()};
}

Headers::Headers(std::initializer_list<Field> fields) {
  for (const auto& [name, value] : fields) Add(name, value);
}

Headers::Headers(const Headers& other) {
  for (const auto& [name, value] : other.fields_) Add(name, value);
}

void Headers::Add(std::string_view name, std::string_view value) {
  if (fields_.empty()) fields_.reserve(8);
  fields_.emplace_back(Keep(name), Keep(value));
}

void Headers::Insert(size_t place, std::string_view name, std::string_view value) {
  fields_.emplace(fields_.begin() + static_cast<std::ptrdiff_t>(place), Keep(name), Keep(value));
}

void Headers::Set(std::string_view name, std::string_view value) {
  Remove(name);
  Add(name, value);
}

void Headers::Remove(std::string_view name) {
  std::erase_if(fields_, [name](const auto& field) { return field.first == name; });
}

std::string_view Headers::Get(std::string_view name) const {
  for (const auto& [key, value] : fields_) {
    if (key == name) return value;
  }
  return {};
}

std::vector<std::string_view> Headers::All(std::string_view name) const {
  std::vector<std::string_view> values;
  for (const auto& [key, value] : fields_) {
    if (key == name) values.push_back(value);
  }
  return values;
}

bool Headers::Has(std::string_view name) const {
  return std::any_of(fields_.begin(), fields_.end(), [name](const auto& field) { return field.first == name; });
}

std::string EscapeHeaderName(std::string_view text) {
  constexpr std::string_view kPlain = "!#$&'*+-.^_`|~";
  std::string escaped;
  for (const char c : text) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    escaped += letter || kPlain.find(c) != std::string_view::npos ? std::string(1, c) : PercentEncode({&c, 1});
  }
  return escaped;
}

Result<Target> ParseTarget(std::string_view target) {
  const Status bad(Code::kInvalidArgument, "malformed request target");
  for (std::string_view scheme : {"http://", "https://"}) {
    std::string_view rest = target;
    if (!ConsumePrefix(rest, scheme)) continue;
    const size_t slash = rest.find_first_of("/?");
    target = slash == std::string_view::npos ? std::string_view("/") : rest.substr(slash);
  }
  const size_t mark = target.find('?');
  const std::string_view raw_path = target.substr(0, mark);
  if ((raw_path.empty() || raw_path[0] != '/') && raw_path != "*") return bad;
  Target parsed;
  auto path = PercentDecode(raw_path, false);
  if (!path) return bad;
  parsed.path = std::move(*path);
  if (mark == std::string_view::npos) return parsed;
  for (std::string_view part : Split(target.substr(mark + 1), '&')) {
    if (part.empty()) continue;
    const size_t equals = part.find('=');
    auto name = PercentDecode(part.substr(0, equals), true);
    auto value = PercentDecode(equals == std::string_view::npos ? std::string_view() : part.substr(equals + 1), true);
    if (!name || !value) return bad;
    parsed.query.emplace_back(std::move(*name), std::move(*value));
  }
  return parsed;
}

}  // namespace kp::wire

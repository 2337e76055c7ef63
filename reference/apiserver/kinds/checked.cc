#include "reference/apiserver/kinds/checked.h"

#include <cstring>

#include "reference/base/check.h"

namespace kp::apiserver {

using api::Value;

Checked::Checked(const Value& value, std::string_view path, api::FieldCauses& causes)
    : value_(&value), causes_(&causes) {
  if (!path.empty()) nodes_[depth_++] = {path.data(), static_cast<uint32_t>(path.size()), Kind::kField};
}

Checked::Checked(const Checked& parent, const Node& step, const Value& value)
    : value_(&value), causes_(parent.causes_), depth_(parent.depth_ + 1) {
  CHECK(parent.depth_ < kMaxDepth) << parent.path();
  // Nearly all paths are short, and a copy of a constant size needs no call.
  constexpr size_t kShort = 4;
  std::memcpy(nodes_.data(), parent.nodes_.data(), kShort * sizeof(Node));
  if (parent.depth_ > kShort) nodes_ = parent.nodes_;
  nodes_[parent.depth_] = step;
}

Checked Checked::Item(size_t index) const {
  return {*this, {"", static_cast<uint32_t>(index), Kind::kIndex}, (*value_)[index]};
}

Checked Checked::Holding(const Value& value) const {
  Checked next = *this;
  next.value_ = &value;
  return next;
}

std::string Checked::path() const {
  std::string path;
  for (size_t i = 0; i < depth_; ++i) {
    const Node& node = nodes_[i];
    const std::string_view text(node.text, node.kind == Kind::kIndex ? 0 : node.size);
    switch (node.kind) {
      case Kind::kField: path = api::ChildPath(path, text); break;
      case Kind::kIndex: path = api::IndexPath(path, node.size); break;
      case Kind::kKey: path = api::KeyPath(path, text); break;
    }
  }
  return path;
}

void Checked::Required(std::string_view detail) const { causes_->push_back(api::RequiredCause(path(), detail)); }
void Checked::Invalid(std::string_view detail) const { causes_->push_back(api::InvalidCause(path(), *value_, detail)); }
void Checked::Invalid(const api::NameErrors& details) const {
  for (const std::string& detail : details) Invalid(detail);
}
void Checked::InvalidAsWhole(std::string_view detail) const {
  causes_->push_back({"FieldValueInvalid", path(), "Invalid value: " + std::string(detail)});
}
void Checked::Forbidden(std::string_view detail) const { causes_->push_back(api::ForbiddenCause(path(), detail)); }
void Checked::Duplicate() const { causes_->push_back(api::DuplicateCause(path(), *value_)); }
void Checked::NotFound() const { causes_->push_back(api::NotFoundCause(path(), *value_)); }
void Checked::NotSupported(const std::vector<std::string>& supported) const {
  causes_->push_back(api::NotSupportedCause(path(), *value_, supported));
}
void Checked::TooLong(int64_t max_bytes) const { causes_->push_back(api::TooLongCause(path(), max_bytes)); }
void Checked::TooMany(int64_t max) const {
  causes_->push_back(api::TooManyCause(path(), static_cast<int64_t>(value_->size()), max));
}

}  // namespace kp::apiserver

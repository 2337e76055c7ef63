// The hash of a pod template, which names what a controller creates for it.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::controllers {

// Ten characters. `collisions` counts how often the name was taken; each gives another hash.
std::string TemplateHash(const api::Value& pod_template, int64_t collisions);

// "web-7vrnvdd5tz". The owner's name is cut if the whole would be too long for a name.
std::string NameWithHash(std::string_view owner, std::string_view hash);

}  // namespace kp::controllers

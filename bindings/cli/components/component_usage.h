// What --help says of the commands that run one component of a cluster.
#pragma once

#include <string>
#include <string_view>

namespace kp::cli {

// "" for another command.
std::string UsageOfComponent(std::string_view subcommand);

}  // namespace kp::cli

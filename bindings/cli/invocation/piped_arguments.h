// Lets a command line name a pipe, such as /dev/stdin or the shell's <(COMMAND), in place of an input file.
#pragma once

#include "reference/base/status.h"

namespace kp::cli {

// Reads each such pipe to its end, and puts a file in memory in its place. That file can be read repeatedly, also by
// child processes. If `for_children` is set, standard input gets another name in `argv`, because they do not inherit
// it. A pipe with more than `limit` bytes is an error.
Status BufferPipedArguments(int argc, char** argv, size_t limit, bool for_children);

}  // namespace kp::cli

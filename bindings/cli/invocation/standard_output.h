// The check that a command's standard output has been written.
#pragma once

namespace kp::cli {

// Returns the exit code of a command that has ended with `code`. If some of its output is lost, for example on a full
// disk, a success becomes kEnvironment. A reader that has closed its pipe, as `head` does, has lost nothing.
int WithOutputChecked(int code);

}  // namespace kp::cli

// Completion of command lines for shells.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kp::cli {

struct Candidate {
  std::string word;
  std::string text;  // a description; may be empty
};

// Completes the last of `words`, which follow "kubeproof" and may be empty. Returns no candidates where a file name is
// expected, or anything else that only the user knows.
std::vector<Candidate> Complete(const std::vector<std::string>& words);

// Returns a list that the command table refers to by name, such as "workloads". It is empty for an unknown name.
// "faults:" lists what can follow a colon in a value of the list "faults".
std::vector<Candidate> KnownValues(std::string_view list);
// Adds a list that only one program has. The name must be a literal.
void AddKnownValues(std::string_view list, std::vector<Candidate> (*values)());

}  // namespace kp::cli

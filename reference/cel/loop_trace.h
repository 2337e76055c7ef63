// The loops that an evaluation runs, such as those of all() and filter(), with their numbers of elements.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "reference/cel/program.h"
#include "reference/cel/syntax_tree.h"

namespace kp::cel {

struct LoopRun {
  size_t at = 0;  // as in the loop's Expr
  size_t elements = 0;
  bool has_empty_result = false;  // it returned a list or a map without elements
};

// Evaluates `expr` up to the cost `limit`. A loop has one entry for each time that the evaluation reached it.
std::vector<LoopRun> TraceLoops(const Expr& expr, const Variables& variables, uint64_t limit);

}  // namespace kp::cel

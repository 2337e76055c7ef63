// The most that an expression can cost, before it is evaluated.
// Sources: github.com/google/cel-go v0.29.2 checker/cost.go and ext; k8s.io/apiserver v0.37.0 pkg/cel/library/cost.go.
#pragma once

#include <cstdint>

#include "reference/cel/checker.h"
#include "reference/cel/syntax_tree.h"
#include "reference/cel/type.h"

namespace kp::cel {

// Neither overflows: both stop at the largest number.
uint64_t SumOfCosts(uint64_t a, uint64_t b);
uint64_t ProductOfCosts(uint64_t a, uint64_t b);

// `subject` is the type of all variables; its `most_size` and those of its parts say how large values can be.
uint64_t EstimateCost(const Expr& expr, const Checking& checking, const Type& subject);

}  // namespace kp::cel

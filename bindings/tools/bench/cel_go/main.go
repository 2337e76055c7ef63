// What an evaluation costs cel-go, beside `kubeproof tool bench cel`. Reads a file with
//
//	{"variables": {"self": ...}, "expressions": ["..."], "seconds": 0.1}
//
// and prints for each expression how many microseconds of processor time one evaluation takes. The options are those
// of Kubernetes (k8s.io/apiserver/pkg/cel/environment).
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"syscall"
	"time"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/ext"
	"github.com/google/cel-go/interpreter"
)

const (
	costLimit      = 1_000_000 // of one rule
	checkFrequency = 100       // how often a loop looks whether it is cancelled
	batch          = 1000
)

type load struct {
	Variables   map[string]any
	Expressions []string
	Seconds     float64
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// Whole numbers are int64, as in the objects of Kubernetes.
func plain(value any) any {
	switch value := value.(type) {
	case json.Number:
		if whole, err := value.Int64(); err == nil {
			return whole
		}
		return must(value.Float64())
	case []any:
		for i := range value {
			value[i] = plain(value[i])
		}
	case map[string]any:
		for key := range value {
			value[key] = plain(value[key])
		}
	}
	return value
}

// Of all threads: the collector's work counts.
func processorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		log.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func compile(env *cel.Env, expression string) cel.Program {
	ast, issues := env.Compile(expression)
	if issues.Err() != nil {
		log.Fatal(issues.Err())
	}
	return must(env.Program(ast, cel.EvalOptions(cel.OptOptimize, cel.OptTrackCost), cel.CostLimit(costLimit),
		cel.CostTrackerOptions(interpreter.PresenceTestHasCost(false)), cel.InterruptCheckFrequency(checkFrequency)))
}

func evaluate(program cel.Program, variables any) {
	if value, _, err := program.ContextEval(context.Background(), variables); err != nil || value != types.True {
		log.Fatal("expected true: ", value, err)
	}
}

func main() {
	var wanted load
	decoder := json.NewDecoder(must(os.Open(os.Args[1])))
	decoder.UseNumber()
	if err := decoder.Decode(&wanted); err != nil {
		log.Fatal(err)
	}
	plain(wanted.Variables)
	options := []cel.EnvOption{cel.HomogeneousAggregateLiterals(), cel.DefaultUTCTimeZone(true),
		cel.CrossTypeNumericComparisons(true), cel.OptionalTypes(), ext.Strings(ext.StringsVersion(2)), ext.Sets()}
	for name := range wanted.Variables {
		options = append(options, cel.Variable(name, cel.DynType))
	}
	env := must(cel.NewEnv(options...))
	for _, expression := range wanted.Expressions {
		program := compile(env, expression)
		evaluations := 0
		begin := processorTime()
		for evaluations == 0 || processorTime()-begin < time.Duration(wanted.Seconds*float64(time.Second)) {
			for range batch {
				evaluate(program, wanted.Variables)
			}
			evaluations += batch
		}
		fmt.Println(float64(processorTime()-begin) / 1e3 / float64(evaluations))
	}
}

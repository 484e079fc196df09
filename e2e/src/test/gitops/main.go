// Judges objects with the interpreters of Argo CD and Flux, set up as those programs set them up.
//
// The first JSON value on standard input holds the rules, and each further one is an object.
// Each object gets one line of JSON. A rule that cannot run ends the program.
package main

import (
	"encoding/json"
	"log"
	"os"
	"path"

	"github.com/google/cel-go/cel"
	lua "github.com/yuin/gopher-lua"
)

type object = map[string]any

type fluxCheck struct{ APIVersion, Kind, InProgress, Failed, Current string }

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	in.UseNumber()
	var rules struct {
		Argo map[string]string
		Flux []fluxCheck
	}
	check(in.Decode(&rules))
	// Flux ignores the version of a check, and refuses two for one kind.
	flux := map[string][]fluxStep{}
	for _, entry := range rules.Flux {
		key := path.Dir(entry.APIVersion) + "_" + entry.Kind
		if flux[key] != nil {
			log.Fatalf("two checks for %s", key)
		}
		flux[key] = parseFlux(entry)
	}
	for in.More() {
		var subject object
		check(in.Decode(&subject))
		withIntegers(subject)
		key := path.Dir(subject["apiVersion"].(string)) + "_" + subject["kind"].(string)
		script := rules.Argo["resource.customizations.health."+key]
		if script == "" || flux[key] == nil {
			log.Fatalf("no rule for %s", key)
		}
		status, message := askArgo(script, subject)
		check(out.Encode(object{"argo": status, "message": message, "flux": askFlux(flux[key], subject)}))
	}
}

// A script in argocd-cm has neither string nor math. Argo CD also offers package and a part of os.
func askArgo(script string, subject object) (status, message string) {
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	lua.OpenBase(state)
	lua.OpenTable(state)
	state.SetTop(0)
	state.SetGlobal("obj", toLua(state, subject))
	check(state.DoString(script))
	answer := state.Get(-1).(*lua.LTable)
	return lua.LVAsString(answer.RawGetString("status")), lua.LVAsString(answer.RawGetString("message"))
}

func toLua(state *lua.LState, value any) lua.LValue {
	table := state.NewTable()
	switch typed := value.(type) {
	case object:
		for key, field := range typed {
			table.RawSetString(key, toLua(state, field))
		}
	case []any:
		for _, item := range typed {
			table.Append(toLua(state, item))
		}
	case string:
		return lua.LString(typed)
	case int64:
		return lua.LNumber(typed)
	case bool:
		return lua.LBool(typed)
	default:
		return lua.LNil
	}
	return table
}

type fluxStep struct {
	status  string
	program cel.Program
}

// Flux parses without checking types, and asks in this order.
func parseFlux(entry fluxCheck) (steps []fluxStep) {
	env, err := cel.NewEnv()
	check(err)
	for _, pair := range [][2]string{{"InProgress", entry.InProgress}, {"Failed", entry.Failed}, {"Current", entry.Current}} {
		if pair[1] != "" {
			tree, issues := env.Parse(pair[1])
			check(issues.Err())
			program, err := env.Program(tree, cel.EvalOptions(cel.OptOptimize))
			check(err)
			steps = append(steps, fluxStep{pair[0], program})
		}
	}
	return steps
}

func askFlux(steps []fluxStep, subject object) string {
	status, _ := subject["status"].(object)
	if seen, ok := status["observedGeneration"]; ok && seen != subject["metadata"].(object)["generation"] {
		return "InProgress"
	}
	for _, step := range steps {
		result, _, err := step.program.Eval(subject)
		// Each top-level field is a variable, so no expression can test for status. Flux waits on.
		if err != nil && status == nil {
			break
		}
		check(err)
		if result.Value().(bool) {
			return step.status
		}
	}
	return "InProgress"
}

// Kubernetes' clients read whole numbers as int64.
func withIntegers(value any) any {
	switch typed := value.(type) {
	case object:
		for key, field := range typed {
			typed[key] = withIntegers(field)
		}
	case []any:
		for i, item := range typed {
			typed[i] = withIntegers(item)
		}
	case json.Number:
		if whole, err := typed.Int64(); err == nil {
			return whole
		}
	}
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

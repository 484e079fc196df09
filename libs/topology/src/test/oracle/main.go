// Computes the results in cases.jsonl with the Go libraries that Cluster API uses.
// To add a case, append a line without a result and run, in this folder:
//
//	go run -mod=mod . cases.jsonl
//
// The first line holds the variables and the spec that all cases share.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path"
	"slices"
	"strings"
	"text/template"

	"github.com/Masterminds/sprig/v3"
	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	v1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/yaml"
)

type raw = json.RawMessage

type line struct {
	Template  string   `json:"template,omitempty"`
	Names     []string `json:"names,omitempty"`
	EnabledIf string   `json:"enabledIf,omitempty"`
	Patch     raw      `json:"patch,omitempty"`
	Schema    raw      `json:"schema,omitempty"`
	Value     raw      `json:"value,omitempty"`
	Old       raw      `json:"old,omitempty"`
	Go        any      `json:"go"`             // null when Go refuses it
	Here      raw      `json:"here,omitempty"` // where we differ on purpose
}

var shared struct{ Variables, Spec raw }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func render(text string) (string, error) {
	var variables map[string]any
	must(0, json.Unmarshal(shared.Variables, &variables))
	var out strings.Builder
	parsed, err := template.New("").Funcs(sprig.HermeticTxtFuncMap()).Parse(text)
	if err == nil {
		err = parsed.Execute(&out, variables)
	}
	return out.String(), err
}

func rendered(text string) (raw, error) {
	out, err := render(text)
	if err != nil {
		return nil, err
	}
	return yaml.YAMLToJSON([]byte(out))
}

// A path such as a.b[0] is a JSON pointer in another spelling.
func lookUp(variable string) (raw, error) {
	from := "/" + strings.NewReplacer(".", "/", "[", "/", "]", "").Replace(variable)
	copying := must(jsonpatch.DecodePatch([]byte(`[{"op":"copy","path":"/found","from":"` + from + `"}]`)))
	var result struct{ Found raw }
	out, err := copying.Apply(shared.Variables)
	if err == nil {
		err = json.Unmarshal(out, &result)
	}
	return result.Found, err
}

// Patches the template of the worker class gpu-worker.
func patch(one line) (any, error) {
	document := must(json.Marshal(map[string]raw{"spec": shared.Spec}))
	matches := func(name string) bool { return must(path.Match(name, "gpu-worker")) }
	if one.Names != nil && !slices.ContainsFunc(one.Names, matches) {
		return raw(document), nil
	}
	if one.EnabledIf != "" {
		if on, err := rendered(one.EnabledIf); string(on) != "true" {
			return raw(document), err
		}
	}
	var operations []map[string]raw
	must(0, json.Unmarshal(one.Patch, &operations))
	for _, operation := range operations {
		if source, ok := operation["valueFrom"]; ok {
			var from struct{ Variable, Template string }
			err := json.Unmarshal(source, &from)
			if from.Variable != "" {
				operation["value"], err = lookUp(from.Variable)
			} else {
				operation["value"], err = rendered(from.Template)
			}
			if err != nil {
				return nil, err
			}
		}
	}
	out, err := must(jsonpatch.DecodePatch(must(json.Marshal(operations)))).Apply(document)
	return raw(out), err
}

func holder(value raw) map[string]any {
	held := map[string]any{}
	if value != nil {
		must(0, kjson.Unmarshal([]byte(`{"v":`+string(value)+`}`), &held))
	}
	return held
}

// Defaults and checks a variable as Kubernetes does a field of a custom resource.
func variable(one line) (any, error) {
	var external v1.JSONSchemaProps
	var props apiextensions.JSONSchemaProps
	must(0, json.Unmarshal([]byte(`{"type":"object","required":["v"],"properties":{"v":`+string(one.Schema)+`}}`), &external))
	must(0, v1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&external, &props, nil))
	structural := must(schema.NewStructural(&props))
	value := holder(one.Value)
	defaulting.Default(value, structural)
	validator, _, err := validation.NewSchemaValidator(&props)
	wrong := validation.ValidateCustomResource(nil, value, must(validator, err))
	if len(wrong) == 0 {
		wrong, _ = cel.NewValidator(structural, false, 1e6).Validate(context.Background(), nil, structural, value, holder(one.Old), 1e7)
	}
	unknown := pruning.PruneWithOptions(value, structural, false, schema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
	if len(wrong)+len(unknown) > 0 {
		return nil, errors.New("invalid")
	}
	return value["v"], nil
}

func main() {
	lines := bytes.Split(bytes.TrimSpace(must(os.ReadFile(os.Args[1]))), []byte("\n"))
	must(0, json.Unmarshal(lines[0], &shared))
	out := bytes.NewBufferString(string(lines[0]) + "\n")
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	for _, text := range lines[1:] {
		var one line
		err := json.Unmarshal(text, &one)
		switch must(0, err); {
		case one.Patch != nil:
			one.Go, err = patch(one)
		case one.Schema != nil:
			one.Go, err = variable(one)
		default:
			one.Go, err = render(one.Template)
		}
		if err != nil {
			one.Go = nil
		}
		must(0, encoder.Encode(one))
	}
	must(0, os.WriteFile(os.Args[1], out.Bytes(), 0o644))
}

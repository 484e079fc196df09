module oracle

go 1.26.0

require (
	github.com/Masterminds/semver/v3 v3.4.0
	github.com/Masterminds/sprig/v3 v3.3.0
	github.com/evanphx/json-patch/v5 v5.9.11
	k8s.io/apiextensions-apiserver v0.36.3
	sigs.k8s.io/yaml v1.6.0
)

# This configuration has not run on GitHub yet.
# It leaves out e2e/last-release, which must stay as released. CONTRIBUTING.md lists the other pinned versions.
version: 2
updates:
- package-ecosystem: maven
  directory: /
  schedule: {interval: weekly}
  groups:
    patches:
      update-types: [patch]
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
- package-ecosystem: pip
  directories: [/examples/python, /e2e/src/test/python, /deploy/manual]
  schedule: {interval: monthly}

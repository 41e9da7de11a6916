version: "2"
run:
  relative-path-mode: wd
  allow-parallel-runners: true
linters:
  default: standard
  disable: [govet] # "make verify" runs vet on all files
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false

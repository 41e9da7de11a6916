version: "2"
run:
  relative-path-mode: wd
  allow-parallel-runners: true
linters:
  default: standard
  disable: [govet] # "make verify" runs vet on all files
  exclusions:
    rules:
      # Version 2.12 takes the methods of web's generic interfaces for unused, and all that they call.
      - linters: [unused]
        path: ^web/[^/]+\.go$
issues:
  max-issues-per-linter: 0
  max-same-issues: 0
  uniq-by-line: false

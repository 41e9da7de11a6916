# The commands people run; CI runs the same ones.

SUITES = stores servers forms client pages starter releases examples
LEDGER_PARTS = full-ledger-Chromium full-ledger-Firefox full-ledger-WebKit
FULL_PARTS = full-test $(SUITES:%=full-%) $(LEDGER_PARTS) full-update full-race full-crash full-fuzz full-bench full-versions \
	full-latest-short full-latest-long full-newest
.PHONY: run test $(SUITES:%=test-%) suites compile race race-all crash newest latest old-gin full $(FULL_PARTS) client bench bench-peers \
	verify timed-verify compat verify-sums verify-generated tidy lint modern generate fuzz mutate docs site screenshot

# All targets compile with the same flags, so that they share the build cache. With -trimpath, that cache also serves other clones, and the
# applications that tests create in temporary folders. Leaving out the debug information saves time.
export GOFLAGS := $(filter-out -trimpath -gcflags=all=-dwarf=false,$(shell go env GOFLAGS)) -trimpath -gcflags=all=-dwarf=false
# The compiler, the linters and the tests need less CPU time if they collect garbage less often. Benchmarks keep the defaults.
CHECKS = compile verify compat lint test $(SUITES:%=test-%) full-test $(SUITES:%=full-%) $(LEDGER_PARTS) full-update
$(CHECKS): export GOGC ?= 400
$(CHECKS): export GOMEMLIMIT ?= 4GiB
# Tests open thousands of connections to PostgreSQL. These targets leave out the handshake of TLS, unless the server demands it.
$(SUITES:%=test-%): export PGSSLMODE ?= allow

run: ## the shop, on an SQLite file in this folder: http://127.0.0.1:8080
	go run ./examples/shop

# folders_with FILE lists the folders that have such a file, except those that the go command ignores.
folders_with = $(sort $(patsubst %/$(1),%,$(shell find . \( -name .git -o -name node_modules -o -name testdata -o -name '_*' \) -prune -o -name $(1) -print)))
MODULES = $(call folders_with,go.mod)
# In each of these folders, the pattern "work" matches all packages of the workspace's modules.
WORKSPACES = $(call folders_with,go.work)
# each FOLDERS,COMMAND runs a command in each folder, and fails at the end if one has failed.
each = status=0; for folder in $(1); do (cd $$folder && $(2)) || { echo "failed in $$folder" >&2; status=1; }; done; exit $$status

# test_flags has the words of TESTFLAGS in quotes, so that neither make nor the shell reads the $ or | of a pattern.
test_flags = $(foreach flag,$(subst ",,$(subst ',,$(value TESTFLAGS))),'$(flag)')

# internal/testing/suite says which folders each suite has. PACKAGES=./web/... selects some of them, and TESTFLAGS='-run S1_ -v' goes to "go test".
test: ## the library on SQLite and one journey through the shop; it needs only Go, and ends with what it has left out
	@go run ./internal/testing/suite run test $(PACKAGES) $(test_flags)

$(SUITES:%=test-%): test-%: ## the other suites, which fail if a server or a browser is missing
	@go run ./internal/testing/suite run $* $(PACKAGES) $(test_flags)

suites: $(SUITES:%=test-%) ## all of them, one after another

compile: ## fills the build cache
	go list -export -deps work >/dev/null

# Browsers, other processes and the suites of the servers are too slow for the race detector.
SLOW = '^hello$$|/(repotest|static|cmd|docs|examples|costs|fleet|crash|field|systemtest/rows|upgrade|benchtest|postgres|mysql)(/|$$)'
# SQLite's translated C code keeps its data outside Go's heap, which the race detector does not watch. Instrumenting it only costs time.
UNWATCHED = $(patsubst %,-gcflags=modernc.org/%=-race=false,sqlite/lib libc/... memory)
# These packages have little or no concurrency of their own, or only serve tests. That of web is in internal/hub and web/internal. Only "make race-all" runs their tests under the race detector.
SEQUENTIAL = '/(actors|digest|delta|filetype|form|human|metrics|lists|origin|wire|admin|nats|redis|model|queue|schema|sqlfile|storetest|views|dashboard|files|s3|lengths|neighbors|web|webtest)$$'
raced = go list $(or $(PACKAGES),work) | grep -vE $(SLOW)
test_race = go test -race $(UNWATCHED) -vet=off -p 3 -parallel 3 -timeout 1h
race: ## the tests of the packages with concurrency under the race detector, with fewer random rounds
	$(test_race) -short $(or $(PACKAGES),$$($(raced) | grep -vE $(SEQUENTIAL))) $(test_flags)

race-all: ## all tests of all packages that are fast enough under the race detector
	$(test_race) $$($(raced)) $(test_flags)

CRASH ?= 2m
CRASH_ON ?= sqlite postgres mysql
crash: ## kill and stop worker processes at every point in turn and then for CRASH at random, on each database, and check what is left
	LOCKSTEP_CRASH_DURATION=$(CRASH) LOCKSTEP_CRASH_ON="$(CRASH_ON)" go test -count=1 -timeout 0 -v -run '^TestCrash' ./internal/systemtest/crash

NEWEST ?= /tmp/lockstep-newest
newest: ## the tests of the server databases on the newest MySQL and PostgreSQL, which .ci/newest downloads into the folder NEWEST
	eval "$$(.ci/newest $(NEWEST))" && go test -p 1 -count=1 -timeout 0 ./runtime/store/mysql ./runtime/store/postgres ./sqldb ./table ./internal/systemtest/field ./internal/systemtest/crash ./internal/systemtest/upgrade

LATEST ?= test suites
latest: ## the targets in LATEST with the latest version of each dependency, in a copy of the tree; go.mod names the oldest versions
	.ci/latest $(MAKE) --keep-going $(LATEST)

old-gin: ## the recipes for existing applications with Gin 1.10, whose response writer differs from that of later versions
	copy=$$(mktemp -d) && trap 'rm -rf "$$copy"' EXIT && cd docs/code/existing && cp go.mod go.sum "$$copy" && \
	export GOWORK=off GOFLAGS="$$GOFLAGS -mod=mod -modfile=$$copy/go.mod" && \
	go get github.com/gin-gonic/gin@v1.10.1 github.com/gin-contrib/gzip@v1.2.3 && go test -vet=off ./neighbors ./tasks

full: $(FULL_PARTS) ## a night's work before a release; each part takes less than an hour, and "make -k full" goes on after a failure

full-test $(SUITES:%=full-%): full-%: ## a suite with each case at its full size, new seeds, and all browsers, and the data of all releases; ROUNDS for the slow random tests
	LOCKSTEP_TEST_FULL=1 LOCKSTEP_TEST_ROUNDS=$(ROUNDS) go run ./internal/testing/suite run $* $(PACKAGES) -count=1 $(test_flags)

full-ledger-Chromium: ROUNDS = 250
full-ledger-Firefox full-ledger-WebKit: ROUNDS = 100
$(LEDGER_PARTS): full-ledger-%: ## ROUNDS of each kind in one browser
	LOCKSTEP_TEST_FULL=1 LOCKSTEP_TEST_ROUNDS=$(ROUNDS) go run ./internal/testing/suite run forms ./static/internal/ledgertest -count=1 -run /$* $(test_flags)

full-update: ROUNDS = 10
full-update: ## ROUNDS of random edits before an update from the last release
	LOCKSTEP_TEST_FULL=1 LOCKSTEP_TEST_ROUNDS=$(ROUNDS) go run ./internal/testing/suite run starter ./cmd/lockstep -count=1 -run TestUpdateBrings $(test_flags)

full-race:
	$(MAKE) race-all TESTFLAGS=-count=1

full-crash: CRASH = 15m
full-crash: crash

full-fuzz: FUZZTIME = 90s
full-fuzz: fuzz

full-bench:
	$(MAKE) bench BENCHTIME=1x

full-versions: modern old-gin compat

LONG_SUITES = forms client starter
full-latest-short:
	$(MAKE) latest LATEST='test $(patsubst %,test-%,$(filter-out $(LONG_SUITES),$(SUITES)))'

full-latest-long:
	$(MAKE) latest LATEST='$(LONG_SUITES:%=test-%)'

full-newest: newest

client: ## what the browser client is checked with, from npm, and then its types and its side of the protocol
	npm --prefix static ci
	LOCKSTEP_TEST_REQUIRE_NODE=1 go test -count=1 -v -run '^TestClient$$' ./static

BENCHTIME ?= 1s
bench: ## the benchmarks, and workflows side by side with DBOS and River; BENCHTIME=1x just proves that they run
	go test -run '^$$' -bench . -benchtime $(BENCHTIME) work
	go -C benchmarks run ./workflows $(if $(filter 1x,$(BENCHTIME)),-workflows 64 -rounds 1)

bench-peers: ## fan-out, memory and storms side by side with centrifuge and Datastar, morphs in Chromium with Turbo's, and live queries and the whole loop on PostgreSQL; ARGS=-quick for a minute
	npm --prefix benchmarks ci --silent
	go -C benchmarks run . $(ARGS)
	go -C benchmarks run ./queries $(filter -quick,$(ARGS))
	go -C benchmarks run ./loop $(filter -quick,$(ARGS))
	go -C benchmarks run ./streams $(filter -quick,$(ARGS))
	go -C benchmarks run ./office $(filter -quick,$(ARGS))
	go -C benchmarks run ./teams $(filter -quick,$(ARGS))
	go -C benchmarks run ./edits $(filter -quick,$(ARGS))
	go -C benchmarks run ./imports $(filter -quick,$(ARGS))

FUZZTIME ?= 10s
# Where the time ends at a bad moment the go command takes its own deadline for a failure, without an input: once more, then.
fuzz: ## each fuzz target for FUZZTIME
	@set -e; for pkg in $$(grep -rl --include='*_test.go' '^func Fuzz' . | xargs dirname | sort -u); do \
		for target in $$(go -C $$pkg test -list '^Fuzz' | grep '^Fuzz' || true); do \
			echo "fuzz $$pkg $$target"; \
			fuzz="go -C $$pkg test -run ^$$ -fuzz ^$$target$$ -fuzztime $(FUZZTIME)"; \
			out=$$($$fuzz 2>&1) && echo "$$out" || { echo "$$out"; \
				echo "$$out" | grep -q '^    context deadline exceeded$$' && $$fuzz || exit 1; }; \
		done; \
	done

MUTATE ?= .*
mutate: ## break the rules of the contract as internal/repotest/testdata/mutations.txt says, and demand that their tests notice; MUTATE=G7 for one
	LOCKSTEP_MUTATE='$(MUTATE)' go test -count=1 -timeout 0 -v -run '^TestMutations$$' ./internal/repotest

docs: docs/node_modules ## the manual as a site, which follows each saved change: http://127.0.0.1:5173; needs Node 20
	npm --prefix docs run dev -- --host 127.0.0.1

site: docs/node_modules ## builds that site and its llms.txt into docs/.vitepress/dist
	npm --prefix docs run build

docs/node_modules: docs/package-lock.json
	npm --prefix docs ci
	touch $@

screenshot: ## the pictures in docs/images, taken from a generated application and the examples; takes ten minutes
	LOCKSTEP_TEST_REQUIRE_CHROMIUM=1 LOCKSTEP_SCREENSHOT=$(CURDIR)/docs/images go test -count=1 -run '^TestScreenshot' ./cmd/lockstep
	LOCKSTEP_TEST_REQUIRE_CHROMIUM=1 LOCKSTEP_SCREENSHOT=$(CURDIR)/docs/images go test -count=1 -run '^TestScreenshot' ./examples/shop
	LOCKSTEP_TEST_REQUIRE_CHROMIUM=1 LOCKSTEP_SCREENSHOT=$(CURDIR)/docs/images go test -count=1 -run '^TestScreenshot|^TestProgramsOfTheManualWork/guide-forms$$' ./internal/repotest

generate: ## templates to Go, and the browser client's modules to the files that are served
	go tool templ generate
	go tool templ generate -path cmd/lockstep/_starter/myapp
	@$(call each,$(WORKSPACES),go generate work)

tidy: ## go mod tidy in each module, and the go.work.sum of each workspace; also after a change of the library's go.mod
	@$(call each,$(MODULES),go mod tidy)
	@$(call each,$(WORKSPACES),'$(CURDIR)/.ci/worksum')

lint: ## golangci-lint, Biome and tsc on the files that were added after 88dba65; PACKAGES=./web/... for some
	@.ci/lint $(PACKAGES)

modern: ## "go fix" has nothing to modernize
	@$(call each,$(WORKSPACES),go fix -diff work)

verify-sums: ## each go.work.sum is tidy; it runs before other go commands, which would add what is missing
	@$(call each,$(WORKSPACES),'$(CURDIR)/.ci/worksum' -diff)

verify-generated: ## the generated files are up to date; it writes them again, so no test may run beside it
	@before=$$(git ls-files -z '*_templ.go' static/dist | xargs -0 sha256sum); $(MAKE) -s generate >/dev/null 2>&1; \
	after=$$(git ls-files -z '*_templ.go' static/dist | xargs -0 sha256sum); \
	test "$$before" = "$$after" || { echo "generated files are out of date: commit what make generate writes" >&2; exit 1; }

verify: verify-sums verify-generated ## what a reviewer would ask first, the quickest first: formatting, modules, the manual, vet, linters
	@! gofmt -l . | sed 's/^/not formatted: /' | grep .
	@$(call each,$(MODULES),go mod tidy -diff)
	go test -vet=off -short ./internal/repotest
	@$(call each,$(WORKSPACES),go vet work)
	.ci/lint

compat: ## the programs of the last release, with the patches in .ci/breaks, build with this code and pass their tests on SQLite
	@go run ./internal/testing/suite time compat .ci/compat

timed-verify: ## verify, with a report like that of a suite
	@go run ./internal/testing/suite time verify $(MAKE) verify

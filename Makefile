# The commands people run; CI runs the same ones.

.PHONY: run test test-long race race-all crash newest latest old-gin full browser client bench bench-peers verify verify-sums verify-generated tidy lint modern generate fuzz mutate docs site screenshot

run: ## the shop, on an SQLite file in this folder: http://127.0.0.1:8080
	go run ./examples/shop

# folders_with FILE lists the folders that have such a file, except those that the go command ignores.
folders_with = $(sort $(patsubst %/$(1),%,$(shell find . \( -name .git -o -name node_modules -o -name testdata -o -name '_*' \) -prune -o -name $(1) -print)))
MODULES = $(call folders_with,go.mod)
# In each of these folders, the pattern "work" matches all packages of the workspace's modules.
WORKSPACES = $(call folders_with,go.work)
# each FOLDERS,COMMAND runs a command in each folder, and fails at the end if one has failed.
each = status=0; for folder in $(1); do (cd $$folder && $(2)) || { echo "failed in $$folder" >&2; status=1; }; done; exit $$status

# Packages that are tested at the same time. With more, the database servers answer beyond the product's time limits.
PARALLEL ?= $(shell echo $$(($$(getconf _NPROCESSORS_ONLN) + 1)))
# The go command starts packages in the order of its arguments. With the longest first, none runs alone at the end.
LONGEST = ./static/tests/... ./runtime ./examples/shop ./runtime/store/mysql ./runtime/store/postgres ./web/webtest ./web/dashboard \
	./internal/systemtest/field ./internal/systemtest/crash ./internal/systemtest/model ./livequery ./cmd/... ./web ./web/files/s3
# "make verify" runs vet. Some tests wait on three databases at once.
TESTFLAGS = -vet=off -parallel 3 -timeout 75m
# go_test PART is "go test" for the quick or the long tests of each package.
go_test = go test -p $(PARALLEL) $(TESTFLAGS) -exec "'$(CURDIR)/.ci/select' $(1) $(firstword $(shell cksum internal/repotest/testdata/long.txt))"
test: ## the tests of every package, except the long ones; those that need a browser or a server which is not there are skipped with a message
ifdef PACKAGES
	$(call go_test,quick) $(PACKAGES)
else
	@$(call each,$(WORKSPACES),$(call go_test,quick) $$([ $$folder != . ] || echo $(LONGEST)) work)
endif

test-long: ## the tests that "make test" leaves out, as internal/repotest/testdata/long.txt lists them: most runs of browsers, other processes and upgrades
	$(call go_test,long) $(or $(PACKAGES),$$(awk '/^(long|quick) / && !seen[$$2]++ { print $$2 }' internal/repotest/testdata/long.txt))

# Browsers, other processes and the suites of the servers are too slow for the race detector.
SLOW = '^hello$$|/(repotest|static|cmd|docs|examples|costs|fleet|crash|field|upgrade|benchtest|postgres|mysql)(/|$$)'
# SQLite's translated C code keeps its data outside Go's heap, which the race detector does not watch. Instrumenting it only costs time.
UNWATCHED = $(patsubst %,-gcflags=modernc.org/%=-race=false,sqlite/lib libc/... memory)
# These packages have little or no concurrency of their own, or only serve tests. That of web is in realtime and web/internal. Only "make full" runs their tests under the race detector.
SEQUENTIAL = '/(actors|digest|delta|filetype|form|human|metrics|lists|origin|wire|admin|nats|redis|model|queue|schema|sqlfile|storetest|views|dashboard|files|s3|lengths|neighbors|web|webtest)$$'
raced = go list $(or $(PACKAGES),$(LONGEST) work) | grep -vE $(SLOW)
race: ## the quick tests of the packages with concurrency under the race detector, with fewer random rounds
	$(call go_test,quick) -race $(UNWATCHED) -short $(or $(PACKAGES),$$($(raced) | grep -vE $(SEQUENTIAL)))

race-all: ## all tests of all packages that are fast enough under the race detector
	go test -race $(UNWATCHED) -p 4 $(TESTFLAGS) $$($(raced))

CRASH ?= 2m
CRASH_ON ?= sqlite postgres mysql
crash: ## kill and stop worker processes at every point in turn and then for CRASH at random, on each database, and check what is left
	LOCKSTEP_CRASH_DURATION=$(CRASH) LOCKSTEP_CRASH_ON="$(CRASH_ON)" go test -count=1 -timeout 0 -v -run '^TestCrash' ./internal/systemtest/crash

NEWEST ?= /tmp/lockstep-newest
newest: ## the tests of the server databases on the newest MySQL and PostgreSQL, which .ci/newest downloads into the folder NEWEST
	eval "$$(.ci/newest $(NEWEST))" && go test -p 1 -count=1 -timeout 0 ./runtime/store/mysql ./runtime/store/postgres ./internal/systemtest/field ./internal/systemtest/crash ./internal/systemtest/upgrade

latest: ## the tests with the latest version of each dependency, in a copy of the tree; go.mod names the oldest versions
	.ci/latest $(MAKE) test test-long

old-gin: ## the recipes for existing applications with Gin 1.10, whose response writer differs from that of later versions
	copy=$$(mktemp -d) && trap 'rm -rf "$$copy"' EXIT && cd docs/code/existing && cp go.mod go.sum "$$copy" && \
	export GOWORK=off GOFLAGS="-mod=mod -modfile=$$copy/go.mod" && \
	go get github.com/gin-gonic/gin@v1.10.1 github.com/gin-contrib/gzip@v1.2.3 && go test $(TESTFLAGS) ./neighbors ./tasks

full: CRASH = 1h
full: FUZZTIME = 10m
full: ## a night's work: every case at the size it states, CRASH on each database, each benchmark once, each fuzz target for FUZZTIME, the latest dependencies
	LOCKSTEP_TEST_FULL=1 $(MAKE) test test-long PARALLEL=1 TESTFLAGS='-count=1 -timeout 0'
	$(MAKE) race-all TESTFLAGS='-vet=off -parallel 3 -count=1 -timeout 0'
	LOCKSTEP_TEST_FULL=1 .ci/compat
	$(MAKE) modern
	$(MAKE) crash CRASH=$(CRASH) CRASH_ON="$(CRASH_ON)"
	$(MAKE) bench BENCHTIME=1x
	$(MAKE) fuzz FUZZTIME=$(FUZZTIME)
	$(MAKE) latest
	$(MAKE) old-gin
	$(MAKE) newest

browser: ## only what drives a real Chromium, Firefox or WebKit, which must be there
	LOCKSTEP_TEST_REQUIRE_CHROMIUM=1 LOCKSTEP_TEST_REQUIRE_FIREFOX=1 LOCKSTEP_TEST_REQUIRE_WEBKIT=1 go test -count=1 ./static/... ./web/... ./internal/systemtest/fleet ./examples/... ./docs/code/...

client: ## what the browser client is checked with, from npm, and then its types and its side of the protocol; make test does the same from then on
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
	@$(call each,$(WORKSPACES),test -z "$$(go fix -diff work 2>/dev/null | tee /dev/stderr)")

verify-sums: ## each go.work.sum is tidy; it runs before other go commands, which would add what is missing
	@$(call each,$(WORKSPACES),'$(CURDIR)/.ci/worksum' -diff)

verify-generated: ## the generated files are up to date; it writes them again, so no test may run beside it
	@before=$$(git ls-files -z '*_templ.go' static/dist | xargs -0 sha256sum); $(MAKE) -s generate >/dev/null 2>&1; \
	after=$$(git ls-files -z '*_templ.go' static/dist | xargs -0 sha256sum); \
	test "$$before" = "$$after" || { echo "generated files are out of date: commit what make generate writes" >&2; exit 1; }

verify: verify-sums verify-generated ## what a reviewer would ask first: formatting, vet, linters, tidy modules, generated files, compatibility with the last release
	@test -z "$$(gofmt -l . | tee /dev/stderr)"
	@$(call each,$(WORKSPACES),go vet work)
	.ci/lint
	@$(call each,$(MODULES),go mod tidy -diff)
	.ci/compat

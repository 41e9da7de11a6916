.PHONY: dev test build generate

dev: ## runs the application, and shows each saved change in open pages
	go tool lockstep dev

test: generate
	@# On PostgreSQL, the folders take turns, because together they would need more than its 100 connections.
	go test $(if $(TEST_DATABASE_URL),-p 1) ./...

# Without cgo, the program needs no C library. For another machine: GOOS=linux GOARCH=arm64 make build
CGO_ENABLED ?= 0

build: ## one file with templates, assets and migrations in it
	$(MAKE) generate GOOS= GOARCH=
	CGO_ENABLED=$(CGO_ENABLED) go build -o bin/myapp .

generate: ## turns *.templ into *_templ.go, which you commit
	go tool templ generate

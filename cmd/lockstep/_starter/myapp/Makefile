.PHONY: dev test build generate

dev: ## runs the application, and shows each saved change in open pages
	go tool lockstep dev

test: generate
	go test ./...

build: generate ## one file with templates, assets and migrations in it
	go build -o bin/myapp .

generate: ## turns *.templ into *_templ.go, which you commit
	go tool templ generate

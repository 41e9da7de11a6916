FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
# This step only fills Docker's cache. It fails if go.mod points to a clone of Lockstep: run "go mod vendor" before the build then.
RUN go mod download || true
COPY . .
RUN go tool templ generate && CGO_ENABLED=0 go build -trimpath -o /bin/app .

# The program has its own copy of the time zones, see main.go.
FROM alpine:3
RUN mkdir -p /app/data && chown 10001:10001 /app/data && chmod 700 /app/data
COPY --from=build /bin/app /bin/app
USER 10001:10001
WORKDIR /app
# The SQLite file, the key, and uploads unless FILE_STORE is set.
VOLUME /app/data
ENV PORT=8080
EXPOSE 8080
# The program listens once it has migrated. /healthz would fail with the database, and proxies such as Traefik then drop the site.
HEALTHCHECK --interval=5s --start-period=10m CMD nc -z 127.0.0.1 "$PORT"
# A deployed site needs BASE_URL, REGISTRATION, SMTP_URL and MAIL_FROM, see README.md.
# Run it with --stop-timeout 40. Docker's default of 10 seconds can cut off requests and jobs.
ENTRYPOINT ["/bin/app"]

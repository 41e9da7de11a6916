FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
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
HEALTHCHECK CMD wget -q -O /dev/null "http://127.0.0.1:$PORT/healthz"
# Run it with --stop-timeout 40. Docker's default of 10 seconds can cut off requests and jobs.
ENTRYPOINT ["/bin/app"]

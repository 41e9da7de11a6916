FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN go tool templ generate && CGO_ENABLED=0 go build -trimpath -o /bin/app .

FROM alpine:3
RUN mkdir -p /app/data && chown 10001:10001 /app/data && chmod 700 /app/data
COPY --from=build /bin/app /bin/app
USER 10001:10001
WORKDIR /app
# The SQLite file and the key. With DATABASE_URL and SECRET_KEYS, it stays empty.
VOLUME /app/data
ENV ADDR=0.0.0.0:8080
EXPOSE 8080
HEALTHCHECK CMD ["wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/healthz"]
ENTRYPOINT ["/bin/app"]

kay:
  commits:
    enabled: true
  failures:
    policy: undo # a handler that throws fails one request, and leaves no trace

management:
  endpoints.web.exposure.include: health, metrics, kay, kayui
  endpoint.kay.show-values: always

shop:
  hold: 30m # how long an untouched cart holds its stock
  restock: 1d

---
# Only the profile "pods" has a database.
spring:
  config.activate.on-profile: "!pods"
  autoconfigure.exclude: org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration

kay.snapshot.directory: data

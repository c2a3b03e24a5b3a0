# a client that listens to alerts would delay the end by half a minute
server.shutdown: immediate
spring.threads.virtual.enabled: true

kay:
  snapshot:
    directory: data
    interval: 1m
  commits:
    enabled: true
    sync: interval # a reading waits for no disk; a crash loses those of the last 100 ms

management:
  endpoints.web.exposure.include: health, metrics, prometheus, kay, kayui
  endpoint.kay.show-values: always

telemetry:
  devices: 500000
  read-model: false
---
spring:
  config.activate.on-profile: "!connected"
  autoconfigure.exclude:
    - org.springframework.boot.rabbitmq.autoconfigure.RabbitAutoConfiguration
    - org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
---
spring:
  config.activate.on-profile: connected
  datasource.hikari.data-source-properties:
    reWriteBatchedInserts: true
    socketTimeout: 30 # seconds
  rabbitmq:
    publisher-confirm-type: correlated
    publisher-returns: true
    listener.simple:
      consumer-batch-enabled: true
      batch-size: 1000
  sql.init.mode: always

# The broker drops a batch when kay has acknowledged it, so kay must have it on disk by then.
kay.commits.sync: always

telemetry.read-model: true

spring.threads.virtual.enabled: true # a call of an actor waits for its answer
spring.sql.init.mode: always # runs schema.sql

management:
  endpoints.web.exposure.include: health, metrics, kay, kayevents, kayui
  endpoint.kay.show-values: always

shop:
  hold: 30m # how long an untouched cart holds its stock
  restock: 1d

---
# Without the profile "pods", the state and the tables are files.
spring:
  config.activate.on-profile: "!pods"
  # By default H2 writes a commit up to half a second later, and a kill would lose it.
  datasource.url: jdbc:h2:file:${kay.snapshot.directory}/tables;WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE

kay.storage: file:./data

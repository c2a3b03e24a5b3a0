# Any number of shops on one PostgreSQL, which spring.datasource.url names.
spring:
  application.name: shop
  datasource.hikari.minimum-idle: 0 # kay's store has connections of its own
  sql.init.continue-on-error: true # of two pods that create a table at the same moment, one gets an error

kay:
  storage: jdbc
  store:
    cache: ${java.io.tmpdir}/shop
  cluster:
    enabled: true
    domains: 8 # fixed at the first start

management:
  endpoint.health:
    probes.enabled: true
    show-details: always
  health.db.enabled: false # it waits for a missing database, which kayStore tells at once

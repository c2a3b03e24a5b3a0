# Any number of shops on one PostgreSQL, which spring.datasource.url names.
spring:
  application.name: shop
  datasource.hikari.minimum-idle: 0 # kay has connections of its own

kay:
  store:
    type: jdbc
    cache: ${java.io.tmpdir}/shop
  cluster:
    enabled: true
    domains: 8 # fixed at the first start

management:
  endpoint.health:
    probes.enabled: true
    show-details: always
  health.db.enabled: false # it waits for a missing database, which kayStore tells at once

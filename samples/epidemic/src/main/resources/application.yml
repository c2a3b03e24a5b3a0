epidemic:
  people: 100000
  days: 200
  r0: 1.5, 2, 3
  seeds: 1, 2
  pace: 0ms # the least time for a day
  results: results

spring.main.banner-mode: "off"

# The inspector, for whoever is on this computer.
server.address: 127.0.0.1
management:
  endpoints.web.exposure.include: kay, kayruns, kayui
  endpoint:
    kay.show-values: always
    kayruns.access: unrestricted

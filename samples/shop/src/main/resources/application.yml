kay:
  snapshot:
    directory: data
    interval: 1m
  journal:
    enabled: true

management:
  endpoints.web.exposure.include: health, metrics, kay
  endpoint.kay.show-values: always

shop:
  hold: 30m # how long an untouched cart holds its stock
  restock: 1d

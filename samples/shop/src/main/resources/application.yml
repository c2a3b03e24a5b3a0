kay:
  snapshot:
    directory: data
  commits:
    enabled: true

management:
  endpoints.web.exposure.include: health, metrics, kay, kayui
  endpoint.kay.show-values: always

shop:
  hold: 30m # how long an untouched cart holds its stock
  restock: 1d

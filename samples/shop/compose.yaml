# Three shops that keep nothing on their disks, on one database. README.md says how to start them.
services:

  shop:
    image: shop:0.1.0
    build: .
    deploy:
      replicas: 3
    restart: on-failure
    stop_grace_period: 90s # to hand over its domains
    mem_limit: 1g
    read_only: true
    volumes:
      - /tmp # for the cache: a disk of its own for each shop, as a tmpfs would count as its memory
    environment:
      SPRING_PROFILES_ACTIVE: pods
      SPRING_DATASOURCE_URL: jdbc:postgresql://database/shop
      SPRING_DATASOURCE_USERNAME: shop
      SPRING_DATASOURCE_PASSWORD: shop
      KAY_CLUSTER_HOST: $${HOSTNAME}
      KAY_CLUSTER_INSECURE: "true" # the port between the shops is not published
    ports:
      - 127.0.0.1:8080-8089:8080
    depends_on:
      database:
        condition: service_healthy

  database:
    image: postgres:17
    command: postgres -c synchronous_commit=on
    volumes:
      - tables:/var/lib/postgresql/data
    environment:
      POSTGRES_DB: shop
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: shop
    healthcheck:
      test: pg_isready --host=localhost --username=shop
      start_period: 1m
      start_interval: 2s

volumes:
  tables:

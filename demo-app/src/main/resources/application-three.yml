# One of three machines that share the city, here all on one computer: start it with --machine=1, 2 and 3.
server:
  address: 127.0.0.${machine}

city:
  # each tick is written to disk, here by three machines at once
  cars: 20000
  buses: 200

kay:
  # commits: a machine that is killed comes back with each car that it had, and with no other
  storage: file:city-${machine}/state
  cluster:
    enabled: true
    machine: city-${machine}
    voters: city-1, city-2, city-3
    host: 127.0.0.${machine}
    discovery:
      seeds: 127.0.0.1:7401, 127.0.0.2:7401, 127.0.0.3:7401
    directory: city-${machine}/cluster
    # one computer starts three machines at once
    join-timeout: 3m

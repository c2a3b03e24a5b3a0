# One of three machines, here all on one computer: start it with --machine=0, 1 and 2.
server.port: 808${machine}

kay.cluster:
  enabled: true
  machine: machine-${machine}
  voters: machine-0, machine-1, machine-2
  port: 75${machine}0
  discovery.seeds: 127.0.0.1:7501, 127.0.0.1:7511, 127.0.0.1:7521
  directory: ${epidemic.results}/machine-${machine}
  join-timeout: 5m

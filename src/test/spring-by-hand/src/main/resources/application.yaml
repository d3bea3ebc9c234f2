holdfast.config: # the settings of docs/settings.md, spelled as they are there
  data: ./data
  bridge: 127.0.0.1:0 # any free port; the READY line in the log names it
  python: "off"
  http.address: 127.0.0.1:0
  limits.objects: 100000

shop:
  cents:
    tea: 350
    cake: 420

server:
  address: 127.0.0.1 # the shop asks nobody who they are
management.endpoint.health.show-details: always
logging.pattern.correlation: "%X{holdfast.object} %X{holdfast.operation} "

---
spring.config.activate.on-profile: cluster # with --node=1, 2 or 3
holdfast.config:
  data: ./data${node}
  authkeyFile: authkey
  cluster:
    address: 127.0.0.1:788${node}
    join: [127.0.0.1:7881, 127.0.0.1:7882, 127.0.0.1:7883]
    expect: 3
    secretFile: secret
server.port: 808${node}

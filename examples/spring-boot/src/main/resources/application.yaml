holdfast: # the properties of HostOptions
  data: file:./data # without "file:", Spring prefers a folder of that name on the class path
  max-objects: 100000

shop:
  cents:
    tea: 350
    cake: 420

server:
  address: 127.0.0.1 # the shop asks nobody who they are
management.endpoint.health.show-details: always
logging.pattern.correlation: "%X{holdfast.object} %X{holdfast.operation} "

spring.application.name: shop

holdfast: # for three replicas, add --holdfast.cluster.expect=3
  enabled: true
  throwing: shop.NotFound

shop:
  cents:
    tea: 350
    cake: 420

server:
  address: 127.0.0.1 # the shop asks nobody who they are
management.endpoint.health:
  show-details: always
  probes.enabled: true
  group.readiness.include: readinessState, holdfast
logging.pattern.correlation: "%X{holdfast.object} %X{holdfast.operation} "

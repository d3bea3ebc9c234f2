# prometheus --config.file=examples/prometheus/prometheus.yml
global:
  scrape_interval: 15s
rule_files: [holdfast-alerts.yml]
scrape_configs:
  - job_name: holdfast
    # Beyond loopback or behind a proxy, Prometheus needs a token, which is valid on every host:
    #   holdfast users add prometheus
    #   holdfast users allow prometheus '' stats
    #   (umask 077; holdfast users token prometheus > /etc/prometheus/holdfast.token)
    # Then add these lines:
    # scheme: https
    # authorization: {credentials_file: /etc/prometheus/holdfast.token}
    static_configs:
      - targets: ["127.0.0.1:7872"] # of a cluster, list every host

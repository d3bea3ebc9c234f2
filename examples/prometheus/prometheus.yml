# prometheus --config.file=examples/prometheus/prometheus.yml
global:
  scrape_interval: 15s
rule_files: [holdfast-alerts.yml]
scrape_configs:
  - job_name: holdfast
    static_configs:
      - targets: ["127.0.0.1:7872"] # of a cluster, list every host

# Collects the metrics of the game nodes and of auth-server. Their ports are internal: Prometheus reaches them directly,
# not through the entry point, which answers 404 for /metrics. The ports are those of `npm start` on port 8080.
global:
  scrape_interval: 5s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: quorumbook
    static_configs:
      - targets: ["127.0.0.1:8091", "127.0.0.1:8092", "127.0.0.1:8093"]
  - job_name: quorumbook-auth
    static_configs:
      - targets: ["127.0.0.1:8081"]

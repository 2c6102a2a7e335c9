# For a book of one node, and for each machine of a cluster, with the default PORT. The servers listen on loopback, so
# Prometheus runs beside them. When a machine dies, those on the others raise the alarm.
global:
  scrape_interval: 5s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: quorumbook
    static_configs:
      - targets: ["127.0.0.1:8091"]
  - job_name: quorumbook-auth
    static_configs:
      - targets: ["127.0.0.1:8081"]

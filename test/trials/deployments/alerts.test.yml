# For `promtool test rules`. The series have one value a minute.
rule_files: [../../../deploy/prometheus/alerts.yml]
tests:
  - name: all nodes are gone
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookHasNoLeader", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: a node leads
    interval: 1m
    input_series: [{ series: 'quorumbook_raft_leader', values: 1x10 }]
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookHasNoLeader", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: a burst is refused once
    interval: 1m
    input_series: [{ series: 'quorumbook_queue_refusals_total{kind="bet"}', values: 0x8 1009x12 }]
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookOverloaded", alertstate="firing"})
        eval_time: 8m
        exp_samples: []
      - expr: count(ALERTS{alertname="QuorumbookOverloaded", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
      - expr: count(ALERTS{alertname="QuorumbookOverloaded", alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: a route fails for the first time
    interval: 1m
    input_series: [{ series: 'quorumbook_http_request_seconds_count{status="500", route="/api/bets"}', values: _x8 1 1 1 }]
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookServerErrors", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: a route fails again
    interval: 1m
    input_series: [{ series: 'quorumbook_http_request_seconds_count{status="500", route="/api/bets"}', values: 1x8 2 2 }]
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookServerErrors", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: a route failed long ago
    interval: 1m
    input_series: [{ series: 'quorumbook_http_request_seconds_count{status="500", route="/api/bets"}', values: 1x10 }]
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookServerErrors", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: the book is six hours ahead
    interval: 1m
    input_series: [{ series: 'quorumbook_log_time_ahead_seconds', values: 21600-60x10 }]
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookBookInTheFuture", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: escrow covers an exposure that is greater than the house
    interval: 1m
    input_series:
      - { series: 'quorumbook_book_exposure', values: 18900000x10 }
      - { series: 'quorumbook_book_house', values: 14000000+0x10 }
      - { series: 'quorumbook_book_escrow', values: 42100000x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname=~".*House.*", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: nothing covers the exposure
    interval: 1m
    input_series:
      - { series: 'quorumbook_book_exposure', values: 18900000x10 }
      - { series: 'quorumbook_book_house', values: -30000000+0x10 }
      - { series: 'quorumbook_book_escrow', values: 42100000x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookExposureBeyondTheHouse", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: the house is overdrawn
    interval: 1m
    input_series:
      - { series: 'quorumbook_book_exposure', values: 0x10 }
      - { series: 'quorumbook_book_house', values: -1+0x10 }
      - { series: 'quorumbook_book_escrow', values: 0x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookHouseOverdrawn", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: a node is down
    interval: 1m
    input_series:
      - { series: 'up{job="quorumbook", instance="a"}', values: 0x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookNodeDown", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: all pods answer
    interval: 1m
    input_series:
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="a"}', values: 1x10 }
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="b"}', values: 1x10 }
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="c"}', values: 1x10 }
      - { series: 'up{job="kubernetes-pods", app="auth-server", instance="d"}', values: 1x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname=~".*Down", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: the pod of a node is down
    interval: 1m
    input_series:
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="a"}', values: 0x10 }
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="b"}', values: 1x10 }
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="c"}', values: 1x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookNodeDown", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: the pod of a node is gone
    interval: 1m
    input_series:
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="b"}', values: 1x10 }
      - { series: 'up{job="kubernetes-pods", app="quorumbook-node", instance="c"}', values: 1x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookNodeDown", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: auth-server is down
    interval: 1m
    input_series:
      - { series: 'up{job="quorumbook-auth"}', values: 1x5 0x5 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookAuthServerDown", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: one of two auth-servers is down
    interval: 1m
    input_series:
      - { series: 'up{job="quorumbook-auth", instance="a"}', values: 0x10 }
      - { series: 'up{job="quorumbook-auth", instance="b"}', values: 1x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookAuthServerDown", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: auth-server has lost its database
    interval: 1m
    input_series:
      - { series: 'quorumbook_auth_request_seconds_count{status="503"}', values: 0+9x10 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookAuthServerFails", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ value: 1 }]
  - name: auth-server failed once
    interval: 1m
    input_series:
      - { series: 'quorumbook_auth_request_seconds_count{status="503"}', values: 1x7 2 2 2 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookAuthServerFails", alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: the backup fails, and then a node without one leads
    interval: 1m
    input_series:
      - { series: 'quorumbook_backup_age_seconds{part="accounts"}', values: 0+60x10 stale }
      - { series: 'quorumbook_raft_leader', values: 1x20 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname=~"QuorumbookBackup.*", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="QuorumbookBackupIsOld"}', value: 1 }]
      - expr: count by (alertname) (ALERTS{alertname=~"QuorumbookBackup.*", alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{alertname="QuorumbookBackupHasStopped"}', value: 1 }]
  - name: a NATS server restarts, and later dies
    interval: 1m
    input_series:
      - { series: quorumbook_nats_faulty_servers, values: 0 1 1 0 0 1x5 }
    promql_expr_test:
      - expr: count(ALERTS{alertname="QuorumbookNatsServerFails", alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count(ALERTS{alertname="QuorumbookNatsServerFails", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{ value: 1 }]

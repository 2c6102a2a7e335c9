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

# Alerts that page somebody or open a ticket. A test checks each metric's name against /metrics.
groups:
  - name: quorumbook
    rules:
      - alert: QuorumbookHasNoLeader
        # On a machine of a cluster, Prometheus may see only a follower. Nodes before 0.4.0 lack the first metric.
        expr: (sum(quorumbook_raft_knows_leader or quorumbook_raft_leader) or vector(0)) < 1
        for: 15s
        labels: { severity: page }
        annotations:
          summary: The cluster has no leader; bets are refused with no_leader.
          description: An election takes less than a second. Check that a majority of the nodes runs and is connected. On NATS, check its servers instead.

      - alert: QuorumbookNodeDown
        # Discovery in Kubernetes gives the pod's label instead of the job, and drops a pod that does not run.
        expr: up{job="quorumbook"} == 0 or up{app="quorumbook-node"} == 0 or count(up{app="quorumbook-node"}) < 3
        for: 1m
        labels: { severity: page }
        annotations:
          summary: '{{ or $labels.instance "A game node" }} does not respond. In a cluster of three without NATS, one more failure stops all bets.'

      - alert: QuorumbookMemberSilent
        expr: quorumbook_raft_member_reachable == 0 and ignoring (member) quorumbook_raft_leader == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The leader does not reach {{ $labels.member }}. Run quorumbook check, which gives its address.

      - alert: QuorumbookJobFails
        expr: quorumbook_job_failing_seconds > 300
        labels: { severity: ticket }
        annotations:
          summary: The background job {{ $labels.task }} keeps failing. Run quorumbook check, which says why.

      - alert: QuorumbookAuthServerDown
        expr: absent(up{job="quorumbook-auth"} == 1 or up{app="auth-server"} == 1)
        for: 1m
        labels: { severity: page }
        annotations:
          summary: No auth-server responds. Nobody can log in, and all tokens will soon expire.

      - alert: QuorumbookAuthServerFails
        expr: sum(rate(quorumbook_auth_request_seconds_count{status=~"5.."}[2m])) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: auth-server has responded with errors for five minutes. Check its database.

      - alert: QuorumbookNodeNotReady
        expr: quorumbook_ready == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} is running, but is behind or cut off."

      - alert: QuorumbookMemberLags
        expr: quorumbook_raft_member_lag_seconds > 10
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.member }} has been behind the leader's log for {{ $value }} s."

      - alert: QuorumbookElectsAgainAndAgain
        expr: increase(quorumbook_raft_leader_changes_total[10m]) > 10
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} sees frequent elections; the network or a disk stalls."

      - alert: QuorumbookOutcomesUnknown
        expr: sum(rate(quorumbook_commit_seconds_count{outcome="outcome_unknown"}[5m])) > 0.1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Many writes fail with outcome_unknown and must be retried.

      - alert: QuorumbookDiskSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(quorumbook_raft_persist_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value }} s to write and sync."

      - alert: QuorumbookArchiveOverdue
        expr: max(quorumbook_archive_overdue_seconds) > 86400
        labels: { severity: ticket }
        annotations:
          summary: Old rows have been due for the archive for a day, so memory grows. Check the nodes' disks.

      - alert: QuorumbookArchiveFilesMissing
        expr: quorumbook_archive_missing_files > 0
        for: 6h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} still lacks {{ $value }} files of the archive."

      - alert: QuorumbookNatsServerFails
        expr: max(quorumbook_nats_faulty_servers) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} NATS servers are dead, lagging or damaged, so bets have stopped, or may stop at the next failure. quorumbook check names them."

      - alert: QuorumbookNatsLacksObjects
        expr: max(quorumbook_nats_missing_objects) > 0
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "The NATS object store lacks {{ $value }} objects of the book. Keep the nodes' folders."

      - alert: QuorumbookBackupIsOld
        expr: max by (part) (quorumbook_backup_age_seconds{part!="archive"}) > 120
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "The backup of the {{ $labels.part }} is {{ $value | humanizeDuration }} old."

      # A leader without QUORUMBOOK_BACKUP_URL reports no age at all.
      - alert: QuorumbookBackupHasStopped
        expr: count(last_over_time(quorumbook_backup_age_seconds[1d])) unless count(quorumbook_backup_age_seconds) unless max(quorumbook_raft_leader) == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "No node makes the continuous backup any more."

      - alert: QuorumbookBackupLacksFiles
        expr: max(quorumbook_backup_age_seconds{part="archive"}) > 120
        for: 6h
        labels: { severity: ticket }
        annotations:
          summary: "The backup still lacks files of the archive."

      - alert: QuorumbookBookInTheFuture
        expr: min(quorumbook_log_time_ahead_seconds) > 60
        labels: { severity: page }
        annotations:
          summary: "The book's time is {{ $value }} s ahead of the clocks. Games and exclusions end early."

      - alert: QuorumbookClockWrong
        expr: abs(quorumbook_clock_offset_seconds) > 1
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value }} s off; the other nodes' time is used."

      - alert: QuorumbookServerErrors
        # A series starts with its first failure, and increase() does not see that one.
        expr: sum by (route) ((quorumbook_http_request_seconds_count{status="500"} unless quorumbook_http_request_seconds_count{status="500"} offset 5m) or increase(quorumbook_http_request_seconds_count{status="500"}[5m])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.route }} fails; the nodes' logs say why, by request id."

      - alert: QuorumbookFeedStopped
        expr: time() - max without (instance) (quorumbook_feed_next_report_seconds) > 300
        labels: { severity: page }
        annotations:
          summary: "The feed {{ $labels.feed }} does not report, so the book suspends its matches."

      - alert: QuorumbookKeyEndsSoon
        expr: max without (instance) (quorumbook_auth_key_end_seconds) - time() < 14 * 86400
        labels: { severity: ticket }
        annotations:
          summary: "The key {{ $labels.key }} with the scope {{ $labels.scope }} expires within two weeks, or has expired."

      - alert: QuorumbookFeedWaits
        expr: max without (instance) (quorumbook_feed_waiting_matches) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} matches of the feed {{ $labels.feed }} wait for a person."

      - alert: QuorumbookSourceNotCurrent
        expr: max without (instance) (quorumbook_feed_notices) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The source of the feed {{ $labels.feed }} is not current."

      - alert: QuorumbookGainsWait
        expr: max(quorumbook_book_customers_awaiting_approval) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} withdrawals or gains wait for an admin's approval in the inbox."

      - alert: QuorumbookExposureBeyondTheHouse
        # A game's margin moves from the house into escrow, where it covers the exposure.
        expr: max(quorumbook_book_exposure) > max(quorumbook_book_house + quorumbook_book_escrow)
        labels: { severity: page }
        annotations:
          summary: The worst case of all open games is more than the house and the escrow have.

      - alert: QuorumbookHouseOverdrawn
        expr: max(quorumbook_book_house) < 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: The house has paid more than it had, and cannot put up the margin of a new game.

# Alerts for Prometheus. Set the external label kay_manual to the address at which you serve the manual, as docs/watching.md shows.
groups:
  - name: kay
    rules:
      # All other alerts need a process that reports. This one knows a job by its meters of the last week. Without any
      # such job it fires too, as then nothing is watched.
      - alert: KayNoProcessAnswers
        expr: >-
          (group by (job) (last_over_time(kay_memory_used_bytes[1w])) unless on (job) kay_memory_used_bytes)
          or on () absent(kay_memory_used_bytes)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No process answers with the meters of kay.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/watching.html"
      - alert: KayMemoryHigh
        expr: kay_memory_used_bytes / kay_memory_limit_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: kay has taken over 80 % of its memory.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/on-call.html"
      - alert: KayMemoryFullSoon
        expr: predict_linear(kay_memory_used_bytes[1h], 86400) > kay_memory_limit_bytes and kay_memory_used_bytes offset 1h
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: At this rate, the memory of kay is full within a day.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/on-call.html"
      - alert: KayCommitsFailing
        expr: increase(kay_commits_failures_total[2m]) > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Commits fail, so calls are not acknowledged.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/commits.html"
      - alert: KayCommitsSlow
        expr: rate(kay_commits_flushes_seconds_sum[5m]) / rate(kay_commits_flushes_seconds_count[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A commit takes over 100 ms.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/commits.html"
      - alert: KayDatabaseDown
        expr: kay_store_available == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The database does not answer.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/postgresql.html"
      - alert: KayDomainsUnavailable
        expr: max by (job) (kay_cluster_domains_unavailable) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No pod runs some of the instances.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/pods.html"
      - alert: KayPodsMissing
        expr: max by (job) (kay_cluster_pods_missing) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The state needs more pods.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/pods.html"
      - alert: KayHandlersFailing
        expr: sum by (job, type) (rate(kay_failures_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Handlers keep throwing.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/failures.html"
      - alert: KayMessagesParked
        expr: sum by (job, type) (kay_messages_parked) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Parked messages wait for an operator.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/failures.html"
      - alert: KayInstancesPaused
        expr: sum by (job, type) (kay_panics_unresolved) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A failure pauses instances, whose messages wait.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/on-call.html"
      - alert: KayMessagesLate
        expr: max by (job, type) (kay_inbox_oldest_message_age_seconds) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Messages wait for over 30 seconds.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/on-call.html"
      - alert: KayListenerLagging
        expr: max by (job, kind, name) (kay_events_lag_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A listener or a task is over five minutes behind.
          runbook_url: "{{ $externalLabels.kay_manual }}/docs/events.html"

# Each alert is silent during half an hour of normal work, and fires on the trouble that follows: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
tests:
  # One pod of the shop leaves, and the other restarts. Then that one is gone too, while another service goes on.
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_memory_used_bytes{job="shop", instance="a"}', values: 1x10 stale}
      - {series: 'kay_memory_used_bytes{job="shop", instance="b"}', values: 1x29 stale 1x9 stale}
      - {series: 'kay_memory_used_bytes{job="bank", instance="c"}', values: 1x240}
    alert_rule_test:
      - {alertname: KayNoProcessAnswers, eval_time: 30m}
      - alertname: KayNoProcessAnswers
        eval_time: 43m
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "No process answers with the meters of kay.", runbook_url: /manual/docs/watching.html}
      - alertname: KayNoProcessAnswers
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "No process answers with the meters of kay.", runbook_url: /manual/docs/watching.html}
  # The only service answers late for the first time, and then no more.
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_memory_used_bytes{job="shop"}', values: _x10 1x30 stale}
    alert_rule_test:
      - alertname: KayNoProcessAnswers
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No process answers with the meters of kay.", runbook_url: /manual/docs/watching.html}
      - {alertname: KayNoProcessAnswers, eval_time: 30m}
      - alertname: KayNoProcessAnswers
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "No process answers with the meters of kay.", runbook_url: /manual/docs/watching.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_memory_used_bytes{job="shop"}', values: 50x30 90x200}
      - {series: 'kay_memory_limit_bytes{job="shop"}', values: 100x240}
    alert_rule_test:
      - {alertname: KayMemoryHigh, eval_time: 30m}
      - alertname: KayMemoryHigh
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations: {summary: "kay has taken over 80 % of its memory.", runbook_url: /manual/docs/on-call.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_memory_used_bytes{job="shop"}', values: 100x30 100+1x200}
      - {series: 'kay_memory_limit_bytes{job="shop"}', values: 1000x240}
    alert_rule_test:
      - {alertname: KayMemoryFullSoon, eval_time: 30m}
      - alertname: KayMemoryFullSoon
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations: {summary: "At this rate, the memory of kay is full within a day.", runbook_url: /manual/docs/on-call.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_commits_failures_total{job="shop"}', values: 0x5 1x25 1+1x200}
    alert_rule_test:
      - {alertname: KayCommitsFailing, eval_time: 30m}
      - alertname: KayCommitsFailing
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "Commits fail, so calls are not acknowledged.", runbook_url: /manual/docs/commits.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_commits_flushes_seconds_sum{job="shop"}', values: 0+1x30 31+20x200}
      - {series: 'kay_commits_flushes_seconds_count{job="shop"}', values: 0+100x240}
    alert_rule_test:
      - {alertname: KayCommitsSlow, eval_time: 30m}
      - alertname: KayCommitsSlow
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop}
            exp_annotations: {summary: "A commit takes over 100 ms.", runbook_url: /manual/docs/commits.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_store_available{job="shop"}', values: 1x30 0x200}
    alert_rule_test:
      - {alertname: KayDatabaseDown, eval_time: 30m}
      - alertname: KayDatabaseDown
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "The database does not answer.", runbook_url: /manual/docs/postgresql.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_cluster_domains_unavailable{job="shop"}', values: 0x29 2 0 2x200}
    alert_rule_test:
      - {alertname: KayDomainsUnavailable, eval_time: 30m}
      - alertname: KayDomainsUnavailable
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "No pod runs some of the instances.", runbook_url: /manual/docs/pods.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_cluster_pods_missing{job="shop"}', values: 0x30 1x200}
    alert_rule_test:
      - {alertname: KayPodsMissing, eval_time: 30m}
      - alertname: KayPodsMissing
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop}
            exp_annotations: {summary: "The state needs more pods.", runbook_url: /manual/docs/pods.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_failures_total{job="shop", type="Wallet"}', values: 0x27 1 1 1 1+1x200}
    alert_rule_test:
      - {alertname: KayHandlersFailing, eval_time: 30m}
      - alertname: KayHandlersFailing
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, type: Wallet}
            exp_annotations: {summary: "Handlers keep throwing.", runbook_url: /manual/docs/failures.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_messages_parked{job="shop", type="Wallet"}', values: 0x25 3x200}
    alert_rule_test:
      - {alertname: KayMessagesParked, eval_time: 30m}
      - alertname: KayMessagesParked
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, type: Wallet}
            exp_annotations: {summary: "Parked messages wait for an operator.", runbook_url: /manual/docs/failures.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_panics_unresolved{job="shop", type="Wallet"}', values: 0x28 1x200}
    alert_rule_test:
      - {alertname: KayInstancesPaused, eval_time: 30m}
      - alertname: KayInstancesPaused
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: critical, job: shop, type: Wallet}
            exp_annotations: {summary: "A failure pauses instances, whose messages wait.", runbook_url: /manual/docs/on-call.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_inbox_oldest_message_age_seconds{job="shop", type="Wallet"}', values: 1x30 60x200}
    alert_rule_test:
      - {alertname: KayMessagesLate, eval_time: 30m}
      - alertname: KayMessagesLate
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, type: Wallet}
            exp_annotations: {summary: "Messages wait for over 30 seconds.", runbook_url: /manual/docs/on-call.html}
  - interval: 1m
    external_labels: {kay_manual: /manual}
    input_series:
      - {series: 'kay_events_lag_seconds{job="shop", kind="listener", name="mail"}', values: 10x30 900x200}
    alert_rule_test:
      - {alertname: KayListenerLagging, eval_time: 30m}
      - alertname: KayListenerLagging
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: warning, job: shop, kind: listener, name: mail}
            exp_annotations: {summary: "A listener or a task is over five minutes behind.", runbook_url: /manual/docs/events.html}

# What an operator is told of, by Prometheus. docs/operations.md says what to do about each.
#
# scrape_configs:
#   - job_name: plenary
#     static_configs:
#       - targets: ["127.0.0.1:9645"]
# rule_files: [/usr/share/plenary/alerts.yml]
groups:
  - name: plenary
    rules:
      - alert: NodeDown
        expr: up{job="plenary"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      - alert: NodeNotReady
        expr: plenary_check == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not ready: {{ $labels.check }}"
      - alert: RecordsStuck
        expr: plenary_records_waiting > 0 and changes(plenary_ledger_height[10m]) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "records wait at {{ $labels.instance }} and no block comes"
      - alert: ValidatorContradiction
        expr: increase(plenary_validator_contradictions_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.validator }} signed two things that exclude each other"
      - alert: ValidatorMissing
        expr: plenary_validator_connected == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.validator }} cannot be reached from {{ $labels.instance }}"
      - alert: NoValidatorToSpare
        expr: plenary_validators_voting <= plenary_validators_needed and plenary_validators > plenary_validators_needed
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "if one more validator goes, no record becomes final"
      - alert: ValidatorSilent
        expr: (plenary_validator_voting == 0 and plenary_validator_connected == 1) or scalar(max(plenary_validator_last_vote_timestamp_seconds)) - plenary_validator_last_vote_timestamp_seconds > 1800
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.validator }} has not voted for half an hour, while others have"
      - alert: RoundsPass
        expr: rate(plenary_consensus_rounds_total{outcome="passed"}[15m]) > ignoring(outcome) rate(plenary_consensus_rounds_total{outcome="decided"}[15m])
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "most rounds end without a block; plenary_validator_missed_rounds_total names whose"
      - alert: DiskFilling
        expr: predict_linear(plenary_store_free_bytes[6h], 7 * 86400) < plenary_store_reserve_bytes
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} is full within a week"
      - alert: DiskSlow
        expr: histogram_quantile(0.9, rate(plenary_block_commit_duration_seconds_bucket[15m])) > 0.5
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} takes half a second for a block"
      - alert: DocumentsMissing
        expr: plenary_documents_missing > 0 and on (instance) plenary_seat == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has looked for {{ $value }} documents for an hour, and nobody has them"
      - alert: DeadlineMissed
        expr: plenary_deadlines_missed > plenary_deadlines_missed offset 1h
        labels: {severity: warning}
        annotations:
          summary: "something of the group's work was due and is not done: {{ $labels.kind }}"
      - alert: NodeRestarts
        expr: changes(plenary_start_timestamp_seconds[1h]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} was started more than three times within an hour"

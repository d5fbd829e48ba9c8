# Ten good minutes of node a and validator b, then more than an hour of trouble, as `promtool test rules` reads it.
# The test puts the path of the rules, a time and an alert in their places, and expects the alert not to fire.
rule_files: [RULES]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="plenary",instance="a"}', values: '1x10 0x80'}
      - {series: 'plenary_check{instance="a",check="agreement"}', values: '1x10 0x80'}
      - {series: 'plenary_records_waiting{instance="a"}', values: '0x10 3x80'}
      - {series: 'plenary_ledger_height{instance="a"}', values: '0+1x10 10x80'}
      - {series: 'plenary_validator_contradictions_total{instance="a",validator="b"}', values: '0x40 1x50'}
      - {series: 'plenary_validator_connected{instance="a",validator="b"}', values: '1x10 0x80'}
      - {series: 'plenary_validators{instance="a"}', values: '4x90'}
      - {series: 'plenary_validators_needed{instance="a"}', values: '3x90'}
      - {series: 'plenary_validators_voting{instance="a"}', values: '4x10 3x80'}
      - {series: 'plenary_validator_last_vote_timestamp_seconds{instance="a",validator="a"}', values: '0+60x90'}
      - {series: 'plenary_validator_last_vote_timestamp_seconds{instance="a",validator="b"}', values: '0+60x10 600x80'}
      - {series: 'plenary_consensus_rounds_total{instance="a",outcome="decided"}', values: '0+1x90'}
      - {series: 'plenary_consensus_rounds_total{instance="a",outcome="passed"}', values: '0x10 0+3x80'}
      - {series: 'plenary_start_timestamp_seconds{instance="a"}', values: '0x10 0+60x80'}
      - {series: 'plenary_block_commit_duration_seconds_bucket{instance="a",le="0.1"}', values: '0+1x10 10x80'}
      - {series: 'plenary_block_commit_duration_seconds_bucket{instance="a",le="2"}', values: '0+1x90'}
      - {series: 'plenary_block_commit_duration_seconds_bucket{instance="a",le="+Inf"}', values: '0+1x90'}
      - {series: 'plenary_store_free_bytes{instance="a"}', values: '100000x10 100000-100x80'}
      - {series: 'plenary_store_reserve_bytes{instance="a"}', values: '512x90'}
      - {series: 'plenary_seat{instance="a"}', values: '1x90'}
      - {series: 'plenary_documents_missing{instance="a"}', values: '0x10 2x80'}
      - {series: 'plenary_deadlines_missed{instance="a",kind="call"}', values: '0x40 1x50'}
    alert_rule_test:
      - {eval_time: TIME, alertname: ALERT}

# For Prometheus' JMX exporter. It reads only these beans, so a scrape stays cheap.
includeObjectNames:
  - 'kafka.connect:type=connect-worker-metrics,*'
  - 'kafka.connect:type=source-task-metrics,*'
  - 'kafka.connect:type=sink-task-metrics,*'
  - 'kafka.connect:type=task-error-metrics,*'
  - 'slipway.connect:type=Stalls'
rules:
  - pattern: 'type=Stalls, key=(.+)><>Tasks'
    name: kafka_connect_stalled_tasks
    help: Running tasks that have work but make no progress.
    type: GAUGE
    labels: {connector: $1}
  - pattern: 'connector="?(.+?)"?><>connector-(running|paused|failed)-task-count'
    name: kafka_connect_tasks
    help: Tasks in this worker.
    type: GAUGE
    labels: {connector: $1, state: $2}
  - pattern: 'connector="?(.+?)"?, task=(\d+)><>source-record-write-total'
    name: kafka_connect_source_records_total
    help: Records that were written to Kafka.
    type: COUNTER
    labels: {connector: $1, task: $2}
  - pattern: 'connector="?(.+?)"?, task=(\d+)><>sink-record-read-total'
    name: kafka_connect_sink_records_total
    help: Records that were read from Kafka.
    type: COUNTER
    labels: {connector: $1, task: $2}
  - pattern: 'connector="?(.+?)"?, task=(\d+)><>total-record-errors'
    name: kafka_connect_record_errors_total
    help: Records that could not be processed.
    type: COUNTER
    labels: {connector: $1, task: $2}
  - pattern: 'connector="?(.+?)"?, task=(\d+)><>deadletterqueue-produce-requests'
    name: kafka_connect_dead_letters_total
    help: Records for the dead letter queue.
    type: COUNTER
    labels: {connector: $1, task: $2}

# For Prometheus' JMX exporter. It reads only these beans, so a scrape stays cheap.
includeObjectNames:
  - 'kafka.server:type=BrokerTopicMetrics,name=*'
  - 'kafka.server:type=ReplicaManager,name=*'
  - 'kafka.controller:type=KafkaController,name=*'
  - 'kafka.network:type=RequestChannel,name=RequestQueueSize'
  - 'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce'
rules:
  - pattern: 'name=MessagesInPerSec><>Count'
    name: kafka_messages_in_total
    help: Records that producers have written.
    type: COUNTER
  - pattern: 'name=BytesInPerSec><>Count'
    name: kafka_received_bytes_total
    help: Bytes from producers.
    type: COUNTER
  - pattern: 'name=BytesOutPerSec><>Count'
    name: kafka_sent_bytes_total
    help: Bytes to consumers.
    type: COUNTER
  - pattern: 'name=Failed(Produce|Fetch)RequestsPerSec><>Count'
    name: kafka_failed_requests_total
    help: Requests that failed.
    type: COUNTER
    labels: {request: $1}
  - pattern: 'name=PartitionCount><>Value'
    name: kafka_partitions
    help: Replicas on this broker.
    type: GAUGE
  - pattern: 'name=LeaderCount><>Value'
    name: kafka_leaders
    help: Partitions that this broker leads.
    type: GAUGE
  - pattern: 'name=UnderReplicatedPartitions><>Value'
    name: kafka_under_replicated_partitions
    help: Partitions with a replica that is not in sync.
    type: GAUGE
  - pattern: 'name=UnderMinIsrPartitionCount><>Value'
    name: kafka_under_min_isr_partitions
    help: Partitions that refuse writes with acks=all.
    type: GAUGE
  - pattern: 'name=OfflinePartitionsCount><>Value'
    name: kafka_offline_partitions
    help: Partitions without a leader.
    type: GAUGE
  - pattern: 'name=ActiveControllerCount><>Value'
    name: kafka_active_controller
    help: 1 on the controller that leads.
    type: GAUGE
  - pattern: 'name=RequestQueueSize><>Value'
    name: kafka_queued_requests
    help: Requests that wait for a thread.
    type: GAUGE
  - pattern: 'name=TotalTimeMs, request=Produce><>99thPercentile'
    name: kafka_produce_p99_seconds
    help: 99 % of the recent writes took less.
    type: GAUGE
    valueFactor: 0.001

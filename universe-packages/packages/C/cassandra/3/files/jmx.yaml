# For Prometheus' JMX exporter. It reads only these beans, so a scrape stays cheap.
includeObjectNames:
  - 'org.apache.cassandra.metrics:type=ClientRequest,scope=Read,name=*'
  - 'org.apache.cassandra.metrics:type=ClientRequest,scope=Write,name=*'
  - 'org.apache.cassandra.metrics:type=Storage,name=*'
  - 'org.apache.cassandra.metrics:type=Compaction,name=PendingTasks'
  - 'org.apache.cassandra.metrics:type=Table,name=LiveSSTableCount'
  - 'org.apache.cassandra.metrics:type=Client,name=connectedNativeClients'
  - 'org.apache.cassandra.metrics:type=ThreadPools,path=request,scope=*,name=PendingTasks'
  - 'org.apache.cassandra.metrics:type=DroppedMessage,scope=MUTATION_REQ,name=Dropped'
rules:
  - pattern: 'scope=(Read|Write), name=Latency><>Count'
    name: cassandra_requests_total
    help: Requests that this node has coordinated.
    type: COUNTER
    labels: {request: $1}
  - pattern: 'scope=(Read|Write), name=Latency><>99thPercentile'
    name: cassandra_request_p99_seconds
    help: 99 % of the recent requests took less.
    type: GAUGE
    labels: {request: $1}
    valueFactor: 0.000001
  - pattern: 'scope=(Read|Write), name=(Timeouts|Unavailables|Failures)><>Count'
    name: cassandra_request_errors_total
    help: Requests that failed.
    type: COUNTER
    labels: {request: $1, error: $2}
  - pattern: 'type=Storage, name=Load><>Count'
    name: cassandra_data_bytes
    help: Size of the tables on this node.
    type: GAUGE
  - pattern: 'type=Storage, name=TotalHints><>Count'
    name: cassandra_hints_total
    help: Writes that were kept for other nodes.
    type: COUNTER
  - pattern: 'type=Compaction, name=PendingTasks><>Value'
    name: cassandra_pending_compactions
    help: Compactions that wait.
    type: GAUGE
  - pattern: 'name=LiveSSTableCount><>Value'
    name: cassandra_sstables
    help: Files of all tables.
    type: GAUGE
  - pattern: 'name=connectedNativeClients><>Value'
    name: cassandra_clients
    help: Connections of clients.
    type: GAUGE
  - pattern: 'path=request, scope=(\w+), name=PendingTasks><>Value'
    name: cassandra_pending_tasks
    help: Work that waits for a thread.
    type: GAUGE
    labels: {pool: $1}
  - pattern: 'name=Dropped><>Count'
    name: cassandra_dropped_writes_total
    help: Writes that waited too long.
    type: COUNTER

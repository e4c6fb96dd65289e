id: /counter
instances: 3
cpus: 0.2
mem: 384
cmd: exec java -Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dconfig.file=application.conf -cp 'lib/*' Counter.java
env:
  VERSION: "${version}"
  DNS: "${dns}"
files:
  - {path: Counter.java, from: ./Counter.java}
  - {path: application.conf, from: ./application.conf}
fetch:
  - destPath: lib
    uri: "mvn:org.apache.pekko:pekko-distributed-data_2.13:1.1.3,\
      org.apache.pekko:pekko-management-cluster-bootstrap_2.13:1.1.1"
portDefinitions:
  - {name: http, port: 0}
  - {name: management, port: 0}
  - {name: remote, port: 0}
# Health must not depend on membership: an unhealthy task is not in DNS, so the first members would not find each other.
healthChecks:
  - {protocol: MESOS_HTTP, path: /alive, portIndex: 1, delaySeconds: 1, intervalSeconds: 5, gracePeriodSeconds: 300}
readinessChecks:
  - {name: member, protocol: HTTP, path: /, portName: http, intervalSeconds: 3, timeoutSeconds: 2}
# One new member joins, then one old member leaves.
upgradeStrategy: {minimumHealthCapacity: 1, maximumOverCapacity: 0}
# On SIGTERM Pekko leaves the cluster.
taskKillGracePeriodSeconds: 60
labels:
  SLIPWAY_JDK: 17-
  DCOS_SERVICE_NAME: counter
  DCOS_SERVICE_SCHEME: http
  DCOS_SERVICE_PORT_INDEX: "0"

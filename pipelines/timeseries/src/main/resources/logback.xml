<configuration>
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0}: %msg%n</pattern>
        </encoder>
    </appender>
    <root level="INFO">
        <appender-ref ref="OUT"/>
    </root>
    <logger name="org.apache.kafka" level="WARN"/>
    <!-- The clients log every failed attempt to connect; the programs log an outage once. -->
    <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
    <logger name="com.datastax.oss.driver" level="WARN"/>
    <logger name="com.datastax.oss.driver.internal.core.control" level="ERROR"/>
    <logger name="com.datastax.oss.driver.internal.core.pool" level="ERROR"/>
    <logger name="com.datastax.oss.driver.internal.core.cql" level="ERROR"/>
    <logger name="com.ing.data.cassandra.jdbc" level="WARN"/>
    <logger name="org.eclipse.jetty" level="WARN"/>
    <logger name="org.flywaydb" level="WARN"/>
    <logger name="org.flywaydb.core.internal.command" level="INFO"/>
</configuration>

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
    <logger name="org.eclipse.jetty" level="WARN"/>
    <!-- The relay trusts all servers, and only talks to Distribution on loopback. -->
    <logger name="org.eclipse.jetty.util.ssl.SslContextFactory.config" level="ERROR"/>
</configuration>

<?xml version="1.0" encoding="UTF-8"?>
<Configuration status="warn">
    <Appenders>
        <Console name="out">
            <PatternLayout pattern="%d %p %X{connector.context}%m (%c{1})%n" />
        </Console>
        <!-- For RetryLog: the errors after which a task tries again, and the start of each task. -->
        <RollingFile name="retries" fileName="retries.log" filePattern="retries.log.%i">
            <RegexFilter regex="Creating task .*|Failed to start connector, will re-.*|.*(records from Source|RetriableException from Sink)Task.*" />
            <PatternLayout alwaysWriteExceptions="false" charset="UTF-8">
                <Pattern>{"at":%d{UNIX_MILLIS},"task":"%enc{%X{connector.context}}{JSON}","trace":"%enc{%ex}{JSON}"}%n</Pattern>
            </PatternLayout>
            <SizeBasedTriggeringPolicy size="256KB" />
            <DefaultRolloverStrategy max="1" />
        </RollingFile>
    </Appenders>
    <Loggers>
        <!-- These print all settings, with the values of secrets unless a plugin calls them passwords. -->
        <Logger name="org.apache.kafka.common" level="warn" />
        <Logger name="org.apache.kafka.clients" level="warn" />
        <!-- A line for each health check, and for each class of a plugin. -->
        <Logger name="org.apache.kafka.connect.runtime.rest.RestServer" level="warn" />
        <Logger name="org.apache.kafka.connect.runtime.isolation" level="warn" />
        <Root level="info">
            <AppenderRef ref="out" />
            <AppenderRef ref="retries" />
        </Root>
    </Loggers>
</Configuration>

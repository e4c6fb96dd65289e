<?xml version="1.0" encoding="UTF-8"?>
<Configuration status="warn">
    <Appenders>
        <Console name="out">
            <PatternLayout pattern="%d %p %X{connector.context}%m (%c{1})%n" />
        </Console>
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
        </Root>
    </Loggers>
</Configuration>

package io.slipway.systemtests;

import io.slipway.testing.DockerEngine;
import java.net.URI;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/** Lets Testcontainers use the engine that a test has started, before any other of this machine. */
public final class OwnEngine extends DockerClientProviderStrategy {
    private static volatile URI socket;
    private static volatile String address;

    /** @param host where the test reaches the ports that the engine publishes */
    static void use(DockerEngine engine, String host) {
        address = host;
        socket = URI.create("unix://" + engine.socket());
    }

    @Override
    public String getDescription() {
        return "the test's engine at " + socket;
    }

    @Override
    public TransportConfig getTransportConfig() {
        return TransportConfig.builder().dockerHost(socket).build();
    }

    @Override
    protected int getPriority() {
        return Integer.MAX_VALUE;
    }

    @Override
    protected boolean isPersistable() {
        return false;
    }

    @Override
    public String getDockerHostIpAddress() {
        return address;
    }
}

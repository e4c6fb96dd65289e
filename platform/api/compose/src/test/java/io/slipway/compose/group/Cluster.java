package io.slipway.compose.group;

import io.slipway.client.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A cluster with edge, two private agents that offer the ports from 31000, and the group /shop. */
record Cluster(boolean isLocal, boolean isConfined, List<Json> present, GroupVolumes volumes, boolean hasAllPorts)
        implements Target {
    Cluster(boolean isLocal, boolean isConfined, List<Json> present, GroupVolumes volumes) {
        this(isLocal, isConfined, present, volumes, false);
    }

    Cluster(boolean isLocal, boolean isConfined, List<Json> present) {
        this(isLocal, isConfined, present, GroupVolumes.NONE);
    }

    Cluster(boolean isLocal, boolean isConfined) {
        this(isLocal, isConfined, List.of());
    }

    @Override
    public List<Agent> agents() {
        return Collections.nCopies(2, new Agent(false, port -> port >= 31_000));
    }

    @Override
    public double total(String resource) {
        return resource.equals("cpus") ? 2 : 8192;
    }

    @Override
    public String group() {
        return "/shop";
    }

    @Override
    public boolean mayListenAt(int port) {
        return port >= 1024;
    }

    @Override
    public Optional<Edge> edge() {
        return Optional.of(new Edge("external", 80, 443, List.of("shop.example")));
    }

    @Override
    public Optional<String> sharedNode(String volume) {
        return Optional.of("node-1");
    }

    @Override
    public ImageFacts image(Build build) {
        return new ImageFacts(build.repository() + ":built", build.ports());
    }

    @Override
    public ImageFacts image(String name) {
        return ImageFacts.byName(name);
    }

    @Override
    public String secret(String path, String value) {
        return path;
    }
}

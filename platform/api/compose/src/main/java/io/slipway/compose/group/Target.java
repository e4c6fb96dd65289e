package io.slipway.compose.group;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;

/** What a translation has to know about the cluster that will run it. */
public interface Target {
    /** The absolute id of the group. */
    String group();

    /** Whether all agents run on the machine that has the project's files, as with {@code slipway up}. */
    boolean isLocal();

    /** Whether no cluster was asked. What only some clusters cannot do is then no error. */
    default boolean isAssumed() {
        return false;
    }

    /** Whether the group has to obey a policy. */
    boolean isConfined();

    /** Whether a local cluster has the right to listen at this port. */
    boolean mayListenAt(int port);

    /** The definitions of the apps that earlier deployments have put into the group. */
    List<Json> present();

    /** Whether a set-up step with this id must be a job: it has been one. */
    default boolean needsJob(String id) {
        return false;
    }

    /** How much {@code cpus} or {@code mem} all its agents have. */
    double total(String resource);

    /** The volumes of the group. */
    GroupVolumes volumes();

    /** The {@code VOLUME}s of an image. Finding them may take a pull, so it is only asked for new services. */
    default List<String> dataFolders(ImageFacts image) {
        return image.dataFolders();
    }

    /** Whether short names lead to all ports of a container, as on the container network. */
    default boolean hasAllPorts() {
        return false;
    }

    /** Its agents, for the ports that are published at a node. */
    default List<Agent> agents() {
        return List.of();
    }

    /**
     * An agent.
     *
     * @param offers whether a port is among its resources
     */
    record Agent(boolean isPublic, IntPredicate offers) {}

    /** The load balancer, if there is one. */
    Optional<Edge> edge();

    /** The hosts that the option {@code --host} names. */
    default List<String> hostOption() {
        return List.of();
    }

    /**
     * Translates the short fields and units of an app.
     *
     * @param faults gets the top-level field of each mistake, and what is wrong
     */
    default Json longForm(Json app, BiConsumer<String, String> faults) {
        return app;
    }

    /** The node for services that share a volume of the engine, if one is known. */
    Optional<String> sharedNode(String volume);

    /** The image that a build results in. */
    ImageFacts image(Build build);

    /** What is known about an image that is not built. */
    ImageFacts image(String name);

    /** The path of a secret that will have this value: {@code path}, unless that has another one. */
    String secret(String path, String value);

    /**
     * A load balancer.
     *
     * @param group its {@code HAPROXY_GROUP}
     * @param hosts the names by which clients reach the application there
     */
    record Edge(String group, int httpPort, int httpsPort, List<String> hosts) {}
}

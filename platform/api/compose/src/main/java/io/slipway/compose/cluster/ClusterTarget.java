package io.slipway.compose.cluster;

import io.slipway.client.App;
import io.slipway.client.Node;
import io.slipway.client.json.Json;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.GroupVolumes;
import io.slipway.compose.group.ImageFacts;
import io.slipway.compose.group.Target;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.TranslatedDefinition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Answers a translation from the facts of a cluster, and from the given sources of images and secrets. */
public record ClusterTarget(
        ClusterFacts facts,
        Function<Build, ImageFacts> builds,
        Function<String, ImageFacts> images,
        BiFunction<String, String, String> secrets,
        GroupVolumes volumes,
        UnaryOperator<ImageFacts> inspection)
        implements Target {
    private static final int FIRST_UNPRIVILEGED = 1024;
    private static final Pattern RANGE = Pattern.compile("([0-9]+)-([0-9]+)");

    /** For a translation that changes nothing in the cluster. */
    public ClusterTarget(
            ClusterFacts facts,
            Function<Build, ImageFacts> builds,
            Function<String, ImageFacts> images,
            BiFunction<String, String, String> secrets) {
        this(facts, builds, images, secrets, facts.volumes(), image -> image);
    }

    /** Why this user cannot listen at a port of the loopback address. */
    public static Optional<String> obstacleAt(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String group() {
        return facts.group();
    }

    @Override
    public boolean isLocal() {
        return facts.local();
    }

    @Override
    public boolean isAssumed() {
        return facts.isAssumed();
    }

    @Override
    public boolean isConfined() {
        return facts.confined();
    }

    /** The port itself may be in use by the application, so the one below it is tried as well. */
    @Override
    public boolean mayListenAt(int port) {
        return port >= FIRST_UNPRIVILEGED
                || obstacleAt(port).isEmpty()
                || obstacleAt(Math.max(1, port - 1)).isEmpty();
    }

    @Override
    public List<Json> present() {
        return facts.present().stream().map(App::json).toList();
    }

    @Override
    public boolean needsJob(String id) {
        return facts.jobs().contains(id.substring(1).replace('/', '.'));
    }

    @Override
    public double total(String resource) {
        return facts.nodes().stream().mapToDouble(node -> node.total(resource)).sum();
    }

    @Override
    public List<String> dataFolders(ImageFacts image) {
        return inspection.apply(image).dataFolders();
    }

    @Override
    public boolean hasAllPorts() {
        return facts.allPorts();
    }

    @Override
    public List<Agent> agents() {
        return facts.nodes().stream()
                .map(node -> new Agent(node.isPublic(), port -> offers(node, port)))
                .toList();
    }

    private static boolean offers(Node node, int port) {
        return RANGE.matcher(node.json().at("resources", "ports").text(""))
                .results()
                .anyMatch(range -> Long.parseLong(range.group(1)) <= port && port <= Long.parseLong(range.group(2)));
    }

    @Override
    public Optional<Edge> edge() {
        return facts.edge();
    }

    @Override
    public List<String> hostOption() {
        return facts.hostOption();
    }

    @Override
    public Json longForm(Json app, BiConsumer<String, String> faults) {
        TranslatedDefinition translated = TranslatedDefinition.of(app, Kind.APP);
        translated.faults().stream()
                // The translation itself has refused unknown fields at the top.
                .filter(fault -> fault.preventsTranslation()
                        || (fault.isUnknown() && fault.path().steps().size() > 1))
                .forEach(fault -> faults.accept(fault.path().steps().get(0).toString(), "x-slipway" + fault.inWords()));
        return translated.json();
    }

    @Override
    public Optional<String> sharedNode(String volume) {
        return facts.sharedNode(volume);
    }

    @Override
    public ImageFacts image(Build build) {
        return builds.apply(build);
    }

    @Override
    public ImageFacts image(String name) {
        return images.apply(name);
    }

    @Override
    public String secret(String path, String value) {
        return secrets.apply(path, value);
    }
}

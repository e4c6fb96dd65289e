package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.id.Ids;
import io.slipway.universe.discovery.Instance;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The process and the files of this node's member of etcd. Thread-safe. */
final class EtcdServer {
    private final NodeSettings node;
    private final Programs programs;
    private final Path data;
    private final Path file;

    private volatile Seat seat;
    private @Nullable Process process;
    private boolean closed;
    private volatile boolean learners;

    /** What the node knows about its membership without a quorum. */
    record Seat(String cluster, String peerUrl, int voters) {}

    EtcdServer(NodeSettings node, Programs programs) throws IOException {
        this.node = node;
        this.programs = programs;
        this.data = node.volume().resolve("etcd");
        this.file = node.volume().resolve("member.json");
        Json json = Json.parse(Files.exists(file) ? Files.readString(file) : "{}");
        this.seat = new Seat(json.get("cluster").text(""), json.get("peerUrl").text(""), (int)
                json.get("voters").number(0));
    }

    static String peerUrl(Instance instance) {
        return "https://" + NodeSettings.addressOf(instance, "peer");
    }

    Seat seat() {
        return seat;
    }

    /** Whether it is a member at the present address, as far as it knows. */
    synchronized boolean isSeated() {
        return seat.peerUrl.equals(peerUrl(node.self())) && (runs() || Files.isDirectory(data.resolve("member/wal")));
    }

    private boolean runs() {
        return process != null && process.isAlive();
    }

    /** Whether etcd has no other member, not even a learner. */
    boolean isAlone() {
        return !learners && seat.voters == 1;
    }

    synchronized void remember(Etcd.Members members) throws IOException {
        remember(members.cluster(), members.voters());
        learners = members.all().size() > members.voters();
    }

    private void remember(String cluster, int voters) throws IOException {
        store(new Seat(cluster, peerUrl(node.self()), voters));
    }

    private void store(Seat next) throws IOException {
        if (!next.equals(seat)) {
            WholeFile.replace(
                    file,
                    Json.object()
                            .with("cluster", next.cluster)
                            .with("peerUrl", next.peerUrl)
                            .with("voters", next.voters)
                            .toString());
            seat = next;
        }
    }

    synchronized void keepRunning() throws IOException {
        if (isSeated() && !runs()) {
            start("existing", Stream.empty());
        }
    }

    synchronized void found() throws IOException {
        erase();
        remember(Ids.secure().hex(8), 1);
        start("new", Stream.empty());
    }

    synchronized void join(Etcd.Members members) throws IOException {
        remember(members.cluster(), members.voters() + 1);
        start(
                "existing",
                members.all().stream()
                        .filter(member -> !member.peerUrl().equals(seat.peerUrl))
                        .map(member -> member.id() + "=" + member.peerUrl()));
    }

    synchronized void erase() throws IOException {
        Programs.stop(process, Duration.ZERO);
        store(new Seat("", "", seat.voters));
        FileTree.delete(data);
    }

    synchronized void close() {
        closed = true;
        Programs.stop(process, Duration.ofSeconds(5));
    }

    private void start(String state, Stream<String> others) throws IOException {
        if (closed) {
            return;
        }
        String listen = "https://" + InetAddress.getByName(node.self().host()).getHostAddress() + ":";
        List<String> command = new ArrayList<>(List.of(
                "etcd",
                "--name=" + node.name(),
                "--data-dir=" + data,
                "--listen-client-urls=" + listen + node.port("etcd"),
                "--advertise-client-urls=https://" + node.address("etcd"),
                "--listen-peer-urls=" + listen + node.port("peer"),
                "--initial-advertise-peer-urls=" + seat.peerUrl,
                "--initial-cluster="
                        + Stream.concat(Stream.of(node.name() + "=" + seat.peerUrl), others)
                                .collect(Collectors.joining(",")),
                "--initial-cluster-state=" + state,
                "--initial-cluster-token=" + seat.cluster,
                "--pre-vote",
                "--auto-compaction-retention=10m",
                "--snapshot-count=5000",
                "--max-wals=2",
                "--logger=zap",
                "--log-level=error"));
        for (String side : List.of("--", "--peer-")) {
            command.addAll(List.of(
                    side + "client-cert-auth",
                    side + "trusted-ca-file=" + node.file(Identity.AUTHORITY),
                    side + "cert-file=" + node.file(Identity.CERTIFICATE),
                    side + "key-file=" + node.file(Identity.KEY)));
        }
        process = programs.start(command, variables(programs));
    }

    /** A host with several addresses may call from another one. etcd 3.6 has renamed the setting for that. */
    static Map<String, String> variables(Programs programs) {
        Map<String, String> all = new HashMap<>(Map.of("ETCD_UNSUPPORTED_ARCH", "arm64"));
        boolean early =
                programs.run(List.of("etcd", "--version"), all, "").matches("(?s).*etcd Version: 3[.][0-5][.].*");
        all.put("ETCD_" + (early ? "EXPERIMENTAL_" : "") + "PEER_SKIP_CLIENT_SAN_VERIFICATION", "true");
        return all;
    }
}

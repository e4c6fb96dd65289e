package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The three phases of the plan {@code upgrade}, which run on all nodes. The primary copies its data with {@code
 * pg_upgrade} into a new {@link History}. Until the switch the old data stays usable, so a failure changes nothing.
 */
record Upgrade(
        DataFolders folders, Role role, Etcd etcd, Patroni patroni, BackRest backRest, Sql sql, Arrival arrival) {
    private static final int REPORT_LINES = 10;

    static int version(Map<String, String> values, int present) {
        String version = values.getOrDefault("version", "");
        if (values.size() != 1 || !version.matches("[0-9]{2}") || Integer.parseInt(version) < present) {
            throw new IllegalArgumentException(
                    "got " + values + ", expected only -p version=NUMBER with a major version after " + present);
        }
        return Integer.parseInt(version);
    }

    /** Checks that this node can run the version. */
    String check(Map<String, String> values) {
        ClusterState state = role.fresh();
        int version = version(values, state.history().version());
        if (!folders.programs().has(version)) {
            throw new IllegalStateException(folders.node().name() + " lacks PostgreSQL " + version
                    + ". Install it beside the present version, and add its folder to node.programs");
        }
        new Preflight(folders).requireParameters(version, Optional.empty());
        try {
            RestoreRules.requireRoom(
                    "the upgrade", Long.parseLong(sql.atPrimary(state, Sql.SIZE).get(0)), folders.freeBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "the node has PostgreSQL " + version + " and enough room";
    }

    /** Converts the data if this node is the primary. */
    String convert(Map<String, String> values) throws InterruptedException {
        ClusterState state = role.fresh();
        History before = state.history();
        History next = before.next(arrival.clock().now(), version(values, before.version()));
        if (next.version() == before.version()
                || !state.leader().equals(folders.node().name())) {
            return "the node has nothing to convert";
        }
        try {
            replace(before, new Candidate(folders, sql, next));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        arrival.await(next);
        folders.programs()
                .run(
                        folders.programs().server(next.version()) + "/vacuumdb",
                        "--all",
                        "--analyze-only",
                        "--username=postgres",
                        "--host=" + sql.sockets(),
                        "--port=" + folders.node().port("sql"));
        return "converted the data from PostgreSQL " + before.version() + " to " + next.version()
                + arrival.adviceForReaders();
    }

    /** Waits until this node serves the converted data. */
    String await(Map<String, String> values) throws InterruptedException {
        History present = role.fresh().history();
        if (version(values, present.version()) != present.version()) {
            throw new IllegalStateException("the primary has changed, and nothing was converted; start the plan again");
        }
        arrival.await(present);
        return "the node runs PostgreSQL " + present.version();
    }

    private void replace(History before, Candidate candidate) throws IOException {
        try {
            prepare(before, candidate);
            // A node that has lost the lease may lack commits of another primary.
            if (!etcd.putIf(
                    Map.of(
                            History.KEY,
                            before.text(),
                            before.key("leader"),
                            folders.node().name()),
                    History.KEY,
                    candidate.history().text())) {
                folders.deleteAfter(before);
                throw new IllegalStateException("another node has taken over meanwhile, and nothing was changed");
            }
            etcd.lease(
                    before.key("leader"),
                    Optional.of(folders.node().name()),
                    ClusterState.NOBODY,
                    folders.node().leaseSeconds());
        } finally {
            patroni.resume();
        }
    }

    private void prepare(History before, Candidate candidate) throws IOException {
        History next = candidate.history();
        ControlFile old = ControlFile.read(folders.programs(), before.version(), folders.of(before));
        folders.deleteAfter(before);
        try {
            folders.create(next, sql.password(), old.checksums(), old.segmentMb());
            Files.copy(
                    folders.of(before).resolve("postgresql.auto.conf"),
                    candidate.data().resolve("postgresql.auto.conf"),
                    StandardCopyOption.REPLACE_EXISTING);
            if (backRest.isOn()) {
                new Preflight(folders).requireBackRest(next);
            }
            pgUpgrade(before, candidate, List.of("--check"));
            patroni.suspend(before);
            pgUpgrade(before, candidate, List.of());
            candidate.check();
            if (!old.checksums()) {
                folders.programs()
                        .run(
                                candidate.program("pg_checksums"),
                                "--enable",
                                candidate.data().toString());
            }
            candidate.finish(Wal.reached(etcd.all()));
        } catch (IOException | RuntimeException e) {
            boolean stopped = Thread.interrupted(); // the cleanup runs programs
            folders.stop(next, "immediate");
            String details = findings(candidate.data().resolve("pg_upgrade_output.d"));
            folders.deleteAfter(before);
            throw new IllegalStateException(
                    "nothing was changed: " + (stopped ? "the plan was stopped" : e.getMessage() + details), e);
        }
    }

    private void pgUpgrade(History before, Candidate candidate, List<String> more) {
        NodeSettings node = folders.node();
        List<String> command = new ArrayList<>(List.of(
                candidate.program("pg_upgrade"),
                "--username=postgres",
                "--socketdir=" + sql.sockets(),
                "--old-bindir=" + folders.programs().server(before.version()),
                "--old-datadir=" + folders.of(before),
                "--old-port=" + node.port("sql"),
                "--old-options=-c synchronous_standby_names=",
                "--new-datadir=" + candidate.data(),
                "--new-port=" + Candidate.PORT,
                "--new-options=-c config_file=postgresql.conf -c shared_buffers=32MB -c max_slot_wal_keep_size=-1"));
        command.addAll(more);
        try {
            folders.programs().run(command, backRest.variables(node.service(), before.id(), folders.of(before)), "");
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    String.valueOf(e.getMessage()).replaceFirst("Performing Consistency.* ok ", ""), e);
        }
    }

    /** {@code pg_upgrade} lists what it cannot convert in files, which are about to be deleted. */
    private static String findings(Path output) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path file : Files.exists(output) ? FileTree.deepestFirst(output) : List.<Path>of()) {
            boolean list = file.toString().endsWith(".txt");
            if (list || file.toString().endsWith(".log")) {
                try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                    lines.filter(line -> list || line.matches("pg_(restore|dump): (error|from TOC).*"))
                            .limit(REPORT_LINES)
                            .forEach(line -> text.append(' ').append(line.strip()));
                }
            }
        }
        return text.toString();
    }
}

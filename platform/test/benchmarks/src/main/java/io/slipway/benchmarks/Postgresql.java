package io.slipway.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The package {@code postgresql} on {@code slipway up}: pgbench on one node, in turn with the same programs started by
 * hand; then, with three nodes, the time from the failure of the primary to the next commit at the fixed address.
 *
 * <p>Arguments: {@code [--json] [rounds (7)] [seconds of each (4)] [failovers (2)]}.
 */
public final class Postgresql {
    private static final int AIM_SECONDS = 30;
    private static final String APP = "postgresql";

    private final String url;
    private final Path folder;

    private Postgresql(String url, Path folder) {
        this.url = url;
        this.folder = folder;
    }

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 7, 4, 2);
        Path folder = Files.createTempDirectory("slipway-benchmark");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (UpProcess up = UpProcess.start(folder.resolve("home"), "--agents", "3")) {
            Postgresql benchmark = new Postgresql(up.url(), folder);
            benchmark.run(UpProcess.LAUNCHER, "package", "install", APP, "--wait");
            Result throughput = benchmark.besideOneByHand(given.number(0), given.number(1));
            benchmark.run(UpProcess.LAUNCHER, "package", "update", APP, "--set=node.count=3", "--wait");
            double longest = 0;
            for (int round = 0; round < given.number(2); round++) {
                longest = Math.max(longest, benchmark.failOver());
            }
            new Result("postgresql-failover", longest, "s", "aim", AIM_SECONDS).print(given.json());
            throughput.print(given.json());
            benchmark.run(UpProcess.LAUNCHER, "package", "uninstall", APP, "--wipe", "--yes", "--wait");
        } finally {
            FileTree.delete(folder);
        }
    }

    private Result besideOneByHand(int rounds, int seconds) throws Exception {
        String programs = sql(login(primary()), "SELECT setting FROM pg_config WHERE name = 'BINDIR'");
        String data = Files.createDirectory(folder.resolve("by-hand")).toString();
        if (isRoot()) {
            run("chown", "nobody", data);
        }
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        withoutRoot(programs + "/initdb", "-D", data, "-U", "admin", "--encoding=UTF8", "--locale=C.UTF-8");
        withoutRoot(
                programs + "/pg_ctl", "start", "-D", data, "-l", data + "/log", "-o", "-k '' -h 127.0.0.1 -p " + port);
        try {
            return compare(
                    List.of(login(primary()), login("127.0.0.1:" + port), login(fixedAddress())), rounds, seconds);
        } finally {
            withoutRoot(programs + "/pg_ctl", "stop", "-D", data);
        }
    }

    /** @param servers the node, the one by hand, and the fixed address */
    private Result compare(List<String> servers, int rounds, int seconds) throws Exception {
        for (String server : servers.subList(0, 2)) {
            run("pgbench", "-iq", "-s", "4", server);
            sql(server, "CHECKPOINT");
            pgbench(server, seconds); // the first change of each page writes all of it to the WAL
        }
        double[][] rates = new double[2][rounds];
        for (int round = 0; round < rounds; round++) {
            for (int which : List.of(round % 2, 1 - round % 2)) {
                rates[which][round] = pgbench(servers.get(which), seconds);
            }
            System.out.printf("round %d: %.0f tps, by hand %.0f tps%n", round + 1, rates[0][round], rates[1][round]);
        }
        pgbench(servers.get(2), seconds); // the proxy is compiled
        new Result("postgresql-proxy", pgbench(servers.get(2), seconds), "tps", "by hand", Result.median(rates[1]))
                .print(false);
        return new Result(APP, Result.median(rates[0]), "tps", "by hand", Result.median(rates[1]));
    }

    private double pgbench(String server, int seconds) throws Exception {
        return Double.parseDouble(run("pgbench", "-n", "-c", "4", "-T", String.valueOf(seconds), server)
                .replaceFirst("(?s).*tps = ([0-9.]+).*", "$1"));
    }

    /** As when the machine dies, nothing gives the lease back, and nothing starts the server again in time. */
    private double failOver() throws Exception {
        String fixed = login(fixedAddress());
        await(
                "two replicas",
                () -> members().findValuesAsText("role").contains("synchronous")
                        && sql(fixed, "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")
                                .equals("2"));
        String server = sql(fixed, "SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1)");
        String volume = sql(fixed, "SHOW data_directory").replaceFirst("[^/]+$", "");
        if (!volume.startsWith(folder.toRealPath().toString())) {
            throw new IllegalStateException(
                    "the user postgres cannot reach " + folder + " or Java; run this without root");
        }
        List<ProcessHandle> programs = ProcessHandle.allProcesses()
                .filter(one -> one.info().commandLine().orElse("").contains(volume + "run/"))
                .toList();
        long begin = System.nanoTime();
        try {
            for (ProcessHandle program : programs) {
                run("kill", "-STOP", String.valueOf(program.pid()));
            }
            run("kill", "-KILL", server);
            await(
                    "a commit",
                    () -> sql(fixed, "INSERT INTO pgbench_history (delta) VALUES (0)")
                            .isEmpty());
        } finally {
            programs.forEach(ProcessHandle::destroyForcibly);
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.printf("writes have resumed after %.1f s%n", seconds);
        return seconds;
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        String last = "";
        while (System.nanoTime() - end < 0) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (IOException e) {
                last = ": " + e.getMessage();
            }
            LockSupport.parkNanos(200_000_000);
        }
        throw new IllegalStateException("waited two minutes for " + what + last);
    }

    private JsonNode members() throws IOException {
        return get("/service/" + APP + "/v1/show/members").path("members");
    }

    private String primary() throws IOException {
        return members()
                .valueStream()
                .filter(one -> one.path("role").asText().equals("primary"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
    }

    private String fixedAddress() throws IOException {
        return get("/mesos_dns/v1/resolve?name=" + APP + ".marathon.l4lb.thisdcos.directory")
                        .at("/answers/0/value")
                        .asText()
                + ":5432";
    }

    private String login(String address) throws IOException {
        String password = get("/secrets/v1/secret/default/" + APP + "/users/admin")
                .path("value")
                .asText();
        return "postgresql://admin:" + password + "@" + address + "/postgres?connect_timeout=5";
    }

    private JsonNode get(String path) throws IOException {
        try (InputStream body = URI.create(url + path).toURL().openStream()) {
            return Json.parse(body.readAllBytes());
        }
    }

    private String sql(String server, String statement) throws Exception {
        return run("psql", "-XAtqw", "-c", statement, server);
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private void withoutRoot(String... command) throws Exception {
        Stream<String> prefix =
                isRoot() ? Stream.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : Stream.empty();
        run(Stream.concat(prefix, Stream.of(command)).toArray(String[]::new));
    }

    private String run(String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("SLIPWAY_URL", url);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(command[0] + " has failed: " + output);
        }
        return output;
    }
}

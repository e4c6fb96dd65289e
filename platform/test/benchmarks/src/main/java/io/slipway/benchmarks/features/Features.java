package io.slipway.benchmarks.features;

import io.slipway.benchmarks.features.Meter.Response;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times each feature of a {@code slipway up} through each interface. It needs Linux, for the CPU times. */
@Command(name = "benchmarks/run features")
public final class Features implements Callable<Integer> {
    @Option(names = "--size", description = "small, large or tenfold")
    Fixture size = Fixture.SMALL;

    @Option(names = "--only", description = "a regular expression for the rows, such as '^command app'")
    Pattern only = Pattern.compile("");

    @Option(names = "--keep", description = "a folder that keeps the filled home, and the output of the commands")
    @Nullable
    Path keep;

    @Option(names = "--launcher", description = "the launcher of another distribution")
    Path launcher = Path.of(System.getenv("SLIPWAY_ROOT"), "distribution/target/builds/current/bin/slipway");

    @Option(names = "--json")
    boolean json;

    private final List<Meter> meters = new ArrayList<>();
    private final long self = ProcessHandle.current().pid();
    private Map<String, String> variables = Map.of();

    private Features() {}

    /** Runs the benchmark. The exit code is 1 if a feature has failed. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Features())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path root = keep == null ? Files.createTempDirectory("slipway-features") : keep.toAbsolutePath();
        Path folder = Files.createDirectories(root.resolve(size.name().toLowerCase(Locale.ROOT)));
        // The tasks of teams run as other users, who must reach their sandboxes.
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        prepare(folder);
        try (Cluster cluster = new Cluster(launcher, folder)) {
            variables = Fixture.variables(cluster);
            routes(cluster);
            Catalog client = Catalog.of("client.txt");
            new ClientCalls(cluster.transport)
                    .measure(meter("client", cluster, client, () -> Meter.cpuMillis(self, false)), client);
            pages(cluster);
            commands(cluster, folder.resolve("work"));
        } finally {
            if (keep == null) {
                FileTree.delete(root);
            }
        }
        System.out.println();
        meters.forEach(meter -> meter.summarize(json));
        return meters.stream().anyMatch(meter -> meter.failures() > 0) ? 1 : 0;
    }

    /** Each run gets a copy of the filled home, so that the changes of one run do not reach the next. */
    private void prepare(Path folder) throws Exception {
        for (String name : List.of("home", "work", "config")) {
            FileTree.delete(folder.resolve(name));
        }
        Fixture.writeFiles(folder.resolve("work"));
        if (!Files.exists(folder.resolve("filled"))) {
            long start = System.nanoTime();
            try (Cluster cluster = new Cluster(launcher, folder)) {
                size.fill(cluster);
            }
            Files.move(folder.resolve("home"), folder.resolve("filled"));
            System.out.printf("filled in %d s%n", (System.nanoTime() - start) / 1_000_000_000);
        }
        ProcessBuilder copy = new ProcessBuilder("cp", "-a", "filled", "home"); // It keeps the owners of the files.
        if (copy.directory(folder.toFile()).inheritIO().start().waitFor() != 0) {
            throw new IOException("the home in " + folder + " cannot be copied");
        }
    }

    private Meter meter(String kind, Cluster cluster, Catalog catalog, LongSupplier clientMillis) {
        Meter meter = new Meter(kind, only, cluster.up.pid(), clientMillis);
        meters.add(meter);
        System.out.println();
        catalog.omitted().forEach(omission -> meter.omit(String.join(", ", omission.names()), omission.reason()));
        return meter;
    }

    private void routes(Cluster cluster) throws Exception {
        Catalog catalog = Catalog.routes();
        Meter meter = meter("route", cluster, catalog, () -> Meter.cpuMillis(self, false));
        meter.reference("GET /ping", () -> new Response(cluster.send("GET", "/ping", "").length));
        for (String line : catalog.timed()) {
            String[] words = (filled(line) + " ").split(" ", 3);
            meter.measure(
                    line,
                    words[0].equals("GET"),
                    () -> new Response(cluster.send(words[0], words[1], words[2].strip()).length));
        }
    }

    private void pages(Cluster cluster) throws Exception {
        Catalog catalog = Catalog.of("pages.txt");
        Meter meter = meter(
                "page",
                cluster,
                catalog,
                () -> ProcessHandle.current()
                        .children()
                        .filter(child -> child.pid() != cluster.up.pid())
                        .flatMap(ProcessHandle::descendants)
                        .mapToLong(
                                browser -> Meter.cpuMillis(browser.pid(), false) + Meter.cpuMillis(browser.pid(), true))
                        .sum());
        if (catalog.timed().stream().anyMatch(meter::selects)) {
            Pages.measure(cluster, meter, catalog.timed(), this::filled);
        }
    }

    private void commands(Cluster cluster, Path work) throws Exception {
        Catalog catalog = Catalog.of("commands.txt");
        Meter meter = meter("command", cluster, catalog, () -> Meter.cpuMillis(self, true));
        Path outputs = Files.createDirectories(work.resolve("outputs"));
        meter.reference("version", () -> new Response(cluster.run("version", outputs.resolve("version"))));
        for (String line : catalog.timed()) {
            Path output = outputs.resolve(line.replaceAll("\\W+", "-"));
            meter.measure(line, false, () -> new Response(cluster.run(filled(line), output)));
        }
    }

    private String filled(String line) {
        String result = line;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            result = result.replace(variable.getKey(), variable.getValue());
        }
        return result;
    }
}

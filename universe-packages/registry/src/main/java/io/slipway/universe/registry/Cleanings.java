package io.slipway.universe.registry;

import io.slipway.client.json.Json;
import io.slipway.universe.discovery.console.ConsoleCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs retention each day and for {@code slipway service NAME shell -- clean}, one run at a time. Thread-safe. */
final class Cleanings implements ConsoleCommand {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanings.class);
    private static final String USAGE = """
            Usage: slipway service NAME shell -- clean [--dry-run] [--json]
            Deletes the images that retention does not keep, and frees their layers.
              --dry-run   Only list them.
              --json      Print one JSON object.
            Example: slipway service registry shell -- clean --dry-run
            """;

    private final Cleaner cleaner;
    private final boolean enabled;
    private final Path file;
    private volatile LastRun last;

    Cleanings(Cleaner cleaner, boolean enabled) throws IOException {
        this.cleaner = cleaner;
        this.enabled = enabled;
        this.file = cleaner.store().root().resolve("retention.json");
        // Switching it on deletes nothing at once, which leaves time for a dry run.
        this.last = LastRun.read(file)
                .filter(any -> enabled)
                .orElse(new LastRun(cleaner.clock().now(), ""));
        if (enabled) {
            note(last);
        } else {
            Files.deleteIfExists(file);
        }
    }

    /** For the cluster's list of problems. */
    List<String> warnings() {
        LastRun run = last;
        return run.problem().isEmpty()
                ? List.of()
                : List.of("retention failed at " + run.at().truncatedTo(ChronoUnit.SECONDS) + ": " + run.problem());
    }

    /** What other options of the package delete, and the present ones do not, in words. */
    List<String> deletions(Map<String, String> options) {
        Optional<Retention> wanted = Retention.of(options);
        if (wanted.isEmpty()) {
            return List.of();
        }
        Set<Cleaner.Expired> anyway = enabled ? Set.copyOf(plan(cleaner.retention())) : Set.of();
        return plan(wanted.get()).stream()
                .filter(one -> !anyway.contains(one))
                .collect(Collectors.groupingBy(Cleaner.Expired::repository, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(one -> manifests(one.getValue()) + " of " + one.getKey())
                .toList();
    }

    private List<Cleaner.Expired> plan(Retention rules) {
        try {
            return cleaner.plan(rules);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String manifests(long count) {
        return count + (count == 1 ? " manifest" : " manifests");
    }

    /** Blocks. */
    void runIfDue(int hour) {
        if (enabled && last.isDue(hour, cleaner.clock().now())) {
            try {
                long unused = clean(one -> {});
            } catch (IOException e) {
                LOG.debug("it is noted, and tried again", e);
            }
        }
    }

    private synchronized long clean(Consumer<Cleaner.Expired> deleted) throws IOException {
        try {
            long freed = cleaner.clean(deleted.andThen(one -> LOG.info("deleted {}", line(one))));
            LOG.info("retention has freed {} bytes", freed);
            note(new LastRun(cleaner.clock().now(), ""));
            return freed;
        } catch (IOException | RuntimeException e) {
            String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
            LOG.warn("retention failed: {}", why);
            note(new LastRun(cleaner.clock().now(), why));
            throw new IOException(why, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** A full disk must not keep the registry from starting or cleaning. */
    private void note(LastRun run) {
        last = run;
        try {
            run.write(file);
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }

    @Override
    public int run(List<String> arguments, InputStream in, OutputStream stream, PrintStream err) {
        PrintStream out = new PrintStream(stream, true, StandardCharsets.UTF_8);
        if (arguments.contains("--help")) {
            out.print(USAGE);
            return 0;
        }
        if (arguments.indexOf("clean") != 0
                || !Set.of("clean", "--dry-run", "--json").containsAll(arguments)) {
            err.print(USAGE);
            return 2;
        }
        boolean dry = arguments.contains("--dry-run");
        if (!dry && !enabled) {
            err.println(
                    "Retention is off. Switch it on with 'slipway package update NAME --set retention.enabled=true'.");
            return 1;
        }
        List<Cleaner.Expired> expired = new ArrayList<>();
        try {
            long freed = 0;
            if (dry) {
                expired.addAll(cleaner.plan());
            } else {
                err.println("Waiting until nothing has been pushed for "
                        + cleaner.quiet().toSeconds() + " s.");
                freed = clean(expired::add);
            }
            out.println(arguments.contains("--json") ? json(dry, expired, freed) : text(dry, expired, freed));
            return 0;
        } catch (IOException e) {
            err.println("Failed after deleting " + expired.size() + " manifests: " + e.getMessage());
            return 1;
        }
    }

    private static String line(Cleaner.Expired one) {
        return (one.repository() + "@" + one.manifest().digest() + "  "
                        + one.manifest().pushed().truncatedTo(ChronoUnit.SECONDS) + "  "
                        + String.join(" ", one.manifest().tags()))
                .strip();
    }

    private static String text(boolean dry, List<Cleaner.Expired> expired, long freed) {
        String count = manifests(expired.size());
        return expired.stream().map(one -> line(one) + "\n").collect(Collectors.joining())
                + (dry
                        ? "Would delete " + count + "."
                        : String.format(Locale.ROOT, "Deleted %s, and freed %.1f MiB.", count, freed / 1048576.0));
    }

    private static String json(boolean dry, List<Cleaner.Expired> expired, long freed) {
        List<Json> manifests = expired.stream()
                .map(one -> Json.object()
                        .with("repository", one.repository())
                        .with("digest", one.manifest().digest())
                        .with("tags", Json.texts(one.manifest().tags()))
                        .with("pushed", one.manifest().pushed().toString()))
                .toList();
        return Json.object()
                .with("dryRun", dry)
                .with("manifests", Json.array(manifests))
                .with("freedBytes", freed)
                .pretty();
    }
}

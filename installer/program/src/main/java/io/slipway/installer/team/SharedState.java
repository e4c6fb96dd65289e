package io.slipway.installer.team;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.state.StateException;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.TeamSteps;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.id.Ids;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the copies of the installer's state know of each other. It is on the masters' hosts and not in their log, so it
 * also works without a leader, and with masters of any release. Hosts that cannot be reached are left to other checks.
 *
 * <p>A folder lists the generations that it has made or taken over, and is stale if it lacks that of the masters. A run
 * raises the generation before it changes anything, so others also notice a run that was killed. Used by one thread.
 */
public final class SharedState implements AutoCloseable {
    private static final String GENERATION = "generation";
    private static final String FILES = "files";

    private final Fleet fleet;
    private final List<HostSpec> masters;
    private final StateFolder state;
    private final String user;
    private final String folderId;
    private final Consumer<String> notes;
    private Optional<String> joined = Optional.empty();
    private boolean locked;
    private Optional<Generation> begun = Optional.empty();

    /** The installer's files after a run, encrypted for the key of the backups. */
    public record Sealed(Generation generation, byte[] files) {}

    /** @param user such as {@code ann@laptop} */
    public SharedState(Fleet fleet, List<HostSpec> masters, StateFolder state, String user, Consumer<String> notes) {
        this.fleet = fleet;
        this.masters = new ArrayList<>(masters);
        this.state = state;
        this.user = user;
        this.notes = notes;
        this.folderId = Sha256.of(user + state.path());
    }

    /** @throws StateException if the installer of another folder is at work */
    public void lock() {
        locked = true;
        onMasters(steps -> steps.lock(folderId, user)).forEach((master, holder) -> {
            throw new StateException(
                    "another installer is working on this cluster: " + holder + " on " + master.address()
                            + ". Nothing was changed. Wait until it has finished;"
                            + " if its machine is gone, end that process.");
        });
    }

    /** Takes the {@link #lock} of a cluster whose id this folder may not have yet. */
    public void join(String cluster) {
        joined = Optional.of(cluster);
        lock();
    }

    /** The latest generation on the masters; empty if no installer has left one. */
    public Optional<Generation> latest() {
        List<Generation> known = known();
        return onMasters(steps -> steps.read(GENERATION)).values().stream()
                .flatMap(line -> Generation.parse(line).stream())
                .max(Comparator.comparingLong(Generation::number).thenComparing(one -> !known.contains(one)));
    }

    /** Why this folder must not be used; empty if it is up to date. */
    public Optional<String> staleness() {
        return latest().filter(one -> !known().contains(one))
                .map(one -> "the installer's state in this folder is stale: another copy has brought the cluster to "
                        + one
                        + ". Fetch its state with 'slipway install take-over"
                        + " --key-file FILE', or copy its folder.");
    }

    /** Makes all other copies stale. */
    public void begin(Instant now, Ids ids) {
        long number = Stream.concat(known().stream(), latest().stream())
                .mapToLong(Generation::number)
                .max()
                .orElse(0);
        Generation next = new Generation(number + 1, ids.hex(8), user + " at " + now.truncatedTo(ChronoUnit.SECONDS));
        begun = Optional.of(next);
        if (state.clusterId().isPresent()) {
            announce(next);
        }
    }

    private void announce(Generation generation) {
        accept(generation);
        onMasters(steps -> steps.write(GENERATION, generation.line()));
    }

    /** Notes that this folder has the state of a generation. */
    public void accept(Generation generation) {
        List<Generation> known = known();
        if (!known.contains(generation)) {
            state.write(
                    StateFolder.GENERATIONS,
                    Stream.concat(known.stream(), Stream.of(generation))
                            .map(Generation::line)
                            .collect(Collectors.joining("\n")));
        }
    }

    /**
     * Ends a run that has {@linkplain #begin begun}, also on the masters that it has installed.
     *
     * @param copy the installer's files; empty without a key
     */
    public void publish(Supplier<Optional<byte[]>> copy) {
        if (begun.isEmpty() || state.clusterId().isEmpty()) {
            return;
        }
        Optional<Generation> other = latest().filter(one -> !known().contains(one));
        if (other.isPresent()) {
            notes.accept("warning: this run lost its lock, and another installer has begun " + other.get());
            return;
        }
        announce(begun.get());
        copy.get()
                .map(files ->
                        begun.orElseThrow().line() + "\n" + Base64.getEncoder().encodeToString(files))
                .ifPresent(text -> onMasters(steps -> steps.write(FILES, text)));
    }

    /** The latest files that a run has published. */
    public Optional<Sealed> fetch() {
        return onMasters(steps -> steps.read(FILES)).values().stream()
                .map(text -> text.split("\n", 2))
                .filter(lines -> lines.length == 2)
                .flatMap(lines -> Generation.parse(lines[0])
                        .map(generation ->
                                new Sealed(generation, Base64.getMimeDecoder().decode(lines[1])))
                        .stream())
                .max(Comparator.comparingLong(copy -> copy.generation().number()));
    }

    private List<Generation> known() {
        return state.read(StateFolder.GENERATIONS)
                .orElse("")
                .lines()
                .flatMap(line -> Generation.parse(line).stream())
                .toList();
    }

    /** Returns the answers that are not empty. A host without a connection is not waited for a second time. */
    private Map<HostSpec, String> onMasters(Function<TeamSteps, String> step) {
        Map<HostSpec, String> answers = new LinkedHashMap<>();
        state.clusterId()
                .or(() -> joined)
                .ifPresent(cluster -> fleet.onAll(masters, (spec, host) -> step.apply(new TeamSteps(host, cluster)))
                        .forEach((spec, outcome) -> {
                            outcome.value().filter(text -> !text.isEmpty()).ifPresent(text -> answers.put(spec, text));
                            outcome.failure().ifPresent(failure -> failed(spec, failure));
                        }));
        return answers;
    }

    private void failed(HostSpec master, HostException failure) {
        masters.remove(master);
        if (failure.kind() == HostException.Kind.FAILED) {
            notes.accept(
                    "warning: other installers cannot see this run on " + master.address() + ": " + failure.found());
        }
    }

    @Override
    public void close() {
        if (locked) {
            onMasters(steps -> steps.unlock(folderId));
        }
    }
}

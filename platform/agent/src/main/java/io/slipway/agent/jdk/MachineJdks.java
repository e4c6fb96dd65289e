package io.slipway.agent.jdk;

import io.slipway.runtime.jdk.JdkCopies;
import io.slipway.runtime.jdk.JdkCopy;
import io.slipway.runtime.jdk.JdkUser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JDKs of the agent's machine as they come, change and go, and their copies for tasks. Thread-safe. */
public final class MachineJdks {
    private static final Logger LOG = LoggerFactory.getLogger(MachineJdks.class);

    private final JdkSearch search;
    private final Optional<JdkCopies> copies;
    private final List<Path> steady;
    private final Set<Path> everSeen = new LinkedHashSet<>();
    private volatile Found found = new Found(Set.of(), new Jdks(List.of()), Map.of(), new Jdks(List.of()));
    private volatile String trouble = "";

    /** @param spare copies of JDKs that have since been replaced */
    private record Found(Set<Path> programs, Jdks installed, Map<Path, String> builds, Jdks spare) {
        boolean hasChanged() {
            return !builds.equals(installed.builds());
        }
    }

    /**
     * Searches for the first time. Blocks.
     *
     * @param steady folders of Slipway itself, whose JDKs need no copy
     */
    public MachineJdks(JdkSearch search, Optional<JdkCopies> copies, List<Path> steady) {
        this.search = search;
        this.copies = copies;
        this.steady = List.copyOf(steady);
        refresh();
    }

    /** As of the last search. */
    public Jdks installed() {
        return found.installed;
    }

    /** The same, and the copies that stand in for removed ones. */
    public Jdks usable() {
        Found now = found;
        return new Jdks(Stream.concat(now.installed.all().stream(), now.spare.all().stream())
                .toList());
    }

    /** The folders that confined tasks have to see. */
    public List<Path> folders() {
        return Stream.concat(
                        installed().all().stream().map(Jdk::home),
                        copies.stream().map(JdkCopies::folder))
                .toList();
    }

    /** Searches again. Starts no program unless something has changed. Blocks. */
    public synchronized void refresh() {
        Found before = found;
        Set<Path> programs = search.programs(everSeen);
        Jdks installed = before.installed;
        Map<Path, String> builds = before.builds;
        if (!programs.equals(before.programs) || before.hasChanged()) {
            installed = JdkSearch.ofPrograms(programs);
            builds = installed.builds();
            if (!everSeen.isEmpty()) {
                LOG.info("the machine's JDKs have changed; they are now in {}", builds.keySet());
            }
            everSeen.addAll(builds.keySet());
        }
        List<Jdk> spare = replaced().stream()
                .filter(copy -> everSeen.contains(copy.origin()))
                .flatMap(copy -> JdkSearch.at(copy.home()).stream())
                .toList();
        found = new Found(programs, installed, builds, new Jdks(spare));
    }

    /**
     * The JDK of a new task, see {@link Jdks#choose}. One with the label gets a copy. Blocks.
     *
     * @param records the task's folder; the copy is kept while that exists
     */
    public Optional<Jdk> provide(@Nullable String label, Path records) {
        if (label != null || found.hasChanged()) {
            refresh();
        }
        Found now = found;
        boolean spare = !now.installed.fits(label) && now.spare.fits(label);
        return (spare ? now.spare : now.installed)
                .choose(label)
                .map(jdk -> spare || label != null ? copy(jdk, records) : jdk);
    }

    private Jdk copy(Jdk jdk, Path records) {
        if (copies.isEmpty() || steady.stream().anyMatch(jdk.home()::startsWith)) {
            return jdk;
        }
        try {
            Path home = copies.get().provide(jdk.home(), JdkUser.of(records));
            trouble = "";
            return new Jdk(jdk.major(), jdk.version(), home, jdk.compiler());
        } catch (IOException e) {
            String reason = copies.get().explain(jdk.home(), e);
            if (!reason.equals(trouble)) {
                LOG.warn("{}", reason);
            }
            trouble = reason;
            return jdk;
        }
    }

    /** Blocks. */
    List<JdkCopy> replaced() {
        return copies.stream()
                .flatMap(all -> all.all().stream())
                .filter(JdkCopy::isReplaced)
                .toList();
    }

    /** For people: the versions, and why the last task got no copy. */
    String describe() {
        return installed().describe() + (trouble.isEmpty() ? "" : "; " + trouble);
    }
}

package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.staging.SharedFolder;
import io.slipway.mesosapi.Confinement;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives each process its user, and confines those with a {@link Confinement} as far as this agent can. Thread-safe;
 * blocks.
 */
public final class TaskIsolation {
    /** Its cache would answer in place of a task's own accounts. */
    private static final Path NSCD = Path.of("/var/run/nscd");

    private final TaskUsers users;
    private final NodeFolders folders;
    private final Level level;
    private final ImageBuilder builder;

    /** The values of {@link Confinement#ATTRIBUTE}. */
    enum Level {
        FULL("teams are isolated"),
        USERS("teams are isolated only by file permissions, because the agent cannot create mount namespaces;"
                + " give it the capability SYS_ADMIN and the programs unshare and mount"),
        NONE("teams are not isolated, because the agent cannot switch users; run it as root on Linux with util-linux");

        private final String words;

        Level(String words) {
            this.words = words;
        }
    }

    TaskIsolation(TaskUsers users, NodeFolders folders, Level level, Path programs) throws IOException {
        this.builder = ImageBuilder.detect(programs, level);
        this.users = users;
        this.folders = folders;
        this.level = level;
    }

    /** Tries what the agent with this work folder may do. */
    public static TaskIsolation detect(Path work, NodeFolders node) throws IOException {
        TaskUsers users = new TaskUsers();
        Path programs = Files.createDirectories(work.resolve("bin"));
        // Parts of the work folder may be links to other disks.
        NodeFolders folders = node.plus(
                List.of(work, work.resolve("slaves"), work.resolve("volumes"), NSCD),
                List.of(programs, ProcessMounts.points(work)));
        if (!users.canSwitch()) {
            return new TaskIsolation(users, folders, Level.NONE, programs);
        }
        List<String> trial = new ArrayList<>(TaskView.around(MountPlan.of(List.of(work), List.of(programs))));
        trial.add("true");
        boolean works = TaskUsers.run(trial.toArray(String[]::new)).isPresent();
        return new TaskIsolation(users, folders, works ? Level.FULL : Level.USERS, programs);
    }

    /** These attributes and {@link Confinement#ATTRIBUTE}. */
    public Attributes describe(Attributes attributes) {
        return attributes.with(
                Confinement.ATTRIBUTE, new Value.Text(level.name().toLowerCase(Locale.ROOT)));
    }

    /** Whether processes can have a {@link TaskNetwork}. */
    public boolean canEnterNetworks() {
        return level == Level.FULL && Programs.find("nsenter").isPresent();
    }

    /** Whether processes can have {@link ProcessMounts}. */
    public boolean canMount() {
        return level == Level.FULL;
    }

    /** Whether processes can build images. */
    public boolean canBuildImages() {
        return builder.lack().isEmpty();
    }

    ImageBuilder builder() {
        return builder;
    }

    /** For people. */
    String describe() {
        return (users.canSwitch() ? "tasks run as the user they request" : "all tasks run as the agent's own user")
                + "; " + level.words
                + builder.lack()
                        .map(why -> "; tasks cannot build images: " + why)
                        .orElse("");
    }

    TaskUsers users() {
        return users;
    }

    /** See {@link io.slipway.agent.container.Containerizer#asUser}. */
    List<String> asUser(@Nullable String user, @Nullable Confinement confinement) {
        Optional<TaskUsers.Account> account = users.resolve(user, confinement);
        List<String> command = new ArrayList<>();
        if (account.isPresent() && confinement != null && level == Level.FULL) {
            try {
                command.addAll(TaskView.around(plan(List.of())));
            } catch (IOException e) {
                throw new LaunchException("cannot read the folders of the agent: " + e, e);
            }
        }
        account.ifPresent(known -> command.addAll(users.command(known, confinement)));
        return command;
    }

    /**
     * Gives a task's folders to its user, and writes its {@link TaskView} if it gets one.
     *
     * @return the command to put before a program so that it runs as that user; empty for the agent's own
     */
    List<String> prepare(ContainerSpec spec) throws IOException {
        Confinement confinement = spec.confinement();

        TaskUsers.Account account = users.resolve(spec.user(), confinement).orElse(null);
        List<Path> own = new ArrayList<>(List.of(spec.sandbox()));
        own.addAll(spec.folders());
        if (spec.builds() != null) {
            builder.prepare(spec, account == null, List.copyOf(plan(own).shown()));
        }
        if (account == null) {
            return List.of();
        }
        if (confinement != null && level == Level.FULL) {
            Sandboxes.keepToAgent(spec.sandbox().resolveSibling(""));
            Sandboxes.keepToAgent(spec.records());
            own.add(spec.records()); // for the supervisor
            new TaskView(spec.records()).write(plan(own), confinement, spec.sandbox(), spec.builds() != null);
        } else {
            own.forEach(folder -> TaskUsers.checkReachable(folder, account));
        }
        account.owner().give(spec.sandbox());
        for (Path folder : spec.folders()) {
            if (SharedFolder.isTaken(folder)) {
                continue;
            }
            if (confinement == null) {
                account.owner().giveUnlessOwned(folder);
            } else {
                account.owner()
                        .giveUnlessAllOwned(folder); // root may have written to it while the app was not confined
            }
        }
        return users.command(account, confinement);
    }

    private MountPlan plan(List<Path> own) throws IOException {
        return MountPlan.of(folders.hidden(), folders.plus(List.of(), own).programs());
    }

    /** Tells a confined task what this agent lacks. Only for a new sandbox: later, {@code stderr} may be anything. */
    void warnIfPartial(ContainerSpec spec) throws IOException {
        if (spec.confinement() == null || level == Level.FULL) {
            return;
        }
        Files.writeString(
                spec.sandbox().resolve("stderr"),
                "[slipway] on this node " + level.words + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                LinkOption.NOFOLLOW_LINKS);
    }
}

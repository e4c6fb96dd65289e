package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ImageBuilds;
import io.slipway.agent.container.LaunchException;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.SubordinateIds;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts processes that build images with buildah, by {@code image-builds.sh}. A confined one gets a user namespace
 * with its team's {@link SubordinateIds}. One that runs as root has all ids already. Blocks.
 *
 * @param lack why this agent cannot do it; empty if it can
 */
record ImageBuilder(Path program, Optional<String> lack) {
    /** Buildah keeps files there under fixed names, and new files of these tasks are open to others. */
    private static final List<Path> TEMPORARY = List.of(Path.of("/tmp"), Path.of("/var/tmp"), Path.of("/dev/shm"));

    /** After the ids of the last team. Any other process of this user could take the ids of the trial. */
    private static final long TRIAL_UID = 0xE530_0000L;

    /** Installs the script, and tries it. */
    static ImageBuilder detect(Path programs, TaskIsolation.Level level) throws IOException {
        Path program = Supervisor.install(programs, "image-builds.sh");
        return new ImageBuilder(program, lack(program, level));
    }

    private static Optional<String> lack(Path program, TaskIsolation.Level level) {
        if (level != TaskIsolation.Level.FULL) {
            return Optional.of("the agent is not root, or may not mount");
        }
        Optional<String> missing = Stream.of(
                        "buildah", Programs.find("crun").isPresent() ? "crun" : "runc", "nsenter", "flock")
                .filter(name -> Programs.find(name).isEmpty())
                .findFirst();
        if (missing.isPresent()) {
            return Optional.of("the program " + missing.get() + " is missing; install it and restart the agent");
        }
        List<String> trial = new ArrayList<>(List.of("env", "PATH=" + Programs.PATH));
        trial.addAll(enter(program, TRIAL_UID, new SubordinateIds(TRIAL_UID + 1)));
        trial.add("true");
        return TaskUsers.run(trial.toArray(String[]::new)).isPresent()
                ? Optional.empty()
                : Optional.of("the kernel gives the agent no user namespace with several ids; check the sysctl"
                        + " user.max_user_namespaces, and in a container the capability SYS_PTRACE");
    }

    private static List<String> enter(Path program, long uid, SubordinateIds ids) {
        return List.of(
                "/bin/sh",
                program.toString(),
                "enter",
                String.valueOf(uid),
                String.valueOf(ids.first()),
                String.valueOf(SubordinateIds.COUNT));
    }

    /** The confinement of a task that builds in a user namespace; empty for all other tasks. */
    static Optional<Confinement> team(ContainerSpec spec) {
        return Optional.ofNullable(spec.confinement())
                .filter(confinement ->
                        spec.builds() != null && confinement.user().equals(spec.user()));
    }

    /**
     * Checks that the task can build here, and writes the script with which the supervisor switches to its user.
     *
     * @param asRoot whether it runs as the agent's user
     * @param shown the folders that it has to see
     * @throws LaunchException if it cannot
     */
    void prepare(ContainerSpec spec, boolean asRoot, List<Path> shown) throws IOException {
        if (lack.isPresent()) {
            throw new LaunchException("cannot build images on this agent: " + lack.get());
        }
        if (asRoot) {
            return;
        }
        Confinement team = team(spec).orElseThrow(() -> withoutIds(spec));
        SubordinateIds ids = SubordinateIds.of(team.uid()).orElseThrow(() -> withoutIds(spec));
        Optional<String> other = MachineIds.read().ownerOf(ids);
        if (other.isPresent()) {
            throw new LaunchException("cannot build images as " + team.user() + ": its ids " + ids
                    + " overlap those of " + other.get() + " of this node; give that other ids");
        }
        List<String> command = new ArrayList<>(enter(program, team.uid(), ids));
        command.addAll(List.of("/bin/sh", program.toString(), "private", temporary(shown)));
        Files.writeString(
                spec.records().resolve("namespace"),
                command.stream().map(ShellQuote::always).collect(Collectors.joining(" ", "exec ", " \"$@\"\n")));
    }

    private static LaunchException withoutIds(ContainerSpec spec) {
        return new LaunchException("cannot build images as the user '" + spec.user()
                + "': only a team's own user has further ids; remove the user from the task");
    }

    /** Leaves out a folder in which the agent itself is, as in a trial. */
    private static String temporary(List<Path> shown) {
        return TEMPORARY.stream()
                .filter(folder -> Files.isDirectory(folder) && shown.stream().noneMatch(one -> one.startsWith(folder)))
                .map(Path::toString)
                .collect(Collectors.joining(" "));
    }

    /** The task's command, after what sets up its storage. Root gets a mount namespace, so that it leaves no mounts. */
    List<String> command(ContainerSpec spec) {
        ImageBuilds builds = spec.builds();
        if (builds == null) {
            return spec.command();
        }
        Optional<Confinement> team = team(spec);
        List<String> command = new ArrayList<>(team.isPresent() ? List.of("/bin/sh") : TaskView.shell());
        String uid = String.valueOf(team.map(Confinement::uid).orElse(0));
        command.addAll(List.of(program.toString(), "store", uid, String.valueOf(builds.cacheMb())));
        command.addAll(spec.command());
        return command;
    }

    /** The variables that buildah needs; none for a task that builds no images. */
    static Map<String, String> variables(ContainerSpec spec) {
        Map<String, String> variables = new LinkedHashMap<>();
        if (spec.builds() == null) {
            return variables;
        }
        Path own = spec.sandbox().resolve(".buildah");
        variables.put("CONTAINERS_STORAGE_CONF", own.resolve("storage.conf").toString());
        variables.put("CONTAINERS_CONF", own.resolve("containers.conf").toString());
        variables.put("XDG_RUNTIME_DIR", own.resolve("run").toString());
        variables.put("BUILDAH_FORMAT", "docker"); // OCI's has neither SHELL nor HEALTHCHECK
        // Root's runtime would move the steps of a build out of the task's cgroup.
        variables.put("BUILDAH_ISOLATION", team(spec).isPresent() ? "rootless" : "chroot");
        team(spec).ifPresent(team -> {
            variables.put("_CONTAINERS_USERNS_CONFIGURED", "done");
            variables.put("_CONTAINERS_ROOTLESS_UID", String.valueOf(team.uid()));
            variables.put("_CONTAINERS_ROOTLESS_GID", String.valueOf(team.uid()));
        });
        return variables;
    }
}

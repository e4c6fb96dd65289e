package io.slipway.agent.container.process;

import io.slipway.agent.container.LaunchException;
import io.slipway.agent.container.Owner;
import io.slipway.mesosapi.Confinement;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The users that tasks run as. Only an agent that runs as root can use other users. Thread-safe; blocks. */
final class TaskUsers {
    private static final Logger LOG = LoggerFactory.getLogger(TaskUsers.class);

    private final int ownUid;
    private final @Nullable Path setpriv;
    private final Map<String, Account> known = new ConcurrentHashMap<>();
    private final Map<Confinement, Account> confined = new ConcurrentHashMap<>();

    /** An account of the machine. */
    record Account(String name, int uid, int gid) {
        Owner owner() {
            return new Owner(uid, gid);
        }
    }

    /** Detects the agent's own user. */
    TaskUsers() {
        this(Integer.parseInt(run("id", "-u").orElse("-1")));
    }

    TaskUsers(int ownUid) {
        this.ownUid = ownUid;
        this.setpriv = Programs.find("setpriv").orElse(null);
    }

    /** Whether this agent can run tasks as other users. */
    boolean canSwitch() {
        return ownUid == 0 && setpriv != null;
    }

    /**
     * The account for a task that requests {@code user}; empty for the agent's own user.
     *
     * @throws LaunchException when there is no such user, or the program to switch users is missing
     */
    Optional<Account> resolve(@Nullable String user, @Nullable Confinement confinement) {
        if (user == null || user.isEmpty()) {
            return Optional.empty();
        }
        if (ownUid != 0) {
            if (known.putIfAbsent(user, new Account(user, -1, -1)) == null) {
                LOG.warn("tasks of user {} run as the agent's own user: only root can switch users", user);
            }
            return Optional.empty();
        }
        Account account = confinement != null && user.equals(confinement.user())
                ? confined.computeIfAbsent(confinement, TaskUsers::checked)
                : known.computeIfAbsent(user, TaskUsers::lookUp);
        if (account.uid() == ownUid) {
            return Optional.empty();
        }
        if (setpriv == null) {
            throw new LaunchException("cannot run the task as user '" + user
                    + "': the program 'setpriv' is missing on this agent; install the package util-linux, or remove the"
                    + " user from the task");
        }
        return Optional.of(account);
    }

    /**
     * The command to put before a program so that it runs as {@code user}, and never as another.
     *
     * @throws IOException if there is no such user, or this agent cannot become it
     */
    List<String> commandToBecome(String user) throws IOException {
        Account account = find(user).orElseThrow(() -> new IOException("the agent has no user '" + user + "'"));
        if (account.uid() == ownUid) {
            return List.of();
        }
        if (!canSwitch()) {
            throw new IOException("only an agent that runs as root and has the program 'setpriv' can switch users");
        }
        return command(account, null);
    }

    /** The command to put before a program so that it runs as {@code account}. */
    List<String> command(Account account, @Nullable Confinement confinement) {
        List<String> command = new ArrayList<>(
                List.of(String.valueOf(setpriv), "--reuid=" + account.uid(), "--regid=" + account.gid()));
        command.add(confinement != null && confinement.uid() == account.uid() ? "--clear-groups" : "--init-groups");
        if (confinement != null) {
            command.add("--no-new-privs");
            if (confinement.lowPorts()) {
                command.addAll(List.of("--inh-caps=+net_bind_service", "--ambient-caps=+net_bind_service"));
            }
        }
        command.add("--");
        return command;
    }

    /** @throws LaunchException when other users have no access to a parent folder of {@code sandbox} */
    static void checkReachable(Path sandbox, Account account) {
        for (@Nullable Path at = sandbox.getParent(); at != null; at = at.getParent()) {
            try {
                if ((((Integer) Files.getAttribute(at, "unix:mode")) & 1) == 0) {
                    throw new LaunchException("user '" + account.name() + "' cannot reach the sandbox " + sandbox
                            + ": other users have no access to the folder " + at + "; allow it (chmod o+x) or start the"
                            + " agent with another work folder");
                }
            } catch (IOException e) {
                throw new LaunchException("cannot read the permissions of the folder " + at + ": " + e, e);
            }
        }
    }

    /** The task must not get the files of an account or a group that happens to have its number. */
    private static Account checked(Confinement wanted) {
        for (String database : List.of("passwd", "group")) {
            String name = run("getent", database, String.valueOf(wanted.uid()))
                    .map(entry -> entry.split(":", 2)[0])
                    .orElse(wanted.user());
            if (!name.equals(wanted.user())) {
                throw new LaunchException(
                        "cannot run the task as " + wanted.user() + ": its id " + wanted.uid() + " belongs to '" + name
                                + "' in this node's " + database + " database; give '" + name + "' another id");
            }
        }
        return new Account(wanted.user(), wanted.uid(), wanted.uid());
    }

    private static Account lookUp(String user) {
        return find(user)
                .orElseThrow(() -> new LaunchException(
                        "user '" + user + "' does not exist on this agent; create it or run the task as another user"));
    }

    private static Optional<Account> find(String user) {
        return run("id", "-u", "--", user)
                .flatMap(uid -> run("id", "-g", "--", user)
                        .map(gid -> new Account(user, Integer.parseInt(uid), Integer.parseInt(gid))));
    }

    /** What the command prints; empty if it fails. */
    static Optional<String> run(String... command) {
        try {
            Subprocess.Result result = Subprocess.of(command).run();
            return result.ok() ? Optional.of(result.output().trim()) : Optional.empty();
        } catch (IOException e) {
            LOG.warn("cannot run {}: {}", Arrays.toString(command), e.getMessage());
            return Optional.empty();
        }
    }
}

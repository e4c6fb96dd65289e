package io.slipway.agent.container.docker;

import io.slipway.agent.container.Owner;
import io.slipway.mesosapi.TaskFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the mounted config files of a container their owners.
 *
 * @param passwd the container's {@code /etc/passwd}
 * @param groups its {@code /etc/group}
 */
record FileOwners(String passwd, String groups) {

    private static final Logger LOG = LoggerFactory.getLogger(FileOwners.class);
    private static final Owner ROOT = new Owner(0, 0);

    /**
     * Blocks.
     *
     * @param container created, and not started yet
     * @param user as whom it runs; empty for root
     * @throws IllegalArgumentException for a name that the image does not have; the message is for users
     */
    static void give(Engine engine, String container, Map<Path, TaskFile> files, Optional<Owner> user)
            throws IOException {
        FileOwners owners = files.values().stream().allMatch(file -> file.owner() == null)
                ? new FileOwners("", "")
                : new FileOwners(
                        ContainerUsers.read(engine, container, "/etc/passwd"),
                        ContainerUsers.read(engine, container, "/etc/group"));
        for (Map.Entry<Path, TaskFile> entry : files.entrySet()) {
            TaskFile file = entry.getValue();
            Owner owner = file.owner() == null ? user.orElse(ROOT) : owners.find(file.owner(), file.path());
            if (!owner.equals(ROOT)) {
                change(entry.getKey(), file, owner);
            }
        }
    }

    Owner find(String owner, String path) {
        String[] names = owner.split(":", 2);
        Owner user =
                ContainerUsers.of(names[0], passwd + "\nroot:x:0:0").orElseThrow(() -> unknown("user", names[0], path));
        return names.length == 1 ? user : new Owner(user.uid(), group(names[1], path));
    }

    private int group(String name, String path) {
        Stream<String> listed = (groups + "\nroot:x:0")
                .lines()
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > 2 && fields[0].equals(name))
                .map(fields -> fields[2]);
        return Stream.concat(Stream.of(name), listed)
                .filter(id -> id.matches("[0-9]{1,9}"))
                .findFirst()
                .map(Integer::parseInt)
                .orElseThrow(() -> unknown("group", name, path));
    }

    private static IllegalArgumentException unknown(String kind, String name, String path) {
        return new IllegalArgumentException(
                "the image has no " + kind + " '" + name + "' to own " + path + "; name one that it has, or a number");
    }

    /** An agent that is not root cannot. Then all users of the container get access; the host's have none. */
    private static void change(Path source, TaskFile file, Owner owner) throws IOException {
        try {
            Files.setAttribute(source, "unix:uid", owner.uid());
            Files.setAttribute(source, "unix:gid", owner.gid());
        } catch (FileSystemException e) {
            int allowed = (file.mode() >> 6) & 05;
            Files.setAttribute(source, "unix:mode", file.mode() | (allowed << 3) | allowed);
            LOG.warn(
                    "only root can give {} to user {}; all users of its container can read it",
                    file.path(),
                    owner.uid());
        }
    }
}

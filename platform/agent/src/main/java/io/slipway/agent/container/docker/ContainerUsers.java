package io.slipway.agent.container.docker;

import io.slipway.agent.container.Owner;
import io.slipway.artifacts.image.ImageArchive;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Finds out as whom a container runs, by its own {@code /etc/passwd}. */
final class ContainerUsers {
    private static final int MAX_BYTES = 1 << 20;
    private static final String NUMBER = "[0-9]{1,9}";

    private ContainerUsers() {}

    /**
     * The owner for the folders of a created container; empty for root, and for a user that it does not have. Blocks.
     *
     * @param user a name or number, possibly with {@code :group}
     */
    static Optional<Owner> of(Engine engine, String container, String user) throws EngineException {
        if (isRoot(user)) {
            return Optional.empty();
        }
        return of(user, read(engine, container, "/etc/passwd"));
    }

    static boolean isRoot(String user) {
        return user.matches("(|0|root)(:.*)?");
    }

    /** A file of a created container; empty if it has none. Blocks. */
    static String read(Engine engine, String container, String path) throws EngineException {
        byte[] content = {};
        try {
            content = engine.within(
                    Engine.TIMEOUT,
                    Engine.Call.of("GET", "/containers/" + container + "/archive?path=" + path),
                    body -> ImageArchive.firstFile(body, MAX_BYTES));
        } catch (EngineException e) {
            if (!e.isNotFound()) {
                throw e;
            }
        }
        return new String(content, StandardCharsets.UTF_8);
    }

    static Optional<Owner> of(String user, String passwd) {
        String[] wanted = user.split(":", 2);
        Optional<Owner> found = passwd.lines()
                .map(line -> line.split(":"))
                .filter(fields -> fields.length > 3 && fields[2].matches(NUMBER) && fields[3].matches(NUMBER))
                .filter(fields -> fields[0].equals(wanted[0]) || fields[2].equals(wanted[0]))
                .map(fields -> new Owner(Integer.parseInt(fields[2]), Integer.parseInt(fields[3])))
                .findFirst();
        if (found.isEmpty() && wanted[0].matches(NUMBER)) {
            found = Optional.of(new Owner(Integer.parseInt(wanted[0]), 0));
        }
        return wanted.length > 1 && wanted[1].matches(NUMBER)
                ? found.map(owner -> new Owner(owner.uid(), Integer.parseInt(wanted[1])))
                : found;
    }
}

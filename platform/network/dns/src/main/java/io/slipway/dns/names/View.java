package io.slipway.dns.names;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which address of a task a zone of dcos-net has. A task without an address of its own has its agent's in all of them.
 */
public enum View {
    /** The agent's. */
    AGENTIP,
    /** The container's. */
    CONTAINERIP,
    /** The agent's if the task maps a port of the host, and otherwise the container's. */
    AUTOIP;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** The view of one of the {@link Zone#ORIGINS}. */
    public static View ofZone(String origin) {
        return Stream.of(values())
                .filter(view -> origin.startsWith(view.label + "."))
                .findFirst()
                .orElse(AGENTIP);
    }

    /** What to ask {@link Zone#find} for. No task can have such a name. */
    public String mark(String name) {
        return this == AGENTIP ? name : label + "@" + name;
    }

    static View ofMarked(String name) {
        return name.startsWith(CONTAINERIP.mark(""))
                ? CONTAINERIP
                : name.startsWith(AUTOIP.mark("")) ? AUTOIP : AGENTIP;
    }

    String unmark(String name) {
        return name.substring(mark("").length());
    }

    /** Empty for the agent's. */
    Optional<String> address(Entry.Task task) {
        return task.container()
                .filter(own -> this == CONTAINERIP || (this == AUTOIP && !own.mapsPorts()))
                .map(Entry.OwnAddress::address);
    }
}

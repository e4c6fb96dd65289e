package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A volume as it is found on a host, whoever owns it and whether or not the masters know it.
 *
 * @param name its folder, or its name in the engine
 */
public record HostVolume(Place place, String name) {
    private static final Pattern LINE = Pattern.compile("(?m)^(HOME|DISK|ENGINE) (.+)$");

    /** Where a volume is. */
    public enum Place {
        /** In the agent's home, which a {@link Removal} deletes. */
        HOME,
        /** On a further disk. */
        DISK,
        /** In the container engine. */
        ENGINE
    }

    /**
     * Lists those of a host, without changing it.
     *
     * @throws HostException if that is not possible
     */
    public static List<HostVolume> on(Host host, Duration timeout) {
        Result result = host.run(new Scripts("", timeout).reading(Scripts.text("volumes.sh")), timeout);
        if (!result.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "cannot tell whether the host has volumes: " + result.err().strip(),
                    "fix this on the host, then run the command again");
        }
        return LINE.matcher(result.out())
                .results()
                .map(line -> new HostVolume(Place.valueOf(line.group(1)), line.group(2)))
                .toList();
    }

    /** For messages. */
    public String text() {
        return switch (place) {
            case HOME -> name;
            case DISK -> name + " (on a further disk)";
            case ENGINE -> name + " (a named volume of the container engine)";
        };
    }
}

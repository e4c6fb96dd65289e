package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that the installers of a team share on a master. A host of another cluster has none, and is not changed.
 * Every method throws {@link HostException} if it fails.
 */
public record TeamSteps(Host host, String cluster) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Takes the lock for as long as this connection lasts. Returns who has it instead; empty on success. */
    public String lock(String folderId, String description) {
        return run("take_lock", folderId, description);
    }

    /** Releases the lock, if this folder has it. */
    public String unlock(String folderId) {
        return run("release_lock", folderId);
    }

    /** Empty if the file is missing. */
    public String read(String name) {
        return run("read_shared", name);
    }

    /** Replaces a file completely or not at all. */
    public String write(String name, String content) {
        return run("write_shared", name, content);
    }

    private String run(String... words) {
        String call = Stream.concat(Stream.of("only_in", cluster), Stream.of(words))
                .map(ShellQuote::always)
                .collect(Collectors.joining(" "));
        Result result = host.run(new Scripts("", TIMEOUT).plain(Scripts.text("team.sh") + "\n" + call), TIMEOUT);
        if (!result.ok()) {
            throw HostSteps.failed("using the installer's files", result);
        }
        return result.out().strip();
    }
}

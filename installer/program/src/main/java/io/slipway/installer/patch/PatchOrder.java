package io.slipway.installer.patch;

import io.slipway.runtime.files.Sha256;
import java.time.Duration;
import java.util.Optional;

/**
 * What to do on each host.
 *
 * @param command for {@code sh}, as root; may be empty
 * @param allowUnavailable whether services may stop nodes whose data has no replica on another host
 * @param postflight whether each host is checked after its patch
 * @param deadline after which tasks are stopped that have not moved; empty for never
 * @param finishLimit how long builds and jobs may take to finish; zero if they are not waited for
 * @param waitLimit for each other wait but that for the command
 * @param runLimit for the command
 */
public record PatchOrder(
        String command,
        boolean reboot,
        boolean allowUnavailable,
        boolean postflight,
        Optional<Duration> deadline,
        Duration finishLimit,
        Duration waitLimit,
        Duration runLimit) {
    /** The same for orders that do the same to a host. The command itself may contain a secret. */
    String digest() {
        return Sha256.of(reboot + " " + command);
    }
}

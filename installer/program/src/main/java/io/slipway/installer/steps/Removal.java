package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.plan.Planner;
import java.time.Duration;
import java.util.Optional;

/** Removes everything that the installer has created on a host. */
public final class Removal {
    private Removal() {}

    /**
     * Removes everything in the list on the host. It can be repeated.
     *
     * @param owner the expected cluster
     * @param root folder to use instead of {@code /}, for tests; empty for the host itself
     * @return whether there was anything to remove
     * @throws HostException if it belongs to another cluster, or something could not be removed
     */
    public static boolean from(Host host, Ownership owner, String root, Duration timeout) {
        Scripts scripts = new Scripts(root, timeout);
        Result looked = host.run(scripts.reading("installed_cluster"), timeout);
        if (!looked.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "cannot determine which cluster the host belongs to: " + looked.text(),
                    "check " + Planner.RECORD + " there, then run the command again");
        }
        owner.checkRemoval(Optional.of(looked.out().strip()).filter(id -> !id.isEmpty()));
        Result result = host.run(scripts.changing(Scripts.text("network.sh") + Scripts.text("remove.sh")), timeout);
        if (!result.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "cannot remove everything: " + result.text(),
                    "check what uses it there, then run the command again");
        }
        return result.out().contains("removed");
    }
}

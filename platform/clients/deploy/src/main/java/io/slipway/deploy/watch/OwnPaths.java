package io.slipway.deploy.watch;

import io.slipway.client.SlipwayClient;
import java.util.List;

/** The paths in which a user may create things. */
public final class OwnPaths {
    private OwnPaths() {}

    /** Empty for a user who is not limited to paths, and on a cluster without logins. */
    public static List<String> of(SlipwayClient client) {
        return client.accounts().ownPaths();
    }
}

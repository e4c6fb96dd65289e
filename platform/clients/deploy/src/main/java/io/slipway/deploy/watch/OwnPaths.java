package io.slipway.deploy.watch;

import io.slipway.client.Auth;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import java.util.List;

/** The paths in which a user may create things. */
public final class OwnPaths {
    private OwnPaths() {}

    /** Empty for a user who is not limited to paths, and on a cluster without logins. */
    public static List<String> of(SlipwayClient client) {
        Auth.Account user;
        try {
            user = client.accounts().whoami();
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 404) {
                return List.of();
            }
            throw e;
        }
        List<String> paths = user.allGrants().stream()
                .filter(grant -> !grant.role().orElse("").equals("viewer"))
                .map(grant -> grant.path().orElse("/"))
                .distinct()
                .toList();
        return paths.contains("/") ? List.of() : paths;
    }
}

package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.stream.Stream;

/** The paths in which a user may create things. */
public final class OwnPaths {
    private OwnPaths() {}

    /** Empty for a user who is not limited to paths, and on a cluster without logins. */
    public static List<String> of(SlipwayClient client) {
        Json user;
        try {
            user = client.accounts().whoami();
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 404) {
                return List.of();
            }
            throw e;
        }
        List<String> paths = Stream.of("grants", "group_grants")
                .flatMap(field -> user.get(field).items().stream())
                .filter(grant -> !grant.get("role").text("").equals("viewer"))
                .map(grant -> grant.get("path").text("/"))
                .distinct()
                .toList();
        return paths.contains("/") ? List.of() : paths;
    }
}

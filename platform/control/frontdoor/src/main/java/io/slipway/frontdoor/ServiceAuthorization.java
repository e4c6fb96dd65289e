package io.slipway.frontdoor;

import io.slipway.access.http.Visitors;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.marathonapi.PathId;
import io.slipway.routing.ServiceAccess;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Connects access control with the routing of services: who may use a service behind the front door.
 *
 * @param visitors decides
 * @param pages decides at which port
 * @param secrets finds the value of a secret
 * @param shares finds with which top-level names an app is shared; empty unless its team is closed
 */
public record ServiceAuthorization(
        Visitors visitors,
        TeamPages pages,
        Function<String, Optional<String>> secrets,
        Function<PathId, Optional<Predicate<String>>> shares)
        implements ServiceAccess {
    @Override
    public Decision check(HttpRequest request, PathId app, boolean ownLogin) {
        Visitors.Decision decision = visitors.judge(request, app, ownLogin, shares.apply(app));
        return pages.check(
                request,
                app,
                decision instanceof Visitors.Admitted admitted
                        ? new Decision.Allowed(admitted.fields(), Headers.NONE, admitted.guest())
                        : new Decision.Denied(((Visitors.Refused) decision).answer()));
    }

    @Override
    public boolean setsSessionCookie(String name, String value) {
        return Visitors.setsOurCookie(name, value);
    }

    @Override
    public Optional<String> secret(String path) {
        return secrets.apply(path);
    }
}

package io.slipway.access.http;

import io.slipway.access.sso.LoginAttempt;
import io.slipway.access.sso.SingleSignOn;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Provider;
import io.slipway.client.Auth;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.runtime.loop.Failures;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * {@code /acs/api/v1/sso}: the settings of single sign-on. For admins only; it never returns the client secret.
 */
record SsoApi(SingleSignOn sso) {
    static final String PATH = "/acs/api/v1/sso";

    static final Routes<SsoApi> ROUTES = Routes.of(
            Route.of("getSso", "GET", PATH, Need.ADMINISTER, "Returns the settings of single sign-on.")
                    .returns(200, Auth.Sso.class)
                    .by((api, request, path) -> CompletableFuture.completedFuture(
                            api.view(api.sso.provider().orElseThrow(SsoApi::off)))),
            Route.of("changeSso", "PATCH", PATH, Need.ADMINISTER, "Sets up or changes single sign-on.")
                    .reads(Auth.SsoChange.class)
                    .returns(200, Auth.Sso.class)
                    .by((api, request, path) -> api.configure(api.changed(read(request)))),
            Route.of("deleteSso", "DELETE", PATH, Need.ADMINISTER, "Removes single sign-on with its users.")
                    .returns(204)
                    .by((api, request, path) -> api.sso.remove().thenApply(done -> HttpResponse.empty(204))));

    /** The parameters on which the code flow and its safety depend. */
    private static final Set<String> OWN_PARAMETERS = Set.of(
            "client_id",
            "code_challenge",
            "code_challenge_method",
            "nonce",
            "redirect_uri",
            "request",
            "request_uri",
            "response_mode",
            "response_type",
            "scope",
            "state");

    private static final Duration TIME_MAX = Duration.ofDays(30);
    private static final Provider DEFAULTS = new Provider(
            "",
            "",
            "",
            "",
            List.of(),
            new Provider.ClaimNames(List.of(), "preferred_username", "groups", Map.of()),
            List.of(),
            Duration.ofMinutes(5),
            Duration.ofHours(12),
            "");

    static AuthError off() {
        return new AuthError(
                404,
                AuthError.Code.ERR_NOT_FOUND,
                "this cluster has no single sign-on; an admin sets it up with 'slipway auth sso set'");
    }

    /** Clients take a 502 for a change that may have been made. */
    private CompletableFuture<HttpResponse> configure(Provider wanted) {
        return sso.configure(wanted)
                .thenApply(this::view)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Failures.cause(failure) instanceof AuthError error && error.status() == 502
                                ? new AuthError(
                                        400,
                                        error.code(),
                                        error.getMessage()
                                                + ". Nothing was changed. The client's redirect addresses are "
                                                + String.join(", ", redirects(wanted)))
                                : failure));
    }

    /** Some providers have numbers as the ids of clients, so values are converted to text. */
    private static Auth.SsoChange read(HttpRequest request) {
        return Bodies.convert(Bodies.object(request, Auth.SsoChange.class), Auth.SsoChange.class);
    }

    /** The secret, the users and the names of groups belong to one issuer, so that cannot be changed. */
    private Provider changed(Auth.SsoChange change) {
        Provider old = sso.provider().orElse(DEFAULTS);
        String issuer = url("issuer", change.issuer().orElse(old.issuer())).toString();
        if (!old.issuer().isEmpty() && !old.issuer().equals(issuer)) {
            throw new AuthError(
                    409,
                    AuthError.Code.ERR_INVALID_DATA,
                    "single sign-on uses the issuer " + old.issuer()
                            + ". To use another one, first remove it with its users: slipway auth sso remove");
        }
        List<String> addresses = change.addresses().isEmpty()
                ? old.addresses()
                : change.addresses().stream().map(SsoApi::address).distinct().toList();
        if (addresses.isEmpty()) {
            throw AuthError.invalid("addresses: expected at least one at which browsers reach this cluster");
        }
        Duration recheck = change.recheckSeconds().map(Duration::ofSeconds).orElse(old.recheck());
        Duration valid = change.validSeconds().map(Duration::ofSeconds).orElse(old.validFor());
        if (recheck.compareTo(SingleSignOn.PERIOD) < 0
                || recheck.compareTo(valid.dividedBy(2)) > 0
                || valid.compareTo(TIME_MAX) > 0) {
            throw AuthError.invalid("a check every " + recheck.toSeconds() + " s that is valid for " + valid.toSeconds()
                    + " s: expected at least " + SingleSignOn.PERIOD.toSeconds()
                    + " s, and a validity from twice that time to " + TIME_MAX.toDays() + " days");
        }
        return new Provider(
                issuer,
                required("clientId", change.clientId().orElse(old.clientId())),
                change.clientSecret().orElse(old.clientSecret()).strip(),
                change.ca().orElse(old.authority()),
                addresses,
                claims(change, old.claims()),
                roles(change, old),
                recheck,
                valid,
                old.key().isEmpty() ? sso.random() + sso.random() : old.key());
    }

    private static Provider.ClaimNames claims(Auth.SsoChange change, Provider.ClaimNames old) {
        change.scopes().forEach(scope -> required("scopes", scope));
        return new Provider.ClaimNames(
                change.scopes().isEmpty() ? old.scopes() : change.scopes(),
                required("nameClaim", change.nameClaim().orElse(old.name())),
                required("groupsClaim", change.groupsClaim().orElse(old.groups())),
                parameters(change, old));
    }

    /** An empty value removes a parameter. */
    private static Map<String, String> parameters(Auth.SsoChange change, Provider.ClaimNames old) {
        Map<String, String> all = new HashMap<>(old.parameters());
        for (String name : change.parameters().keySet()) {
            if (!name.matches("[\\w.-]+") || OWN_PARAMETERS.contains(name)) {
                throw AuthError.invalid("parameters '" + name
                        + "': expected a name such as access_type, and none that Slipway sets itself");
            }
        }
        all.putAll(change.parameters());
        all.values().removeIf(value -> value == null || value.isEmpty());
        return all;
    }

    private static List<Provider.GroupRole> roles(Auth.SsoChange change, Provider old) {
        List<Provider.GroupRole> roles = new ArrayList<>(old.roles());
        for (Auth.GroupRole role : change.removeRoles()) {
            if (!roles.remove(parsed(role))) {
                throw AuthError.invalid("the group '" + role.group() + "' is not "
                        + parsed(role).grant() + "; see 'slipway auth sso show'");
            }
        }
        change.addRoles().forEach(role -> roles.add(parsed(role)));
        return roles;
    }

    private static Provider.GroupRole parsed(Auth.GroupRole role) {
        return new Provider.GroupRole(
                required("group", role.group()),
                UsersApi.grant(role.role(), role.path().orElse("/")));
    }

    private static String required(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw AuthError.invalid(field + ": expected a value");
        }
        return value;
    }

    private static URI url(String field, String text) {
        try {
            URI url = new URI(required(field, text));
            if (url.getHost() != null && text.matches("https?://[^?#@]+")) {
                return url;
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw AuthError.invalid(
                field + " '" + text + "': expected a URL such as https://host.example, without a query");
    }

    /** As a browser names it in {@code Host}. */
    private static String address(String text) {
        URI url = url("addresses", text);
        String defaultPort = url.getScheme().equals("https") ? ":443$" : ":80$";
        return url.getScheme() + "://"
                + url.getRawAuthority().toLowerCase(Locale.ROOT).replaceFirst(defaultPort, "");
    }

    private static List<String> redirects(Provider provider) {
        return provider.addresses().stream()
                .map(address -> address + LoginAttempt.CALLBACK)
                .toList();
    }

    private HttpResponse view(Provider provider) {
        List<Auth.GroupRole> roles = provider.roles().stream()
                .map(one -> new Auth.GroupRole(
                        one.group(),
                        one.grant().role().word(),
                        Optional.of(one.grant().path().toString())))
                .toList();
        Auth.Sso view = new Auth.Sso(
                provider.issuer(),
                provider.clientId(),
                !provider.clientSecret().isEmpty(),
                !provider.authority().isEmpty(),
                provider.addresses(),
                redirects(provider),
                provider.claims().scopes(),
                provider.claims().name(),
                provider.claims().groups(),
                provider.claims().parameters(),
                roles,
                provider.recheck().toSeconds(),
                provider.validFor().toSeconds(),
                sso.problem());
        return Bodies.json(200, view);
    }
}

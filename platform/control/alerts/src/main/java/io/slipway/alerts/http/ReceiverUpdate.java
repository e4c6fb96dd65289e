package io.slipway.alerts.http;

import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Route;
import io.slipway.client.Alerts;
import io.slipway.http.HttpError;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.pem.Pem;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks and applies a request that adds or changes a receiver. */
record ReceiverUpdate(Alerts.ReceiverChange body) {
    private static final int SECRET_MAX = 8_000;
    private static final int CA_MAX = 64_000;
    private static final Duration EVERY_MIN = Duration.ofSeconds(10);
    private static final Duration EVERY_MAX = Duration.ofDays(7);

    Receiver created(String name) {
        String text = body.type()
                .orElse(body.url().orElse("").startsWith("https://hooks.slack.com/services/") ? "slack" : "webhook");
        Receiver.Type kind = Stream.of(Receiver.Type.values())
                .filter(one -> one.text().equals(text))
                .findAny()
                .orElseThrow(() -> new HttpError(
                        400, "the type '" + text + "' is unknown; expected webhook, slack, alertmanager or heartbeat"));
        return appliedTo(new Receiver(
                Fields.name("the name", name),
                kind,
                new Receiver.Address("", "", ""),
                Route.ALL,
                kind == Receiver.Type.HEARTBEAT ? Duration.ofMinutes(1) : Duration.ZERO));
    }

    Receiver appliedTo(Receiver old) {
        Fields.check(
                body.type().orElse(old.type().text()).equals(old.type().text()),
                "the type of a receiver cannot change; remove it and add it again");
        Route route = route(old.route());
        Duration every = body.everySeconds().map(Duration::ofSeconds).orElse(old.every());
        boolean heartbeat = old.type() == Receiver.Type.HEARTBEAT;
        Fields.check(
                !heartbeat || route.equals(Route.ALL),
                "a heartbeat gets no problems; leave out teams, fallback and severity");
        Fields.check(
                old.type() != Receiver.Type.ALERTMANAGER || every.isZero(),
                "an Alertmanager sends reminders itself; set its repeat_interval");
        Fields.check(
                (every.isZero() && !heartbeat) || (every.compareTo(EVERY_MIN) >= 0 && every.compareTo(EVERY_MAX) <= 0),
                "the interval is " + every.toSeconds() + " s; expected 10 s to 7 days");
        return new Receiver(old.name(), old.type(), address(old.address()), route, every);
    }

    private Route route(Route old) {
        String level = body.severity().orElse(old.severity().text());
        Fields.check(
                Problem.Severity.of(level).text().equals(level),
                "the severity '" + level + "' is unknown; expected warning or critical");
        return new Route(
                body.teams().orElse(old.teams()).stream()
                        .map(team -> Fields.name("the team", team.replaceAll("^/|/$", "")))
                        .toList(),
                body.fallback().orElse(old.fallback()),
                Problem.Severity.of(level));
    }

    private Receiver.Address address(Receiver.Address old) {
        Receiver.Address next = new Receiver.Address(
                body.url().orElse(old.url()).strip(),
                body.token().orElse(old.token()),
                body.ca().map(ReceiverUpdate::certificates).orElse(old.ca()));
        Fields.check(
                isUrl(next.url()),
                "the receiver's URL is missing or not valid; expected one such as https://example.com/hook");
        Fields.check(
                next.token().length() <= SECRET_MAX && next.token().matches("[!-~]*"),
                "the token is not valid; expected one word of ASCII characters, without 'Bearer'");
        Fields.check(
                next.token().isEmpty() || URI.create(next.url()).getUserInfo() == null,
                "the URL has a login, so the receiver cannot have a token too");
        Fields.check(
                old.token().isEmpty()
                        || body.token().isPresent()
                        || old.toString().equals(next.toString()),
                "the stored token is for another server; give one for the new server, or an empty one");
        return next;
    }

    private static boolean isUrl(String text) {
        try {
            URI uri = new URI(text);
            return text.length() <= SECRET_MAX
                    && text.matches("https?://[^#]*")
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Without a key that the file may have too. */
    private static String certificates(String pem) {
        String expected = "the authority is not valid; expected certificates as PEM, of at most 64 kB";
        try {
            String found = pem.isEmpty()
                    ? ""
                    : Pem.certificates(pem).stream().map(Pem::text).collect(Collectors.joining());
            Fields.check(found.isEmpty() == pem.isEmpty() && found.length() <= CA_MAX, expected);
            return found;
        } catch (GeneralSecurityException e) {
            throw new HttpError(400, expected);
        }
    }
}

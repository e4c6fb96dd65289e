package io.slipway.installer.cli;

import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.installer.credentials.Credentials;
import io.slipway.installer.credentials.FirstUser;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.Rollout;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Prints the result of a deployment as text or JSON. */
final class Summaries {
    private Summaries() {}

    static void print(
            Terminal terminal,
            boolean json,
            Session session,
            ReleaseArchive release,
            Rollout.Summary summary,
            Duration time) {
        if (json) {
            terminal.json(json(session, release, summary, time));
            return;
        }
        Table table = new Table("HOST", "ROLES", "STEPS", "TIME", "RESULT");
        for (HostSpec host : session.inventory().hosts()) {
            String failure = summary.failures().getOrDefault(host, "");
            List<String> lines = failure.lines().toList();
            table.row(
                    host.address(),
                    host.rolesInWords(),
                    String.valueOf(summary.done().getOrDefault(host, 0)),
                    Format.seconds(duration(summary, host)),
                    State.of(lines.isEmpty(), lines.isEmpty() ? "up to date" : "failed: " + lines.get(0)));
            lines.stream().skip(1).forEach(table::detail);
        }
        table.print(terminal);
        String door = door(session);
        terminal.line("Release " + release.id().id() + ", " + Format.seconds(time) + ". API port: " + door);
    }

    /** Shows how to log in, without the password. */
    static void printLogin(Terminal terminal, Session session, Credentials own) {
        String door = String.join(",", doors(session));
        FirstUser user = session.firstUser();
        terminal.line(
                "  slipway cluster add " + session.inventory().clusterName() + " " + door + " --ca " + own.root());
        terminal.line("  slipway auth login --user " + user.uid()
                + user.passwordFile()
                        .map(file -> "    # the password is in " + file)
                        .orElse("    # without the password: slipway install reset-password"));
    }

    private static Json login(Session session, Json object) {
        Optional<Credentials> own = session.credentials();
        if (own.isEmpty()) {
            return object;
        }
        FirstUser user = session.firstUser();
        return object.with("ca", own.get().root().toString())
                .with("caFingerprint", own.get().fingerprint())
                .with("adminUser", user.uid())
                .with(
                        "adminPasswordFile",
                        user.passwordFile().map(Path::toString).orElse(""));
    }

    static Json json(Session session, ReleaseArchive release, Rollout.Summary summary, Duration time) {
        return login(session, Json.object())
                .with("release", release.id().id())
                .with("url", door(session))
                .with("urls", Json.array(doors(session).stream().map(Json::of).toList()))
                .with("milliseconds", time.toMillis())
                .with(
                        "hosts",
                        Json.array(session.inventory().hosts().stream()
                                .map(host -> Json.object()
                                        .with("host", host.address())
                                        .with("steps", summary.done().getOrDefault(host, 0))
                                        .with(
                                                "milliseconds",
                                                duration(summary, host).toMillis())
                                        .with("failure", summary.failures().getOrDefault(host, "")))
                                .toList()));
    }

    private static String door(Session session) {
        return doors(session).stream().findFirst().orElse("");
    }

    /** The URLs of the masters. */
    static List<String> doors(Session session) {
        return session.inventory().masters().stream()
                .map(master -> (session.secured() ? "https://" : "http://") + master.address() + ":"
                        + session.inventory().ports().frontDoor())
                .toList();
    }

    private static Duration duration(Rollout.Summary summary, HostSpec host) {
        return summary.took().getOrDefault(host, Duration.ZERO);
    }
}

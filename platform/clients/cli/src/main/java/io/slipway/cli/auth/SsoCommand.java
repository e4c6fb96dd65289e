package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The settings of single sign-on. */
@Command(
        name = "sso",
        description = {"Manages single sign-on by OpenID Connect.", "Only admins can do this."},
        mixinStandardHelpOptions = true,
        subcommands = {SsoSet.class, SsoCommand.Show.class, SsoCommand.Remove.class})
final class SsoCommand {
    static void print(Terminal terminal, Auth.Sso sso) {
        terminal.line("issuer:  " + sso.issuer() + (sso.hasCa() ? " (private CA)" : ""));
        terminal.line(
                "client:  " + sso.clientId() + (sso.hasClientSecret() ? ", with a secret" : ", without a secret"));
        terminal.line("scopes:  " + String.join(" ", sso.scopes()));
        sso.parameters().forEach((name, value) -> terminal.line("sends:   " + name + "=" + value));
        terminal.line("claims:  " + sso.nameClaim() + " for names, " + sso.groupsClaim() + " for groups");
        terminal.line("checks:  every " + span(sso.recheckSeconds()) + ", valid for " + span(sso.validSeconds()));
        for (Auth.GroupRole role : sso.roles()) {
            terminal.line("role:    " + role.group() + "="
                    + UserList.grant(new Auth.Grant(Optional.of(role.role()), role.path())));
        }
        if (!sso.problem().isEmpty()) {
            terminal.line("problem: " + sso.problem());
        }
        terminal.line("The client at the provider must allow these redirect addresses:");
        sso.redirectUris().forEach(address -> terminal.line("  " + address));
    }

    private static String span(long seconds) {
        return Duration.ofSeconds(seconds).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    /** Prints the settings. */
    @Command(
            name = "show",
            description = "Shows the provider, the roles of its groups, and the redirect addresses.",
            footer = {"%nExamples:", "  slipway auth sso show"})
    static final class Show extends ApiCommand {
        Show(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            Auth.Sso sso = client().accounts().sso();
            if (json()) {
                terminal().json(sso.json());
            } else {
                print(terminal(), sso);
            }
        }
    }

    /** Turns it off. */
    @Command(
            name = "remove",
            aliases = "rm",
            description = "Turns single sign-on off, and removes its users with their tokens.",
            footer = {"%nExamples:", "  slipway auth sso remove"})
    static final class Remove extends ApiCommand {
        Remove(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            client().accounts().removeSso();
            if (json()) {
                terminal().json(Json.object().with("done", true));
            } else {
                terminal().line("Single sign-on is off. Only local users can log in.");
            }
        }
    }
}

package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;

/** The settings of single sign-on. */
@Command(
        name = "sso",
        description = {"Manages single sign-on by OpenID Connect.", "Only admins can do this."},
        mixinStandardHelpOptions = true,
        subcommands = {SsoSet.class, SsoCommand.Show.class, SsoCommand.Remove.class})
final class SsoCommand {
    static void print(Terminal terminal, Json sso) {
        terminal.line(
                "issuer:  " + sso.get("issuer").text("") + (sso.get("hasCa").flag(false) ? " (private CA)" : ""));
        terminal.line("client:  " + sso.get("clientId").text("")
                + (sso.get("hasClientSecret").flag(false) ? ", with a secret" : ", without a secret"));
        terminal.line("scopes:  " + String.join(" ", sso.get("scopes").texts()));
        sso.get("parameters")
                .fields()
                .forEach((name, value) -> terminal.line("sends:   " + name + "=" + value.text("")));
        terminal.line("claims:  " + sso.get("nameClaim").text("") + " for names, "
                + sso.get("groupsClaim").text("") + " for groups");
        terminal.line(
                "checks:  every " + span(sso.get("recheckSeconds")) + ", valid for " + span(sso.get("validSeconds")));
        for (Json role : sso.get("roles").items()) {
            terminal.line("role:    " + role.get("group").text("") + "=" + UserList.grant(role));
        }
        sso.get("problem").text().filter(text -> !text.isEmpty()).ifPresent(text -> terminal.line("problem: " + text));
        terminal.line("The client at the provider must allow these redirect addresses:");
        sso.get("redirectUris").texts().forEach(address -> terminal.line("  " + address));
    }

    private static String span(Json seconds) {
        return Duration.ofSeconds(seconds.number(0))
                .toString()
                .substring("PT".length())
                .toLowerCase(Locale.ROOT);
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
            Json sso = client().accounts().sso();
            if (json()) {
                terminal().json(sso);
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

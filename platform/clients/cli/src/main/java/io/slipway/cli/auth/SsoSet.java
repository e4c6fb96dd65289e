package io.slipway.cli.auth;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Auth;
import io.slipway.client.Master;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sets up single sign-on, or changes it. */
@Command(
        name = "set",
        description = {
            "Sets up single sign-on, or changes it.",
            "The leading master checks the provider first."
                    + " Options that you leave out keep their values; without any, it only checks."
        },
        footer = {
            "%nExamples:",
            "  slipway auth sso set --issuer https://id.example --client-id slipway",
            "  slipway auth sso set --client-secret-file secret.txt",
            "  slipway auth sso set --role platform=admin --remove-role staff=viewer"
        })
final class SsoSet extends ApiCommand {
    @Option(names = "--issuer", paramLabel = "URL", description = "Issuer of the provider.")
    private @Nullable String issuer;

    @Option(names = "--client-id", paramLabel = "ID", description = "Id of this cluster at the provider.")
    private @Nullable String clientId;

    @Option(
            names = "--client-secret-file",
            paramLabel = "FILE",
            description = "File with the client secret, or - for standard input. Default: none, for a public client.")
    private @Nullable Path secret;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "Certificates of the provider's private CA (PEM). An empty file removes them.")
    private @Nullable Path authority;

    @Option(
            names = "--address",
            paramLabel = "URL",
            description = "Where browsers reach this cluster. Repeatable."
                    + " Default: the URL of this command and those of all masters.")
    private List<String> addresses = List.of();

    @Option(
            names = "--role",
            paramLabel = "GROUP=ROLE",
            description = "Gives a group a role: admin, operator, viewer[:PATH] or developer:PATH. Repeatable.")
    private List<String> added = List.of();

    @Option(names = "--remove-role", paramLabel = "GROUP=ROLE", description = "Takes a role from a group. Repeatable.")
    private List<String> removed = List.of();

    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            description = "Scope to ask for. Repeatable. Default: openid, profile, email, groups and offline_access,"
                    + " as far as the provider allows them.")
    private List<String> scopes = List.of();

    @Option(
            names = "--name-claim",
            paramLabel = "CLAIM",
            description = "Claim with the user's name. Default: preferred_username.")
    private @Nullable String nameClaim;

    @Option(
            names = "--groups-claim",
            paramLabel = "CLAIM",
            description =
                    "Claim with the groups, such as realm_access.roles, or several with commas." + " Default: groups.")
    private @Nullable String groupsClaim;

    @Option(
            names = "--parameter",
            paramLabel = "NAME=VALUE",
            description = "Parameter of the login request, such as access_type=offline. Repeatable."
                    + " An empty value removes it.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--recheck",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How often a user's groups are read again. Default: 5m.")
    private @Nullable Duration recheck;

    @Option(
            names = "--valid-for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long tokens work after the provider last confirmed their user. Default: 12h.")
    private @Nullable Duration validFor;

    SsoSet(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Auth.GroupRole> toAdd = roles(added);
        List<Auth.GroupRole> toRemove = roles(removed);
        boolean first = !client().accounts().hasSso();
        if (first && (issuer == null || clientId == null)) {
            throw CommandException.usage("--issuer and --client-id are needed to set up single sign-on."
                    + " Create a client at the provider, with the redirect address "
                    + uri(url()).resolve("/login/sso/callback"));
        }
        Auth.Sso sso = client().accounts()
                .changeSso(new Auth.SsoChange(
                        Optional.ofNullable(issuer),
                        Optional.ofNullable(clientId),
                        Optional.ofNullable(secret)
                                .map(file ->
                                        file.toString().equals("-") ? context().line() : read(file)),
                        Optional.ofNullable(authority).map(SsoSet::read),
                        first && addresses.isEmpty() ? frontDoors() : addresses,
                        scopes,
                        Optional.ofNullable(nameClaim),
                        Optional.ofNullable(groupsClaim),
                        parameters,
                        toAdd,
                        toRemove,
                        Optional.ofNullable(recheck).map(Duration::toSeconds),
                        Optional.ofNullable(validFor).map(Duration::toSeconds)));
        GoogleAdvice.of(sso).forEach(advice -> terminal().note("slipway: warning: " + advice + "."));
        if (json()) {
            terminal().json(sso.json());
        } else {
            terminal().line("Single sign-on is on.");
            SsoCommand.print(terminal(), sso);
        }
    }

    private List<String> frontDoors() {
        return Stream.concat(
                        Stream.of(url().split(",")),
                        client().masters().list().stream().map(Master::url))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .toList();
    }

    private static List<Auth.GroupRole> roles(List<String> texts) {
        return texts.stream().map(SsoSet::role).toList();
    }

    /** The name of a group from LDAP has equals signs itself. */
    private static Auth.GroupRole role(String text) {
        int equals = text.lastIndexOf('=');
        if (equals < 1) {
            throw CommandException.usage("'" + text + "': expected GROUP=ROLE, such as platform=admin");
        }
        String[] role = UserCommand.Add.parsed(text.substring(equals + 1));
        return new Auth.GroupRole(text.substring(0, equals), role[0], Optional.of(role[1]));
    }

    private static String read(Path file) {
        return new TextReader().read(file).text().strip();
    }
}

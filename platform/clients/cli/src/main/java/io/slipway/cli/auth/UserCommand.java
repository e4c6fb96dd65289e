package io.slipway.cli.auth;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Users and service accounts. */
@Command(
        name = "user",
        description = {
            "Manages users and service accounts.",
            "Only admins can do this; everyone can change their own password."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            UserList.class,
            UserCommand.Add.class,
            UserCommand.Remove.class,
            UserCommand.Passwd.class,
            UserCommand.Grant.class,
            UserCommand.Revoke.class
        })
final class UserCommand {
    /** A command about one user. */
    abstract static class AboutUser extends ApiCommand {
        @Parameters(index = "0", paramLabel = "UID", description = "User id.")
        private String uid = "";

        AboutUser(Context context) {
            super(context);
        }

        final String uid() {
            return uid;
        }

        final void report(String text) {
            if (json()) {
                terminal().json(Json.object().with("uid", uid).with("done", true));
            } else {
                terminal().line(text);
            }
        }
    }

    /** Creates a user or service account. */
    @Command(
            name = "add",
            description = {
                "Creates a user with a password, or a service account with a public key.",
                "Roles are admin, operator, viewer[:PATH] and developer:PATH."
            },
            footer = {
                "%nExamples:",
                "  slipway auth user add ann --role developer:/team",
                "  slipway auth user add ann --role viewer --password-stdin < password.txt",
                "  slipway auth user add ci --public-key ci.pub.pem --role developer:/team"
            })
    static final class Add extends AboutUser {
        @Option(names = "--description", paramLabel = "TEXT", defaultValue = "", description = "Description.")
        private String description = "";

        @Option(names = "--role", paramLabel = "ROLE[:PATH]", description = "Role to grant. Repeatable.")
        private List<String> roles = List.of();

        @Option(
                names = "--public-key",
                paramLabel = "FILE",
                description = "Public key of a service account (RSA, PEM).")
        private @Nullable Path key;

        @Option(names = "--password-stdin", description = "Read the password from standard input.")
        private boolean passwordFromInput;

        Add(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            roles.forEach(Add::parsed);
            if (key != null) {
                client().accounts().addService(uid(), description, read(key));
            } else {
                client().accounts().addPerson(uid(), description, newPassword(this, passwordFromInput, uid()));
            }
            try {
                roles.stream()
                        .map(Add::parsed)
                        .forEach(parts -> client().accounts().grant(uid(), parts[0], parts[1]));
            } catch (ClientException refused) {
                client().accounts().remove(uid());
                throw refused;
            }
            String given = roles.stream()
                    .map(Add::parsed)
                    .map(parts -> inWords(parts[0], parts[1]))
                    .collect(Collectors.joining(" and ", " as ", "."));
            report((key == null ? "User " : "Service account ") + uid() + " was created"
                    + (roles.isEmpty() ? " without any role. Grant one with 'slipway auth user grant'." : given));
        }

        static String[] parsed(String role) {
            String[] parts = role.split(":", 2);
            if (!List.of("admin", "operator", "owner", "developer", "viewer").contains(parts[0])) {
                throw CommandException.usage("--role " + role
                        + ": expected admin, operator, viewer[:PATH] or developer:PATH, or owner:/TEAM");
            }
            return new String[] {parts[0], parts.length < 2 ? "/" : parts[1]};
        }

        private static String read(Path file) {
            return new TextReader().read(file).text();
        }
    }

    private static String inWords(String role, String path) {
        return role + " of " + (path.equals("/") ? "all teams" : path);
    }

    /** Asks for a password twice, or reads it once from standard input. */
    static String newPassword(ApiCommand command, boolean fromInput, String uid) {
        Context context = command.context();
        if (fromInput) {
            return context.line();
        }
        String password = context.secret("New password of " + uid);
        if (!password.equals(context.secret("Repeat the password"))) {
            throw new CommandException("the passwords do not match; nothing was changed");
        }
        return password;
    }

    /** Deletes a user. */
    @Command(
            name = "remove",
            aliases = "rm",
            description = "Deletes a user or service account and its tokens.",
            footer = {"%nExamples:", "  slipway auth user remove ann"})
    static final class Remove extends AboutUser {
        Remove(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            client().accounts().remove(uid());
            report("User " + uid() + " and its tokens were deleted.");
        }
    }

    /** Changes a password. */
    @Command(
            name = "passwd",
            description = {
                "Changes a password: your own, or any user's if you are an admin.",
                "All logins of the user end; API tokens stay valid. Changing your own password requires"
                        + " the old one. With --password-stdin, the input is the new password, preceded by a line"
                        + " with the old one if it is your own."
            },
            footer = {"%nExamples:", "  slipway auth user passwd ann"})
    static final class Passwd extends AboutUser {
        @Option(names = "--password-stdin", description = "Read the passwords from standard input.")
        private boolean passwordFromInput;

        Passwd(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            boolean own = context().ownerToken(url()).isEmpty()
                    && client().accounts().whoami().uid().equals(uid());
            if (own) {
                String old = passwordFromInput ? context().line() : context().secret("Old password");
                client().accounts().changeOwnPassword(old, newPassword(this, passwordFromInput, uid()));
            } else {
                client().accounts().changePassword(uid(), newPassword(this, passwordFromInput, uid()));
            }
            report("Changed the password of " + uid() + (own ? "; log in again." : "."));
        }
    }

    /** A command about a role of a user. */
    abstract static class AboutRole extends AboutUser {
        @Parameters(index = "1", paramLabel = "ROLE", description = "admin, operator, developer or viewer.")
        private String role = "";

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "PATH",
                defaultValue = "/",
                description = "Path that the role applies to; / is all teams. Default: /.")
        private String path = "/";

        AboutRole(Context context) {
            super(context);
        }

        final String role() {
            return role;
        }

        final String path() {
            return path;
        }
    }

    /** Grants a role. */
    @Command(
            name = "grant",
            description = "Grants a role: admin or operator, or developer or viewer for a path.",
            footer = {
                "%nExamples:",
                "  slipway auth user grant ann developer /team",
                "  slipway auth user grant ann operator"
            })
    static final class Grant extends AboutRole {
        Grant(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            client().accounts().grant(uid(), role(), path());
            report(uid() + " is " + inWords(role(), path()) + ".");
        }
    }

    /** Revokes a role. */
    @Command(
            name = "revoke",
            description = "Revokes a role.",
            footer = {"%nExamples:", "  slipway auth user revoke ann developer /team"})
    static final class Revoke extends AboutRole {
        Revoke(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            client().accounts().revoke(uid(), role(), path());
            report(uid() + " is no longer " + inWords(role(), path()) + ".");
        }
    }
}

package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Secrets;
import io.slipway.client.StatefulService;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.id.Ids;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change users. Each starts a plan with one step and waits for it. */
final class UserChanges {
    private static final String SET = "user-set";
    private static final String USER = "user";
    private static final int PASSWORD_BYTES = 20;

    private UserChanges() {}

    /** What they have in common. */
    abstract static class Change extends UserCall {
        @Parameters(index = "0", paramLabel = "USER", description = "Name of the user.")
        private String user = "";

        Change(Context context) {
            super(context);
        }

        abstract void run(StatefulService service, String user);

        @Override
        final void run(StatefulService service) {
            run(service, checked(user));
        }

        static boolean exists(StatefulService service, String user) {
            return service.users().stream().anyMatch(each -> each.name().equals(user));
        }

        /** A plan that fails would count as a fault of the service until the next one. */
        final void requireKnown(StatefulService service, String user) {
            if (!exists(service, user)) {
                throw new CommandException(
                        "there is no user '" + user + "'; 'slipway service " + name() + " user list' shows all");
            }
        }
    }

    @Command(
            name = "create",
            customSynopsis = "slipway service SERVICE user create [OPTIONS] USER",
            description = "Creates a user, and a secret with a random password unless --secret names one.",
            footer = {
                "%nExamples:",
                "  slipway service kafka user create alice --read orders --write 'logs-*'",
                "  slipway service kafka user create shop --write orders --secret kafka/shop-password",
                "  slipway service postgresql user create reports --read shop"
            })
    static final class Create extends Change {
        @Mixin
        private UserAccessOptions access = new UserAccessOptions();

        @Option(
                names = "--secret",
                paramLabel = "PATH",
                description = "Secret with the password. Default: SERVICE/users/USER, which is created.")
        private String secret = "";

        Create(Context context) {
            super(context);
        }

        @Override
        void run(StatefulService service, String user) {
            Map<String, String> parameters = new LinkedHashMap<>();
            access.add(user, parameters);
            if (exists(service, user)) {
                throw new CommandException("the user '" + user + "' exists; 'slipway service " + name()
                        + " user update' changes what it may do");
            }
            String path = secret.isEmpty() ? secret(user) : secret;
            boolean created = secret.isEmpty() && create(client().secrets(), path);
            parameters.put("secret", path);
            try {
                change(service, SET, USER, user, parameters);
            } catch (CommandException | DeployException | ClientException e) {
                if (created) {
                    client().secrets().remove(path, true);
                }
                throw e;
            }
            terminal().note("The password is in the secret " + path + ".");
        }

        /** False if the secret exists: then its value is the password. */
        private static boolean create(Secrets secrets, String path) {
            try {
                secrets.create(path, Ids.secure().hex(PASSWORD_BYTES));
                return true;
            } catch (ClientException e) {
                if (e.status() == 409) {
                    return false;
                }
                throw e;
            }
        }
    }

    @Command(
            name = "update",
            customSynopsis = "slipway service SERVICE user update [OPTIONS] USER",
            description = "Changes what a user may do. Permissions and limits that are not named are removed.",
            footer = {"%nExamples:", "  slipway service kafka user update alice --read orders,payments"})
    static final class Update extends Change {
        @Mixin
        private UserAccessOptions access = new UserAccessOptions();

        Update(Context context) {
            super(context);
        }

        @Override
        void run(StatefulService service, String user) {
            Map<String, String> parameters = new LinkedHashMap<>();
            access.add(user, parameters);
            requireKnown(service, user);
            change(service, SET, USER, user, parameters);
        }
    }

    @Command(
            name = "password",
            customSynopsis = "slipway service SERVICE user password [OPTIONS] USER",
            description =
                    "Gives a user a new random password, or the value of a secret. Connected clients continue; new"
                            + " connections need the new password.",
            footer = {
                "%nExamples:",
                "  slipway service kafka user password alice",
                "  slipway service kafka user password admin --secret kafka/new-admin"
            })
    static final class Password extends Change {
        @Option(
                names = "--secret",
                paramLabel = "PATH",
                description = "Secret with the new password. Default: SERVICE/users/USER, which gets a new value.")
        private String secret = "";

        Password(Context context) {
            super(context);
        }

        @Override
        void run(StatefulService service, String user) {
            requireKnown(service, user);
            String path = secret.isEmpty() ? secret(user) : secret;
            Map<String, String> parameters = new LinkedHashMap<>(Map.of("secret", path));
            if (!secret.isEmpty()) {
                change(service, SET, USER, user, parameters);
                warn(user, path);
                return;
            }
            Secrets secrets = client().secrets();
            Optional<String> before = secrets.find(path);
            String password = Ids.secure().hex(PASSWORD_BYTES);
            if (before.isPresent()) {
                secrets.change(path, password);
            } else {
                secrets.create(path, password);
            }
            try {
                change(service, SET, USER, user, parameters);
            } catch (CommandException | DeployException | ClientException e) {
                before.ifPresentOrElse(value -> secrets.change(path, value), () -> secrets.remove(path, true));
                throw e;
            }
            terminal().note("The password is in the secret " + path + ".");
            warn(user, path);
        }

        private void warn(String user, String path) {
            context()
                    .warn("new connections of " + user + " fail until its clients have the new password;"
                            + " 'slipway secret restart " + path + "' restarts the apps that use that secret.");
        }
    }

    @Command(
            name = "delete",
            customSynopsis = "slipway service SERVICE user delete [OPTIONS] USER",
            description = "Deletes a user with its permissions and limits. Its secret stays.",
            footer = {"%nExamples:", "  slipway service kafka user delete alice"})
    static final class Delete extends Change {
        @Mixin
        private Consent consent = new Consent();

        Delete(Context context) {
            super(context);
        }

        @Override
        void run(StatefulService service, String user) {
            requireKnown(service, user);
            consent.require(context(), () -> "Delete the user " + user + " of " + name() + "?", "nothing was deleted");
            change(service, "user-delete", USER, user, Map.of());
        }
    }
}

package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.installer.credentials.FirstUser;
import io.slipway.runtime.id.Ids;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Gives the first user a new password, with the installer's own account. */
@Command(
        name = "reset-password",
        description = {
            "Gives the cluster's first user a new password, and logs you in with it.",
            "Use it if the password is lost, as after the loss of this folder: no backup has it. The user's logins end;"
                    + " API tokens stay valid."
        },
        footer = {
            "%nExamples:",
            "  slipway install reset-password",
            "  slipway install reset-password --ask-admin-password"
        })
final class ResetPasswordCommand extends HostsCommand {
    @Mixin
    private AdminOptions admin = new AdminOptions();

    ResetPasswordCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        try (Session session = session()) {
            FirstUser user = session.firstUser();
            if (!user.isCreated()) {
                throw new CommandException("no cluster with a login was installed from " + path());
            }
            Optional<String> given = admin.password(context().prompts());
            SlipwayClient client =
                    session.cluster().answering(session.inventory().masters());
            user.reset(client, given, Ids.secure());
            Optional<String> saved = UserLogin.save(context(), session, client, given);
            if (json()) {
                terminal()
                        .json(Json.object()
                                .with("adminUser", user.uid())
                                .with(
                                        "adminPasswordFile",
                                        user.passwordFile().map(Path::toString).orElse(""))
                                .with("loggedInTo", saved.orElse("")));
            } else {
                terminal().line(user.uid() + " has a new password.");
                saved.ifPresent(name -> terminal().line(UserLogin.inWords(session, name)));
            }
        } catch (ClientException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}

package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.SavedClusters;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.installer.credentials.Credentials;
import io.slipway.installer.credentials.FirstUser;
import java.util.Optional;

/** Logs the commands of this machine in as the first user, as {@code cluster add} and {@code auth login} would. */
final class UserLogin {
    private UserLogin() {}

    /**
     * Returns the name under which the cluster was saved. It never replaces a saved cluster at other addresses.
     *
     * @param given the password; empty for the generated one
     */
    static Optional<String> save(
            InstallerContext context, Session session, SlipwayClient client, Optional<String> given) {
        FirstUser user = session.firstUser();
        Optional<String> password = given.or(user::password);
        if (session.secured() && password.isEmpty()) {
            return Optional.empty();
        }
        SavedClusters clusters = SavedClusters.of(context.environment());
        String url = String.join(",", Summaries.doors(session));
        String own = session.inventory().clusterName();
        try {
            String name = clusters.at(url)
                    .map(SavedClusters.Cluster::name)
                    .orElse(
                            clusters.find(own).isEmpty()
                                    ? own
                                    : session.state().clusterId().orElseThrow());
            Optional<String> token = password.map(it -> client.accounts().login(user.uid(), it));
            clusters.put(name, url, session.credentials().map(Credentials::root).map(ClusterFile::text));
            token.ifPresent(it -> clusters.putToken(name, it));
            clusters.use(name);
            return Optional.of(name);
        } catch (ClientException | CommandException e) {
            session.note("warning: you are not logged in: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Tells the user about the cluster that was saved under this name. */
    static String inWords(Session session, String name) {
        FirstUser user = session.firstUser();
        return "Commands now use the cluster " + name + (session.secured() ? ", as " + user.uid() : "")
                + user.passwordFile()
                        .map(file -> ". The password is in " + file)
                        .orElse("") + ".";
    }
}

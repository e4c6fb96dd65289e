package io.slipway.node.cluster;

import io.slipway.access.Auth;
import io.slipway.access.AuthConfig;
import io.slipway.access.users.Directory;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.LoginLink;
import io.slipway.http.BearerToken;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.UpSettings;
import io.slipway.node.settings.UpSettings.Logins;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * How users log in to {@code slipway up}. The owner's token is new at each start, so that a file or a link that an
 * earlier process has left is of no use to whoever listens at the port next.
 */
final class LocalLogin {
    private static final String ADMIN = "admin";
    private static final int PASSWORD_BYTES = 10;
    private static final int TOKEN_BYTES = 20;
    private static final int LIMIT_SECONDS = 60;

    private final UpSettings settings;
    private final ProcessContext process;
    private final Optional<String> token;
    private Optional<String> password = Optional.empty();

    LocalLogin(UpSettings settings, ProcessContext process) {
        this.settings = settings;
        this.process = process;
        this.token = settings.logins() == Logins.OWNER
                ? Optional.of(LoginLink.OWNER_PREFIX + process.ids().hex(TOKEN_BYTES))
                : Optional.empty();
    }

    Optional<String> token() {
        return token;
    }

    /** The join token is for the requests of the master to itself. No agent can join with it. */
    AuthConfig config() {
        return AuthConfig.of(
                        settings.logins() != Logins.NONE,
                        Distribution.VERSION,
                        settings.host(),
                        Optional.of(new BearerToken(process.ids().hex(TOKEN_BYTES))))
                .withOwner(token.map(BearerToken::new));
    }

    /**
     * Creates the first admin and saves the owner's token. The cluster must not answer requests yet.
     *
     * @throws NodeException if a home with users would be open
     */
    void prepare(Auth auth, List<Integer> ports) {
        switch (settings.logins()) {
            case NONE -> {
                if (await(auth.users().current().thenApply(all -> !all.users().isEmpty()))) {
                    throw new NodeException("--no-login: the home " + settings.home()
                            + " has users, and without a login everybody on this machine could read its secrets."
                            + " Leave the option out, or choose another --home.");
                }
            }
            case USERS -> {
                String fresh = process.ids().hex(PASSWORD_BYTES);
                password = await(auth.createFirst(ADMIN, fresh)) ? Optional.of(fresh) : Optional.empty();
            }
            case OWNER -> {
                await(auth.users().createFirst(Directory.First.person(ADMIN, "")));
                ports.forEach(this::saveToken);
            }
        }
    }

    private void saveToken(int port) {
        try {
            Path file = SavedClusters.of(System.getenv())
                    .putOwnerToken(URI.create(ProcessContext.url(settings.host(), port)), token.orElseThrow());
            process.closers().onClose("the owner's token", () -> Files.deleteIfExists(file));
        } catch (CommandException e) {
            throw new NodeException("the token for your commands cannot be saved: " + e.getMessage() + ".", e);
        }
    }

    private static boolean await(CompletableFuture<Boolean> change) {
        try {
            return change.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw new NodeException("the users of this home cannot be read or changed: " + e.getCause(), e);
        }
    }

    /** The address of a page for the summary. It has the token, unless other users can read the output. */
    String link(String page) {
        return token.filter(_ -> !othersReadOutput())
                .map(text -> LoginLink.to(URI.create(page), text))
                .orElse(page);
    }

    private static boolean othersReadOutput() {
        try {
            PosixFileAttributes output = Files.readAttributes(Path.of("/dev/stdout"), PosixFileAttributes.class);
            return output.isRegularFile()
                    && (output.permissions().contains(PosixFilePermission.GROUP_READ)
                            || output.permissions().contains(PosixFilePermission.OTHERS_READ));
        } catch (IOException e) {
            return true;
        }
    }

    /** The lines of the summary. */
    List<String> describe(String url) {
        return switch (settings.logins()) {
            case OWNER ->
                List.of(
                        "  login     your commands are logged in, and `slipway open` logs a browser in",
                        "  curl      curl -H \"Authorization: Bearer $(slipway auth token"
                                + (url.equals(Context.DEFAULT_URL) ? "" : " --url " + url) + ")\" " + url + "/v2/apps");
            case USERS ->
                List.of(
                        password.map(text -> "  user      " + ADMIN + ", password " + text + " (shown this once)")
                                .orElse("  user      as before; without --auth you need no password, and can set one"),
                        "  log in    slipway auth login --url " + url + ", or " + url + "/login in a browser");
            case NONE ->
                List.of(
                        "  warning   no login: every user of this machine and every container can control the cluster,",
                        "            and run programs as you");
        };
    }
}

package io.slipway.installer.credentials;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.id.Ids;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The first user of a cluster, an admin. A password that the user has chosen is not stored; a generated one is in the
 * state folder until the file is deleted.
 */
public final class FirstUser {
    private static final String MADE = "first-user";
    private static final String PASSWORD = "admin-password";
    private static final int BYTES = 12;
    private static final int EXISTS = 409;

    private final StateFolder state;
    private final String uid;

    /** @param uid the user id */
    public FirstUser(StateFolder state, String uid) {
        this.state = state;
        this.uid = state.read(MADE).orElse(uid);
    }

    /** The user id. */
    public String uid() {
        return uid;
    }

    /** Whether the user was created. */
    public boolean isCreated() {
        return state.read(MADE).isPresent();
    }

    /** The file with the generated password; empty if the user chose one, or the file was deleted. */
    public Optional<Path> passwordFile() {
        return password().map(text -> state.path().resolve(PASSWORD));
    }

    /** The content of the {@link #passwordFile}. */
    public Optional<String> password() {
        return state.read(PASSWORD).filter(text -> !text.isEmpty());
    }

    /**
     * Creates the user, unless this was done before.
     *
     * @param client of an admin
     * @param given the password; empty to generate one
     */
    public void make(SlipwayClient client, Optional<String> given, Ids ids) {
        if (isCreated()) {
            return;
        }
        String password = given.orElseGet(() -> state.secret(PASSWORD, ids, BYTES));
        try {
            client.accounts().addPerson(uid, "The first user", password);
        } catch (ClientException e) {
            if (e.status() != EXISTS) {
                throw refused(e);
            }
            setPassword(client, password); // the installer was killed after this request
        }
        try {
            client.accounts().grant(uid, "admin", "/");
        } catch (ClientException e) {
            throw refused(e);
        }
        state.write(MADE, uid);
    }

    /** @param given the new password; empty to generate one */
    public void reset(SlipwayClient client, Optional<String> given, Ids ids) {
        String password = given.orElseGet(() -> ids.hex(BYTES));
        client.accounts().changePassword(uid, password);
        state.write(PASSWORD, given.isPresent() ? "" : password);
    }

    private void setPassword(SlipwayClient client, String password) {
        try {
            client.accounts().changePassword(uid, password);
        } catch (ClientException e) {
            throw refused(e);
        }
    }

    private CredentialsException refused(ClientException e) {
        return new CredentialsException(
                "cannot create the first user '" + uid + "': " + e.getMessage() + ". Run the command again");
    }
}

package io.slipway.backups;

import java.util.List;
import java.util.Set;

/** What gives access to a cluster, for {@link Revocations}. The calls block, and fail unless this master leads. */
public interface Rights {
    /**
     * Something that gives access, such as a user, a role or a token.
     *
     * @param name for people, such as "the user ann"
     * @param version tells it from an earlier or a later one of the same name
     */
    record Right(String name, String version, Runnable revoke) {}

    /** All that the log has. One that depends on another comes before it. */
    List<Right> given();

    /** What is refused although the log has never listed it as given: logins and certificates. */
    Set<String> denied();

    /** Refuses one of {@link #denied} again. */
    void deny(String entry);
}

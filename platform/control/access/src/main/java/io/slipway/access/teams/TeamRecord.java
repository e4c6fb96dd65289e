package io.slipway.access.teams;

import java.time.Instant;
import java.util.Optional;

/** A change of teams, as written to the log. */
sealed interface TeamRecord {
    /** A team was created or changed. */
    record Put(Team team) implements TeamRecord {}

    /** A top-level name got its Unix user. */
    record UserAssigned(String name, UnixUser user) implements TeamRecord {}

    /** A team was removed, and its Unix user is never used again. */
    record Removed(String name, Optional<Instant> at) implements TeamRecord {}
}

package io.slipway.cli.deploy;

import io.slipway.client.json.Json;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds out in the audit log who created a version of an app. Pure.
 *
 * @param changes in chronological order
 */
record ChangeAuthors(List<AppChange> changes) {
    /** The version is created shortly before the request is logged. */
    private static final Duration DELAY_MAX = Duration.ofSeconds(5);

    /** Copies the list. */
    ChangeAuthors {
        changes = List.copyOf(changes);
    }

    /** A change of the app. */
    record AppChange(Instant time, String user) {}

    /** @param audit lines of the audit log, oldest first */
    static ChangeAuthors of(List<Json> audit, String app) {
        List<AppChange> changes = new ArrayList<>();
        for (Json line : audit) {
            boolean done = line.get("outcome").text("").equals("done");
            if (done && concerns(line.get("concerns").text(""), app)) {
                try {
                    changes.add(new AppChange(
                            Instant.parse(line.get("time").text("")),
                            line.get("who").text("")));
                } catch (DateTimeException e) {
                    // a line without a time cannot be assigned to a version
                }
            }
        }
        return new ChangeAuthors(changes);
    }

    private static boolean concerns(String ids, String app) {
        return Arrays.stream(ids.split(" "))
                .anyMatch(id -> id.equals(app) || id.equals("/") || (!id.isEmpty() && app.startsWith(id + "/")));
    }

    /** Who created a version (its name is its time); empty if unknown. */
    Optional<String> of(String version) {
        Instant made = Instant.parse(version);
        return changes.stream()
                .filter(change -> !change.time.isBefore(made) && change.time.isBefore(made.plus(DELAY_MAX)))
                .map(AppChange::user)
                .findFirst();
    }
}

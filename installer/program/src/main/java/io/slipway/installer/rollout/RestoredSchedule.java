package io.slipway.installer.rollout;

import io.slipway.client.Backups;
import io.slipway.client.ClientException;
import java.util.List;
import java.util.Optional;

/**
 * Gives the restored schedule of backups the access to S3 that the restore was given. The volumes come back through the
 * schedule, and the key in the backup may have been changed since.
 *
 * @param from the location that the backup was read from; empty for a file
 * @param given the options for S3, as fields of a schedule
 */
public record RestoredSchedule(String from, Backups.ScheduleChange given) {
    private static final String OPTIONS = " --s3-endpoint URL --s3-credentials-file FILE";

    /** Returns what the operator should know. The masters try a change first, so one that fails does no harm. */
    List<String> update(Backups backups) {
        Backups.Status status;
        try {
            status = backups.status();
        } catch (ClientException e) {
            return given.json().fields().isEmpty()
                    ? List.of()
                    : List.of(unusable("of the schedule", String.valueOf(e.getMessage()), ""));
        }
        String to = status.schedule().map(Backups.Schedule::to).orElse("");
        if (!to.startsWith("s3://") || status.paused()) {
            return List.of();
        }
        boolean elsewhere = from.startsWith("s3://") && !folder(from).equals(folder(to));
        if (given.json().fields().isEmpty() || elsewhere) {
            return failure(backups::list)
                    .map(why -> unusable("in " + to, why, elsewhere ? " --to " + from : ""))
                    .stream()
                    .toList();
        }
        if (isTemporary() && failure(backups::list).isEmpty()) {
            return List.of("The schedule of backups keeps its S3 key, which works; the given one is temporary.");
        }
        return List.of(failure(() -> backups.schedule(given))
                .map(refusal -> failure(backups::list).isEmpty()
                        ? "The schedule of backups keeps its access to S3, which works. The given one does not work"
                                + " on the masters: " + refusal
                        : unusable("in " + to, refusal, ""))
                .orElse("The schedule of backups now reaches " + to + " with the S3 options of this command."));
    }

    private boolean isTemporary() {
        return given.s3Credentials().orElse("").contains("\n");
    }

    private static String folder(String address) {
        return address.replaceFirst("/+$", "");
    }

    private static Optional<String> failure(Runnable request) {
        try {
            request.run();
            return Optional.empty();
        } catch (ClientException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static String unusable(String where, String why, String to) {
        return "Warning: the masters cannot use the backups " + where + " (" + why
                + "). Before you recover volumes, run: slipway backup schedule" + to + OPTIONS;
    }
}

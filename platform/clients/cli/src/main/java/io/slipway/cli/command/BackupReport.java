package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Backups;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the state of scheduled backups, for the command line and the installer. */
public record BackupReport(Terminal terminal, boolean json) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Takes a backup, waits for it, and shows the state. @throws CommandException if it fails */
    public void run(Backups backups) {
        long run = backups.start();
        Backups.Status status = backups.status();
        while (status.runs() < run) {
            if (!status.running()) {
                throw new CommandException(
                        "the leader or the schedule changed during the backup; run 'slipway backup run'");
            }
            Pause.unlessInterrupted(POLL_INTERVAL);
            status = backups.status();
        }
        if (status.failure().filter(Backups.Failure::retry).isPresent()) {
            throw new CommandException(status.failure().orElseThrow().message() + ". The leader will try again.");
        }
        Optional<Backups.Data> data = covered(backups);
        while (data.isPresent() && data.get().completedRun() < run) {
            Pause.unlessInterrupted(POLL_INTERVAL);
            data = covered(backups);
        }
        show(status, data);
        List<String> failures = volumes(data)
                .filter(Backups.DataVolume::failed)
                .map(one -> "\n  " + one.id() + ": " + one.note())
                .toList();
        if (!failures.isEmpty()) {
            throw new CommandException("the backup of " + Format.count(failures.size(), "volume")
                    + " has failed, and the leader will try again:" + String.join("", failures));
        }
    }

    /**
     * Reads all backups back, waits for that, and shows the state. @throws CommandException unless all are intact
     */
    public void readBack(Backups backups) {
        long request = backups.readBack();
        Backups.Status status = backups.status();
        Optional<Backups.Data> data = covered(backups);
        while (status.readBack().served() < request || volumes(data).anyMatch(Backups.DataVolume::readingBack)) {
            if (status.schedule().isEmpty()) {
                throw new CommandException("the schedule was removed during the read-back");
            }
            Pause.unlessInterrupted(POLL_INTERVAL);
            status = backups.status();
            data = covered(backups);
        }
        show(status, data);
        List<String> failures = Stream.concat(
                        readBackFailures(status).map(why -> "cluster state: " + why),
                        volumes(data)
                                .filter(one -> one.unread()
                                        && !one.skipped()
                                        && one.state().equals("present"))
                                .map(one -> one.title() + ": " + one.note()))
                .toList();
        if (!failures.isEmpty()) {
            throw new CommandException("not all backups could be read back; check their storage, and replace damaged"
                    + " ones with 'slipway backup run':\n  " + String.join("\n  ", failures));
        }
    }

    private static Stream<Backups.DataVolume> volumes(Optional<Backups.Data> data) {
        return data.stream().flatMap(all -> all.volumes().stream());
    }

    private static Stream<String> readBackFailures(Backups.Status status) {
        return Stream.of(status.readBack().damage(), status.readBack().failure())
                .filter(why -> !why.isEmpty());
    }

    /** Returns the volumes if the schedule covers them. */
    public static Optional<Backups.Data> covered(Backups backups) {
        return Optional.of(backups.data("/")).filter(Backups.Data::volumesOn);
    }

    /** Shows a status of the API, with the volumes that the schedule covers. */
    public void show(Backups.Status status, Optional<Backups.Data> data) {
        if (json && data.isPresent()) {
            terminal.json(status.json().with("volumes", Json.records(data.get().volumes())));
            return;
        }
        show(status);
        if (data.isPresent()) {
            List<Backups.DataVolume> all = data.get().volumes().stream()
                    .filter(one -> !one.state().equals("removed"))
                    .toList();
            long saved = all.stream()
                    .filter(one -> one.last().isPresent() && !one.failed())
                    .count();
            line("Volumes", saved + " of " + all.size() + " backed up; 'slipway backup volume status' lists them");
            all.stream()
                    .filter(one -> one.last().isEmpty() || one.failed() || one.skipped())
                    .forEach(one -> line("Not saved", one.title() + ": " + whyNot(one)));
            all.stream()
                    .filter(one -> one.last().isPresent() && !one.failed() && !one.skipped())
                    .filter(one -> !one.note().isEmpty())
                    .forEach(one -> line("Note", one.title() + ": " + one.note()));
        }
    }

    private static String whyNot(Backups.DataVolume volume) {
        if (volume.state().equals("lost")) {
            return "it was lost with its node";
        }
        return volume.failed() || volume.skipped() || volume.unread() ? volume.note() : "it waits for its first backup";
    }

    /** Shows a status of the API. */
    public void show(Backups.Status status) {

        if (json) {
            terminal.json(status.json());
            return;
        }
        if (status.schedule().isEmpty()) {
            terminal.line("No backups are scheduled. See 'slipway backup schedule --help'.");
            return;
        }
        Backups.Schedule schedule = status.schedule().get();
        line("Location", (schedule.to() + "  " + schedule.s3Endpoint()).strip());
        line("Schedule", schedule.cron() + " (" + schedule.zone() + ")");
        line(
                "Keeps",
                "the newest " + schedule.keep() + ", and one a day for " + Format.count(schedule.keepDays(), "day"));
        line("Key", schedule.key());
        line(
                "Last good",
                status.last()
                        .map(last -> last.name() + " (" + Format.count(last.bytes(), "byte") + ", verified)")
                        .orElse("none"));
        line("Next", next(status));
        showReadBack(status, schedule.readBack());
        status.installer()
                .ifPresent(files -> line(
                        "Installer",
                        files.equals("included")
                                ? "its files are included"
                                : "its files are missing; run 'slipway install backup --key-file FILE'"));
        status.failure().ifPresent(failure -> line("Problem", failure.message()));
    }

    private void showReadBack(Backups.Status status, String period) {
        line(
                "Read back",
                status.readBack()
                                .time()
                                .map(Instant::toString)
                                .orElse("not yet")
                                .replaceFirst("\\.\\d+", "")
                        + (period.equals("never")
                                ? "; schedule it with 'slipway backup schedule --read-back 7d'"
                                : " (every " + period + ")"));
        status.readBack().damaged().forEach(name -> line("Damaged", name));
        readBackFailures(status).forEach(why -> line("Problem", why));
    }

    private static String next(Backups.Status status) {
        if (status.paused()) {
            return "paused in this restored copy; 'slipway backup schedule' starts its own series";
        }
        return status.running()
                ? "running now"
                : status.next().map(Instant::toString).orElse("never");
    }

    private void line(String name, String value) {
        terminal.line(String.format("%-11s%s", name, value));
    }
}

package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Backups;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the state of scheduled backups, for the command line and the installer. */
public record BackupReport(Terminal terminal, boolean json) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Takes a backup, waits for it, and shows the state. @throws CommandException if it fails */
    public void run(Backups backups) {
        long run = backups.start();
        Json status = backups.status();
        while (status.get("runs").number(0) < run) {
            if (!status.get("running").flag(false)) {
                throw new CommandException(
                        "the leader or the schedule changed during the backup; run 'slipway backup run'");
            }
            Pause.unlessInterrupted(POLL_INTERVAL);
            status = backups.status();
        }
        if (status.at("failure", "retry").flag(false)) {
            throw new CommandException(status.at("failure", "message").text("") + ". The leader will try again.");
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

    /** Reads all backups back, waits for that, and shows the state. @throws CommandException unless all are intact */
    public void readBack(Backups backups) {
        long request = backups.readBack();
        Json status = backups.status();
        Optional<Backups.Data> data = covered(backups);
        while (status.at("readBack", "served").number(0) < request
                || volumes(data).anyMatch(Backups.DataVolume::readingBack)) {
            if (status.get("schedule").isMissing()) {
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

    private static Stream<String> readBackFailures(Json status) {
        return Stream.of("damage", "failure")
                .map(field -> status.at("readBack", field).text(""))
                .filter(why -> !why.isEmpty());
    }

    /** Returns the volumes if the schedule covers them. */
    public static Optional<Backups.Data> covered(Backups backups) {
        return Optional.of(backups.data("/")).filter(Backups.Data::volumesOn);
    }

    /** Shows a status of the API, with the volumes that the schedule covers. */
    public void show(Json status, Optional<Backups.Data> data) {
        show(data.map(all -> status.with("volumes", all.json().get("volumes"))).orElse(status));
        if (!json && data.isPresent()) {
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
    public void show(Json status) {
        Json schedule = status.get("schedule");
        if (json) {
            terminal.json(status);
            return;
        }
        if (schedule.isMissing()) {
            terminal.line("No backups are scheduled. See 'slipway backup schedule --help'.");
            return;
        }
        line(
                "Location",
                (schedule.get("to").text("") + "  " + schedule.get("s3Endpoint").text("")).strip());
        line(
                "Schedule",
                schedule.get("cron").text("") + " (" + schedule.get("zone").text("") + ")");
        line(
                "Keeps",
                "the newest " + schedule.get("keep").number(0) + ", and one a day for "
                        + Format.count(schedule.get("keepDays").number(0), "day"));
        line("Key", schedule.get("key").text(""));
        line(
                "Last good",
                status.at("last", "name")
                        .text()
                        .map(name -> name + " ("
                                + Format.count(status.at("last", "bytes").number(0), "byte") + ", verified)")
                        .orElse("none"));
        line("Next", next(status));
        schedule.get("readBack").text().ifPresent(period -> showReadBack(status, period));
        status.get("installer")
                .text()
                .ifPresent(files -> line(
                        "Installer",
                        files.equals("included")
                                ? "its files are included"
                                : "its files are missing; run 'slipway install backup --key-file FILE'"));
        status.at("failure", "message").text().ifPresent(message -> line("Problem", message));
    }

    private void showReadBack(Json status, String period) {
        line(
                "Read back",
                status.at("readBack", "time").text("not yet").replaceFirst("\\.\\d+", "")
                        + (period.equals("never")
                                ? "; schedule it with 'slipway backup schedule --read-back 7d'"
                                : " (every " + period + ")"));
        status.at("readBack", "damaged").texts().forEach(name -> line("Damaged", name));
        readBackFailures(status).forEach(why -> line("Problem", why));
    }

    private static String next(Json status) {
        if (status.get("paused").flag(false)) {
            return "paused in this restored copy; 'slipway backup schedule' starts its own series";
        }
        return status.get("running").flag(false)
                ? "running now"
                : status.get("next").text("never");
    }

    private void line(String name, String value) {
        terminal.line(String.format("%-11s%s", name, value));
    }
}

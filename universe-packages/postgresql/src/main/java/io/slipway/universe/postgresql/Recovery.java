package io.slipway.universe.postgresql;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fetches a backup from the repository of a service, and replays the archive up to a target. */
record Recovery(BackRest backRest, String service, Catalog.Target target, Candidate candidate) {
    /** PostgreSQL takes all exit codes up to 125 for the end of the archive. */
    private static final String FETCH = "pgbackrest archive-get %f \"%p\" || exit $(($? == 1 ? 1 : 126))";

    void run() throws IOException {
        fetch();
        RestoreRules.Recovered first = reach(target.settings());
        if (first.wentTooFar(target)) {
            fetch();
            Optional<String> found = Optional.empty();
            if (!first.lastCommit().isEmpty()) {
                replay(first.search());
                if (candidate.logged("before consistent recovery point").isPresent()) {
                    fetch();
                } else {
                    found = Optional.of(
                            candidate.logged(RestoreRules.STOPS_BEFORE).orElseThrow(this::missed));
                }
            }
            reach(RestoreRules.exactTarget(found));
        }
    }

    private void fetch() throws IOException {
        FileTree.delete(candidate.data());
        backRest.run(
                service,
                history(),
                candidate.data(),
                "restore",
                "--set=" + target.base().name());
        Path settings = candidate.data().resolve("postgresql.auto.conf");
        Files.write(
                settings,
                Files.readAllLines(settings).stream()
                        .filter(line -> !line.matches("(restore_command|recovery_|# Recovery).*"))
                        .toList());
    }

    private RestoreRules.Recovered reach(List<String> settings) throws IOException {
        return replay(settings).orElseThrow(this::missed);
    }

    private Optional<RestoreRules.Recovered> replay(List<String> settings) throws IOException {
        return candidate.run(
                Stream.concat(
                                Stream.of("recovery_target_action=promote", "restore_command=" + FETCH),
                                settings.stream())
                        .toList(),
                backRest.variables(service, history(), candidate.data()),
                () -> new RestoreRules.Recovered(
                        candidate.query(Sql.INVALID),
                        String.join(
                                "", candidate.query("SET datestyle = ISO; SELECT pg_last_xact_replay_timestamp()"))));
    }

    private IllegalStateException missed() {
        return new IllegalStateException("the recovery did not reach its target, and nothing was changed; the log of "
                + candidate.folders().node().name() + " says why. If the archive ends before that time, -p history="
                + history() + " restores all of it");
    }

    private String history() {
        return target.base().history().id();
    }
}

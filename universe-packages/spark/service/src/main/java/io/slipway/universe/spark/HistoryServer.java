package io.slipway.universe.spark;

import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Drivers;
import io.slipway.universe.spark.driver.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps Spark's history server running, as a supervised driver, while there is a folder with event logs. */
final class HistoryServer {
    static final String ID = "history";
    private static final String MAIN = "io.slipway.universe.sparkmanager.HistoryProgram";
    private static final String FOLDER = "spark.history.fs.logDirectory";

    /** It only fails if a policy refuses it, which an admin may change. */
    private static final long REFUSED_PAUSE_MS = 600_000;

    private HistoryServer() {}

    /** @param folder of the event logs; empty for no history server */
    static void keep(Drivers drivers, String folder, long nowMs) {
        Optional<Driver> live =
                drivers.find(ID).filter(driver -> !driver.state().terminal());
        boolean refused = drivers.find(ID)
                .filter(driver -> driver.state() == Driver.State.FAILED && nowMs - driver.sinceMs() < REFUSED_PAUSE_MS)
                .isPresent();
        if (live.isEmpty() && !refused && !folder.isEmpty()) {
            Driver unused = drivers.submit(ID, submission(folder), nowMs);
        } else if (live.isPresent()
                && !live.get().killed()
                && !folder.equals(live.get().submission().properties().get(FOLDER))) {
            boolean unused = drivers.kill(ID, nowMs);
        }
    }

    private static Submission submission(String folder) {
        return new Submission(
                "",
                MAIN,
                List.of(),
                Map.of(
                        FOLDER,
                        folder,
                        "spark.app.name",
                        "history server",
                        "spark.driver.cores",
                        "0.1",
                        "spark.driver.memory",
                        "512m",
                        Submission.SUPERVISE,
                        "true"),
                Map.of());
    }
}

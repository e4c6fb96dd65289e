package io.slipway.cli.demo;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;

/**
 * The result of the batch job.
 *
 * @param json as the pipeline returns it: {@code metric}, {@code run}, {@code days}, {@code hotSpots}
 */
record BatchResult(Json json) {
    private static final int SPOTS_SHOWN = 5;

    void print(Terminal terminal) {
        List<Json> spots = json.get("hotSpots").items();
        terminal.line("Batch job: " + Format.number(json.at("run", "points").number(0)) + " points of "
                + json.get("metric").text("") + " on "
                + Format.count(json.get("days").items().size(), "day") + ", "
                + Format.count(spots.size(), "hot spot"));
        if (!spots.isEmpty()) {
            Table table = new Table("LATITUDE", "LONGITUDE", "POINTS");
            spots.stream()
                    .limit(SPOTS_SHOWN)
                    .forEach(spot -> table.row(
                            range(spot, "south", "north"),
                            range(spot, "west", "east"),
                            Format.number(spot.get("points").number(0))));
            table.print(terminal);
        }
        terminal.line("It runs every night; 'slipway job run " + BatchJob.ID + "' runs it now.");
        terminal.line("");
    }

    private static String range(Json spot, String from, String to) {
        return spot.get(from) + " to " + spot.get(to);
    }
}

package io.slipway.pipeline.timeseries.query.rollups;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.rollups.Cell;
import io.slipway.pipeline.timeseries.model.rollups.RollupRun;
import io.slipway.pipeline.timeseries.model.rollups.Rollups;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** {@code GET /api/v1/rollups}: the last result of the batch program for a metric. Thread-safe. */
public final class RollupsApi implements Endpoint {
    /** The path. */
    public static final String PATH = "/api/v1/rollups";

    private static final Set<String> PARAMETERS = Set.of("metric", "days", "day");
    private static final int DAYS = 90;
    private static final int MAX_DAYS = 36_600;

    private final Rollups rollups;

    /** @param rollups the source */
    public RollupsApi(Rollups rollups) {
        this.rollups = rollups;
    }

    @Override
    public Response respond(Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Response.error(405, request.path() + " does not support " + request.method() + ", expected GET");
        }
        try {
            return Response.json(200, result(request.query()));
        } catch (IllegalArgumentException e) {
            return Response.error(400, String.valueOf(e.getMessage()));
        } catch (StoreException e) {
            return Response.error(e.status(), String.valueOf(e.getMessage()));
        }
    }

    private Map<String, Object> result(Map<String, String> query) {
        for (String name : query.keySet()) {
            if (!PARAMETERS.contains(name)) {
                throw new IllegalArgumentException("unknown parameter '" + name + "', expected metric, days or day");
            }
        }
        String metric = query.getOrDefault("metric", "");
        if (metric.isEmpty()) {
            throw new IllegalArgumentException("the parameter metric is missing, expected " + PATH + "?metric=NAME");
        }
        int days = days(query.getOrDefault("days", ""));
        String day = query.getOrDefault("day", "");
        LocalDate wanted = day.isEmpty() ? LocalDate.EPOCH : day(day);
        RollupRun run = rollups.visible(metric);
        var result = new LinkedHashMap<String, Object>();
        if (run == null) {
            return result;
        }
        result.put("metric", metric);
        result.put("run", fields(run));
        if (!day.isEmpty()) {
            result.put("day", day);
            result.put("cells", cells(run, wanted));
            return result;
        }
        var counts = new ArrayList<Map<String, Object>>();
        rollups.days(run.id(), days)
                .forEach((date, types) -> counts.add(Map.of("day", date.toString(), "points", types)));
        result.put("days", counts);
        result.put(
                "hotSpots",
                rollups.hotSpots(run.id()).stream()
                        .map(spot -> place(spot.cell(), run.cellDegrees(), spot.points()))
                        .toList());
        return result;
    }

    private static int days(String text) {
        if (text.isEmpty()) {
            return DAYS;
        }
        int days = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
        if (days < 1 || days > MAX_DAYS) {
            throw new IllegalArgumentException("days is '" + text + "', expected a whole number from 1 to " + MAX_DAYS);
        }
        return days;
    }

    private static LocalDate day(String text) {
        try {
            return LocalDate.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("day is '" + text + "', expected a day such as 2026-01-31", e);
        }
    }

    private static Map<String, Object> fields(RollupRun run) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("started", run.started().toEpochMilli());
        fields.put("finished", Objects.requireNonNull(run.finished()).toEpochMilli());
        fields.put("zone", run.zone());
        fields.put("tag", run.tag());
        fields.put("cellDegrees", run.cellDegrees());
        fields.put("points", run.points());
        fields.put("located", run.located());
        return fields;
    }

    private List<Map<String, Object>> cells(RollupRun run, LocalDate day) {
        var cells = new ArrayList<Map<String, Object>>();
        rollups.cells(run.id(), day).forEach((group, points) -> {
            Map<String, Object> cell = place(group.cell(), run.cellDegrees(), points);
            cell.put("type", group.type());
            cells.add(cell);
        });
        return cells;
    }

    /** Without borders if the points have no location. */
    private static Map<String, Object> place(String cell, BigDecimal degrees, long points) {
        var place = new LinkedHashMap<String, Object>();
        if (!cell.isEmpty()) {
            Cell corner = Cell.parse(cell);
            place.put("south", corner.south());
            place.put("west", corner.west());
            place.put("north", corner.south().add(degrees));
            place.put("east", corner.west().add(degrees));
        }
        place.put("points", points);
        return place;
    }
}

package io.slipway.jobs.definition;

import io.slipway.marathonapi.PathId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A job: a program that runs to its end, by schedule, on request, or after other jobs. Its schedules are stored beside
 * it.
 *
 * @param id parts separated by dots, such as {@code reports.daily}
 * @param description for people; may be empty
 * @param labels any labels
 * @param dependencies the jobs after which it runs: whenever all have succeeded since it last started
 * @param run what it runs
 */
public record Job(
        String id, String description, Map<String, String> labels, List<String> dependencies, RunTemplate run) {
    /** The longest id. It is part of the name of the sandbox. */
    public static final int ID_LENGTH_MAX = 100;

    /** The form of an id in Metronome. */
    static final Pattern ID = Pattern.compile("[a-z0-9]+(-+[a-z0-9]+)*(\\.[a-z0-9]+(-+[a-z0-9]+)*)*");

    /** Copies the collections. */
    public Job {
        labels = java.util.Collections.unmodifiableMap(new TreeMap<>(labels));
        dependencies = List.copyOf(dependencies);
    }

    /** The first part of the id: the team whose budgets it counts for. */
    public String team() {
        int dot = id.indexOf('.');
        return dot < 0 ? id : id.substring(0, dot);
    }

    /** The id as the path of an app: {@code /reports/daily}. */
    public PathId path() {
        return new PathId(Arrays.asList(id.split("\\.")), true);
    }
}

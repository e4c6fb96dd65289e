package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.schedule.Schedule;
import io.slipway.marathonapi.PathId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A job: a program that runs to its end, by schedule, on request, or after other jobs. Its schedules are stored beside
 * it.
 *
 * @param id parts separated by dots, such as {@code reports.daily}
 * @param description for people; may be empty
 * @param labels any labels
 * @param dependencies the jobs after which it runs: whenever all have succeeded since it last started
 * @param run what it runs
 * @param overlap what happens with a new run while others are active; null for {@code ALLOW}
 */
public record Job(
        String id,
        String description,
        Map<String, String> labels,
        List<String> dependencies,
        RunTemplate run,

        Schedule.@Nullable Overlap overlap) {
    /** The longest id. It is part of the name of the sandbox. */
    public static final int ID_LENGTH_MAX = 100;

    /** The form of an id in Metronome. */
    static final Pattern ID = Pattern.compile("[a-z0-9]+(-+[a-z0-9]+)*(\\.[a-z0-9]+(-+[a-z0-9]+)*)*");

    /** Copies the collections. */
    public Job {
        labels = java.util.Collections.unmodifiableMap(new TreeMap<>(labels));
        dependencies = List.copyOf(dependencies);
        overlap = overlap == Schedule.Overlap.ALLOW ? null : overlap;
    }

    /** A job whose runs may overlap. */
    public Job(String id, String description, Map<String, String> labels, List<String> dependencies, RunTemplate run) {
        this(id, description, labels, dependencies, run, null);
    }

    /** Whether the API would accept its id. */
    public boolean hasValidId() {
        return id.length() <= ID_LENGTH_MAX && ID.matcher(id).matches();
    }

    /** The job as a run with these variables has it. */
    public Job with(Map<String, String> variables) {
        ObjectNode json = run.json();
        variables.forEach(json.withObjectProperty("env")::put);
        return new Job(id, description, labels, dependencies, new RunTemplate(json), overlap);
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

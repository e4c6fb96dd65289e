package io.slipway.definitions.file;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.translation.Member;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The jobs of a release, from a definition and from {@code --job}. Pure. */
public final class JobSpecification {
    /** Their place at the top of a definition. */
    public static final String FIELD = "releaseJobs";

    private JobSpecification() {}

    /**
     * The jobs as the API takes them, with absolute ids.
     *
     * @param command of {@code --job}; null without it
     */
    public static List<Json> of(Json definition, Specification desired, @Nullable String command) {
        Json written = definition.get(FIELD);
        if (!(written.isMissing() || written.isArray())
                || !written.items().stream().allMatch(Json::isObject)) {
            throw DeployException.invalid(
                    "'" + FIELD + "' has to be a list of objects, such as [{\"cmd\": \"./migrate.sh\"}].");
        }
        if (desired.apps().stream().anyMatch(app -> !app.get(FIELD).isMissing())) {
            throw DeployException.invalid(
                    "an app of the group has '" + FIELD + "'; move them to the top, and name the app in their 'from'.");
        }
        boolean group = !desired.ids().contains(desired.id());
        List<Json> jobs = new ArrayList<>();
        for (Json job : written.items()) {
            boolean implied = !group && job.get("from").isMissing();

            jobs.add(absolute(implied ? job.with("from", desired.id()) : job, desired.id() + (group ? "" : "/..")));
        }
        if (command != null) {
            if (desired.ids().size() > 1) {
                throw DeployException.invalid("--job needs a file with one app, but " + desired.id() + " has "
                        + desired.ids().size() + ". Write the job into '" + FIELD + "', with the app in 'from'.");
            }
            jobs.add(Json.object().with("from", desired.ids().get(0)).with("cmd", Definition.intact(command)));
        }
        return jobs;
    }

    private static Json absolute(Json job, String base) {
        Json result = job;
        for (String field : List.of("id", "from", "dependencies", "before")) {
            result = job.get(field).isMissing() ? result : result.with(field, resolved(job.get(field), base));
        }
        return result;
    }

    /** Values of other types stay, for the cluster to report. */
    private static Json resolved(Json ids, String base) {
        return ids.isArray()
                ? Json.array(ids.items().stream().map(id -> resolved(id, base)).toList())
                : ids.text().map(id -> Json.of(Member.resolved(base, id))).orElse(ids);
    }

    /** The line for a job among the changes of a release. */
    public static String describe(Json job) {
        return job.get("id").text(job.get("from").text("") + "/release") + " runs as a job";
    }
}

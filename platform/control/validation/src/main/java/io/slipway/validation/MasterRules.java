package io.slipway.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Kind;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.schedule.CronExpression;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.scheduler.http.Unsupported;
import io.slipway.scheduler.http.UnsupportedPods;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules by which masters refuse a definition. It runs their own readers, and needs no cluster. */
public final class MasterRules {
    private MasterRules() {}

    /** Those that an app, pod or job with an absolute id breaks by itself. */
    public static List<Violation> check(Kind kind, Json definition) {
        return switch (kind) {
            case JOB -> broken(() -> JobJson.job(tree(definition), null));
            case POD ->
                broken(() -> UnsupportedPods.check(
                        PodSpecs.read(tree(definition), null).pod()));
            default -> checkApp(definition);
        };
    }

    private static List<Violation> checkApp(Json definition) {
        List<Violation> violations = new ArrayList<>();
        List<Violation> others = broken(() -> {
            AppUpdate app = app(definition);
            violations.addAll(broken(() -> AppSpecs.apply(app, null, false)));
            Unsupported.check(List.of(app));
        });
        return Stream.concat(violations.stream(), others.stream()).distinct().toList();
    }

    /** A valid job with its schedules as the masters would return it, with all defaults. */
    public static Json storedJob(Json definition) {
        JobJson.Read read = JobJson.job(tree(definition), null);
        return Json.parse(JobJson.write(read.job()).toString())
                .with(
                        "schedules",
                        Json.parse(read.schedules().stream()
                                .map(JobJson::write)
                                .toList()
                                .toString()));
    }

    /** Why the masters refuse a cron expression that begins with a second, or may. */
    public static Optional<String> checkSeconds(String cron) {
        return CronExpression.withSeconds(cron);
    }

    /** Those that the policy of a release breaks. */
    static List<Violation> checkPolicy(Json policy) {
        return broken(() -> ReleasePolicy.read(tree(policy)));
    }

    /** Those that valid apps and pods with absolute ids and dependencies break together. */
    static List<Violation> checkTogether(List<Json> definitions) {
        return broken(() -> {
            Group root = Group.empty(PathId.ROOT, Instant.EPOCH);
            for (Json one : definitions) {
                RunSpec spec = Kind.of(one) == Kind.POD
                        ? PodSpecs.read(tree(one), null).pod()
                        : AppSpecs.apply(app(one), null, false);
                if (root.runSpec(spec.id()).isPresent()) {
                    throw ValidationFailure.notValid("/", spec.id() + " is listed more than once");
                }
                root = root.withRunSpec(spec, Instant.EPOCH);
            }
            GroupSpecs.check(root);
        });
    }

    private static AppUpdate app(Json definition) {
        return new AppRequests().app(tree(definition), null, AppRequests.Kind.WHOLE);
    }

    private static JsonNode tree(Json json) {
        return AppRequests.parse(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static List<Violation> broken(Runnable reading) {
        try {
            reading.run();
            return List.of();
        } catch (ValidationFailure e) {
            return e.violations();
        } catch (ApiError e) {
            return List.of(new Violation("/", String.valueOf(e.getMessage())));
        }
    }
}

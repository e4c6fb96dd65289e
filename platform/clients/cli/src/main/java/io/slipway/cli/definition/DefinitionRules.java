package io.slipway.cli.definition;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;

/** The rules by which masters refuse a definition. The module that has the masters provides them as a service. */
public interface DefinitionRules {
    /** Those that an app, pod or job with an absolute id breaks by itself. */
    List<Violation> check(Kind kind, Json definition);

    /** A valid job with its schedules as the masters would return it, with all defaults. */
    Json storedJob(Json definition);

    /** Those that the policy of a release breaks. */
    List<Violation> checkPolicy(Json policy);

    /** Those that valid apps and pods with absolute ids and dependencies break together. */
    List<Violation> checkTogether(List<Json> definitions);
}

package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Groups;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.Specification;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.Event;
import io.slipway.deploy.watch.Apps;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Releases what the masters plan for the rollback of an app, a pod or a group.
 *
 * @param to a version or its beginning; empty for the one before the present
 * @param withoutData whether that version may lack a volume
 */
public record Rollback(Releaser releaser, String to, boolean withoutData) {

    public Event.Result run(Kind kind, String id) {
        if (kind == Kind.JOB) {
            throw DeployException.invalid("a job has no earlier versions; update it from its file.");
        }
        return kind == Kind.GROUP ? ofGroup(Apps.groupPath(id)) : ofOne(kind, id);
    }

    private Event.Result ofGroup(String group) {
        Groups.Rollback plan = planned(() -> releaser.client().groups().planRollback(group, to, withoutData));
        releaser.caller().note("The rollback of " + group + " goes to version " + plan.version() + ".");
        plan.kept().forEach(kept -> releaser.caller().warn(kept.text() + "."));
        warn(plan.apps());
        return releaser.run(
                new Specification(
                        group, plan.apps(), Collections.nCopies(plan.apps().size(), "")),
                List.of(),
                BuildInfo.NONE);
    }

    private Event.Result ofOne(Kind kind, String id) {
        App app = releaser.patiently(() -> Apps.get(releaser.client(), kind.noun(), id));
        Json earlier = planned(() -> releaser.client().releases().planRollback(app.id(), to, withoutData))
                .apps()
                .get(0);
        warn(List.of(earlier));
        return releaser.run(new Specification(earlier), List.of(), BuildInfo.of(new App(earlier).labels()));
    }

    private void warn(List<Json> earlier) {
        new NotUndone(releaser.client())
                .before(earlier)
                .forEach(line -> releaser.caller().warn(line + "."));
    }

    private <T> T planned(Supplier<T> request) {
        try {
            return releaser.patiently(request);
        } catch (ClientException e) {
            throw switch (e.status()) {
                case 409 -> new DeployException(DeployException.Code.CONFLICT, String.valueOf(e.getMessage()));
                case 422 -> DeployException.invalid(String.valueOf(e.getMessage()));
                default -> e;
            };
        }
    }
}

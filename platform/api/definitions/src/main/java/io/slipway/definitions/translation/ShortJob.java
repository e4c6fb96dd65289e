package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.runtime.text.WrittenId;
import java.util.List;

/** Translates a job that is written as an app is: with a path, a {@code schedule}, and its task at the top. */
record ShortJob(Draft draft) {
    static final Shape.Struct SHAPE = new Shape.Struct("ShortJob");
    static final String RUN = "run";

    /** Whether a definition of this kind is one. */
    static boolean isForm(Json written, Kind kind) {
        return kind == Kind.JOB && !written.fields().containsKey(RUN);
    }

    void translate(Member job) {
        new ShortForm(draft, new Member(Kind.JOB, job.id(), FieldPath.ROOT, FieldPath.ROOT)).translate();
        schedule();
        draft.put(at("artifacts"), draft.take(at("fetch")), at("fetch"));
        List<Json> rules = draft.take(at("constraints")).items();
        for (int i = 0; i < rules.size(); i++) {
            constraint(rules.get(i).texts(), at("constraints", i));
        }
        Json run = Json.object();
        for (String field : new Shape.Struct("Run").fields().keySet()) {
            run = run.with(field, draft.take(at(field)));
        }
        draft.replace(at(RUN), run);
    }

    /** Replaces the paths of the job and of its dependencies by ids. The long form may have paths too. */
    void translateIds() {
        translateId(at("id"));
        for (int i = 0; i < draft.get(at("dependencies")).items().size(); i++) {
            FieldPath item = at("dependencies", i);
            if (draft.get(item).text().isPresent() && !draft.isFaulty(item)) {
                translateId(item);
                draft.replace(item, Json.object().with("id", draft.get(item)));
            } else {
                translateId(item.below("id"));
            }
        }
    }

    private void translateId(FieldPath field) {
        draft.get(field).text().filter(id -> id.contains("/")).ifPresent(path -> {
            WrittenId.emptyPart(path).ifPresent(why -> draft.refuse(field, why));
            if (path.contains(".")) {
                draft.refuse(field, "'" + path + "' has a dot, which the path of a job cannot have; use a dash");
            }
            draft.replace(field, Json.of(Member.jobId(path)));
        });
    }

    private void schedule() {
        FieldPath origin = at("schedule");
        boolean isWritten = draft.get(FieldPath.ROOT).fields().containsKey("schedule");
        Json given = draft.take(origin);
        if (!isWritten) {
            return;
        }
        if (draft.has(at("schedules"))) {
            draft.refuse(origin, "cannot be used together with /schedules; remove one of them");
        } else if (!given.isObject() && given.text("").isBlank()) {
            draft.refuse(origin, "is empty; expected a time such as '30 2 * * *', or none");
        } else if (!given.text("").equals("none")) {
            if (!draft.get(at("dependencies")).items().isEmpty()) {
                draft.refuse(origin, "a job with dependencies runs after them; write 'schedule: none'");
            }
            draft.append(
                    at("schedules"), given.isObject() ? given : Json.object().with("cron", given), origin);
            draft.suggest(at("schedules", 0, "id"), Json.of("default"), origin);
        }
    }

    private void constraint(List<String> parts, FieldPath origin) {
        if (parts.size() != 3) {
            draft.refuse(origin, "expected an attribute, an operator and a value, such as [rack, IS, a]");
            return;
        }
        Json rule = Json.object()
                .with("attribute", parts.get(0))
                .with("operator", parts.get(1))
                .with("value", parts.get(2));
        draft.append(at("placement", "constraints"), rule, origin);
    }

    private static FieldPath at(Object... steps) {
        return FieldPath.ROOT.below(steps);
    }
}

package io.slipway.cli.apply;

import io.slipway.cli.apply.kinds.Step;
import io.slipway.cli.deploy.Releaser;
import io.slipway.client.Capacity;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A plan for people and for programs. Pure.
 *
 * @param showsEnv whether values that may be passwords are shown
 * @param showsFiles the same for the changed lines of config files
 */
record PlanReport(Plan plan, boolean showsEnv, boolean showsFiles) {
    private List<String> notes(Step step) {
        List<String> notes = new ArrayList<>(step.notes());
        if (showsFiles && step.action() == Step.Action.UPDATE) {
            String id = step.object().id();
            if (step.object().kind().equals("compose")) {
                step.before()
                        .fields()
                        .forEach((name, app) -> notes.addAll(Releaser.fileLines(
                                id + "/" + name, app, step.after().get(name))));
            } else {
                notes.addAll(Releaser.fileLines(id, step.before(), step.after()));
            }
        }
        return notes;
    }

    private Stream<Step> shown() {
        return plan.steps().stream().filter(step -> step.action() != Step.Action.NONE || !step.compared());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        shown().forEach(step -> {
            boolean isNew = step.action() == Step.Action.CREATE;
            String mark = isNew ? "+ " : step.action() == Step.Action.UPDATE ? "~ " : "  ";
            String restarts = step.restarts().isEmpty()
                    ? ""
                    : step.restarts().equals(List.of(step.object().id()))
                            ? ", restarts"
                            : ", restarts " + String.join(", ", step.restarts());
            lines.add(mark + step.object().key() + " (" + step.object().file().name() + ")"
                    + (step.action() == Step.Action.WAIT ? ", not rolled out yet" : "") + restarts);
            step.differences()
                    .forEach(one -> lines.add("    " + one.shown(showsEnv).inWords(isNew)));
            notes(step).forEach(note -> lines.add("    " + note));
        });
        for (Leftover one : plan.leftovers()) {
            if (one.fate() == Leftover.Fate.REMOVE) {
                lines.add("- " + one.key());
            } else if (!one.why().isEmpty()) {
                lines.add("  " + one.key() + " has left the files: " + one.why());
            }
        }
        plan.forecast().stream()
                .flatMap(all -> all.workloads().stream())
                .filter(fit -> !fit.fits() || fit.preempts())
                .forEach(fit -> lines.addAll(fit.lines()));
        return lines.stream().map(EscapedText::line).toList();
    }

    /** Such as {@code 2 to create, 0 to change, 0 to remove, 7 unchanged}. */
    String summary(boolean done) {
        long unknown = shown().filter(step -> !step.compared() && !step.action().changes())
                .count();
        return count(Step.Action.CREATE) + (done ? " created, " : " to create, ") + count(Step.Action.UPDATE)
                + (done ? " changed, " : " to change, ") + plan.removals().size()
                + (done ? " removed, " : " to remove, ") + (count(Step.Action.NONE) - unknown) + " unchanged"
                + (count(Step.Action.WAIT) == 0
                        ? ""
                        : ", " + count(Step.Action.WAIT) + (done ? " rolled out" : " to roll out"))
                + (unknown == 0 ? "" : ", " + unknown + " not compared");
    }

    private long count(Step.Action action) {
        return plan.steps().stream().filter(step -> step.action() == action).count();
    }

    Json json(List<String> warnings) {
        Stream<Json> leftovers = plan.leftovers().stream()
                .map(one -> row(one.item().kind(), one.item().id(), one.item().file(), one.fate())
                        .with("notes", Json.texts(one.why().isEmpty() ? List.of() : List.of(one.why()))));
        return Json.object()
                .with(
                        "folder",
                        Json.object()
                                .with("name", plan.source().name())
                                .with("path", plan.source().path()))
                .with("differs", plan.differs())
                .with("fits", plan.fits())
                .with(
                        "objects",
                        Json.array(Stream.concat(shown().map(this::json), leftovers)
                                .toList()))
                .with("unchanged", plan.steps().size() - shown().count())
                .with("placement", plan.forecast().map(Capacity.Forecast::json).orElse(Json.NULL))
                .with("warnings", Json.texts(warnings));
    }

    private Json json(Step step) {
        List<Json> differences = step.differences().stream()
                .map(one -> one.shown(showsEnv))
                .map(one -> Json.object()
                        .with("path", one.path())
                        .with("before", one.before())
                        .with("after", one.after()))
                .toList();
        return row(
                        step.object().kind(),
                        step.object().id(),
                        step.object().file().name(),
                        step.action())
                .with("compared", step.compared())
                .with("differences", Json.array(differences))
                .with("restarts", Json.texts(step.restarts()))
                .with("notes", Json.texts(notes(step)));
    }

    private static Json row(String kind, String id, String file, Enum<?> action) {
        return Json.object()
                .with("kind", kind)
                .with("id", id)
                .with("file", file)
                .with("action", action.name().toLowerCase(Locale.ROOT));
    }
}

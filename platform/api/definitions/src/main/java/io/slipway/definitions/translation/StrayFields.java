package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The short fields of a file that also works without them. Marathon and Slipway 0.2.0 ignore such fields, so they may
 * be notes or leftovers that were never meant to have an effect. Pure.
 *
 * @param file with the fields
 * @param without as it is read if they are ignored
 * @param partial whether the top-level fields that the file lacks keep their values
 */
public record StrayFields(TranslatedDefinition file, TranslatedDefinition without, boolean partial) {
    /** The effects that a running workload must not get by accident. */
    private static final Map<String, String> DRASTIC = Map.of(
            "hosts",
            "publish %s",
            "image",
            "move %s into a container",
            "port",
            "change the network of %s",
            "volumes",
            "mount a new volume in %s");

    private static final Pattern SIGNS_OF_A_SERVER =
            Pattern.compile("PORT|\"(health|healthChecks|readinessChecks|ports?|portDefinitions"
                    + "|image|docker|fetch|uris|files|containers)\":");

    /** What to send, unless there are errors. */
    public record Verdict(TranslatedDefinition definition, List<Fault> warnings, List<Fault> errors) {}

    /** Empty if the file has no short fields, or shows that it means them: it has units, or no program without them. */
    public static Optional<StrayFields> of(TranslatedDefinition file, boolean partial) {
        List<FieldPath> fields = fields(file);
        if (fields.isEmpty() || protects(file, partial)) {
            return Optional.empty();
        }
        Json rest = file.written();
        for (FieldPath field : fields) {
            rest = field.set(rest, Json.MISSING);
        }
        TranslatedDefinition without = TranslatedDefinition.of(rest, file.kind());
        boolean isLong = without.isTranslated()
                && without.json().fields().entrySet().stream()
                        .allMatch(field ->
                                field.getValue().equals(without.written().get(field.getKey())));
        boolean runs = partial
                || file.members().stream()
                        .allMatch(member -> hasProgram(member.task().in(without.json())));
        return isLong && runs ? Optional.of(new StrayFields(file, without, partial)) : Optional.empty();
    }

    /** A field that keeps clients out is never ignored where edge could let them in. */
    private static boolean protects(TranslatedDefinition file, boolean partial) {
        return file.members().stream()
                .filter(member -> partial || ShortAccess.isServed(member.task().in(file.json())))
                .flatMap(member -> fields(file, member).stream())
                .anyMatch(field -> ShortAccess.LABELS.containsKey(field.name()));
    }

    /** A release below the top of the file is only known by its fault. */
    private static List<FieldPath> fields(TranslatedDefinition file) {
        Stream<FieldPath> releases = Stream.concat(
                Stream.of(FieldPath.ROOT.below(TranslatedDefinition.RELEASE))
                        .filter(path -> !file.release().isMissing()),
                file.faults().stream()
                        .filter(Fault::preventsTranslation)
                        .map(Fault::path)
                        .filter(path -> path.name().equals(TranslatedDefinition.RELEASE)));
        return Stream.concat(releases, file.members().stream().flatMap(member -> fields(file, member).stream()))
                .distinct()
                .toList();
    }

    private static List<FieldPath> fields(TranslatedDefinition file, Member member) {
        Shape.Struct shape = member.kind() == Kind.JOB
                ? new Shape.Struct("Run")
                : member.kind().shape();
        Set<String> written = member.task().in(file.written()).fields().keySet();
        return shape.fields().values().stream()
                .filter(field -> field.use() == Field.Use.SHORT && written.contains(field.name()))
                .map(field -> member.task().below(field.name()))
                .toList();
    }

    private static boolean hasProgram(Json task) {
        return task.at("container", "docker").isObject()
                || Stream.of("cmd", "args", "containers", "docker", "ucr")
                        .anyMatch(name -> !FieldPath.ROOT.below(name).in(task).isMissing());
    }

    /**
     * Applies all fields or none: with only the valid ones, a wrong {@code tls} would leave {@code hosts} unencrypted.
     *
     * @param running the present definition, or a missing value
     */
    public Verdict judge(Function<Member, Json> running) {
        if (partial || !file.isTranslated()) {
            return ignored(
                    running,
                    partial
                            ? "the short form is for whole definitions; use 'slipway deploy -f'"
                            : "the short form of this file has a mistake");
        }
        Verdict applied = applied(running);
        if (applied.errors().isEmpty()) {
            return applied;
        }
        // Where other short fields are in effect, neither reading is safe.
        Verdict ignored = ignored(running, "Slipway 0.2.0 ignored the short form; --strict applies it");
        return ignored.errors().isEmpty()
                ? new Verdict(
                        without,
                        Stream.concat(applied.errors().stream(), ignored.warnings().stream())
                                .toList(),
                        List.of())
                : applied;
    }

    private Verdict applied(Function<Member, Json> running) {
        List<Fault> warnings = new ArrayList<>();
        List<Fault> errors = new ArrayList<>();
        for (Member member : file.members()) {
            for (FieldPath field : fields(file, member)) {
                if (file.origins().values().stream().noneMatch(origin -> origin.isWithin(field))
                        || ShortForm.isSet(field.name(), running.apply(member))) {
                    continue;
                }
                String effect =
                        DRASTIC.getOrDefault(field.name(), "apply to %s").replace("%s", member.id());
                if (DRASTIC.containsKey(field.name()) && !running.apply(member).isMissing()) {
                    errors.add(fault(
                            field,
                            "would " + effect + ", but Slipway 0.2.0 ignored this field;"
                                    + " remove it, or confirm it once with --strict"));
                } else if (field.name().equals("hosts")
                        && !SIGNS_OF_A_SERVER
                                .matcher(member.path().in(file.written()).toString())
                                .find()) {
                    errors.add(fault(
                            field,
                            "would " + effect + ", but nothing shows that it listens at $PORT0;"
                                    + " add 'health', or confirm it once with --strict"));
                } else {
                    warnings.add(fault(field, "will " + effect + "; Slipway 0.2.0 ignored this field"));
                }
            }
        }
        return new Verdict(file, warnings, errors);
    }

    private Verdict ignored(Function<Member, Json> running, String reason) {
        List<Fault> mistakes =
                file.faults().stream().filter(Fault::preventsTranslation).toList();
        List<Fault> losses = file.members().stream()
                .flatMap(member -> fields(file, member).stream()
                        .filter(field -> loses(member, field, running.apply(member)))
                        .map(field -> fault(
                                field, "the running " + member.id() + " would lose that value, because " + reason)))
                .toList();
        if (!losses.isEmpty()) {
            return new Verdict(
                    without,
                    List.of(),
                    Stream.concat(mistakes.stream(), losses.stream()).toList());
        }
        Stream<Fault> ignored = fields(file).stream().map(field -> fault(field, "is ignored, because " + reason));
        return new Verdict(without, Stream.concat(mistakes.stream(), ignored).toList(), List.of());
    }

    private boolean loses(Member member, FieldPath field, Json running) {
        Map<String, Json> next = new HashMap<>(partial ? running.fields() : Map.of());
        next.putAll(member.path().in(without.json()).fields());
        return ShortForm.isSet(field.name(), running) && !ShortForm.isSet(field.name(), Json.object(next));
    }

    private static Fault fault(FieldPath field, String text) {
        return new Fault(field, Fault.Type.INEFFECTIVE, text);
    }
}

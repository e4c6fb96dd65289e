package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Finds the misspelt names that would take a value away from what runs. A file that has always had the mistake takes
 * nothing away, because the running version then has the default. A misspelt {@code login} or {@code allow} of a
 * public app always counts. Pure.
 */
public final class Misspellings {
    private Misspellings() {}

    /**
     * Those of a definition.
     *
     * @param running the present definition, or a missing value; only asked about members that have a misspelling
     * @param partial whether the top-level fields that the file lacks keep their values
     */
    public static List<Fault> dropping(
            TranslatedDefinition translated, Function<Member, Json> running, boolean partial) {
        List<Fault> dropping = new ArrayList<>();

        for (Member member : translated.members()) {
            for (Fault fault : translated.faults()) {
                FieldPath path = fault.path().from(member.path()).orElse(null);
                if (path == null
                        || fault.nearest().isEmpty()
                        || (partial && path.steps().size() == 1)) {
                    continue;
                }
                if (path.steps().size() == 1
                        && ShortAccess.LABELS.containsKey(fault.nearest().get())
                        && ShortAccess.isServed(member.path().in(translated.json()))) {
                    dropping.add(fault.adding(" Without it, " + member.id() + " would be open to everybody"));
                    continue;
                }
                Json written = member.path().in(translated.written());
                FieldPath right = path.parent().below(fault.nearest().get());
                Json meant = TranslatedDefinition.of(right.set(written, path.in(written)), member.kind())
                        .json();
                Values values = new Values(member.path().in(translated.json()), meant, running.apply(member));
                if (right.in(written).isMissing() && values.lose(member.kind().shape(), List.of())) {
                    dropping.add(fault.adding(" The running " + member.id() + " would lose that value"));
                }
            }
        }
        return dropping;
    }

    /** One place in the three definitions. */
    private record Values(Json sent, Json meant, Json running) {
        boolean lose(Shape shape, List<String> defaults) {
            Shape form = FieldCheck.formOf(running, shape).orElse(null);
            if (form == null || running.isMissing() || meant.isMissing() || meant.equals(sent)) {
                return false;
            }
            if (form instanceof Shape.Struct struct) {
                return struct.fields().values().stream()
                        .anyMatch(field -> !field.isChosen()
                                && inner(json -> json.get(field.name())).lose(field.shape(), field.defaults()));
            }
            if (form instanceof Shape.ListOf list) {
                return IntStream.range(0, running.items().size())
                        .anyMatch(i -> inner(json -> FieldPath.item(json, i)).lose(list.item(), defaults));
            }
            if (form instanceof Shape.MapOf) {
                // Only the names in the file count: a release adds labels of its own.
                return meant.fields().keySet().stream()
                        .anyMatch(name ->
                                sent.get(name).isMissing() && !running.get(name).isMissing());
            }
            String text = running.text(running.number()
                    .map(number -> number.stripTrailingZeros().toPlainString())
                    .orElse(running.toString()));
            return !text.isEmpty() && defaults.stream().noneMatch(text::equalsIgnoreCase);
        }

        /** Below a field that is not sent at all, everything that runs is at stake. */
        private Values inner(UnaryOperator<Json> step) {
            return new Values(step.apply(sent), step.apply(sent.isMissing() ? running : meant), step.apply(running));
        }
    }
}

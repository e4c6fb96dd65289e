package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the unknown fields of a file in the short form that would cost a value or a volume, although they resemble no
 * known name: a line that has lost its indentation, or a field of another system. Pure.
 */
public final class LostFields {
    private static final Pattern STORAGE = Pattern.compile("(?i).*(volume|mount|storage|persist).*");
    private static final Pattern MOUNT = Pattern.compile("[\\w./-]+:/[^/:][^:]*(:[\\w,]+)?");

    private LostFields() {}

    /** @param running the present definition, or a missing value; only asked about members with an unknown field */
    public static List<Fault> of(TranslatedDefinition file, Function<Member, Json> running) {
        return file.isShort() ? inAnyForm(file, running) : List.of();
    }

    /** The same for a definition that may have no short field. In that case only running values count. */
    public static List<Fault> inAnyForm(TranslatedDefinition file, Function<Member, Json> running) {
        List<Fault> found = new ArrayList<>();
        for (Member member : file.members()) {
            for (Fault fault : file.faults()) {
                if (fault.isUnknown() && fault.path().from(member.path()).isPresent()) {
                    cost(file, member, fault.path(), running)
                            .ifPresent(cost ->
                                    found.add(fault.adding((fault.nearest().isEmpty() ? ". " : " ") + cost)));
                }
            }
        }
        return found;
    }

    private static Optional<String> cost(
            TranslatedDefinition file, Member member, FieldPath field, Function<Member, Json> running) {
        Set<String> words = new HashSet<>(Set.of(field.name()));
        addWords(field.in(file.written()), words);
        if (file.isShort()
                && (STORAGE.matcher(field.name()).matches() || words.stream().anyMatch(MOUNT.asMatchPredicate()))) {
            return Optional.of("The data would end with each task; write a volume as 'volumes: [data:/data]'");
        }
        Set<String> lost = new HashSet<>();
        addLost(member.kind().shape(), member.path().in(file.json()), running.apply(member), List.of(), lost);
        return Optional.of("The running " + member.id() + " would lose that value; check its name and indentation")
                .filter(any -> !Collections.disjoint(words, lost));
    }

    private static void addWords(Json value, Set<String> words) {
        words.addAll(value.fields().keySet());
        Stream.concat(value.fields().values().stream(), value.items().stream())
                .forEach(inner -> addWords(inner, words));
        word(value).ifPresent(words::add);
    }

    /** Flags are left out: two that are equal have nothing else in common. */
    private static Optional<String> word(Json value) {
        return value.text()
                .or(() ->
                        value.number().map(number -> number.stripTrailingZeros().toPlainString()))
                .filter(text -> !text.isEmpty());
    }

    /** Adds the names and values that run, are no defaults, and are not sent. Returns whether there are any. */
    private static boolean addLost(Shape shape, Json sent, Json running, List<String> defaults, Set<String> lost) {
        Shape form =
                running.isMissing() ? null : FieldCheck.formOf(running, shape).orElse(null);
        boolean any = false;
        if (form instanceof Shape.Struct struct) {
            for (Field field : struct.fields().values()) {
                String name = field.name();
                if (!field.isChosen()
                        && addLost(field.shape(), sent.get(name), running.get(name), field.defaults(), lost)) {
                    lost.add(name);
                    any = true;
                }
            }
        } else if (form instanceof Shape.ListOf list) {
            for (int i = 0; i < running.items().size(); i++) {
                any |= addLost(
                        list.item(), FieldPath.item(sent, i), running.items().get(i), defaults, lost);
            }
        } else if (form instanceof Shape.MapOf) {
            List<String> names = running.fields().keySet().stream()
                    .filter(name -> sent.get(name).isMissing() && !ReleaseLabels.ALL.contains(name))
                    .toList();
            names.forEach(name -> addWords(Json.object().with(name, running.get(name)), lost));
            any = !names.isEmpty();
        } else if (form != null && (sent.isMissing() || !word(sent).equals(word(running)))) {
            String text = word(running).orElse(running.toString());
            any = !text.equals("\"\"") && defaults.stream().noneMatch(text::equalsIgnoreCase);
            word(running)
                    .filter(one -> defaults.stream().noneMatch(one::equalsIgnoreCase))
                    .ifPresent(lost::add);
        }
        return any;
    }
}

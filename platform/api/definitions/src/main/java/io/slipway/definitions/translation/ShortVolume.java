package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A named volume, written as {@code NAME:PATH[:OPTIONS]}.
 *
 * @param named the value of the field {@code named}
 */
record ShortVolume(String path, boolean readOnly, Json named) {
    /** Replaces those of an app, pod or job by the long form. */
    static void translate(Draft draft, Member member) {
        FieldPath task = member.task();
        if (member.kind() == Kind.JOB) {
            replace(draft, task.below("volumes"), (volume, origin) -> volume.mount());
        } else if (member.kind() == Kind.POD) {
            for (int i = 0; i < draft.get(task.below("containers")).items().size(); i++) {
                replace(
                        draft,
                        task.below("containers", i, "volumeMounts"),
                        (volume, origin) -> volume.inPod(draft, task, origin));
            }
        } else {
            List<Json> items = draft.take(task.below("volumes")).items();
            for (int i = 0; i < items.size(); i++) {
                FieldPath origin = task.below("volumes", i);
                of(items.get(i), draft, origin).ifPresent(volume -> {
                    if (!draft.has(task.below("container", "docker"))) {
                        draft.suggest(task.below("container", "type"), Json.of("MESOS"), origin);
                    }
                    draft.append(task.below("container", "volumes"), volume.mount(), origin);
                });
            }
        }
    }

    private static void replace(Draft draft, FieldPath list, BiFunction<ShortVolume, FieldPath, Json> longForm) {
        for (int i = 0; i < draft.get(list).items().size(); i++) {
            FieldPath item = list.below(i);
            of(draft.get(item), draft, item).ifPresent(volume -> draft.replace(item, longForm.apply(volume, item)));
        }
    }

    /** A source with a slash is a folder under Compose and a full name in the long form, so neither is guessed. */
    private static Optional<ShortVolume> of(Json item, Draft draft, FieldPath origin) {
        String[] parts = item.text("").split(":", -1);
        if (item.text().isEmpty()) {
            return Optional.empty();
        } else if (parts.length < 2
                || parts.length > 3
                || parts[0].contains("/")
                || !NamedVolume.isValid(parts[0])
                || parts[1].isEmpty()) {
            draft.refuse(
                    origin,
                    "got " + item + ", expected the name of a volume and a path, such as data:/data;"
                            + " a folder of the node or another group's volume needs the long form");
            return Optional.empty();
        }
        List<String> options = parts.length == 3 ? List.of(parts[2].split(" *, *", -1)) : List.of();
        Json named = Json.object().with("name", parts[0]);
        for (String option : options) {
            Optional<Json> size = FieldCheck.quantity(Json.of(option), Shape.Plain.SIZE);
            if (size.isPresent() || option.equals("shared")) {
                named = size.isPresent() ? named.with("size", size.get()) : named.with("shared", true);
            } else if (!option.matches("ro|rw")) {
                draft.refuse(origin, "has the option '" + option + "'; expected ro, shared or a size such as 10Gi");
            }
        }
        return Optional.of(new ShortVolume(parts[1], options.contains("ro"), named));
    }

    private Json mount() {
        return Json.object()
                .with("containerPath", path)
                .with("mode", readOnly ? "RO" : "RW")
                .with("named", named);
    }

    /** Containers with the same volume share the pod's entry for it. */
    private Json inPod(Draft draft, FieldPath pod, FieldPath origin) {
        String name = named.get("name").text("").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        Json volume = Json.object().with("name", name).with("named", named);
        List<String> names = draft.get(pod.below("volumes")).items().stream()
                .map(one -> one.get("name").text(""))
                .toList();
        if (names.contains(name)) {
            draft.put(pod.below("volumes", names.indexOf(name)), volume, origin);
        } else {
            draft.append(pod.below("volumes"), volume, origin);
        }
        return Json.object().with("name", name).with("mountPath", path).with("readOnly", readOnly);
    }
}

package io.slipway.compose.group;

import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.yaml.Yaml;

/** Translates the field {@code backup} of {@code x-slipway} into labels. */
final class BackupLabels {
    private BackupLabels() {}

    static void add(Yaml backup, Draft draft, Notes notes) {
        notes.others(
                backup, String.join(" ", new Shape.Struct("Backup").fields().keySet()));
        backup.fields()
                .forEach((field, value) -> Labels.ofBackup(field)
                        .filter(any -> !value.isNull())
                        .ifPresent(label -> {
                            String text = text(field, value);
                            if (!label.accepts(text)) {
                                throw value.wrong(
                                        "backup." + field + " is '" + text + "', expected " + label.expected());
                            }
                            draft.label(label.name(), text, value);
                        }));
    }

    private static String text(String field, Yaml value) {
        return switch (field) {
            case "only", "exclude" -> value.isList() ? String.join(",", value.texts()) : value.text();
            case "pause", "timeout" ->
                value.text().matches("\\d+") ? value.text() : String.valueOf(Quantities.seconds(value, 0));
            default -> value.text();
        };
    }
}

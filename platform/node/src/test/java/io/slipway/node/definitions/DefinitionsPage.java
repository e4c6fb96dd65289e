package io.slipway.node.definitions;

import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.marathonapi.catalogue.Shape;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the tables of docs/reference/definitions.md. */
final class DefinitionsPage {
    private DefinitionsPage() {}

    static String tables() {
        StringBuilder page = new StringBuilder();
        for (Catalogue.Entry entry : Catalogue.entries()) {
            List<Field> fields = entry.own().stream()
                    .filter(field -> field.use() != Field.Use.TOLERATED)
                    .toList();
            if (!fields.isEmpty()) {
                String parts = entry.parts().stream().map(DefinitionsPage::link).collect(Collectors.joining(" and "));
                page.append("\n### " + entry.name() + "\n\n" + entry.meaning()
                        + (parts.isEmpty() ? "" : " It also has the fields of " + parts + "."));
                page.append("\n\n| field | type | default | meaning |\n|---|---|---|---|\n");
                fields.forEach(field -> page.append(row(
                        "`" + field.name() + "`" + (field.use() == Field.Use.SHORT ? " (short)" : ""),
                        type(field.shape()),
                        field.isChosen() ? "" : field.usual(),
                        meaning(field))));
            }
        }
        page.append(
                "\n## Labels\n\n`0` stands for the index of a port.\n\n| label | value | meaning |\n|---|---|---|\n");
        Labels.all().stream()
                .filter(Label::forUsers)
                .forEach(label -> page.append(row(
                        "`" + label.name() + "`" + (label.ofPort() ? " (of a port)" : ""),
                        label.expected() + (label.usual().isEmpty() ? "" : "; by default " + label.usual()),
                        label.meaning())));
        return page.toString();
    }

    /** A field that stands for a label has the meaning of that. */
    static String meaning(Field field) {
        return Labels.find(field.meaning().replaceAll("^The label `|`\\.$", ""))
                .map(label -> label.meaning() + " Stored as the label `" + label.name() + "`.")
                .orElse(field.meaning());
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String type(Shape shape) {
        if (shape instanceof Shape.Struct struct) {
            return link(struct.name());
        }
        if (shape instanceof Shape.Either either) {
            return either.forms().stream().map(DefinitionsPage::type).collect(Collectors.joining(" or "));
        }
        if (shape instanceof Shape.ListOf list) {
            return "list of " + type(list.item());
        }
        if (shape instanceof Shape.MapOf map) {
            return "map of " + type(map.value());
        }
        return shape instanceof Shape.Choice choice
                ? "`" + String.join("`, `", choice.words()) + "`"
                : shape.inWords().replaceAll("^a | such as .*", "");
    }

    private static String link(String name) {
        return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
    }
}

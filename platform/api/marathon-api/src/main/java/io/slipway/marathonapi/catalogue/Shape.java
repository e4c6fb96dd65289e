package io.slipway.marathonapi.catalogue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The type of a field. */
public sealed interface Shape {
    /** For messages, such as "a whole number". */
    String inWords();

    /** The shapes of which a value must have one. */
    default List<Shape> forms() {
        return List.of(this);
    }

    /** A single value. */
    enum Plain implements Shape {
        TEXT("text"),
        FLAG("true or false"),
        WHOLE("a whole number"),
        NUMBER("a number"),
        SIZE("a size such as 512Mi or 2Gi"),
        SECONDS("a time such as 30s or 5m"),
        ANY("anything");

        private final String words;

        Plain(String words) {
            this.words = words;
        }

        @Override
        public String inWords() {
            return words;
        }

        /** The units that files can use, each with its MiB or seconds. */
        public Map<String, Integer> units() {
            return switch (this) {
                case SIZE -> Map.of("Mi", 1, "Gi", 1 << 10, "Ti", 1 << 20);
                case SECONDS -> Map.of("s", 1, "m", 60, "h", 3600, "d", 86_400);
                default -> Map.of();
            };
        }
    }

    /** One of some words, in upper or lower case. */
    record Choice(List<String> words) implements Shape {
        @Override
        public String inWords() {
            return (words.size() == 1 ? "" : "one of ") + String.join(", ", words);
        }
    }

    /** A list. */
    record ListOf(Shape item) implements Shape {
        @Override
        public String inWords() {
            return "a list";
        }
    }

    /** An object whose names the user chooses. */
    record MapOf(Shape value) implements Shape {
        @Override
        public String inWords() {
            return "names with values";
        }
    }

    /** An object of the {@link Catalogue}. */
    record Struct(String name) implements Shape {
        @Override
        public String inWords() {
            return "an object with fields";
        }

        /** By name, with those of its parts. */
        public Map<String, Field> fields() {
            return Catalogue.fields(name);
        }
    }

    /** Alternatives. */
    record Either(List<Shape> forms) implements Shape {
        @Override
        public String inWords() {
            return forms.stream().map(Shape::inWords).collect(Collectors.joining(", or "));
        }
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.text.SourceText;
import io.slipway.testing.Checkout;
import io.slipway.yaml.YamlJson;
import io.slipway.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How examples are run: {@code rules.yaml}, which explains its parts. All patterns match a part of a text.
 *
 * @param reading the examples that leave their scene as it is
 * @param waiting the examples that report their progress
 * @param slow the commands that take long
 */
record ExampleRules(
        List<String> additional,
        Map<String, String> placeholders,
        List<LeftOut> leftOut,
        List<Scene> scenes,
        Pattern reading,
        Pattern waiting,
        Pattern slow,
        List<Varying> varying) {
    static final Path FOLDER = Checkout.path("platform/test/system-tests/src/test/earlier-examples");

    record LeftOut(String reason, List<Pattern> examples) {}

    /**
     * What some examples presume.
     *
     * @param settled a command that succeeds when an example has had its effect. Without one, the examples and each
     *     step are followed by a wait until nothing is under way
     * @param effect a command that prints what they change besides apps, pods and jobs; null for none
     * @param exitCode what the examples end with in their own release
     */
    record Scene(Pattern examples, List<String> before, String settled, String effect, int exitCode) {}

    record Varying(Pattern examples, Pattern facts) {}

    record Example(String text, String command, Scene scene) {}

    static <T> T read(String file, Class<T> type) throws IOException {
        SourceText text = new SourceText(file, Files.readString(FOLDER.resolve(file)));
        return Slipway.JSON.readValue(
                Slipway.JSON.writeValueAsString(YamlJson.value(YamlReader.read(text), Set.of())), type);
    }

    Optional<String> reasonToLeaveOut(String example) {
        String command = command(example);
        return leftOut.stream()
                .filter(rule -> rule.examples.stream()
                        .anyMatch(pattern -> pattern.matcher(command).find()))
                .map(LeftOut::reason)
                .findFirst();
    }

    /** Those that run, in the order of their scenes; in each, the reading ones come first. */
    List<Example> plan(List<String> documented) {
        List<Example> plan = new ArrayList<>();
        List<String> open = Stream.concat(
                        documented.stream()
                                .filter(text -> reasonToLeaveOut(text).isEmpty()),
                        additional.stream())
                .sorted(Comparator.comparing(text -> !reading.matcher(text).find()))
                .collect(Collectors.toCollection(ArrayList::new));
        for (Scene scene : scenes) {
            List<String> own =
                    open.stream().filter(scene.examples.asPredicate()).toList();
            own.forEach(text -> plan.add(new Example(text, command(text), scene)));
            open.removeAll(own);
        }
        assertThat(open)
                .as("examples that need a scene or a reason in rules.yaml")
                .isEmpty();
        return plan;
    }

    /** Chooses all examples but the further ones of a slow command. For one pass over a plan. */
    Predicate<String> quickChoice() {
        Set<String> seen = new HashSet<>();
        return example -> {
            Matcher command = slow.matcher(example);
            return reading.matcher(example).find()
                    || additional.contains(example)
                    || !command.find()
                    || seen.add(command.group());
        };
    }

    private String command(String example) {
        String command = example;
        for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
            command = command.replaceAll(placeholder.getKey(), Matcher.quoteReplacement(placeholder.getValue()));
        }
        return command;
    }

    boolean varies(String example, String fact) {
        return varying.stream()
                .anyMatch(rule -> rule.examples.matcher(example).find()
                        && rule.facts.matcher(fact).find());
    }
}

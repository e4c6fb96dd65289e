package io.slipway.node.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands read definitions, and the objects of Marathon and Metronome, by the names of their fields. */
class ClientFieldsTest {
    private static final String CATALOGUE =
            "platform/api/marathon-api/src/main/resources/io/slipway/marathonapi/catalogue/fields.txt";
    private static final Pattern LOOK_UP = Pattern.compile("\\.(?:get|at)\\(((?:\"\\w+\"(?:, )?)+)\\)");

    /** The other commands also talk to packages, whose APIs have no description. */
    @ParameterizedTest
    @CsvSource({
        "cli, alert backup bundle command connection group network pod policy release secret status team volume",
        "deploy, apply release"
    })
    void commandsReadOnlyFieldsOfRoutesAndOfFiles(String module, String packages) throws IOException {
        Set<String> known = new HashSet<>(Set.of("postgresql")); // a section of that package's options
        for (String description : List.of(OpenApi.FILE, CATALOGUE)) {
            known.addAll(List.of(Files.readString(Checkout.path(description))
                    .replaceAll("\"(description|summary)\" *: \".*", "")
                    .split("\\W+")));
        }
        Set<String> read = new TreeSet<>();
        for (String name : packages.split(" ")) {
            try (Stream<Path> files = Files.walk(
                    Checkout.path("platform/clients/" + module + "/src/main/java/io/slipway/" + module + "/" + name))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    read.addAll(lookUps(file));
                }
            }
        }

        assertThat(read)
                .isNotEmpty()
                .filteredOn(name -> !known.contains(name) && !name.matches("[A-Z_0-9]+"))
                .isEmpty();
    }

    private static List<String> lookUps(Path file) throws IOException {
        return LOOK_UP.matcher(Files.readString(file))
                .results()
                .flatMap(found -> Stream.of(found.group(1).replace("\"", "").split(", ")))
                .toList();
    }
}

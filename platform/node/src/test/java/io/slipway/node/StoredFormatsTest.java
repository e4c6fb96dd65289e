package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.slipway.replication.Core;
import io.slipway.replication.FormatLevel;
import io.slipway.replication.StoredTypes;
import io.slipway.runtime.format.Since;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Whatever is added to the records of the log declares a format level that no release has used yet. */
@SlowTest
class StoredFormatsTest {
    /** The highest level of the last release. The list is only replaced when this number rises. */
    private static final int RELEASED = 4;

    private static final Path LIST = Path.of("src/test/resources/stored-types.txt");
    private static final List<Class<?>> CORES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages("io.slipway").stream()
                    .filter(type -> type.isAssignableTo(Core.class) && !type.isInterface())
                    .<Class<?>>map(JavaClass::reflect)
                    .toList();

    @Test
    void recordsOfReleasedLevelsAreUnchanged() throws IOException {
        Set<String> found = parts(RELEASED);
        Files.write(Path.of("target").resolve(LIST.getFileName()), found);
        List<String> released = Files.readAllLines(LIST);

        assertThat(found.stream().filter(part -> !released.contains(part)))
                .as(
                        "the previous release cannot read these; mark them with @Since(level = %d), see 'Formats on disk' in docs/develop/internals.md",
                        RELEASED + 1)
                .isEmpty();
        assertThat(released.stream().filter(part -> !found.contains(part)))
                .as("existing logs contain these")
                .isEmpty();
    }

    @Test
    void latestLevelCoversAllRecords() {
        assertThat(parts(FormatLevel.LATEST)).as("raise FormatLevel.LATEST").isEqualTo(parts(Integer.MAX_VALUE));
    }

    @Test
    void distributionStatesTheLatestLevel() {
        assertThat(Checkout.path("distribution/format-level")).hasContent(String.valueOf(FormatLevel.LATEST));
    }

    private static Set<String> parts(int level) {
        Set<String> parts = new TreeSet<>();
        for (Class<?> core : CORES) {
            Since since = core.getAnnotation(Since.class);
            if (since == null || since.level() <= level) {
                parts.add(core.getName());
                List.of(core.getGenericInterfaces()).forEach(type -> parts.addAll(StoredTypes.partsOf(type, level)));
            }
        }
        // without packages, so that classes can move
        return parts.stream()
                .map(part -> part.replaceAll("\\b(io|java|com)(\\.[a-z0-9]+)+\\.", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

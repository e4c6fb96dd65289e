package io.slipway.node.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.slipway.agent.restart.RestartRule;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Declarations;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.marathonapi.Scheduling;
import io.slipway.marathonapi.TaskAdditions;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.text.ShortNames;
import io.slipway.testing.Checkout;
import io.slipway.testing.GeneratedFile;
import io.slipway.testing.SlowTest;
import io.slipway.testing.SourceTree;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The catalogue agrees with the masters' readers, the packages and the manual, and what is made from it is current. */
class CatalogueTest {

    @ParameterizedTest
    @EnumSource(Kind.class)
    void theSchemasAreCurrent(Kind kind) throws IOException {
        GeneratedFile.check("schemas/" + kind.noun() + ".json", Schema.of(kind));
    }

    @Test
    void theSchemaOfFoldersIsCurrent() throws IOException {
        GeneratedFile.check("schemas/folder.json", Schema.of("folder", Declarations.SHAPE));
    }

    @Test
    void theReferenceIsCurrent() throws IOException {
        String path = "docs/reference/definitions.md";
        String heading = "\n## Fields\n";
        GeneratedFile.check(
                path, Files.readString(Checkout.path(path)).split(heading, 2)[0] + heading + DefinitionsPage.tables());
    }

    /** Jobs store each field of these parts, so the records have to check all of them and their format levels. */
    @Test
    void theSharedPartsHaveTheFieldsOfTheirRecords() {
        for (Class<?> part : List.of(TaskAdditions.class, Scheduling.class)) {
            assertThat(part.getRecordComponents())
                    .extracting(RecordComponent::getName)
                    .containsExactlyInAnyOrderElementsOf(Catalogue.names(part.getSimpleName(), Field::isAdded));
            assertThat(Catalogue.entry(part.getSimpleName()).own()).allMatch(Field::isAdded);
        }
    }

    /** Agents do not have the catalogue. */
    @Test
    void hasTheLabelsThatAgentsRead() {
        assertThat(Labels.all())
                .extracting(Label::name)
                .contains(RestartRule.LABEL, ShortNames.LABEL, TaskInfo.JDK_LABEL, TaskInfo.DOOR_LABEL);
    }

    @Test
    void hasEveryLabelOfThePackages() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path template : SourceTree.files(".mustache")) {
            Pattern.compile("\"((?:SLIPWAY|HAPROXY)_\\w+)\"\\s*:")
                    .matcher(Files.readString(template))
                    .results()
                    .forEach(found -> names.add(found.group(1)));
        }
        assertThat(names)
                .filteredOn(name -> Labels.find(name).isEmpty())
                .as("all but their variables")
                .containsOnly("SLIPWAY_ACCOUNT_TOKEN", "SLIPWAY_LEAVES", "SLIPWAY_SPARK_TOKEN", "SLIPWAY_TOKEN");
    }

    @Test
    @SlowTest
    void theExamplesOfTheManualAndWhatTheMastersMakeOfThemAreValid() throws IOException {
        for (Json example : Samples.documented()) {
            Kind kind = Kind.of(example);
            TranslatedDefinition translated = TranslatedDefinition.of(example, kind);
            assertThat(translated.faults()).as("%s", example).isEmpty();
            assertThat(objections(kind, example)).as("%s", example).isEmpty();
            assertThat(objections(kind, example.with("memory", 1))).hasSize(1);
            Json stored = Samples.stored(kind, translated.json());
            if (!stored.isMissing()) {
                TranslatedDefinition again = TranslatedDefinition.of(stored, kind);
                assertThat(again.faults()).as("%s", stored).isEmpty();
                assertThat(again.json()).as("the long form is sent as it is").isEqualTo(stored);
                assertThat(objections(kind, stored)).as("%s", stored).isEmpty();
            }
        }
    }

    private static List<?> objections(Kind kind, Json definition) {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(Schema.of(kind), InputFormat.JSON)
                .validate(definition.toString(), InputFormat.JSON);
    }
}

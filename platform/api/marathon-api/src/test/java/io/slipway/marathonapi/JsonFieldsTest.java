package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.catalogue.Shape;
import org.junit.jupiter.api.Test;

class JsonFieldsTest {
    private final JsonFields app = new JsonFields("App", AppJson.object(), "", new Findings());

    @Test
    void aNestedObjectHasItsOwnDefaults() {
        assertThat(app.atLeast(0.0, "mem")).isEqualTo(128);
        assertThat(app.part("executorResources").atLeast(0.0, "mem")).isEqualTo(32);
    }

    @Test
    void aReaderCannotUseWhatTheCatalogueLacks() {
        assertThatThrownBy(() -> app.part("container").text("cmd"))
                .hasMessage("fields.txt lacks the field cmd of Container");
        assertThatThrownBy(() -> app.textOrDefault("cmd")).hasMessage("cmd has no default in fields.txt");
    }

    @Test
    void theFieldsOfAnObjectAreCollectedOnce() {
        assertThat(new Shape.Struct("App").fields()).isSameAs(new Shape.Struct("App").fields());
    }
}

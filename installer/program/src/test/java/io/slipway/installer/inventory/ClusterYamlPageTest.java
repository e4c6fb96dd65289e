package io.slipway.installer.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The table of keys in the documentation matches the code. */
class ClusterYamlPageTest {
    private static final Path PAGE = Checkout.path("docs/reference/cluster-yaml.md");

    @Test
    void hasARowForEveryKey() throws IOException {
        String page = Files.readString(PAGE);
        String rows = String.join(
                "\n", Arrays.stream(Key.values()).map(ClusterYamlPageTest::row).toList());
        assertThat(page).contains(rows);
    }

    @Test
    void listsEveryIgnoredKeyOfDcos() throws IOException {
        String page = Files.readString(PAGE);
        DcosKeys.IDLE.forEach(idle ->
                assertThat(page).contains("| `" + String.join("`, `", idle.keys()) + "` | " + idle.why() + " |"));
    }

    @Test
    void listsEveryKeyOfDcosThatBecomesASetting() throws IOException {
        String page = Files.readString(PAGE);
        Arrays.stream(DcosKeys.Setting.values())
                .forEach(one -> assertThat(page).contains("`" + one.dcos() + "`", "`" + one.setting() + "`"));
    }

    private static String row(Key key) {
        String dcos = key.dcos().isEmpty() ? "" : "`" + key.dcos() + "`";
        return "| `" + key.text() + "` | " + dcos + " | " + key.expected() + " | " + key.defaultValue() + " | "
                + key.meaning() + " |";
    }
}

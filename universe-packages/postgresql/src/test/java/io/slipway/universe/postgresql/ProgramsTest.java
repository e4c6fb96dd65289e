package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramsTest {
    @TempDir
    Path folder;

    private void program(String name, String text) throws IOException {
        assertThat(Files.writeString(folder.resolve(name), text).toFile().setExecutable(true))
                .isTrue();
    }

    @Test
    void namesAllThatIsMissingWithItsPackages() throws IOException {
        program("postgres", "#!/bin/sh\necho 'postgres (PostgreSQL) 17.2'");
        program("python3", "#!/bin/sh\necho idna");
        program("patroni", "#!" + folder + "/python3\n");
        Programs programs = new Programs(Map.of("POSTGRESQL_PROGRAMS", folder.toString()));

        assertThatThrownBy(() -> programs.requireAll(true))
                .hasMessageContaining("'apt-get install python3-idna etcd-server openssl pgbackrest util-linux'");
        assertThatThrownBy(() -> programs.requireAll(false)).hasMessageNotContaining("pgbackrest");
        assertThat(programs.server(17)).isEqualTo(folder);
        assertThatThrownBy(() -> programs.server(39)).hasMessageContaining("Install postgresql-39");
    }

    @Test
    void programsGetNeitherTokensNorTheDefaultsOfAnImage() {
        Programs programs =
                new Programs(Map.of("PATH", "/usr/bin:/bin", "SLIPWAY_TOKEN", "t", "PGDATA", "/d", "TZ", "UTC"));
        assertThat(programs.run("env")).contains("TZ=UTC").doesNotContain("SLIPWAY_TOKEN", "PGDATA");
    }
}

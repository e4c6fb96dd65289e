package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                .hasMessageEndingWith(programs.remedy(
                        "python3-idna etcd-server openssl pgbackrest util-linux", System.getProperty("os.name")));
        assertThat(programs.remedy("patroni", "Linux")).contains("'apt-get install patroni'");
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

    @Test
    void theAdviceFitsTheSystem() throws IOException {
        program("dnf", "");
        Programs programs = new Programs(Map.of("PATH", folder.toString()));

        assertThatThrownBy(() -> programs.server(39)).hasMessageContaining("Install postgresql39-server");
        assertThat(programs.remedy("etcd-server patroni python3-etcd postgresql", "Linux"))
                .contains("'dnf install etcd patroni patroni-etcd postgresql17-server'");
        assertThat(programs.remedy("patroni", "Mac OS X"))
                .contains("node.image")
                .doesNotContain("install");
    }

    @ParameterizedTest
    @CsvSource({"3.4.23, EXPERIMENTAL_PEER", "3.5.16, EXPERIMENTAL_PEER", "3.6.0, PEER", "3.7.1, PEER", "3.10.0, PEER"})
    void etcdGetsTheNameThatItsVersionKnows(String version, String name) throws IOException {
        program("etcd", "#!/bin/sh\necho 'etcd Version: " + version + "'; echo 'Go Version: go1.23.4'");

        assertThat(EtcdServer.variables(new Programs(Map.of("PATH", folder.toString()))))
                .containsOnlyKeys("ETCD_UNSUPPORTED_ARCH", "ETCD_" + name + "_SKIP_CLIENT_SAN_VERIFICATION");
    }
}

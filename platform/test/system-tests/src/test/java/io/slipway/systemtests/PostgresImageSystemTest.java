package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a laptop without root, PostgreSQL runs from the laptop's programs and from an image that is made of them. */
@LongTest(guards = "postgresql")
@SystemTest(part = Part.SERVICES)
@Needs({Need.POSTGRESQL, Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
class PostgresImageSystemTest {
    private static final String PACK = """
            mkdir -p "$0/etc" "$0/tmp" && chmod 1777 "$0/tmp" && ln -s "$1" "$0/java"
            printf 'root:x:0:0::/:/bin/sh\\npostgres:x:999:999::/:/bin/sh\\n' >"$0/etc/passwd"
            printf 'root:x:0:\\npostgres:x:999:\\n' >"$0/etc/group"
            server=$(ls -d /usr/lib/postgresql/* | tail -n 1) && ln -s "$server" "$0/server"
            cd /usr/bin
            programs=$(realpath -s /bin/sh cat chown env id locale mkdir readlink rm sleep stat tar test \\
              setpriv setsid openssl python3 patroni etcd pgbackrest)
            folders="$server /usr/share/postgresql /usr/lib/python3* /usr/lib/locale/C.* $1/bin $1/conf $1/lib"
            folders="$folders /usr/lib/*/ossl-modules"
            libraries=$(ldd $programs "$server"/bin/* $(find $folders -name '*.so' ! -name 'llvm*') 2>/dev/null |
              grep -o '/[^ ]* (' | cut -d' ' -f1 | xargs realpath -s | grep -v "^$1/" | sort -u)
            tar -chf "$0.tar" --hard-dereference --ignore-failed-read --exclude=bitcode --exclude='llvm*' \\
              --exclude=src.zip $programs $folders $libraries /usr/share/zoneinfo
            tar -rf "$0.tar" -C "$0" etc tmp java server
            """;

    private Laptop laptop;

    @Test
    void dataMovesFromTheLaptopsProgramsIntoAnImage(@TempDir Path folder) throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.NOBODY)) {
            laptop = started;
            Commands.run("sh", "-ec", PACK, folder + "/image", System.getProperty("java.home"));
            laptop.engine.docker(
                    "import", "--change", "ENV PATH=/java/bin:/server/bin:/usr/bin:/bin", folder + "/image.tar", "sql");
            laptop.up();
            Path bundle = laptop.engine.folder().resolve("sql.bundle"); // the laptop has no network
            Slipway.Outcome created = Slipway.run(
                    Map.of(),
                    Postgres.LIMIT,
                    "bundle",
                    "create",
                    "--packages=postgresql",
                    "--java-source=none",
                    "-o",
                    bundle.toString());
            assertThat(created.exitCode()).as(created.err()).isZero();
            Commands.run("chmod", "a+r", bundle.toString());
            type("bundle import " + bundle);
            type("package install postgresql --wait --timeout 3m");
            type("service postgresql shell -- -c 'CREATE TABLE t AS SELECT 1234567'");

            type("package update postgresql --set node.image=" + TestImages.NAME);
            laptop.await("missing programs: java", () -> type("app status postgresql || true"));

            type("package update postgresql --wait --timeout 3m --set node.image=sql --set backup.mount=true"
                    + " --set backup.location="
                    + Files.createDirectory(laptop.engine.folder().resolve("backups")));
            String backup = type("service postgresql plan start backup --wait")
                    .replaceFirst("(?s).*made the backup (\\S+).*", "$1");
            type("service postgresql shell -- -c 'DROP TABLE t'");
            type("service postgresql plan start restore --yes --wait -p backup=" + backup);
            assertThat(type("service postgresql shell -- -c 'TABLE t'")).contains("1234567");
            assertThat(laptop.engine.docker("ps", "--quiet", "--filter", "ancestor=sql"))
                    .hasLineCount(1);

            type("package uninstall postgresql --wipe --yes");
            laptop.await(
                    "[]",
                    () -> "["
                            + laptop.run("find", laptop.engine.folder() + "/home", "-name", "pg_control")
                                    .out() + "]");
        }
    }

    private String type(String command) {
        String script = "slipway %s || { slipway app log postgresql --stderr --lines 60; exit 1; }";
        return laptop.shell(script.formatted(command)).orFail();
    }
}

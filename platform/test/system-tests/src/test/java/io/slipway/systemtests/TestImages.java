package io.slipway.systemtests;

import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A small web server as a container image, made of this machine's BusyBox, and real registries for it. */
final class TestImages {
    /** The name under which {@link #build} leaves the image. It serves "in the image" at port 80. */
    static final String NAME = "test-web";

    /** A Docker configuration with the login of {@link #registry}. */
    static final String LOGIN = "{\"auths\":{\"%s\":{\"username\":\"alice\",\"password\":\"open-sesame\"}}}";

    static final String HTPASSWD = "alice:$2b$04$GSxPbcKjw1exjQzwe./70unC9SIhsoJEX.Wzj5nibkz/FvET5Hkq2";

    /** A script that creates the file $1, and after the signal $2 takes a second to write "saved" into it. */
    static final String SAVES = "trap 'sleep 1; echo saved >$1; exit' $2; : >$1; while :; do sleep 0.2; done";

    private static final String PACK = """
            set -eu
            mkdir -p "$1/root/bin" "$1/root/etc" "$1/root/www" "$1/root/tmp"
            cd "$1/root"
            cp "$(command -v busybox)" bin/busybox
            for library in $(ldd bin/busybox 2>/dev/null | grep -o '/[^ )]*'); do cp --parents "$library" .; done
            for program in $(bin/busybox --list); do [ -e "bin/$program" ] || ln -s busybox "bin/$program"; done
            printf 'root:x:0:0::/:/bin/sh\\nweb:x:101:102::/:/bin/sh\\n' >etc/passwd
            echo 'in the image' >www/index.html
            if [ -x /bin/dash ]; then
              cp /bin/dash bin/dash
              for library in $(ldd bin/dash | grep -o '/[^ )]*'); do cp --parents "$library" .; done
            fi
            tar --create --file ../image.tar .
            """;

    private static final String PACK_REGISTRY = """
            set -eu
            mkdir -p "$1/root"
            cd "$1/root"
            cp "$(command -v docker-registry)" registry
            for library in $(ldd registry 2>/dev/null | grep -o '/[^ )]*'); do cp --parents "$library" .; done
            echo '{version: 0.1, storage: {filesystem: {rootdirectory: /var/lib/registry}}, http: {addr: ":5000"}}' >config.yml
            tar --create --file ../image.tar .
            """;

    private static final String PACK_FOREIGN = """
            set -eu
            mkdir -p "$1"
            cd "$1"
            printf '\\177ELF\\2\\2\\1' >program
            chmod +x program
            tar --create --file layer.tar program
            printf '{"architecture":"s390x","os":"linux","config":{"Cmd":["/program"]},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \\
              "$(sha256sum layer.tar | cut -c1-64)" >config.json
            printf '[{"Config":"config.json","RepoTags":["%s:latest"],"Layers":["layer.tar"]}]' "$2" >manifest.json
            tar --create --file image.tar manifest.json config.json layer.tar
            """;

    private TestImages() {}

    /** Leaves an image as {@link #NAME} whose program is for a mainframe. */
    static void buildForeign(DockerEngine engine) {
        Path folder = engine.folder().resolve("foreign-image");
        Commands.run("sh", "-c", PACK_FOREIGN, "pack", folder.toString(), NAME);
        engine.docker("load", "--input", folder.resolve("image.tar").toString());
    }

    /** Returns an archive with the files of the web server. */
    static Path pack(Path folder) {
        Commands.run("sh", "-c", PACK, "pack", folder.toString());
        return folder.resolve("image.tar");
    }

    static void build(DockerEngine engine) {
        Path archive = pack(engine.folder().resolve("image"));
        engine.docker(
                "import",
                "--change",
                "CMD [\"httpd\", \"-f\", \"-v\", \"-p\", \"80\", \"-h\", \"/www\"]",
                archive.toString(),
                NAME);
    }

    /** Builds an image of Redis. Debian's package redis-server is a link to this program, and would start a service. */
    static void buildDatabase(DockerEngine engine, String name) {
        Path archive = engine.folder().resolve("database.tar");
        String pack = """
                mkdir -p "$1.d" && cd "$1.d" && cp /usr/bin/redis-check-rdb redis-server
                ldd redis-server | grep -o '/[^ ]*' | xargs cp -L --parents -t . && tar -cf "$1" .
                """;
        Commands.run("sh", "-ec", pack, "pack", archive.toString());
        engine.docker(
                "import", "--change", "CMD [\"/redis-server\", \"--bind\", \"127.0.0.1\"]", archive.toString(), name);
    }

    /** Builds an image of BusyBox and Debian's Prometheus or Alertmanager as its entry point, without root. */
    static void buildProgram(DockerEngine engine, String name, String program) {
        Path archive = pack(engine.folder().resolve(program + "-image"));
        String add = """
                cd "${1%/*}/root" && chmod 1777 tmp && cp --parents /usr/share/prometheus/alertmanager/*.tmpl .
                ldd "/usr/bin/$2" | grep -o '/[^ ]*' | xargs cp -L --parents -t . "/usr/bin/$2" && tar -cf "$1" .
                """;
        Commands.run("sh", "-ec", add, "add", archive.toString(), program);
        engine.docker(
                "import",
                "--change",
                "USER web",
                "--change",
                "ENTRYPOINT [\"" + program + "\"]",
                archive.toString(),
                name);
    }

    /** Builds an image of this machine's registry, with the entry point and the configuration of the official one. */
    static void buildRegistry(DockerEngine engine, String name) {
        Path folder = engine.folder().resolve("registry-image");
        Commands.run("sh", "-c", PACK_REGISTRY, "pack", folder.toString());
        engine.docker(
                "import",
                "--change",
                "CMD [\"/registry\", \"serve\", \"/config.yml\"]",
                folder.resolve("image.tar").toString(),
                name);
    }

    /**
     * Starts a registry on the loopback address of a host; it ends with the host.
     *
     * @param login whether it needs {@link #LOGIN}
     */
    static void registry(Host host, Path folder, int port, boolean login) throws IOException {
        Path home = Files.createDirectories(folder.resolve("registry-" + port));
        String auth = "auth: {htpasswd: {realm: test, path: %s}}\n"
                .formatted(Files.writeString(home.resolve("users"), HTPASSWD + "\n"));
        Path config = Files.writeString(
                home.resolve("config.yml"),
                "version: 0.1\nstorage: {filesystem: {rootdirectory: %s}}\nhttp: {addr: '127.0.0.1:%d'}\n%s"
                        .formatted(home.resolve("data"), port, login ? auth : ""));
        Path log = home.resolve("log");
        new ProcessBuilder(host.inside(List.of("docker-registry", "serve", config.toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Slipway.await(
                "the registry to listen",
                Duration.ofMinutes(1),
                () -> Commands.run("cat", log.toString()).contains("listening on") ? true : null);
    }

    /** Pushes the image under a name, which the engine does not have afterwards. Returns its digest. */
    static String push(DockerEngine engine, String name) throws IOException {
        Path config = Files.createDirectories(engine.folder().resolve("client"));
        Files.writeString(config.resolve("config.json"), LOGIN.formatted(name.substring(0, name.indexOf('/'))));
        engine.docker("tag", NAME, name);

        String said = Commands.attempt(engine.command("push", name), "", Map.of("DOCKER_CONFIG", config.toString()))
                .orFail();
        engine.docker("rmi", name);
        return said.replaceFirst("(?s).*digest: (sha256:[0-9a-f]+).*", "$1");
    }
}

package io.slipway.benchmarks;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time of {@code buildah build} in the job of a team, beside the same command of root in a shell. The two take
 * turns. Each cached build is in a new task, and has one changed file, as after a commit.
 */
public final class ImageBuild {
    private static final String BUILD = """
            set -eu
            mkdir source && cd source
            printf '%%s\\n' 'FROM base' 'COPY library /lib/' \\
              'RUN mkdir /app && for n in $(seq %d); do seq 3000 >/app/$n; done && chown -R 1000:1000 /app' \\
              'COPY version /app/' 'USER 1000' 'RUN cat /app/version' >Dockerfile
            yes library | head -c 67108864 >library
            date +%%s%%N >version
            if [ "$KIND" = cold ]; then
              buildah rmi --all --force >/dev/null
              mkdir -p ../root/bin && cp "$(command -v busybox)" ../root/bin
              for name in sh seq mkdir chown cat; do ln -s busybox ../root/bin/$name; done
              from=$(buildah from scratch) && buildah add -q $from ../root / && buildah commit -q --rm $from base
            fi
            sync
            begin=$(date +%%s%%N)
            buildah build --layers -t app . >../printed
            echo "took $(($(date +%%s%%N) - begin)) with $(grep -c 'Using cache' ../printed) cached"
            """;

    private static final String PREPARE = """
            command -v buildah && command -v runc && command -v busybox && [ "$(id -u)" = 0 ] ||
              { echo 'this needs root, and: apt-get install buildah runc busybox-static'; exit 1; }
            until grep -q 'admin, password' home.out; do sleep 0.1; done
            sed -n 's/.*admin, password \\([^ ]*\\).*/\\1/p' home.out | "$0" auth login --user admin --password-stdin
            "$0" team create shop
            "$0" policy allow /shop build-images
            { echo 'id: shop.image
            run:
              cpus: 2
              mem: 2048
              buildImages: true
              volumes: [{containerPath: cache, mode: RW, named: {name: layers, size: 4096, shared: true}}]
              cmd: |'; sed 's/^/    /' build.sh; } >job.yaml
            "$0" job add --file job.yaml
            printf '[storage]\\ndriver = "overlay"\\ngraphroot = "%s/layers"\\n' "$PWD" >storage.conf
            printf 'runroot = "%s/run"\\n' "$PWD" >>storage.conf
            printf '[containers]\\nnetns = "host"\\n[engine]\\nruntime = "runc"\\n' >containers.conf
            """;

    private static final String IN_TASK =
            "\"$0\" job run shop.image --wait --env KIND=%s || :; \"$0\" job log shop.image";
    private static final String BY_HAND = """
            export KIND=%s CONTAINERS_STORAGE_CONF=$PWD/storage.conf CONTAINERS_CONF=$PWD/containers.conf
            rm -rf hand && mkdir hand && cd hand && unshare --mount sh ../build.sh""";

    private static final Pattern TOOK = Pattern.compile("took (\\d+) with (\\d+) cached");

    private final Path folder;
    private final String url;
    private final Map<String, List<Double>> times = new LinkedHashMap<>();

    private ImageBuild(Path folder, String url) {
        this.folder = folder;
        this.url = url;
    }

    /** Arguments: {@code [--json] [FILES] [ROUNDS]}. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 2000, 7);
        Path folder = Files.createTempDirectory("slipway-benchmark");
        try (UpProcess up =
                UpProcess.start(folder.resolve("home"), "--auth", "--resources", "cpus:2;mem:4096;disk:10000")) {
            Files.writeString(folder.resolve("build.sh"), BUILD.formatted(given.number(0)));
            ImageBuild benchmark = new ImageBuild(folder, up.url());
            benchmark.run(PREPARE);
            for (int round = 0; round < given.number(1); round++) {
                for (String kind : List.of("cold", "cached")) {
                    benchmark.measure(kind, round % 2 == 0 ? IN_TASK : BY_HAND);
                    benchmark.measure(kind, round % 2 == 0 ? BY_HAND : IN_TASK);
                }
            }
            benchmark.result("cached").print(false);
            benchmark.result("cold").print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    private void measure(String kind, String way) throws IOException, InterruptedException {
        String output = run(way.formatted(kind));
        Matcher took = TOOK.matcher(output);
        if (!took.find() || took.group(2).equals("0") != kind.equals("cold")) {
            throw new IllegalStateException("expected a " + kind + " build: " + output);
        }
        double ms = Long.parseLong(took.group(1)) / 1e6;
        times.computeIfAbsent(kind + way, any -> new ArrayList<>()).add(ms);
        System.out.printf(Locale.ROOT, "%-6s %-9s %6.0f ms%n", kind, way.equals(IN_TASK) ? "in a task" : "by hand", ms);
    }

    private Result result(String kind) {
        return new Result(
                "image-build-" + kind, median(kind + IN_TASK), "ms", "buildah by hand", median(kind + BY_HAND));
    }

    private double median(String key) {
        return Result.median(times.getOrDefault(key, List.of()).stream()
                .mapToDouble(Double::doubleValue)
                .toArray());
    }

    private String run(String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script, UpProcess.LAUNCHER)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment().remove("SLIPWAY_TOKEN");
        shell.environment()
                .putAll(Map.of(
                        "SLIPWAY_URL",
                        url,
                        "SLIPWAY_CONFIG",
                        folder.resolve("client").toString()));
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("a step has failed: " + output);
        }
        return output;
    }
}

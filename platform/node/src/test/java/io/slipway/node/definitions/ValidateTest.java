package io.slipway.node.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.Cli;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidateTest {
    private static final String STORE = """
            id: /shop/store
            cpus: 0.5
            mem: 256
            priority: 100
            networks: [{mode: container/bridge}]
            container:
              docker: {image: "registry.example/shop/web:1"}
              portMappings: [{containerPort: 8080}]
            healthChecks: [{protocol: MESOS_HTTP, path: /health}]
            autoscale: {min: 2, max: 10, cpu: 70}
            files: [{content: pool=5, path: /etc/app.ini}]
            labels:
              HAPROXY_GROUP: external
              HAPROXY_0_VHOST: www.shop.localhost
              HAPROXY_0_REDIRECT_TO_HTTPS: true
            """;

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private int validate(String... arguments) {
        SimulatedTime time = new SimulatedTime();
        out.getBuffer().setLength(0);
        Context context = new Context(
                new Terminal(new PrintWriter(out), new PrintWriter(out), false, 100),
                InputStream.nullInputStream(),
                Map.of(),
                time,
                time::advance,
                (uri, tls) -> {
                    throw new AssertionError("no cluster is asked");
                });
        return Cli.run(
                context,
                Stream.concat(Stream.of("validate"), Stream.of(arguments)).toArray(String[]::new),
                List::of);
    }

    @ParameterizedTest
    @CsvSource({
        "mem,memory,3",
        "cpus,cpu,2",
        "priority,priorty,4",
        "healthChecks,healthCheck,9",
        "path,pth,9",
        "autoscale,autoscaling,10",
        "min,minimum,10",
        "containerPort,containerport,8",
        "files,file,11",
        "labels,lables,12",
        "HAPROXY_GROUP,HA_PROXY_GROUP,13",
        "HAPROXY_0_VHOST,HAPROXY_0_HOST,14"
    })
    void aMisspellingGetsItsLineAndTheRightNameAndWouldDropTheRunningValue(String right, String wrong, int line)
            throws IOException {
        String text = STORE.replaceFirst(right + ":", wrong + ":");

        assertThat(validate(write("a.yaml", text))).isEqualTo(2);

        assertThat(out.toString())
                .containsPattern("a.yaml:" + line + ": error: .*/" + wrong + ": .*did you mean '?" + right + "'?\\?")
                .contains("1 error,");
    }

    @Test
    void reportsNamesTypesLabelsAndRulesTogether() throws IOException {
        String text = STORE.replace("cpus:", "cpu:")
                .replace("256", "lots")
                .replace("min: 2", "min: 20")
                .replace("0_RED", "1_RED");

        assertThat(validate(write("a.yaml", text), "--json")).isEqualTo(2);
        assertThat(Json.parse(out.toString()).get("findings").items())
                .map(one -> one.get("line").number(0))
                .containsExactly(2L, 3L, 10L, 15L);

        assertThat(validate(write("a.yaml", text.replace("content: pool=5", "from: gone.ini"))))
                .isEqualTo(2);
        assertThat(out.toString()).contains("a.yaml:2: error", "a.yaml:11: error", "gone.ini");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {id: a, run: {cmd: echo}, schedules: [{id: night, cron: 61 * * * *}]}                 | /schedules(0)/cron
            {id: a, run: {cmd: echo, placement: {constraint: []}}}                                | did you mean 'constraints'
            {id: a, containers: [{name: a, image: b, resources: {cpus: 1, mem: 1GB}}]}            | expected a size
            {id: a, apps: [{id: b, cmd: echo, dependencies: [c]}, {id: c, cmd: echo, dependencies: [b]}]} | cyclic
            {id: a, apps: [{id: b, cmd: echo}, {id: b, cmd: echo}]}                               | more than once
            {id: a, cmd: echo, executor: /own}                                                    | only the command executor
            {id: a, cmd: echo, release: {strategy: canary, steps: [50, 10]}}                      | weights must not fall
            {id: a, cmd: echo, release: {steps: [10]}}                                            | need the strategy
            {id: a, cmd: echo, labels: {SLIPWAY_UNIQUE_HOSTS: True}}                              | expected true or false
            {masters: [10.0.0.1], agents: [10.0.0.1], ssh-usr: a}                                 | did you mean ssh-user
            {services: {web: {ports: [80]}}}                                                      | image
            {services: {web: {image: a, x-slipway: {priorty: 1}}}}                                | supported name is 'priority'
            {services: {web: {image: a, x-slipway: {autoscale: {min: 3, max: 2, cpu: 50}}}}}      | /autoscale
            {services: {a: {image: a, links: [b]}, b: {image: a, links: [a]}}}                    | form a circle
            {id: [                                                                                | invalid YAML
            """)
    void checksEachKindByTheRulesOfItsReader(String text, String message) throws IOException {
        assertThat(validate(write("a.yaml", text))).isEqualTo(2);
        assertThat(out.toString()).contains(message, "1 error,");
    }

    @Test
    void aFolderHasFilesOfAllKindsAndWarningsFailOnlyIfStrict() throws IOException {
        write(
                "app.yaml",
                STORE.replace("web:1", "web:${version}")
                        .replace("[{containerPort: 8080}]", "\n  - containerPort: ${version}"));
        write("cluster.yaml", "masters: [10.0.0.1]\nagents: [10.0.0.2]\n");
        write("compose.yaml", "services: {web: {image: nginx}}");
        write("compose.prod.yaml", "services: {web: {environment: [A=b]}}");
        write("package.json", "{\"name\": \"other\"}");

        assertThat(validate(folder.toString())).as("%s", out).isZero();
        assertThat(out.toString())
                .contains("app.yaml:7: warning: ${version} has no value", "package.json is skipped", "Checked 4 files");
        assertThat(validate(folder.toString(), "--strict")).isEqualTo(2);
        assertThat(validate(folder.toString(), "--strict", "--var", "version=2"))
                .as("%s", out)
                .isZero();
    }

    @Test
    void reportsEachErrorOfAComposeFileOnce() throws IOException {
        String text = """
                services:
                  web:
                    image: nginx:${TAG:?} # wrong
                    ports:
                      - http # wrong
                      - 80:70000 # wrong
                    cpus: half # wrong
                    mem_limit: lots # wrong
                    tty: maybe # wrong
                    env_file: gone.env # wrong
                    depends_on: [databse, copy] # wrong
                    healthcheck:
                      test: ls
                      interval: often # wrong
                      retries: few # wrong
                  database: # wrong
                    command: echo 'a # wrong
                    volumes:
                      - dta:/data # wrong
                      - logs:/logs # wrong
                    secrets: [key] # wrong
                    network_mode: service:web # wrong
                  copy:
                    extends: gone # wrong
                  text: nginx # wrong
                volumes: {data: {}}
                """;
        List<String> lines = text.lines().toList();

        assertThat(validate(write("compose.yaml", text), "--json")).isEqualTo(2);
        assertThat(Json.parse(out.toString()).get("findings").items())
                .filteredOn(one -> one.get("severity").text("").equals("error"))
                .map(one -> lines.get((int) one.get("line").number(0) - 1))
                .isEqualTo(
                        lines.stream().filter(line -> line.endsWith("# wrong")).toList());
        assertThat(out.toString()).contains("nearest name is 'database'", "nearest name is 'data'");
    }

    @Test
    void theComposeFileOfTheExampleObeysTheRulesOfTheMasters() {
        assertThat(validate(Checkout.path("examples/shop/compose.yaml").toString(), "--var", "DB_PASSWORD=a"))
                .as("%s", out)
                .isZero();
    }

    @Test
    void variablesThatDoubleEachOtherAreRefusedAtTheirLine() throws IOException {
        write(
                ".env",
                IntStream.range(0, 40)
                        .mapToObj(i -> "V%d=${V%d}${V%d}\n".formatted(i + 1, i, i))
                        .collect(Collectors.joining("", "V0=aaaaaaaa\n", "")));

        assertThat(validate(write("compose.yaml", "services: {web: {image: nginx}}")))
                .isEqualTo(2);

        assertThat(out.toString()).contains(".env:22: error", "16 MiB");
    }
}

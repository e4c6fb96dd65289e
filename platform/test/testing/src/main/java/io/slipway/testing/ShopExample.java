package io.slipway.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Follows the page of {@code examples/shop}, wherever a shell can reach a cluster and an engine. */
public final class ShopExample {
    private static final Path EXAMPLE = Checkout.path("examples/shop");
    private static final String OLD_ORDER = "\\{\"id\": \\d+}";
    private static final String NEW_ORDER = "\\{\"id\": \\d+, \"state\": \"open\"}";

    /** Orders without retries, while a step runs. A request that fails leaves its error. */
    private static final String UNDER_LOAD = """
            rm -f stop
            until [ -e stop ]; do curl -X POST http://127.0.0.1:8080/ 2>&1 || true; sleep 0.1; done >>orders &
            trap 'touch stop; wait' EXIT
            """;

    private static final String OTHER_TASKS =
            "for app in proxy db cache; do slipway app tasks %s/$app --json | grep -o 'instance-[^\"]*'; done";

    private final Path project;
    private final String address;
    private final Function<String, Commands.Outcome> shell;

    /**
     * @param project the folder to create for a copy of the example
     * @param address where port 8080 is published
     * @param shell runs a script as the user, who has {@code slipway} and {@code docker}
     */
    public ShopExample(Path project, String address, Function<String, Commands.Outcome> shell) {
        this.project = project;
        this.address = address;
        this.shell = shell;
        Commands.run("cp", "-r", EXAMPLE.toString(), project.toString());
        Commands.run("chmod", "-R", "a+rwX", project.toString());
    }

    /** Gives an engine the images that the example and the package {@code registry} would pull. */
    public static void provideImages(DockerEngine engine) {
        Path script = Checkout.path("platform/test/testing/src/main/resources/io/slipway/testing/shop-images");
        Commands.attempt(
                        List.of("sh", script.toString(), engine.folder() + "/shop-images"),
                        "",
                        Map.of("DOCKER_HOST", "unix://" + engine.socket()))
                .orFail();
    }

    /** Deploys it, and releases a broken and then the page's change of the schema while orders arrive. */
    public void follow(String group) throws IOException {
        List<String> steps = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(EXAMPLE.resolve("README.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        String deployed = run(steps.get(0)).orFail();
        check(deployed.endsWith("{\"id\": 1}\n"), "the first order", deployed);
        String tasks = run(OTHER_TASKS.formatted(group)).orFail();

        Commands.Outcome broken =
                run("echo 'ALTER TABLE nothing ADD a int' >api/migrations/002-state.sql\n" + UNDER_LOAD + steps.get(2));
        check(broken.exitCode() == 4 && broken.said().contains("nothing"), "the migration's error", broken.said());

        String released = run(steps.get(1) + UNDER_LOAD + steps.get(2)).orFail();
        check(released.matches("(?s).*/db is unchanged.*" + NEW_ORDER + "\n"), "the new column", released);
        String later = run(OTHER_TASKS.formatted(group)).orFail();
        check(later.equals(tasks), "the tasks " + tasks, later);
        checkOrders();
    }

    private void checkOrders() throws IOException {
        String orders = Files.readString(project.resolve("orders"));
        String versions = orders.replaceAll(OLD_ORDER + "\n", "o").replaceAll(NEW_ORDER + "\n", "n");
        check(versions.matches("o[on]*no[on]*"), "no lost request, and both versions at one time", versions);
        String counts = "{\"stored\": %1$d, \"counted\": %1$d}\n".formatted(versions.length() + 2);
        String found = run("curl http://127.0.0.1:8080/").orFail();
        check(found.equals(counts), counts, found);
    }

    private Commands.Outcome run(String script) {
        Commands.Outcome outcome = shell.apply("set -e; cd " + project + "\n"
                + script.replace("127.0.0.1", address).replace("curl ", "curl -sSf -m 60 --noproxy '*' "));
        System.out.print(outcome.said());
        return outcome;
    }

    private static void check(boolean met, String expected, String found) {
        if (!met) {
            throw new AssertionError("expected " + expected + ", but got:\n" + found);
        }
    }
}

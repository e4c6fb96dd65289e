package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs all commands of the guide for authors of packages, in their order and unchanged. */
@SystemTest(seconds = 60)
class PackageGuideSystemTest {
    private static final Path GUIDE = Checkout.path("docs/develop/packages.md");
    private static final Pattern BLOCK = Pattern.compile("^```sh\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir
    Path folder;

    @Test
    void everyCommandOfTheGuideWorks() throws Exception {
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            Path work = Files.createDirectory(folder.resolve("work"));
            Matcher block = BLOCK.matcher(Files.readString(GUIDE));
            int count = 0;
            while (block.find()) {
                run(cluster, work, block.group(1));
                count++;
            }
            assertThat(count).isGreaterThan(3);
            Slipway.await(
                    "the guide to have removed its apps",
                    Duration.ofMinutes(1),
                    () -> cluster.json("/v2/apps").path("apps").isEmpty() ? true : null);
        }
    }

    private void run(Slipway cluster, Path work, String commands) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("sh", "-e", "-c", commands)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("SLIPWAY_URL", cluster.url());
        builder.environment().merge("PATH", Slipway.LAUNCHER.getParent().toString(), (old, bin) -> bin + ":" + old);
        Process shell = builder.start();
        boolean ended = shell.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
        shell.destroyForcibly();
        String said = Files.readString(output);
        assertThat(ended).as("ends within %s:\n%s\n%s", LIMIT, commands, said).isTrue();
        assertThat(shell.exitValue()).as("%s\n%s", commands, said).isZero();
    }
}

package io.slipway.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SlowTest
class JavaChecksTest {
    @TempDir
    Path root;

    private String write(String file, String content) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), content).toString();
    }

    @Test
    void findsFaultsInFilesThatABuildHasAlreadyCompiled() throws IOException {
        String classPath = System.getProperty("java.class.path");
        write("pom.xml", "<module>m</module>");
        write("m/pom.xml", "");
        write("m/target/test.classpath", classPath);
        String[] build = {
            "-proc:none",
            "-cp",
            classPath,
            "-d",
            root.resolve("m/target/classes").toString(),
            write("m/src/main/java/p/package-info.java", "@org.jspecify.annotations.NullMarked package p;"),
            write("m/src/main/java/p/A.java", "package p; class A { @org.jspecify.annotations.Nullable String name; }"),
            write("m/src/main/java/p/B.java", "package p; class B { int size(A a) { return a.name.length(); } }"),
            write("m/src/test/java/p/C.java", "package p; class C { void call(String text) { text.trim(); } }")
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, build))
                .isZero();

        Commands.Outcome outcome = Commands.attempt(
                List.of(Checkout.path(".ci/lint-java").toString(), root.toString()),
                "m/src/main/java/p/B.java\nm/src/test/java/p/C.java\n",
                Map.of());

        assertThat(outcome.said()).contains("B.java:1: error: [NullAway]", "C.java:1: error: [ReturnValueIgnored]");
        assertThat(outcome.exitCode()).isOne();
    }

    @Test
    void warningsFailAndDoNotHideEachOther() throws IOException {
        write("pom.xml", "<module>m</module>");
        write("m/pom.xml", "");
        write("m/target/test.classpath", System.getProperty("java.class.path"));
        for (String name : List.of("A", "B")) {
            write("m/src/main/java/p/" + name + ".java", "package p; class " + name + " { private int count; }");
        }

        Commands.Outcome outcome = Commands.attempt(
                List.of(Checkout.path(".ci/lint-java").toString(), root.toString()),
                "m/src/main/java/p/A.java\nm/src/main/java/p/B.java\n",
                Map.of());

        assertThat(outcome.said())
                .contains("A.java:1: warning: [UnusedVariable]", "B.java:1: warning: [UnusedVariable]");
        assertThat(outcome.exitCode()).isEqualTo(Runtime.version().feature() == 25 ? 1 : 0);
    }
}

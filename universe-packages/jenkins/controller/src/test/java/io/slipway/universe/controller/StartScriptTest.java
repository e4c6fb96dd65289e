package io.slipway.universe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import groovy.lang.GroovyClassLoader;
import groovy.lang.GroovyShell;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the start script for Jenkins with Jenkins's version of Groovy, on fakes of the classes that it uses. */
@SlowTest
class StartScriptTest {
    private static final String URL = "jenkins.model.JenkinsLocationConfiguration.get().url";
    private static final String PROPERTY = "slipway.credentials";

    @TempDir
    Path folder;

    private final GroovyClassLoader classes = new GroovyClassLoader(StartScriptTest.class.getClassLoader());

    private static String text(String resource) throws IOException {
        try (InputStream in = StartScriptTest.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @AfterEach
    void close() throws IOException {
        System.clearProperty(PROPERTY);
        classes.close();
    }

    private Object start(String password, String token) throws IOException {
        return start(password, token, "http\\://ci/\nchosen=false");
    }

    private Object start(String password, String token, String url) throws IOException {
        Path credentials = folder.resolve("credentials");
        Files.writeString(credentials, "user=admin\npassword=" + password + "\ntoken=" + token + "\nurl=" + url + "\n");
        System.setProperty(PROPERTY, credentials.toString());
        new GroovyShell(classes).evaluate(text("slipway.groovy"));
        assertThat(credentials).doesNotExist();
        return evaluate("[hudson.model.User.ALL.admin.password,"
                + " hudson.model.User.ALL.admin.getProperty(jenkins.security.ApiTokenProperty).tokenStore.all*.value]"
                + ".flatten()");
    }

    private Object evaluate(String expression) {
        return new GroovyShell(classes).evaluate(expression);
    }

    @BeforeEach
    void loadJenkins() throws IOException {
        for (String each :
                List.of("hudson.model", "jenkins.security", "hudson.security", "jenkins.model", "hudson.slaves")) {
            classes.parseClass(text("jenkins/" + each + ".groovy"), each.replace('.', '_') + ".groovy");
        }
        evaluate("jenkins.model.Jenkins.get().rootDir = new File('" + folder + "')");
    }

    @Test
    void setsTheAdministratorsCredentials() throws IOException {
        String first = "11" + "a".repeat(32);
        String second = "11" + "b".repeat(32);

        assertThat(start("one", first)).isEqualTo(List.of("one", first));
        assertThat(evaluate("jenkins.model.Jenkins.get().authorizationStrategy.allowAnonymousRead"))
                .isEqualTo(false);
        assertThat(evaluate("jenkins.model.Jenkins.get().numExecutors")).isEqualTo(0);
        assertThat(evaluate(URL)).isEqualTo("http://ci/");

        evaluate("jenkins.model.Jenkins.get().numExecutors = 3");
        assertThat(start("two", second)).isEqualTo(List.of("two", second));
        assertThat(evaluate("jenkins.model.Jenkins.get().numExecutors")).isEqualTo(3);

        start("two", second, "http\\://new/\nchosen=false");
        assertThat(evaluate(URL)).as("changed URL of the cluster").isEqualTo("http://new/");
        evaluate(URL + " = 'https://people/'");
        start("two", second);
        assertThat(evaluate(URL)).as("set by a user in Jenkins").isEqualTo("https://people/");
        start("two", second, "http\\://option/\nchosen=true");
        assertThat(evaluate(URL)).as("the package's option").isEqualTo("http://option/");

        // Without credentials nothing changes.
        new GroovyShell(classes).evaluate(text("slipway.groovy"));
        assertThat(evaluate("hudson.model.User.ALL.admin.password")).isEqualTo("two");
    }

    @Test
    void showsANoticeUnlessAUserHasSetAMessage() throws IOException {
        String token = "11" + "a".repeat(32);
        String message = "jenkins.model.Jenkins.get().systemMessage";
        assertThat(start("größe", token, "\nnotice=git is missing")).isEqualTo(List.of("größe", token));
        assertThat(evaluate(message)).isEqualTo("[Slipway] git is missing");
        start("one", token);
        assertThat(evaluate(message)).isNull();
        evaluate(message + " = 'Welcome'");
        start("one", token, "\nnotice=git is missing");
        assertThat(evaluate(message)).isEqualTo("Welcome");
    }

    @Test
    void hidesTheDeprecationWarningOnlyForAgentsOfPools() throws IOException {
        evaluate(text("slipway.groovy"));
        Filter filter = Logger.getLogger("hudson.slaves.SlaveComputer").getFilter();
        String warning = "\" is connecting with the \"-jnlpUrl\" argument, which is deprecated.";
        assertThat(filter.isLoggable(new LogRecord(Level.WARNING, "Agent \"slipway-a-7609f662" + warning)))
                .isFalse();
        assertThat(filter.isLoggable(new LogRecord(Level.WARNING, "Agent \"mac" + warning)))
                .isTrue();
    }

    /** A Jenkins whose set-up fails. */
    public static void main(String[] args) throws IOException {
        StartScriptTest jenkins = new StartScriptTest();
        jenkins.folder = Path.of(args[0]);
        jenkins.loadJenkins();
        try {
            jenkins.start("one", "my-new-token");
        } finally {
            System.exit(0); // Jenkins ignores errors of scripts
        }
    }

    @Test
    void failedSetUpEndsTheController() throws Exception {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@src/test/java.options",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        StartScriptTest.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("setting up its administrator failed");
        assertThat(java.waitFor()).isOne();
    }
}

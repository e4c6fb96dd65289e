package io.slipway.universe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import groovy.lang.GroovyClassLoader;
import groovy.lang.GroovyShell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the start script for Jenkins with Jenkins's version of Groovy, on fakes of the classes that it uses. */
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

    @Test
    void setsTheAdministratorsCredentials() throws IOException {
        for (String each : List.of("hudson.model", "jenkins.security", "hudson.security", "jenkins.model")) {
            classes.parseClass(text("jenkins/" + each + ".groovy"), each.replace('.', '_') + ".groovy");
        }
        evaluate("jenkins.model.Jenkins.get().rootDir = new File('" + folder + "')");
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
}

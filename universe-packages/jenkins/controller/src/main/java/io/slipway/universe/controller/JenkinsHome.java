package io.slipway.universe.controller;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Writes Slipway's settings into the home of a Jenkins, and creates the arguments of its JVM. */
record JenkinsHome(ControllerSettings settings, Path home, Path launch) {
    private static final String CASC_PLUGIN = "configuration-as-code";

    /**
     * Writes the script that sets the administrator's credentials, and configuration as code.
     *
     * @param url the URL for users
     * @param credentials null to keep the present ones
     * @param notice for Jenkins' first page; empty for none
     */
    void write(String url, @Nullable Credentials credentials, String notice) throws IOException {
        Path scripts = Files.createDirectories(home.resolve("init.groovy.d"));
        try (InputStream script = JenkinsHome.class.getResourceAsStream("slipway.groovy")) {
            if (script == null) {
                throw new IOException("slipway.groovy is missing from this program's jar");
            }
            Files.copy(script, scripts.resolve("slipway.groovy"), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.deleteIfExists(credentialsFile());
        if (credentials != null) {
            Properties properties = new Properties();
            properties.setProperty("user", settings.admin());
            properties.setProperty("password", credentials.password());
            properties.setProperty("token", credentials.token());
            properties.setProperty("url", url);
            properties.setProperty("notice", notice);
            properties.setProperty("chosen", String.valueOf(!settings.url().isEmpty()));
            StringWriter text = new StringWriter();
            properties.store(text, null);
            Files.createFile(
                    credentialsFile(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(credentialsFile(), text.toString());
        }
        if (!settings.casc().isEmpty()) {
            Files.writeString(cascFile(), settings.casc());
        }
    }

    /** Checks that the plugin for configuration as code is installed; without it the file would be ignored silently. */
    void check(List<String> plugins) {
        if (!settings.casc().isEmpty() && !plugins.contains(CASC_PLUGIN)) {
            throw new ControllerException("the option controller.casc needs the plugin " + CASC_PLUGIN
                    + ": add it, with its version, to the option plugins.list");
        }
    }

    private Path credentialsFile() {
        return launch.resolve("credentials");
    }

    private Path cascFile() {
        return launch.resolve("jenkins.yaml");
    }

    /** The arguments of its JVM. */
    List<String> arguments(Path war) {
        List<String> all = new ArrayList<>(List.of(
                "-Xmx" + settings.heapMb() + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.awt.headless=true",
                "-DJENKINS_HOME=" + home,
                "-Djenkins.install.runSetupWizard=false",
                "-Djenkins.model.Jenkins.slaveAgentPort=" + (settings.agentPort() == 0 ? -1 : settings.agentPort()),
                "-Djenkins.model.Jenkins.slaveAgentPortEnforce=true",
                "-Dslipway.credentials=" + credentialsFile()));
        if (!settings.casc().isEmpty()) {
            all.add("-Dcasc.jenkins.config=" + cascFile());
        }
        all.addAll(settings.jvmOptions());
        all.addAll(List.of(
                "-jar",
                war.toString(),
                "--enable-future-java", // otherwise Jenkins refuses JDKs that are newer than itself
                "--httpListenAddress=" + settings.host(),
                "--httpPort=" + settings.httpPort(),
                "--prefix=" + settings.prefix(),
                "--webroot=" + launch.resolve("webroot")));
        return all;
    }
}

package io.slipway.universe.controller;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes Slipway's settings into the home of a Jenkins, and creates the arguments of its JVM. */
record JenkinsHome(ControllerSettings settings, Path home, Path launch) {
    private static final String CASC_PLUGIN = "configuration-as-code";

    /**
     * Writes the start scripts with what they read, and configuration as code.
     *
     * @param url the URL for users
     * @param credentials null to keep the present ones
     * @param notice for Jenkins' first page; empty for none
     */
    void write(String url, @Nullable Credentials credentials, String notice) throws IOException {
        writeScripts();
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

    private void writeScripts() throws IOException {
        boolean repositories = !settings.repositories().isEmpty();
        script("slipway.groovy", true);
        script("slipway-health.groovy", true);
        script("slipway-library.groovy", Files.exists(home.resolve("plugins/pipeline-groovy-lib.jpi")));
        script("slipway-pull-requests.groovy", repositories);
        script("slipway-repositories.groovy", repositories);
        copyLibrary();
        if (repositories) {
            Path sandbox = launch.resolveSibling("");
            Json all = Json.array(settings.repositories().stream()
                    .map(one -> one.json(sandbox))
                    .toList());
            Files.writeString(
                    launch.resolve("repositories.json"),
                    Json.object()
                            .with("trust", settings.trust())
                            .with("repositories", all)
                            .toString());
            Files.writeString(serversFile(), Repository.servers(settings.repositories()));
        }
    }

    private void script(String name, boolean wanted) throws IOException {
        Path file = Files.createDirectories(home.resolve("init.groovy.d")).resolve(name);
        Files.deleteIfExists(file);
        if (wanted) {
            try (InputStream script = JenkinsHome.class.getResourceAsStream(name)) {
                Files.copy(Objects.requireNonNull(script, name), file);
            }
        }
    }

    /** The shared library is in this program's jar, so it has the version of the cluster. */
    private void copyLibrary() throws IOException {
        URI address = URI.create(String.valueOf(JenkinsHome.class.getResource("library")));
        try (FileSystem jar = address.isOpaque() ? FileSystems.newFileSystem(address, Map.of()) : null) {
            Path from = jar == null ? Path.of(address) : jar.provider().getPath(address);
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path to = launch.resolve("library")
                            .resolve(from.relativize(file).toString());
                    Files.createDirectories(to.resolveSibling(""));
                    Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private Path serversFile() {
        return launch.resolve("servers.yaml");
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
                "-Dslipway.launch=" + launch,
                "-Dslipway.credentials=" + credentialsFile()));
        List<String> asCode = new ArrayList<>();
        if (!settings.casc().isEmpty()) {
            asCode.add(cascFile().toString());
        }
        if (!settings.repositories().isEmpty()) {
            asCode.add(serversFile().toString());
        }
        if (!asCode.isEmpty()) {
            all.add("-Dcasc.jenkins.config=" + String.join(",", asCode));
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

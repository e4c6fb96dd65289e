package io.slipway.universe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.codehaus.groovy.control.SourceUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControllerPrepareTest {
    private static final String SHA256_OF_WAR = "d8f7a24ba5bd7a2f47b3f5b4f0f0bcd7b2b3b7ad6a3d33a6f8d0b1b6b5d1a1b0";

    @TempDir
    Path sandbox;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Map<String, String> environment = new HashMap<>();
    private FakeFrontDoor frontDoor;

    @BeforeEach
    void task() throws IOException {
        frontDoor = new FakeFrontDoor();
        Files.createDirectories(sandbox.resolve("war/jenkins.war"));
        Files.writeString(sandbox.resolve("war/jenkins.war/jenkins.war"), "a war");
        environment.putAll(Map.of(
                "JENKINS_SERVICE", "ci/jenkins",
                "HOST", "127.0.0.1",
                "PORT_HTTP", "1234",
                "SLIPWAY_URL", frontDoor.url()));
    }

    @AfterEach
    void close() {
        frontDoor.close();
    }

    /** The stand-ins of plugins have other checksums than the real ones. */
    private Map<String, String> checksums = Map.of();

    private int prepare() {
        output.reset();
        return new ControllerPrepare(
                        environment, sandbox, checksums, new PrintStream(output, true, StandardCharsets.UTF_8))
                .run();
    }

    private String file(String name) throws IOException {
        return Files.readString(sandbox.resolve(name));
    }

    @Test
    void createsCredentialsOnceAndStoresThemAsSecrets() throws IOException {
        assertThat(prepare()).isZero();
        String password = frontDoor.secrets.get("ci/jenkins/admin-password");
        assertThat(frontDoor.secrets.get("ci/jenkins/pool-token")).matches("11[0-9a-f]{32}");
        assertThat(file("launch/credentials")).contains("password=" + password);
        assertThat(file("launch/java.args"))
                .contains("--prefix=/service/ci/jenkins", "--httpPort=1234", "slaveAgentPort=-1")
                .doesNotContain(password);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("with a new home")
                .doesNotContain(password);

        assertThat(prepare()).isZero();
        assertThat(file("launch/credentials")).contains("password=" + password);
    }

    @Test
    void jvmReadsTheArgumentFile() throws Exception {
        Path war = Files.createDirectories(sandbox.resolve("war/jenkins.war")).resolve("jenkins.war");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Echo.class.getName());
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(war), manifest);
                InputStream echo = Echo.class.getResourceAsStream("ControllerPrepareTest$Echo.class")) {
            jar.putNextEntry(new ZipEntry(Echo.class.getName().replace('.', '/') + ".class"));
            echo.transferTo(jar);
        }
        environment.put("JENKINS_JVM_OPTIONS", "-Dsaid=a\\b\"c");
        assertThat(prepare()).isZero();
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@launch/java.args")
                .directory(sandbox.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .startsWith("a\\b\"c [--enable-future-java, --httpListenAddress=127.0.0.1, --httpPort=1234,"
                        + " --prefix=/service/ci/jenkins,");
    }

    /** Replaces a war. */
    static final class Echo {
        private Echo() {}

        /** Prints its arguments. */
        public static void main(String[] args) {
            System.out.println(System.getProperty("said") + " " + List.of(args));
        }
    }

    @Test
    void usesTheMastersUrlInsteadOfTheProxyForTasks() throws IOException {
        environment.put("SLIPWAY_TOKEN", "of-the-task");
        assertThat(prepare()).isZero();
        assertThat(file("launch/credentials")).contains("url=\n");
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("set the option service.url");

        frontDoor.masters = """
            {"masters": [
              {"id": "m1", "host": "m1", "port": 1, "role": "follower", "term": 1, "url": "https://10.0.0.1:7070"},
              {"id": "m2", "host": "m2", "port": 1, "role": "leader", "term": 1, "url": "https://10.0.0.2:7070"}]}
            """;
        assertThat(prepare()).isZero();
        assertThat(file("launch/credentials")).contains("url=https\\://10.0.0.2\\:7070/service/ci/jenkins/\n");
    }

    @Test
    void reportsExpectedAndActualChecksum() {
        environment.put("JENKINS_WAR_SHA256", SHA256_OF_WAR);
        assertThat(prepare()).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("expected " + SHA256_OF_WAR, "controller.sha256")
                .containsPattern("the war has the SHA-256 [0-9a-f]{64}");
    }

    @Test
    void startsWithoutSecretsOnlyWithAnExistingHome() throws IOException {
        frontDoor.close();
        assertThat(prepare()).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("cannot request from the cluster: the secret");

        Files.writeString(sandbox.resolve("home/config.xml"), "<hudson/>");
        assertThat(prepare()).isZero();
        assertThat(sandbox.resolve("launch/credentials")).doesNotExist();
    }

    @Test
    void configurationAsCodeNeedsItsPlugin() throws IOException {
        environment.put("JENKINS_CASC", "jenkins:\n  systemMessage: hello\n");
        assertThat(prepare()).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("needs the plugin configuration-as-code");

        Path source = Files.createDirectories(sandbox.resolve("source"));
        try (OutputStream plugin = Files.newOutputStream(source.resolve("configuration-as-code.hpi"))) {
            PluginsTest.write(plugin, "configuration-as-code", "2.0", "");
        }
        environment.put("JENKINS_PLUGINS", "configuration-as-code:2.0");
        environment.put("JENKINS_PLUGIN_SOURCE", source.toString());
        assertThat(prepare()).as(output.toString(StandardCharsets.UTF_8)).isZero();
        Path yaml = sandbox.resolve("launch/jenkins.yaml");
        assertThat(yaml).hasContent("jenkins:\n  systemMessage: hello\n");
        assertThat(file("launch/java.args")).contains("\"-Dcasc.jenkins.config=" + yaml + "\"");
    }

    @Test
    void backsUpTheHomeBeforeANewWarStarts() throws IOException {
        Path backups = sandbox.resolve("kept");
        environment.put("JENKINS_BACKUP", backups.toString());
        assertThat(prepare()).isZero();
        Files.writeString(sandbox.resolve("home/config.xml"), "<hudson/>");
        assertThat(prepare()).isZero();
        assertThat(backups).as("unchanged war").doesNotExist();

        Files.writeString(sandbox.resolve("war/jenkins.war/jenkins.war"), "a newer war");
        environment.put("JENKINS_CASC", "jenkins: {}");
        assertThat(prepare()).as("without the plugin").isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("the war has changed; saved a backup");
        assertThat(prepare()).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .as("repeated attempts must not fill the disk")
                .doesNotContain("the war has changed; saved a backup");
        environment.remove("JENKINS_CASC");
        assertThat(backups).isDirectoryContaining("glob:**/ci_jenkins-*.zip");

        Files.writeString(sandbox.resolve("war/jenkins.war/jenkins.war"), "a third war");
        environment.put("JENKINS_BACKUP", sandbox.resolve("home/config.xml").toString());
        assertThat(prepare()).isEqualTo(1);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("cannot be backed up to", "backup.folder");
    }

    @Test
    void changedSecretOnlyChangesThePasswordOfTheHudsonUser() throws IOException {
        environment.putAll(Map.of("JENKINS_KIND", "hudson", "JENKINS_AGENT_TCP", "true", "PORT_AGENTS", "1235"));
        assertThat(prepare()).isZero();
        assertThat(frontDoor.secrets.get("ci/jenkins/pool-token"))
                .isEqualTo(frontDoor.secrets.get("ci/jenkins/admin-password"));
        Path user = sandbox.resolve("home/users/admin/config.xml");
        String before = Files.readString(user).replace("</fullName>", "</fullName><description>me</description>");
        Files.writeString(user, before);
        frontDoor.secrets.put("ci/jenkins/admin-password", "another");
        assertThat(prepare()).isZero();
        assertThat(Files.readString(user)).isNotEqualTo(before).contains("<description>me</description>");
    }

    @Test
    void reportsAllInvalidSettingsAtOnce() {
        environment.remove("HOST");
        environment.put("JENKINS_HEAP_MB", "much");
        assertThat(prepare()).isEqualTo(2);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("HOST is not set", "JENKINS_HEAP_MB is 'much'");
    }

    @Test
    void refusesATokenOfTheWrongFormBeforeJenkinsGetsIt() {
        frontDoor.secrets.put("ci/jenkins/pool-token", "my-new-token");
        assertThat(prepare()).isOne();
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("ci/jenkins/pool-token", "11 and 32 hexadecimal digits")
                .doesNotContain("my-new-token");
        assertThat(sandbox.resolve("launch/credentials")).doesNotExist();
    }

    @Test
    void newHomeStartsWithoutThePinnedPluginsAndGetsThemLater() throws IOException {
        Path plugins = sandbox.resolve("home/plugins");
        environment.put("JENKINS_PINNED_PLUGINS", "auto");
        try (FakeFrontDoor stopped = new FakeFrontDoor()) {
            environment.put("JENKINS_PLUGIN_SOURCE", stopped.url());
        }
        assertThat(prepare()).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("plugins.source")
                .contains(PinnedPlugins.all().get(0), " more");
        assertThat(file("launch/credentials")).contains("notice=The plugins for pipelines are not installed");

        Files.writeString(sandbox.resolve("home/config.xml"), "<hudson/>");
        environment.put("JENKINS_PLUGIN_SOURCE", frontDoor.url() + "/plugins");
        frontDoor.absentPlugin = "branch-api";
        assertThat(prepare()).isZero();
        assertThat(plugins).as("a part of the set would not load").isEmptyDirectory();

        frontDoor.absentPlugin = "";
        assertThat(prepare()).isZero();
        assertThat(file("launch/credentials")).contains("notice=\n");
        assertThat(List.of(
                        "pipeline-model-definition",
                        "pipeline-groovy-lib",
                        "pipeline-input-step",
                        "credentials-binding",
                        "git",
                        "junit"))
                .allSatisfy(name -> assertThat(plugins.resolve(name + ".jpi")).exists());

        Files.delete(plugins.resolve("junit.jpi"));
        assertThat(prepare()).isZero();
        assertThat(plugins.resolve("junit.jpi")).as("uninstalled by a user").doesNotExist();
        environment.put("JENKINS_PINNED_PLUGINS", "always");
        assertThat(prepare()).isZero();
        assertThat(plugins.resolve("junit.jpi")).exists();
    }

    @Test
    void earlierDefinitionsAndExistingHomesGetNoPinnedPlugins() throws IOException {
        environment.put("JENKINS_PLUGIN_SOURCE", frontDoor.url() + "/plugins");
        assertThat(prepare()).isZero();
        Files.writeString(sandbox.resolve("home/config.xml"), "<hudson/>");
        environment.put("JENKINS_PINNED_PLUGINS", "auto");
        assertThat(prepare()).isZero();
        assertThat(sandbox.resolve("home/plugins")).isEmptyDirectory();
    }

    @Test
    void aPluginWithAnotherChecksumIsNotInstalled() throws IOException {
        checksums = PinnedPlugins.checksums();
        environment.put("JENKINS_PLUGIN_SOURCE", frontDoor.url() + "/plugins");
        environment.put("JENKINS_PINNED_PLUGINS", "always");

        assertThat(prepare()).isZero();
        assertThat(output.toString(StandardCharsets.UTF_8)).containsPattern("SHA-256 \\w{64}, expected \\w{64}");
        assertThat(sandbox.resolve("home/plugins")).isEmptyDirectory();
        assertThat(PinnedPlugins.forRepositories()).containsAll(checksums.keySet());
    }

    @Test
    void repositoriesBringTheirPluginsScriptsAndServersUntilTheyAreGone() throws IOException {
        Path scripts = sandbox.resolve("home/init.groovy.d");
        environment.put("JENKINS_PLUGIN_SOURCE", frontDoor.url() + "/plugins");
        environment.put(
                "JENKINS_REPOSITORIES",
                "a,gitea,https://git.test/sub/shop/a,main,false,/shop/pr- b,github,https://github.com/x/b,main,true,/shop/b- ");

        assertThat(prepare()).isZero();
        assertThat(sandbox.resolve("home/plugins/gitea.jpi")).exists();
        assertThat(sandbox.resolve("launch/library/vars/slipwayPipeline.groovy"))
                .exists();
        assertThat(file("launch/servers.yaml"))
                .contains("https://git.test/sub\"")
                .doesNotContain("gitHub");
        assertThat(file("launch/repositories.json")).contains("https://git.test/sub/api/v1", "https://api.github.com");
        assertThat(scripts.toFile().listFiles()).hasSize(5).allSatisfy(script -> {
            SourceUnit.create(script.getName(), Files.readString(script.toPath()))
                    .parse();
        });

        environment.remove("JENKINS_REPOSITORIES");
        assertThat(prepare()).isZero();
        assertThat(scripts.resolve("slipway-repositories.groovy")).doesNotExist();
    }

    @Test
    void restoreDropsTheNodesOfPools() throws IOException {
        Path old = sandbox.resolve("old");
        for (String node : List.of("slipway-mac", "slipway-linux-76099862", "slipway-signpost.big.7609cff5c10e")) {
            Files.writeString(
                    Files.createDirectories(old.resolve("nodes/" + node)).resolve("config.xml"), "<slave/>");
        }
        Path backup = new HomeBackup(old, sandbox.resolve("kept"), "jenkins", Clock.system()).save();
        environment.put("JENKINS_RESTORE", backup.toString());
        assertThat(prepare()).isZero();
        assertThat(sandbox.resolve("home/nodes").toFile().list()).containsExactly("slipway-mac");
    }

    @Test
    void anUpdatedPackageUpdatesThePluginsThatTheHomeHasOnce() throws IOException {
        Path plugins = Files.createDirectories(sandbox.resolve("home/plugins"));
        Files.writeString(sandbox.resolve("home/config.xml"), "<hudson/>");
        Path security = plugins.resolve("script-security.jpi");
        PluginsTest.write(Files.newOutputStream(security), "script-security", "1402.1405.vc96e74964250", "");
        PluginsTest.write(Files.newOutputStream(plugins.resolve("git.jpi")), "git", "99.0", "");
        byte[] vulnerable = Files.readAllBytes(security);
        environment.put("JENKINS_PLUGIN_SOURCE", frontDoor.url() + "/plugins");
        environment.put("JENKINS_PINNED_PLUGINS", "auto");
        frontDoor.absentPlugin = "script-security";
        assertThat(prepare()).isZero();
        assertThat(file("launch/credentials")).contains("may lack security fixes");
        assertThat(security).hasBinaryContent(vulnerable);

        frontDoor.absentPlugin = "";
        assertThat(prepare()).isZero();
        assertThat(new Plugins(plugins, "", "", Map.of(), System.err)
                        .missing(List.of("script-security:1436.1438", "git:99.0")))
                .isEmpty();
        assertThat(plugins.toFile().list()).hasSize(2);

        Files.write(security, vulnerable);
        assertThat(prepare()).isZero();
        assertThat(security).as("downgraded by a user").hasBinaryContent(vulnerable);
    }

    @Test
    void backupsAreNamedAfterTheAppBecauseServiceNamesCanRepeat() {
        environment.put("MARATHON_APP_ID", "/shop/second");
        assertThat(ControllerSettings.of(environment).backupName()).isEqualTo("shop/second");
    }
}

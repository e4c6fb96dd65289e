package io.slipway.universe.controller;

import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes Slipway's settings into the home of a Hudson 3.3, and creates the arguments of its JVM. Only the administrator
 * has permissions, and builds only run on agents.
 */
record HudsonHome(ControllerSettings settings, Path home, Path launch) {
    /** JDK internals that Hudson needs on Java 17. */
    private static final List<String> OPENED = List.of(
            "java.base/java.lang",
            "java.base/java.lang.ref",
            "java.base/java.lang.reflect",
            "java.base/java.lang.invoke",
            "java.base/java.util",
            "java.base/java.util.concurrent",
            "java.base/java.util.concurrent.atomic",
            "java.base/java.io",
            "java.base/java.net",
            "java.base/java.text",
            "java.base/java.nio",
            "java.base/java.security",
            "java.base/sun.nio.ch",
            "java.desktop/java.awt",
            "java.desktop/java.awt.font",
            "java.desktop/java.beans",
            "java.xml/jdk.xml.internal");

    private static final String HEAD = "<?xml version='1.0' encoding='UTF-8'?>\n";
    private static final String HASH = "<passwordHash>[^<]*</passwordHash>";
    private static final int SALT_BYTES = 6;

    /**
     * Writes the settings.
     *
     * @param url the URL for users; empty to keep the present one
     * @param credentials null to keep the present ones
     */
    void write(String url, @Nullable Credentials credentials, Ids ids) throws IOException {
        Path config = home.resolve("config.xml");
        if (!Files.exists(config)) {
            Files.writeString(config, HEAD + "<hudson><numExecutors>0</numExecutors><mode>NORMAL</mode></hudson>\n");
        }
        if (!url.isEmpty()) {
            Files.writeString(
                    home.resolve("hudson.tasks.Mailer.xml"),
                    HEAD + "<hudson.tasks.Mailer_-DescriptorImpl><hudsonUrl>" + url
                            + "</hudsonUrl></hudson.tasks.Mailer_-DescriptorImpl>\n");
        }
        Files.writeString(home.resolve("hudson-security.xml"), security());
        if (credentials != null) {
            Path user = Files.createDirectories(home.resolve("users").resolve(settings.admin()))
                    .resolve("config.xml");
            String hash = "<passwordHash>" + hash(credentials.password(), ids.hex(SALT_BYTES)) + "</passwordHash>";
            String known = Files.exists(user) ? Files.readString(user) : "";
            String changed = known.replaceFirst(HASH, hash);
            Files.writeString(user, changed.equals(known) ? newUser(hash) : changed);
        }
    }

    private String security() {
        return HEAD
                + "<hudsonSecurityManager>\n"
                + "  <useSecurity>true</useSecurity>\n"
                + "  <authorizationStrategy class=\"hudson.security.GlobalMatrixAuthorizationStrategy\">\n"
                + "    <permission>hudson.model.Hudson.Administer:" + settings.admin() + "</permission>\n"
                + "  </authorizationStrategy>\n"
                + "  <securityRealm class=\"hudson.security.HudsonPrivateSecurityRealm\">\n"
                + "    <disableSignup>true</disableSignup>\n"
                + "  </securityRealm>\n"
                + "  <slaveAgentPort>" + settings.agentPort() + "</slaveAgentPort>\n"
                + "</hudsonSecurityManager>\n";
    }

    private String newUser(String hash) {
        return HEAD + "<user><fullName>" + settings.admin() + "</fullName><properties>"
                + "<hudson.security.HudsonPrivateSecurityRealm_-Details>" + hash
                + "</hudson.security.HudsonPrivateSecurityRealm_-Details></properties></user>\n";
    }

    /** Hudson's format: the salt, a colon, and the SHA-256 of the password with the salt in braces. */
    private static String hash(String password, String salt) {
        byte[] salted = (password + "{" + salt + "}").getBytes(StandardCharsets.UTF_8);
        return salt + ":" + HexFormat.of().formatHex(War.digest().digest(salted));
    }

    /** The arguments of its JVM. */
    List<String> arguments(Path war) {
        List<String> all = new ArrayList<>(List.of(
                "-Xmx" + settings.heapMb() + "m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.awt.headless=true",
                "-DHUDSON_HOME=" + home,
                "-DskipInitSetup=true",
                "-Dhudson.udp=0",
                "-Dhudson.DNSMultiCast.disabled=true"));
        OPENED.forEach(opened -> all.add("--add-opens=" + opened + "=ALL-UNNAMED"));
        all.addAll(settings.jvmOptions());
        Path sandbox = launch.toAbsolutePath().getParent();
        all.addAll(List.of(
                "-cp",
                sandbox + "/server/*:" + sandbox + "/node/*",
                "io.slipway.universe.controller.hudson.HudsonServer",
                war.toString(),
                settings.host(),
                Integer.toString(settings.httpPort()),
                settings.prefix(),
                launch.resolve("webroot").toString()));
        return all;
    }
}

package io.slipway.universe.controller;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a controller's home and writes {@code launch/java.args}, with which the task then starts the controller's
 * JVM. Runs in the task's sandbox, where {@code home} is the persistent volume and {@code war} contains the war. Exit
 * codes: 0 done, 1 failed, 2 invalid environment.
 */
public final class ControllerPrepare {
    /** File in the home with the SHA-256 of the war that last started on it. */
    private static final String LAST_WAR = ".slipway-war";

    private final Map<String, String> environment;
    private final Path sandbox;
    private final Map<String, String> checksums;
    private final PrintStream progress;

    /** @param checksums of downloaded plugins, by {@code name:version} */
    ControllerPrepare(
            Map<String, String> environment, Path sandbox, Map<String, String> checksums, PrintStream progress) {
        this.checksums = checksums;
        this.environment = environment;
        this.sandbox = sandbox.toAbsolutePath();
        this.progress = progress;
    }

    /** The program. */
    public static void main(String[] args) throws IOException {
        System.exit(new ControllerPrepare(System.getenv(), Path.of(""), PinnedPlugins.checksums(), System.err).run());
    }

    int run() {
        try {
            prepare(ControllerSettings.of(environment));
            return 0;
        } catch (ConfigException e) {
            progress.println("cannot start the controller: " + e.getMessage());
            return 2;
        } catch (ControllerException | IOException e) {
            progress.println("cannot start the controller: " + e.getMessage());
            return 1;
        }
    }

    private void prepare(ControllerSettings settings) throws IOException {
        War war = War.in(sandbox.resolve("war"), settings.sha256());
        Path home = Files.createDirectories(sandbox.resolve("home"));
        Path launch = Files.createDirectories(sandbox.resolve("launch"));
        boolean known = Files.exists(home.resolve("config.xml"));
        if (!settings.restore().isEmpty() && !known) {
            progress.println("restoring the home from " + settings.restore());
            HomeRestore.from(Path.of(settings.restore()), home);
            known = true;
        } else if (known && !settings.backup().isEmpty()) {
            backUpBeforeNewWar(war, home, settings);
        }
        WholeFile.replace(home.resolve(LAST_WAR), war.sum()); // now, so that failing starts do not repeat the backup
        Credentials credentials = credentials(settings, known);
        String url = url(settings);
        List<String> arguments;
        if (settings.kind() == Kind.HUDSON) {
            HudsonHome hudson = new HudsonHome(settings, home, launch);
            hudson.write(url, credentials, Ids.secure());
            arguments = hudson.arguments(war.file());
        } else {
            if (credentials != null) {
                credentials.checkForJenkins(settings.service());
            }
            JenkinsHome jenkins = new JenkinsHome(settings, home, launch);
            Plugins folder =
                    new Plugins(home.resolve("plugins"), settings.pluginSource(), war.version(), checksums, progress);
            String missing = PinnedPlugins.install(settings, home, !known, folder);
            if (!missing.isEmpty()) {
                progress.println(missing);
            }
            List<String> plugins = folder.install(Stream.concat(
                            settings.plugins().stream(),
                            settings.repositories().isEmpty()
                                    ? Stream.empty()
                                    : PinnedPlugins.forRepositories().stream())
                    .toList());
            if (settings.agentPort() != 0) {
                // needed by agents that connect by TCP; new homes do not have it by default
                folder.installFromWar(war.file(), "instance-identity");
            }
            jenkins.check(plugins);
            jenkins.write(url, credentials, missing);
            arguments = jenkins.arguments(war.file());
        }
        Files.writeString(launch.resolve("java.args"), quoted(arguments));
        progress.println("starting controller " + settings.service()
                + (known ? " with its existing home" : " with a new home") + "; "
                + (url.isEmpty() ? settings.prefix() + "/" : url) + ", user"
                + " " + settings.admin() + ", password: slipway secret get " + settings.service()
                + "/" + Credentials.PASSWORD);
    }

    /** Older versions cannot read files that a newer one has changed, so going back needs a backup. */
    private void backUpBeforeNewWar(War war, Path home, ControllerSettings settings) throws IOException {
        Path last = home.resolve(LAST_WAR);
        if (Files.exists(last) && Files.readString(last).equals(war.sum())) {
            return;
        }
        Path folder = Path.of(settings.backup());
        try {
            Path saved = new HomeBackup(home, folder, settings.backupName(), Clock.system()).save();
            progress.println("the war has changed; saved a backup of the home as " + saved);
        } catch (IOException e) {
            throw new ControllerException("the war has changed, and the home cannot be backed up to " + folder + ":"
                    + " " + e + ". Correct the option backup.folder, or go back to the earlier war");
        }
    }

    /** The controller's URL for users; empty if unknown. */
    private String url(ControllerSettings settings) {
        if (!settings.url().isEmpty()) {
            return settings.url();
        }
        try {
            return FrontDoor.address(environment) + settings.prefix() + "/";
        } catch (ControllerException e) {
            progress.println(
                    e.getMessage() + ". Links in mails and build results need it: set the option service.url.");
            return "";
        }
    }

    /**
     * With an existing home the controller can start without the cluster's secrets, because its users are stored there.
     */
    private @Nullable Credentials credentials(ControllerSettings settings, boolean known) {
        String password = environment.getOrDefault("JENKINS_ADMIN_PASSWORD", "");
        String token = environment.getOrDefault("JENKINS_POOL_TOKEN", "");
        if (!password.isBlank() && !token.isBlank()) {
            return new Credentials(password.strip(), token.strip());
        }
        try {
            return Credentials.of(
                    settings.kind(), settings.service(), Credentials.frontDoor(environment), Ids.secure());
        } catch (ControllerException e) {
            if (!known) {
                throw e;
            }
            progress.println(e.getMessage() + ". The controller starts with its existing passwords.");
            return null;
        }
    }

    /** Formats an argument file for the {@code java} command. */
    private static String quoted(List<String> arguments) {
        return arguments.stream()
                .map(argument -> "\"" + argument.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n")
                .collect(Collectors.joining());
    }
}

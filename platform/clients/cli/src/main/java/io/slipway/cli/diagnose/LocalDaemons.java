package io.slipway.cli.diagnose;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * The configuration files of masters and agents on this machine.
 *
 * @param settings of each readable file
 */
record LocalDaemons(List<Properties> settings) {
    /**
     * The front door of a cluster.
     *
     * @param urls of the masters, with commas in between
     * @param certificates the trusted certificates, in PEM format; empty without TLS
     */
    record FrontDoor(String urls, Optional<String> certificates) {}

    /** Skips files that cannot be read: the archive lists them. */
    static LocalDaemons of(List<Path> configs) {
        List<Properties> settings = new ArrayList<>();
        for (Path config : configs) {
            Properties one = new Properties();
            try (Reader reader = Files.newBufferedReader(config)) {
                one.load(reader);
            } catch (IOException | IllegalArgumentException e) {
                continue;
            }
            settings.add(one);
        }
        return new LocalDaemons(settings);
    }

    /** The home folders, with the logs. */
    List<Path> homes() {
        return settings.stream()
                .map(one -> one.getProperty("home", ""))
                .filter(home -> !home.isEmpty())
                .map(Path::of)
                .toList();
    }

    /** The front door of the master on this machine, else those in the agent's configuration. */
    Optional<FrontDoor> frontDoor() {
        return settings.stream()
                .filter(one -> one.containsKey("members"))
                .findFirst()
                .map(master -> new FrontDoor(address(master), certificates(master)))
                .or(() -> settings.stream()
                        .filter(one -> one.containsKey("masters"))
                        .findFirst()
                        .map(agent -> new FrontDoor(agent.getProperty("masters"), certificates(agent))));
    }

    private static String address(Properties master) {
        String host = master.getProperty("hostname", "127.0.0.1");
        return (master.containsKey("tls-folder") ? "https://" : "http://")
                + (host.contains(":") ? "[" + host + "]" : host) + ":" + master.getProperty("port", "7070");
    }

    /** A front door may use a certificate that the cluster did not issue; that one is trusted, too. */
    private static Optional<String> certificates(Properties settings) {
        StringBuilder pem = new StringBuilder();
        String folder = settings.getProperty("tls-folder", "");
        List<Path> files = new ArrayList<>();
        if (!folder.isEmpty()) {
            files.add(Path.of(folder, "ca.pem"));
        }
        if (settings.containsKey("tls-certificate")) {
            files.add(Path.of(settings.getProperty("tls-certificate")));
        }
        for (Path file : files) {
            try {
                pem.append(Files.readString(file)).append('\n');
            } catch (IOException e) {
                return Optional
                        .empty(); // only root and the daemon can read it; the request then fails with a clear message
            }
        }
        return pem.isEmpty() ? Optional.empty() : Optional.of(pem.toString());
    }
}

package io.slipway.runtime.jdk;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;

/**
 * How to install Java on a system. A system has packages of only a few versions, so a package is named only where it is
 * known to exist.
 *
 * @param system {@code ID} and {@code VERSION_ID} of {@code /etc/os-release}, such as {@code debian 13}; or {@code mac}
 */
public record JavaAdvice(String system) {
    private static final String MAC = "mac";
    private static final String RHEL = "(rhel|centos|rocky|almalinux|ol) ";
    private static final String APT = "apt-get install openjdk-N-jre-headless";
    private static final String DNF = "dnf install java-N-openjdk-headless";

    private record Packaged(String systems, String command, Set<Integer> majors) {}

    private static final List<Packaged> PACKAGED = List.of(
            new Packaged("debian 1[12]", APT, Set.of(17)),
            new Packaged("debian 13", APT, Set.of(21, 25)),
            new Packaged("ubuntu 2[024][.]04", APT, Set.of(17, 21)),
            new Packaged("ubuntu 2[246][.]04", APT, Set.of(25)),
            new Packaged(RHEL + "[89]([.].*)?", DNF, Set.of(17, 21)),
            new Packaged(RHEL + "10([.].*)?", DNF, Set.of(21)),
            new Packaged(RHEL + "(9|10)([.].*)?", DNF, Set.of(25)),
            new Packaged(MAC, "brew install openjdk@N", Set.of(17, 21, 25)));

    /** For the machine of this process. Blocks. */
    public static JavaAdvice forThisMachine() {
        Properties release = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of("/etc/os-release"))) {
            release.load(reader);
        } catch (IOException e) {
            return new JavaAdvice(System.getProperty("os.name").startsWith("Mac") ? MAC : "unknown");
        }
        return new JavaAdvice((release.getProperty("ID") + " " + release.getProperty("VERSION_ID")).replace("\"", ""));
    }

    /** What to do to get one of these versions, of which there is at least one; the first is preferred. */
    public String install(List<Integer> majors) {
        for (int major : majors) {
            for (Packaged packaged : PACKAGED) {
                if (system.matches(packaged.systems) && packaged.majors.contains(major)) {
                    return "run '" + packaged.command.replace("N", String.valueOf(major)) + "'";
                }
            }
        }
        return "unpack a JDK " + majors.get(0) + " from https://adoptium.net/temurin/releases/ into /opt/java";
    }
}

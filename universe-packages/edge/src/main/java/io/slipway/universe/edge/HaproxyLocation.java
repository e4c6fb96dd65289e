package io.slipway.universe.edge;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the program {@code haproxy}. */
final class HaproxyLocation {
    /** The default of the option {@code service.haproxy}: where Linux distributions install it. */
    static final String USUAL = "/usr/sbin/haproxy";

    private HaproxyLocation() {}

    /**
     * The configured program. If that is the default and missing, the one on the path, as from Homebrew.
     *
     * @param path the variable {@code PATH}
     */
    static Optional<String> find(String configured, String path, Predicate<Path> executable) {
        Stream<String> onPath = Stream.of(path.split(":"))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> folder + "/haproxy");
        return Stream.concat(Stream.of(configured), configured.equals(USUAL) ? onPath : Stream.empty())
                .filter(program -> executable.test(Path.of(program)))
                .findFirst();
    }
}

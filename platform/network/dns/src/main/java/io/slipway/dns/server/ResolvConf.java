package io.slipway.dns.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * What this machine's resolver uses for names outside the cluster.
 *
 * @param domains its search domains
 */
record ResolvConf(List<String> servers, List<String> domains) {
    /** The first that exists counts: the others may lead back to this server. */
    static final List<Path> FILES = Stream.of(
                    "/etc/resolv.conf.before-slipway", "/run/systemd/resolve/resolv.conf", "/etc/resolv.conf")
            .map(Path::of)
            .toList();

    static ResolvConf read(List<Path> files) {
        for (Path file : files) {
            try {
                List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
                return new ResolvConf(values(lines, "nameserver"), values(lines, "search|domain"));
            } catch (IOException e) {
                LoggerFactory.getLogger(ResolvConf.class).trace("cannot read {}", file, e);
            }
        }
        return new ResolvConf(List.of(), List.of());
    }

    private static List<String> values(List<String> lines, String keyword) {
        return lines.stream()
                .map(line -> line.replaceFirst("[#;].*", "").strip().split("\\s+", -1))
                .filter(words -> words[0].matches(keyword))
                .flatMap(words -> Stream.of(words).skip(1))
                .toList();
    }
}

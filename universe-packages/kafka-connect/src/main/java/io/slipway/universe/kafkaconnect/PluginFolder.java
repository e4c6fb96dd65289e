package io.slipway.universe.kafkaconnect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The fetched plugins, each in a folder of its own. */
final class PluginFolder {
    private static final List<String> MANIFESTS = List.of(
            "META-INF/services/org.apache.kafka.connect.source.SourceConnector",
            "META-INF/services/org.apache.kafka.connect.sink.SinkConnector");

    private PluginFolder() {}

    /** Searching all classes is slow, so it is left out if each plugin lists its connectors. */
    static Map<String, String> settings(Path folder) throws IOException {
        boolean listed = true;
        try (Stream<Path> plugins = Files.list(Files.createDirectories(folder))) {
            for (Path plugin : plugins.toList()) {
                listed &= listsConnectors(plugin);
            }
        }
        return Map.of(
                "plugin.path",
                folder.toAbsolutePath().toString(),
                "plugin.discovery",
                listed ? "service_load" : "hybrid_warn");
    }

    private static boolean listsConnectors(Path plugin) throws IOException {
        try (Stream<Path> files = Files.walk(plugin)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".jar")).toList()) {
                try (ZipFile jar = new ZipFile(file.toFile())) {
                    if (MANIFESTS.stream().anyMatch(name -> jar.getEntry(name) != null)) {
                        return true;
                    }
                } catch (ZipException e) {
                    throw new IOException(file + " is not a jar; correct the option 'plugins'", e);
                }
            }
        }
        return false;
    }
}

package io.slipway.universe.controller;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;

/**
 * Installs plugins with their dependencies into a home. Plugins that exist in the required version or a newer one are
 * not changed, so a restart needs no network.
 *
 * @see <a href="https://www.jenkins.io/doc/developer/plugin-development/dependencies-and-class-loading/">Plugin
 *     manifests</a>
 */
final class Plugins {
    private static final String VERSION = "Plugin-Version";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** By name: fetched plugins that are not installed yet. */
    private final Map<String, Path> fetched = new HashMap<>();

    private final WebClient web = new WebClient(TIMEOUT);
    private final Path folder;
    private final String source;
    private final String core;
    private final Map<String, String> checksums;
    private final PrintStream progress;

    /**
     * Creates it for one home.
     *
     * @param folder {@code plugins} of the home
     * @param source a folder with {@code name.hpi} or {@code name-version.hpi}, or a URL with
     *     {@code name/version/name.hpi} below it
     * @param core the version of Jenkins; empty if unknown
     * @param checksums of downloads, by {@code name:version}
     */
    Plugins(Path folder, String source, String core, Map<String, String> checksums, PrintStream progress) {
        this.checksums = checksums;
        this.folder = folder;
        this.source = source;
        this.core = core;
        this.progress = progress;
    }

    /**
     * Installs plugins, each in the highest version that another one requires. This includes optional dependencies:
     * Jenkins does not load a plugin if an optional dependency is too old. If one cannot be fetched, none is changed.
     *
     * @param plugins as {@code name:version}
     * @return the names of the plugins and their dependencies
     */
    List<String> install(List<String> plugins) throws IOException {
        Files.createDirectories(folder);
        try {
            List<String> names = fetchAll(plugins);
            for (Map.Entry<String, Path> plugin : fetched.entrySet()) {
                WholeFile.commit(plugin.getValue(), folder.resolve(plugin.getKey() + ".jpi"));
            }
            return names;
        } finally {
            for (Path file : fetched.values()) {
                Files.deleteIfExists(file);
            }
            fetched.clear();
        }
    }

    /** Those of the plugins, each as {@code name:version}, that the home lacks or has in an older version. */
    List<String> missing(List<String> plugins) throws IOException {
        List<String> missing = new ArrayList<>();
        for (String plugin : plugins) {
            String[] parts = plugin.split(":", 2);
            if (!has(parts[0], parts[1])) {
                missing.add(plugin);
            }
        }
        return missing;
    }

    /** Those of the plugins, each as {@code name:version}, that the home has in any version. */
    List<String> present(List<String> plugins) {
        return plugins.stream()
                .filter(plugin -> Files.exists(file(plugin.split(":", 2)[0])))
                .toList();
    }

    private Path file(String name) {
        return fetched.getOrDefault(name, folder.resolve(name + ".jpi"));
    }

    private boolean has(String name, String version) throws IOException {
        return Files.exists(file(name)) && !Versions.isOlder(attribute(file(name), VERSION), version);
    }

    private List<String> fetchAll(List<String> plugins) throws IOException {
        Map<String, String> versions = new HashMap<>();
        Map<String, String> optional = new HashMap<>();
        Deque<String> queue = new ArrayDeque<>(plugins);
        while (!queue.isEmpty()) {
            String[] next = queue.remove().split(":", 2);
            if (next.length != 2 || !next[0].matches("[A-Za-z0-9._-]+") || !next[1].matches("[A-Za-z0-9._-]+")) {
                throw new ControllerException(
                        "plugin '" + String.join(":", next) + "': expected name:version, such as git:5.7.0");
            }
            String chosen = versions.get(next[0]);
            if (chosen == null || Versions.isOlder(chosen, next[1])) {
                Path file = fetch(next[0], next[1]);
                versions.put(next[0], next[1]);
                queue.addAll(dependencies(file, false));
                for (String each : dependencies(file, true)) {
                    String[] pair = each.split(":", 2);
                    optional.merge(pair[0], pair[1], (one, other) -> Versions.isOlder(one, other) ? other : one);
                }
            }
            if (queue.isEmpty()) {
                queue.addAll(outdated(optional));
            }
        }
        return List.copyOf(versions.keySet());
    }

    /** Installed plugins that are older than an optional dependency requires. */
    private List<String> outdated(Map<String, String> optional) throws IOException {
        List<String> found = new ArrayList<>();
        for (Map.Entry<String, String> named : optional.entrySet()) {
            Path file = file(named.getKey());
            if (Files.exists(file) && Versions.isOlder(attribute(file, VERSION), named.getValue())) {
                found.add(named.getKey() + ":" + named.getValue());
            }
        }
        return found;
    }

    /**
     * Installs a plugin that is included in the war, with its dependencies. Does nothing if the war does not include
     * it: then it is part of Jenkins itself.
     */
    void installFromWar(Path war, String name) throws IOException {
        Files.createDirectories(folder);
        try (JarFile jar = new JarFile(war.toFile())) {
            Set<String> seen = new HashSet<>();
            Deque<String> queue = new ArrayDeque<>(List.of(name));
            while (!queue.isEmpty()) {
                String next = queue.remove();
                ZipEntry entry = jar.getEntry("WEB-INF/detached-plugins/" + next + ".hpi");
                if (entry != null && seen.add(next)) {
                    Path file = folder.resolve(next + ".jpi");
                    if (!Files.exists(file)) {
                        progress.println("plugin " + next + " from the war");
                        copy(jar, entry, file);
                    }
                    // Also for an existing plugin: an interrupted start may not have installed its dependencies.
                    dependencies(file, false).forEach(need -> queue.add(need.split(":", 2)[0]));
                }
            }
        }
    }

    private static void copy(JarFile jar, ZipEntry entry, Path file) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            WholeFile.replace(file, null, in::transferTo);
        }
    }

    private Path fetch(String name, String version) throws IOException {
        if (has(name, version)) {
            return file(name);
        }
        progress.println("plugin " + name + " " + version);
        Path partial = folder.resolve(name + ".jpi.partial");
        fetched.put(name, partial);
        if (source.matches("https?://.*")) {
            download(
                    URI.create(source.replaceFirst("/+$", "") + "/" + name + "/" + version + "/" + name + ".hpi"),
                    partial);
            String expected = checksums.get(name + ":" + version);
            if (expected != null && !expected.equals(Sha256.of(partial))) {
                throw new ControllerException(source + " returned " + name + ":" + version + " with the SHA-256 "
                        + Sha256.of(partial) + ", expected " + expected + "; check the option plugins.source");
            }
        } else {
            Files.copy(local(name, version), partial, StandardCopyOption.REPLACE_EXISTING);
        }
        String got = attribute(partial, "Short-Name") + ":" + attribute(partial, VERSION);
        if (Versions.isOlder(attribute(partial, VERSION), version) || !got.startsWith(name + ":")) {
            throw new ControllerException(
                    source + " returned the plugin " + got + ", expected " + name + ":" + version);
        }
        String needed = attribute(partial, "Jenkins-Version");
        if (!core.isEmpty() && !needed.isEmpty() && Versions.isOlder(core, needed)) {
            throw new ControllerException("the plugin " + got + " needs Jenkins " + needed + " and does not load in"
                    + " " + core + "; set an older version in the option plugins.list, or use a newer war");
        }
        return partial;
    }

    private Path local(String name, String version) {
        Path where = Path.of(source.replaceFirst("^file:/+", "/"));
        for (String file : List.of(name + "-" + version + ".hpi", name + ".hpi", name + ".jpi")) {
            if (Files.isRegularFile(where.resolve(file))) {
                return where.resolve(file);
            }
        }
        throw new ControllerException("plugin " + name + ":" + version + " not found in " + where + ", expected " + name
                + "-" + version + ".hpi or " + name + ".hpi");
    }

    private void download(URI address, Path file) {
        String failure = "cannot download " + WebClient.shown(address) + ": ";
        try {
            HttpResponse<InputStream> answer =
                    web.send(HttpRequest.newBuilder(address).build());
            try (InputStream in = answer.body()) {
                if (answer.statusCode() != 200) {
                    throw new ControllerException(
                            failure + "status " + answer.statusCode() + "; check the plugin's name and version");
                }
                Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new ControllerException(
                    failure + e + "; without internet access, set the option plugins.source to a folder");
        }
    }

    /** The required or the optional dependencies, as {@code name:version}. */
    private static List<String> dependencies(Path file, boolean optional) throws IOException {
        String all = attribute(file, "Plugin-Dependencies");
        return List.of(all.split(",")).stream()
                .filter(each -> !each.isBlank() && each.contains("resolution:=optional") == optional)
                .map(each -> each.replaceFirst(";.*", "").strip())
                .toList();
    }

    private static String attribute(Path file, String name) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            String value =
                    manifest == null ? null : manifest.getMainAttributes().getValue(name);
            return value == null ? "" : value;
        }
    }
}

package io.slipway.cli.command;

import io.slipway.http.LearningTransport;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The clusters that the user has saved. They are in the folder {@code $SLIPWAY_CONFIG}, else {@code ~/.config/slipway}:
 * {@code clusters/} has a folder for each with the files {@code url}, {@code masters}, {@code ca.pem} and {@code
 * token}, and the file {@code current} names the selected one. {@code up/} has the token of each {@code slipway up}
 * that the user runs. All files have mode 0600. Not thread-safe.
 */
public final class SavedClusters {
    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    private final Optional<Path> folder;

    private SavedClusters(Optional<Path> folder) {
        this.folder = folder;
    }

    /**
     * A saved cluster.
     *
     * @param url its URL, or the URLs of several masters with commas in between
     * @param authority file with the trusted certificates; empty for those that Java trusts
     */
    public record Cluster(String name, String url, Optional<Path> authority, Optional<String> token) {}

    /** The clusters of a user with these environment variables. */
    public static SavedClusters of(Map<String, String> environment) {
        String own = environment.getOrDefault("SLIPWAY_CONFIG", "");
        String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        if (!own.isEmpty()) {
            return new SavedClusters(Optional.of(Path.of(own)));
        }
        if (!config.isEmpty()) {
            return new SavedClusters(Optional.of(Path.of(config, "slipway")));
        }
        return new SavedClusters(home.isEmpty() ? Optional.empty() : Optional.of(Path.of(home, ".config", "slipway")));
    }

    /** All clusters, sorted by name. */
    public List<Cluster> all() {
        Optional<Path> clusters = folder.map(path -> path.resolve("clusters")).filter(Files::isDirectory);
        if (clusters.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(clusters.get())) {
            return files.map(path -> path.getFileName().toString())
                    .sorted()
                    .flatMap(name -> find(name).stream())
                    .toList();
        } catch (IOException e) {
            throw failed("read", clusters.get(), e);
        }
    }

    /** The cluster with this name. */
    public Optional<Cluster> find(String name) {
        if (folder.isEmpty() || !name.matches(NAME)) {
            return Optional.empty();
        }
        Path own = folderOf(name);
        return read(own.resolve("url"))
                .map(url -> new Cluster(
                        name,
                        url,
                        Optional.of(own.resolve("ca.pem")).filter(Files::exists),
                        read(own.resolve("token"))));
    }

    /** The selected cluster. */
    public Optional<Cluster> current() {
        return folder.flatMap(path -> read(path.resolve("current"))).flatMap(this::find);
    }

    /**
     * The cluster with this URL, or with one of several URLs with commas in between. The selected cluster comes first.
     */
    public Optional<Cluster> at(String urls) {
        List<String> wanted = List.of(urls.split(","));
        return with(wanted, known -> List.of(known.url.split(","))).or(() -> with(wanted, this::masters));
    }

    private Optional<Cluster> with(List<String> wanted, Function<Cluster, List<String>> addresses) {
        return Stream.concat(current().stream(), all().stream())
                .filter(known -> addresses.apply(known).stream()
                        .anyMatch(master -> wanted.stream().anyMatch(url -> same(master, url))))
                .findFirst();
    }

    /** The URLs that the user gave, and then those that the cluster has named. */
    public List<String> masters(Cluster cluster) {
        return Stream.concat(
                        Stream.of(cluster.url.split(",", -1)),
                        learnt(cluster).stream().map(URI::toString))
                .map(url -> url.strip().replaceAll("/+$", ""))
                .distinct()
                .toList();
    }

    /** The masters that a cluster has named. */
    public List<URI> learnt(Cluster cluster) {
        return LearningTransport.parse(
                read(folderOf(cluster.name).resolve("masters")).orElse(""));
    }

    /** Saves the masters that a cluster has named, unless the folder is read-only: no command fails for that. */
    public void learn(String name, List<URI> masters) {
        try {
            WholeFile.replacePrivate(folderOf(name).resolve("masters"), LearningTransport.text(masters) + "\n");
        } catch (IOException e) {
            return; // the next command tries again
        }
    }

    private static boolean same(String one, String other) {
        return one.strip().replaceAll("/+$", "").equalsIgnoreCase(other.strip().replaceAll("/+$", ""));
    }

    /**
     * Saves a cluster and replaces one with the same name.
     *
     * @param authority the trusted certificates (PEM); empty for those that Java trusts
     */
    public void put(String name, String url, Optional<String> authority) {
        if (!name.matches(NAME)) {
            throw CommandException.usage("'" + name
                    + "' is not a valid cluster name; expected letters, digits, dots, dashes and _, such as prod");
        }
        remove(name);
        write(folderOf(name).resolve("url"), url);
        authority.ifPresent(pem -> write(folderOf(name).resolve("ca.pem"), pem));
    }

    /** Saves a token for a saved cluster. */
    public void putToken(String name, String token) {
        write(folderOf(name).resolve("token"), token);
    }

    /** Deletes the token of a cluster. */
    public void removeToken(String name) {
        delete(folderOf(name).resolve("token"));
    }

    /** Saves the token of the {@code slipway up} at this address, and returns its file. */
    public Path putOwnerToken(URI address, String token) {
        Path file = ownerFile(root(), address);
        write(file, token);
        return file;
    }

    /** The token of the {@code slipway up} at this address, unless the user has logged in there since its start. */
    public Optional<String> ownerToken(URI address) {
        Optional<Path> login =
                at(address.toString()).map(known -> folderOf(known.name).resolve("token"));
        return folder.map(root -> ownerFile(root, address))
                .filter(file -> login.isEmpty()
                        || file.toFile().lastModified() > login.get().toFile().lastModified())
                .flatMap(SavedClusters::read);
    }

    /** A private page that leads to an address with a token. Other users could read that in a browser's arguments. */
    public URI redirect(String address) {
        Path file = root().resolve("up").resolve("open.html");
        write(file, "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=" + address + "\">");
        return file.toUri();
    }

    /** The host is part of the name, because another user can listen at the same port of another address. */
    private static Path ownerFile(Path root, URI address) {
        boolean loopback = List.of("localhost", "0.0.0.0").contains(address.getHost());
        return root.resolve("up").resolve((loopback ? "127.0.0.1" : address.getHost()) + "-" + address.getPort());
    }

    /** Selects a cluster. */
    public void use(String name) {
        write(root().resolve("current"), name);
    }

    /** Deletes a cluster. */
    public void remove(String name) {
        for (String file : List.of("url", "masters", "ca.pem", "token")) {
            delete(folderOf(name).resolve(file));
        }
        delete(folderOf(name));
        if (read(root().resolve("current")).filter(name::equals).isPresent()) {
            delete(root().resolve("current"));
        }
    }

    private Path folderOf(String name) {
        return root().resolve("clusters").resolve(name);
    }

    private Path root() {
        return folder.orElseThrow(() ->
                new CommandException("no folder to save clusters in: set HOME, or set SLIPWAY_CONFIG to a folder"));
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed("read", file, e);
        }
    }

    /** Other users cannot read the file at any time. */
    private static void write(Path file, String text) {
        try {
            Path above = file.toAbsolutePath().getParent();
            if (above != null && !Files.isDirectory(above)) {
                Files.createDirectories(
                        above, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            WholeFile.replacePrivate(file, text + "\n");
        } catch (IOException e) {
            throw failed("write", file, e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failed("delete", file, e);
        }
    }

    private static CommandException failed(String what, Path file, IOException e) {
        return new CommandException("cannot " + what + " " + file + ": " + e + ". Check its permissions, or set"
                + " SLIPWAY_CONFIG to another folder");
    }
}

package io.slipway.packages.repository;

import io.slipway.artifacts.maven.MavenUri;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.cosmosapi.Repository;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the packages of all repositories. If several have the same name and version, the one of the
 * first repository is used, and within a repository the one with the highest release. The entries are sorted by name,
 * repository and release, highest first. The first entry of a name is therefore the default version.
 *
 * @param locks the lock files of all repositories, by the SHA-256 of their content
 * @param addresses the SHA-256 of the files in imported bundles, by their original URL
 * @param failures the repositories that could not be read
 */
public record Catalog(
        List<Entry> entries, Map<String, byte[]> locks, Map<String, String> addresses, List<Failure> failures) {
    public Catalog {
        entries = List.copyOf(entries);
        locks = Map.copyOf(locks);
        addresses = Map.copyOf(addresses);
        failures = List.copyOf(failures);
    }

    /** A package and its repository. */
    public record Entry(StoredPackage stored, Repository source) {
        /** The complete package definition. Decompressed by each call. */
        public PackageDefinition definition() {
            return stored.definition();
        }
    }

    /** A repository that could not be read. */
    public record Failure(Repository repository, CosmosError error) {}

    /** Whether it has all lock files that a package names. */
    public boolean hasLocksOf(PackageDefinition definition) {
        return definition.resourceUrls().stream()
                .filter(url -> url.startsWith("mvn:"))
                .map(url -> MavenUri.parse(url).lock())
                .allMatch(lock -> lock == null || locks.containsKey(lock));
    }

    private record Ranked(Entry entry, int repositoryIndex) {
        String coordinate() {
            return entry.stored.name() + " " + entry.stored.version();
        }

        long release() {
            return entry.stored.releaseVersion();
        }
    }

    /** Merges the contents of the repositories, given in their order. */
    public static Catalog of(List<RepositoryContent> repositories) {
        List<Ranked> all = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        Map<String, byte[]> locks = new LinkedHashMap<>();
        Map<String, String> addresses = new LinkedHashMap<>();
        for (int i = 0; i < repositories.size(); i++) {
            RepositoryContent contents = repositories.get(i);
            for (StoredPackage stored : contents.packages()) {
                all.add(new Ranked(new Entry(stored, contents.repository()), i));
            }
            locks.putAll(contents.locks());
            contents.addresses().forEach(addresses::putIfAbsent);
            if (contents.failure() != null) {
                failures.add(new Failure(contents.repository(), contents.failure()));
            }
        }
        all.sort(Comparator.<Ranked, String>comparing(ranked -> ranked.entry.stored.name())
                .thenComparingInt(Ranked::repositoryIndex)
                .thenComparing(Comparator.comparingLong(Ranked::release).reversed()));
        Map<String, Entry> firsts = new LinkedHashMap<>();
        all.forEach(ranked -> firsts.putIfAbsent(ranked.coordinate(), ranked.entry));
        return new Catalog(List.copyOf(firsts.values()), locks, addresses, failures);
    }

    /**
     * The package with this name and version.
     *
     * @param version null for the default version
     * @throws CosmosException if it does not exist. If a repository could not be read, it may have the package: then
     *     the exception has the type and details of that repository's error
     */
    public Entry get(String name, @Nullable String version) {
        return find(name, version).orElseThrow(() -> new CosmosException(missing(name, version)));
    }

    /** The package with this name and version; the default version if {@code version} is null. */
    public Optional<Entry> find(String name, @Nullable String version) {
        return versions(name).stream()
                .filter(entry -> version == null || entry.stored().version().equals(version))
                .findFirst();
    }

    /** All versions of a package, with the default version first. */
    public List<Entry> versions(String name) {
        return entries.stream()
                .filter(entry -> entry.stored().name().equals(name))
                .toList();
    }

    /** The error for a package that was not found. */
    public CosmosError missing(String name, @Nullable String version) {
        CosmosError missing = version == null || versions(name).isEmpty()
                ? DcosPackages.notFound(name)
                : CosmosError.versionNotFound(name, version);
        if (failures.isEmpty()) {
            return missing;
        }
        CosmosError unread = failures.get(0).error();
        return new CosmosError(
                unread.type(),
                unread.status(),
                missing.message() + " in the repositories that could be read. " + unread.message(),
                unread.data());
    }

    /**
     * Returns the matching packages, each with all its versions; first the promoted ones, then sorted by name.
     *
     * @param query a part of a name, description or tag, ignoring case. With {@code *} it is a case-sensitive pattern
     *     for the complete text. An empty query matches everything
     */
    public List<List<Entry>> search(String query) {
        Predicate<String> fits = query.contains("*") ? glob(query) : part(query);
        Map<String, List<Entry>> byName = entries.stream()
                .collect(
                        Collectors.groupingBy(entry -> entry.stored().name(), LinkedHashMap::new, Collectors.toList()));
        return byName.values().stream()
                .filter(versions -> fits(versions.get(0).stored(), fits))
                .sorted(Comparator.comparing(
                        versions -> !versions.get(0).stored().selected().asBoolean(false)))
                .toList();
    }

    private static boolean fits(StoredPackage stored, Predicate<String> fits) {
        return fits.test(stored.name())
                || fits.test(stored.description())
                || stored.tags().stream().anyMatch(fits);
    }

    private static Predicate<String> part(String query) {
        String lower = query.toLowerCase(Locale.ROOT);
        return text -> text.toLowerCase(Locale.ROOT).contains(lower);
    }

    private static Predicate<String> glob(String query) {
        StringBuilder pattern = new StringBuilder();
        for (String literal : query.split("\\*", -1)) {
            pattern.append(pattern.isEmpty() ? "" : ".*").append(Pattern.quote(literal));
        }
        return Pattern.compile(pattern.toString(), Pattern.DOTALL).asMatchPredicate();
    }

    /** The definitions of its {@link #versions}, each of which is only read when it is used. */
    public Stream<PackageDefinition> releases(String name) {
        return versions(name).stream().map(Entry::definition);
    }
}

package io.slipway.universe.spark.task;

import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of a driver. Addresses with {@code local:} name files that all machines have; the others are fetched into
 * its sandbox.
 */
public final class DriverFiles {
    /** What every driver has; packages must not bring another version. */
    private static final List<String> PROVIDED = Stream.concat(
                    Stream.of("catalyst", "core", "graphx", "mllib", "sql", "streaming", "tags")
                            .map(module -> "org.apache.spark:spark-" + module + "_2.13"),
                    Stream.of("org.scala-lang:scala-library"))
            .toList();

    private static final String LOCAL = "local:";

    private DriverFiles() {}

    /** The addresses to fetch, from lists with commas in between. */
    static Set<String> fetched(String... lists) {
        Set<String> all = new LinkedHashSet<>();
        for (String address : addresses(lists)) {
            if (!address.startsWith(LOCAL)) {
                all.add(address.replaceFirst("^file:/+", "file:///")); // spark-submit sends both forms
            }
        }
        return all;
    }

    static List<String> addresses(String... lists) {
        return Arrays.stream(lists)
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /**
     * Where a driver finds these files, in their order.
     *
     * @param folder the one in its sandbox into which they are fetched
     */
    static List<String> paths(String folder, String... lists) {
        return addresses(lists).stream()
                .map(address -> address.startsWith(LOCAL)
                        ? address.substring(LOCAL.length()).replaceFirst("^//+", "/")
                        : folder + "/" + name(address))
                .distinct()
                .toList();
    }

    /** The address of the libraries in {@code spark.jars.packages}; empty if there are none. */
    static Optional<String> packages(Map<String, String> properties) {
        List<String> packages = addresses(properties.getOrDefault("spark.jars.packages", ""));
        List<String> excluded = new ArrayList<>(PROVIDED);
        addresses(properties.getOrDefault("spark.jars.excludes", "")).stream()
                .filter(one -> one.matches(SubmissionRules.EXCLUSION))
                .forEach(excluded::add);
        return packages.isEmpty()
                ? Optional.empty()
                : Optional.of("mvn:" + String.join(",", packages) + "?exclude=" + String.join(",", excluded));
    }

    /** The name of the file at an address. */
    public static String name(String address) {
        String path = address.replaceFirst("[?#].*", "");
        String name = path.substring(path.lastIndexOf('/') + 1);
        return name.isEmpty() || name.matches("\\.+") ? "file" : name;
    }

    /**
     * Checks the address of a driver's file.
     *
     * @throws IllegalArgumentException if agents cannot fetch it
     */
    public static void check(String address) {
        String scheme;
        try {
            scheme = URI.create(address).getScheme();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + address + "' is not the address of a file: " + e.getMessage(), e);
        }
        if (scheme == null || !Set.of("http", "https", "file", "local").contains(scheme)) {
            throw new IllegalArgumentException("agents cannot fetch '" + address
                    + "', expected http:, https:, file: for a folder that all machines share, or local: for a file"
                    + " that all machines have. 'slipway spark submit' uploads files of your machine");
        }
    }
}

package io.slipway.universe.spark.task;

import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The files of a driver. Addresses with {@code local:} name files that all machines have; the others are fetched into
 * its sandbox.
 */
public final class DriverFiles {
    /** What every driver has; packages must not bring another version. */
    static final String PROVIDED =
            "org.apache.spark:spark-core_2.13,org.apache.spark:spark-sql_2.13," + "org.scala-lang:scala-library";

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

    private static List<String> addresses(String... lists) {
        return Arrays.stream(lists)
                .flatMap(list -> Arrays.stream(list.split(",")))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /** The class path of a driver: its own files come first. */
    static List<String> classPath(String resource, String jars, String extra) {
        List<String> path = new ArrayList<>();
        if (!extra.isEmpty()) {
            path.add(extra);
        }
        path.add("jars/*");
        for (String address : addresses(resource, jars)) {
            if (address.startsWith(LOCAL) && address.endsWith(".jar")) {
                path.add(address.substring(LOCAL.length()).replaceFirst("^//+", "/"));
            }
        }
        path.addAll(List.of("packages/*", "manager/*", ExecutorTask.SPARK + "/*"));
        return path;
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

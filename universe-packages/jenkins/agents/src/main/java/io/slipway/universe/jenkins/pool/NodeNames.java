package io.slipway.universe.jenkins.pool;

import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of agents, {@code slipway-<template>-<mark><random>}. The mark identifies the pool, so that several pools
 * can use one controller and none deletes the nodes of another.
 *
 * @param mark four hexadecimal digits
 * @param random generates four more
 */
public record NodeNames(String mark, Supplier<String> random) {
    private static final Pattern NAME = Pattern.compile("slipway-(.+)-([0-9a-f]{4})[0-9a-f]{4}");

    /** A new name. */
    String next(String template) {
        return "slipway-" + template + "-" + mark + random.get();
    }

    /** Whether this pool created the name. */
    boolean isOurs(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() && matcher.group(2).equals(mark);
    }

    /** The template in the name. */
    static String template(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches() ? matcher.group(1) : "";
    }

    /** The mark of a pool, from the id of its app with that of its cluster's framework. */
    public static String mark(String pool) {
        return String.format("%04x", pool.hashCode() & 0xffff);
    }
}

package io.slipway.universe.postgresql;

import java.nio.file.Path;

/**
 * What {@code pg_controldata} says about a folder of data.
 *
 * @param shutDown whether it was a primary, and was shut down cleanly
 * @param position in the WAL, in bytes
 */
record ControlFile(boolean shutDown, long position, boolean checksums, int segmentMb) {
    static final String PATH = "global/pg_control";

    static ControlFile read(Programs programs, int version, Path data) {
        String text = programs.run(programs.server(version) + "/pg_controldata", data.toString());
        return new ControlFile(
                field(text, "Database cluster state").equals("shut down"),
                Math.max(
                        position(field(text, "Latest checkpoint location")),
                        position(field(text, "Minimum recovery ending location"))),
                !field(text, "Data page checksum version").equals("0"),
                (int) (Long.parseLong(field(text, "Bytes per WAL segment")) >> 20));
    }

    private static String field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("pg_controldata does not print '" + name + "'"));
    }

    private static long position(String text) {
        String[] halves = text.split("/", 2);
        return (Long.parseLong(halves[0], 16) << 32) + Long.parseLong(halves[1], 16);
    }
}

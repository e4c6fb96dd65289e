package io.slipway.deploy;

import java.util.List;

/**
 * A folder that was written from a cluster.
 *
 * @param files relative to it
 * @param needsTakeOver whether it has objects of another folder of that cluster
 * @param warnings what another cluster needs beside the files
 */
public record ExportedFolder(
        String name, String path, List<String> files, boolean needsTakeOver, List<String> warnings) {}

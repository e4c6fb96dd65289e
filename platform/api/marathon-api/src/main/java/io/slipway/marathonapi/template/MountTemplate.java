package io.slipway.marathonapi.template;

import io.slipway.marathonapi.NamedVolume;
import java.util.Map;

/**
 * A volume as one task sees it.
 *
 * @param path where the task has it
 */
public record MountTemplate(String path, boolean readOnly, Source source) {
    /** What is mounted. A {@code field} is the path of the source in the definition, for messages. */
    public sealed interface Source {}

    /** A path of the node. */
    public record Host(String path, String field) implements Source {}

    /** A volume of the container engine, with the options for its driver. */
    public record External(String driver, String name, Map<String, String> options, String field) implements Source {}

    /** A file with the secret that has this name in the definition. */
    public record Secret(String name) implements Source {}

    /** The persistent volume of a single task, which its path identifies. */
    public record Persistent() implements Source {}

    /** A volume that has a name in a group. */
    public record Named(NamedVolume volume, String field) implements Source {}

    /** A folder that the tasks of a group share. */
    public record Shared(String name, boolean persistent) implements Source {}
}

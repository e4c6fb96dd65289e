package io.slipway.universe.jenkins.controller;

import java.util.List;

/**
 * How to run the agent of a node. It reads its credential from file descriptor 3.
 *
 * @param address the URL of its jar
 * @param jar the jar's file name
 * @param javaOptions options for its JVM
 * @param arguments its arguments
 */
public record AgentProgram(String address, String jar, List<String> javaOptions, List<String> arguments) {
    /** Copies the lists. */
    public AgentProgram {
        javaOptions = List.copyOf(javaOptions);
        arguments = List.copyOf(arguments);
    }
}

package io.slipway.benchmarks.nomad;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A scheduler in the comparison. Nodes have the numbers 0 to 2; a single one is 0. */
interface Contender {
    /** A rolling update replaces so many instances at a time. */
    int PARALLEL = 2;

    String name();

    /** The command for a server and an agent in one process, with its state in the folder. */
    List<String> single(Path folder) throws IOException;

    /** The command for one server of a cluster that has one or three. */
    List<String> server(Path folder, int node, int servers) throws IOException;

    /** Whether the single node can run tasks. */
    boolean isReady() throws IOException;

    /** The server that leads, as this one sees it, once all three have joined. */
    int leader(int node) throws IOException;

    /** Creates or changes a service whose instances run {@code sleep} with this argument. */
    void deploy(int node, String id, int instances, String argument) throws IOException;

    void remove(String id) throws IOException;

    /** The number of its instances that the API reports as running. */
    int running(String id) throws IOException;

    /** The command that shows the state of the cluster. */
    List<String> status();
}

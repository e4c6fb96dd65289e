package io.slipway.cli.diagnose;

import io.slipway.http.HttpTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The part of {@code slipway diagnose} that needs only the API of a cluster. */
public final class ClusterArchive {
    private ClusterArchive() {}

    /**
     * Collects and writes it, without secrets. Blocks.
     *
     * @param about begins its {@code README.txt}
     * @return what is missing
     */
    public static List<String> write(HttpTransport frontDoor, Path file, String about) throws IOException {
        Bundle bundle = new Bundle();
        new ClusterFacts(frontDoor, bundle, name -> {}).gather();
        bundle.write(file, about);
        return bundle.missing();
    }
}

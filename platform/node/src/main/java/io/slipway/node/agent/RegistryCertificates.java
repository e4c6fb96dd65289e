package io.slipway.node.agent;

import io.slipway.client.Images;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.json.JsonCodec;
import io.slipway.overview.images.ClusterImagesApi;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the certificates of the cluster's registries where engines and buildah look for them. Each counts for its own
 * addresses only, and neither program needs a restart.
 */
final class RegistryCertificates implements FeedFollower.Copy {

    /** Those of Docker, and of podman and buildah. */
    static final List<Path> FOLDERS = List.of(Path.of("/etc/docker/certs.d"), Path.of("/etc/containers/certs.d"));

    private static final Logger LOG = LoggerFactory.getLogger(RegistryCertificates.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final List<Path> folders;
    private final String name;
    private Optional<Map<String, String>> written = Optional.empty();

    /** @param home of the agent, which tells its files from those of people and of other agents */
    RegistryCertificates(List<Path> folders, Path home) {
        this.folders = folders;
        this.name = "slipway-" + Sha256.of(home.toString()).substring(0, 8) + ".crt";
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.get(ClusterImagesApi.FOR_NODES);
    }

    @Override
    public void accept(byte[] page) {
        Map<String, String> wanted = new HashMap<>();
        for (Images.Registry registry :
                JsonCodec.PLAIN.read(page, Images.Registries.class).registries()) {
            registry.certificate()
                    .ifPresent(pem -> registry.addresses().stream()
                            .filter(address -> address.matches("[A-Za-z0-9][A-Za-z0-9.:-]*"))
                            .forEach(address -> wanted.putIfAbsent(address, pem)));
        }
        if (!written.equals(Optional.of(wanted))) {
            written = Optional.of(wanted);
            for (Path folder : folders) {
                try {
                    write(folder, wanted);
                } catch (IOException e) {
                    LOG.warn("this node cannot trust the registries {}: {}", wanted.keySet(), e.toString());
                }
            }
        }
    }

    private void write(Path folder, Map<String, String> wanted) throws IOException {
        for (Map.Entry<String, String> one : wanted.entrySet()) {
            Path file = readable(folder.resolve(one.getKey())).resolve(name);
            WholeFile.replace(file, one.getValue());
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
        if (Files.isReadable(folder)) {
            try (DirectoryStream<Path> addresses = Files.newDirectoryStream(folder)) {
                for (Path address : addresses) {
                    if (!wanted.containsKey(String.valueOf(address.getFileName())) && Files.isDirectory(address)) {
                        Files.deleteIfExists(address.resolve(name));
                    }
                }
            }
        }
    }

    /** Builds run as other users, whatever the agent's umask is. */
    private static Path readable(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            readable(Objects.requireNonNull(folder.getParent()));
            Files.setPosixFilePermissions(Files.createDirectory(folder), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return folder;
    }
}

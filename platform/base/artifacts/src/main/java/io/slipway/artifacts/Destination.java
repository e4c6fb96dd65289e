package io.slipway.artifacts;

import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;

/** The source and the destination of an item, validated before any download starts. */
record Destination(URI source, Path sandbox, Path path) {

    /** @throws ArtifactException BAD_URI */
    static Destination of(FetchItem item, Path sandbox) {
        String sha256 = item.sha256();
        if (sha256 != null && !Sha256.isOne(sha256.toLowerCase(Locale.ROOT))) {
            throw bad(item, "its sha256 '" + sha256 + "' is not 64 hexadecimal digits");
        }
        if (MavenUri.isOne(item.uri())) {
            MavenUri.parse(item.uri());
            if (sha256 != null) {
                throw bad(item, "a mvn: address can have a lock, but no sha256");
            }
            return new Destination(
                    URI.create("mvn:x"),
                    sandbox,
                    inside(item, sandbox, item.outputFile() == null ? "" : item.outputFile()));
        }
        URI source = source(item);
        String output = item.outputFile();
        return new Destination(source, sandbox, inside(item, sandbox, output == null ? name(item, source) : output));
    }

    private static URI source(FetchItem item) {
        try {
            URI uri = item.uri().startsWith("/") ? new URI("file", null, item.uri(), null) : new URI(item.uri());
            String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            if (scheme.equals("file") && uri.getPath() != null) {
                return uri;
            }
            if (!scheme.matches("https?") || uri.getHost() == null) {
                throw bad(item, "expected http:, https:, file:, mvn: or an absolute path");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw bad(item, e.getReason());
        }
    }

    private static String name(FetchItem item, URI source) {
        String path = source.getPath() == null ? "" : source.getPath();
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (name.isEmpty()) {
            throw bad(item, "it has no file name; set one with destPath");
        }
        return name;
    }

    private static Path inside(FetchItem item, Path sandbox, String output) {
        Path path = sandbox.resolve(output).normalize();
        if (Path.of(output).isAbsolute() || !path.startsWith(sandbox.normalize())) {
            throw bad(item, "its destination '" + output + "' is outside of the sandbox");
        }
        return path;
    }

    private static ArtifactException bad(FetchItem item, String why) {
        return new ArtifactException(Code.BAD_URI, "cannot fetch '" + item.uri() + "': " + why);
    }

    /** The folder of the file, or into which an archive is unpacked. */
    Path parent() {
        Path parent = path.getParent();
        return parent == null ? sandbox : parent;
    }

    /** Creates a folder, and checks that no link in the sandbox leads out of it. */
    Path folder(Path folder) {
        try {
            Path existing = folder;
            while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null) {
                existing = existing.getParent();
            }
            if (!existing.toRealPath().startsWith(sandbox.toRealPath())) {
                throw new ArtifactException(
                        Code.BAD_URI, "cannot fetch into " + folder + ": a link leads out of the sandbox");
            }
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw ArtifactException.local("create the folder", folder, e);
        }
    }
}

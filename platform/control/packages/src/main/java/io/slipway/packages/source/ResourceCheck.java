package io.slipway.packages.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks the addresses in {@code resource.json}, and their lock files. */
final class ResourceCheck {
    private final Path release;
    private final JsonFile resource;
    private final List<Finding> findings;

    ResourceCheck(Path release, JsonFile resource, List<Finding> findings) {
        this.release = release;
        this.resource = resource;
        this.findings = findings;
    }

    void run() {
        for (Map.Entry<String, JsonNode> uri :
                resource.json().at("/assets/uris").properties()) {
            int line = resource.line("/assets/uris/" + uri.getKey());
            String text = uri.getValue().asText();
            if (MavenUri.isOne(text)) {
                maven(uri.getKey(), text, line);
            } else {
                address(uri.getKey(), text, line);
            }
        }
    }

    private void address(String alias, String text, int line) {
        String scheme;
        try {
            scheme = String.valueOf(new URI(text).getScheme());
        } catch (URISyntaxException e) {
            scheme = "";
        }
        if (!List.of("http", "https", "file").contains(scheme)) {
            error(
                    line,
                    "the address '" + text + "' of '" + alias + "' cannot be fetched",
                    "use an http:, https:, file: or mvn: address");
        }
    }

    private void maven(String alias, String text, int line) {
        String lock = "run 'slipway package lock " + release + "'";
        MavenUri uri;
        try {
            uri = MavenUri.parse(text);
        } catch (ArtifactException e) {
            error(line, String.valueOf(e.getMessage()), "correct the address of '" + alias + "'");
            return;
        }
        if (uri.lock() == null) {
            error(line, "the Maven files of '" + alias + "' are not locked, so they can differ between agents", lock);
            return;
        }
        Path file = release.resolve(alias + ".lock");
        try {
            LockFile known = LockFile.parse(Files.readString(file));
            if (!known.sha256().equals(uri.lock()) || !known.request().equals(uri.unlocked())) {
                error(line, "the lock file " + file.getFileName() + " is not the one of '" + alias + "'", lock);
            }
        } catch (IOException e) {
            error(line, "the lock file " + file.getFileName() + " of '" + alias + "' cannot be read", lock);
        } catch (ArtifactException e) {
            findings.add(Finding.error(file, 0, String.valueOf(e.getMessage()), lock));
        }
    }

    private void error(int line, String message, String fix) {
        findings.add(Finding.error(resource.path(), line, message, fix));
    }
}

package io.slipway.packages.repository;

import io.slipway.cosmosapi.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads repositories of this machine without a cluster. */
public final class LocalCatalog {
    private LocalCatalog() {}

    /**
     * Reads folders of package sources and repository files; the first that has a package is used.
     *
     * @throws IOException if one cannot be read; the message names it
     */
    public static Catalog read(List<Path> paths) throws IOException {
        List<RepositoryContent> contents = new ArrayList<>();
        for (Path path : paths) {
            if (!Files.isDirectory(path) && !Files.isRegularFile(path)) {
                throw new IOException("there is no folder or file " + path);
            }
            try {
                PackageJson.Content content = new LocalRepository(path).read(size -> {});
                Repository repository =
                        new Repository(path.toString(), path.toUri().toString());
                contents.add(new RepositoryContent(repository, content.packages(), content.locks(), Map.of(), null));
            } catch (IllegalArgumentException e) {
                throw new IOException(path + " is not a repository: " + e.getMessage(), e);
            }
        }
        return Catalog.of(contents);
    }
}

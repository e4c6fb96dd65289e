package io.slipway.packages.bundle;

import io.slipway.cosmosapi.Repository;
import io.slipway.runtime.files.Sha256;
import java.util.Optional;

/** The URL of an imported bundle in the list of repositories: {@code bundle:<SHA-256 of its manifest>}. Pure. */
public final class BundleUri {
    /** The beginning of the URL. */
    public static final String SCHEME = "bundle:";

    private BundleUri() {}

    /** The id of the bundle; empty if the repository is not one. */
    public static Optional<String> id(Repository repository) {
        return Optional.of(repository.uri())
                .filter(uri -> uri.startsWith(SCHEME))
                .map(uri -> uri.substring(SCHEME.length()))
                .filter(Sha256::isOne);
    }
}

package io.slipway.packages.repository;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.Repository;
import io.slipway.cosmosapi.RepositoryAddRequest;
import io.slipway.cosmosapi.RepositoryDeleteRequest;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.replication.Decision;
import java.util.ArrayList;
import java.util.List;

/**
 * The ordered list of repositories. Pure. Initially it contains the distribution's own repository. This one is stored
 * with a symbolic URL, so that the list stays valid if the distribution moves to another folder.
 */
final class RepositoryCore implements Core<RepositoryCore.ListChanged> {
    /** The URL that represents the distribution's own repository. */
    static final String OWN_URI = "slipway:universe";

    private static final StoredCodec CODEC =
            new StoredCodec(JsonCodec.PLAIN, "the package manager", "version").with("repositories", ListChanged.class);

    private final Repository own;

    /** Changed on the loop only, and read by any thread. */
    private volatile List<Repository> repositories;

    /**
     * The list has changed.
     *
     * @param repositories the complete list, in order
     */
    record ListChanged(List<Repository> repositories) {
        ListChanged {
            repositories = List.copyOf(repositories);
        }
    }

    /** @param own the distribution's own repository with its actual URL */
    RepositoryCore(Repository own) {
        this.own = own;
        this.repositories = List.of(stored(own));
    }

    /** The repositories in order, with their actual URLs. */
    List<Repository> repositories() {
        return repositories.stream().map(this::actual).toList();
    }

    /** @throws CosmosException if the list contains the repository already, or the index is out of range */
    Decision<ListChanged, Void, List<Repository>> add(RepositoryAddRequest request) {
        Repository added = request.repository();
        boolean name =
                repositories().stream().anyMatch(present -> present.name().equals(added.name()));
        boolean uri = repositories().stream().anyMatch(present -> present.uri().equals(added.uri()));
        if (name || uri) {
            throw new CosmosException(already(added, name, uri));
        }
        int index = request.index() == null ? repositories.size() : request.index();
        if (index < 0 || index > repositories.size()) {
            throw new CosmosException(CosmosError.of(
                            "RepositoryAddIndexOutOfBounds",
                            "Index out of range: " + index + ", expected 0 to " + repositories.size())
                    .with("attempted", JsonNodeFactory.instance.numberNode(index))
                    .with("max", JsonNodeFactory.instance.numberNode(repositories.size())));
        }
        List<Repository> changed = new ArrayList<>(repositories);
        changed.add(index, stored(added));
        return changed(changed);
    }

    /** @throws CosmosException if the list does not contain the repository */
    Decision<ListChanged, Void, List<Repository>> delete(RepositoryDeleteRequest request) {
        List<Repository> changed = repositories.stream()
                .filter(repository -> !request.fits(actual(repository)))
                .toList();
        if (changed.size() == repositories.size()) {
            throw new CosmosException(notPresent(request));
        }
        return changed(changed);
    }

    private Decision<ListChanged, Void, List<Repository>> changed(List<Repository> list) {
        return new Decision<>(
                List.of(new ListChanged(list)),
                List.of(),
                list.stream().map(this::actual).toList());
    }

    private static CosmosError already(Repository added, boolean name, boolean uri) {
        List<String> words = new ArrayList<>();
        if (name) {
            words.add("name [" + added.name() + "]");
        }
        if (uri) {
            words.add("URI [" + added.uri() + "]");
        }
        CosmosError error = CosmosError.of(
                "RepositoryAlreadyPresent",
                "Repository " + String.join(" and ", words) + (words.size() > 1 ? " are" : " is")
                        + " already present in the list");
        error = name ? error.with("name", added.name()) : error;
        return uri ? error.with("uri", added.uri()) : error;
    }

    private static CosmosError notPresent(RepositoryDeleteRequest request) {
        List<String> words = new ArrayList<>();
        if (request.name() != null) {
            words.add("name [" + request.name() + "]");
        }
        if (request.uri() != null) {
            words.add("URI [" + request.uri() + "]");
        }
        CosmosError error = CosmosError.of(
                "RepositoryNotPresent", "Repository " + String.join(" and ", words) + " is not present in the list");
        error = request.name() == null ? error : error.with("name", request.name());
        return request.uri() == null ? error : error.with("uri", request.uri());
    }

    private Repository stored(Repository repository) {
        return repository.uri().equals(own.uri()) ? new Repository(repository.name(), OWN_URI) : repository;
    }

    private Repository actual(Repository repository) {
        return repository.uri().equals(OWN_URI) ? new Repository(repository.name(), own.uri()) : repository;
    }

    @Override
    public void apply(ListChanged record) {
        repositories = record.repositories;
    }

    @Override
    public byte[] encode(ListChanged record) {
        return CODEC.encode(record);
    }

    @Override
    public ListChanged decode(byte[] bytes) {
        return CODEC.decode(bytes, ListChanged.class);
    }

    @Override
    public byte[] snapshot() {
        return encode(new ListChanged(repositories));
    }

    @Override
    public void restore(byte[] snapshot) {
        repositories = snapshot.length == 0 ? List.of(stored(own)) : decode(snapshot).repositories;
    }
}

package io.slipway.universe.edge;

import io.slipway.client.Secrets;
import java.util.List;
import java.util.Optional;

/** The secrets below the path of this app, which its tasks may read and write. Blocks. */
public interface SecretFolder {
    /** The names below a folder. */
    List<String> list(String folder);

    /** The value of one. */
    Optional<String> find(String name);

    /** Its earlier values, the latest first. */
    List<String> earlier(String name);

    /** Creates or changes one. */
    void put(String name, String value);

    /** Deletes one that nothing uses. */
    void remove(String name);

    /** Those in the store of a cluster. */
    static SecretFolder of(Secrets store, String path) {
        return new SecretFolder() {
            @Override
            public List<String> list(String folder) {
                return store.list(path + "/" + folder);
            }

            @Override
            public Optional<String> find(String name) {
                return store.find(path + "/" + name);
            }

            @Override
            public List<String> earlier(String name) {
                return store.describe(path + "/" + name).stream()
                        .flatMap(secret -> secret.versions().stream().skip(1))
                        .map(version -> store.value(path + "/" + name, version.number()))
                        .toList();
            }

            @Override
            public void remove(String name) {
                store.remove(path + "/" + name);
            }

            @Override
            public void put(String name, String value) {
                if (find(name).isPresent()) {
                    store.change(path + "/" + name, value);
                } else {
                    store.create(path + "/" + name, value);
                }
            }
        };
    }
}

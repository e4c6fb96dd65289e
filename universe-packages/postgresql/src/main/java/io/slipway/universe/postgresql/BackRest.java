package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.runtime.text.S3Region;
import io.slipway.universe.discovery.TaskSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** pgBackRest, configured by variables. Each service has a repository below the location, with a stanza per history. */
final class BackRest {
    private static final String S3 = "s3://";
    private static final String CIPHER = "REPO1_CIPHER_TYPE";
    private static final String PASSPHRASE = "REPO1_CIPHER_PASS";
    private static final String SECRET_KEY = "REPO1_S3_KEY_SECRET";

    private final NodeSettings node;
    private final Programs programs;
    private final String location;
    private final Map<String, String> options = new HashMap<>();

    BackRest(NodeSettings node, Programs programs, Path sockets, TaskSettings task) throws IOException {
        this.node = node;
        this.programs = programs;
        this.location = task.text("POSTGRESQL_BACKUP_LOCATION", "");
        options.put(
                "CONFIG", Files.writeString(node.file("pgbackrest.conf"), "").toString());
        options.put("LOCK_PATH", node.file("locks").toString());
        options.put("SPOOL_PATH", node.file("spool").toString());
        options.put("LOG_LEVEL_FILE", "off");
        options.put("LOG_LEVEL_CONSOLE", "off");
        options.put("LOG_LEVEL_STDERR", "error");
        options.put("LOG_TIMESTAMP", "n");
        options.put("PG1_SOCKET_PATH", sockets.toString());
        options.put("PG1_PORT", Integer.toString(node.port("sql")));
        options.put("PG1_USER", "postgres");
        options.put("COMPRESS_TYPE", "lz4");
        options.put("START_FAST", "y");
        options.put("REPO1_BUNDLE", "y");
        options.put("REPO1_RETENTION_FULL_TYPE", "time");
        options.put("REPO1_RETENTION_FULL", task.text("POSTGRESQL_BACKUP_KEEP_DAYS", "14"));
        if (task.text("POSTGRESQL_BACKUP_ENCRYPTED", "false").equals("true")) {
            encrypt(task.required("POSTGRESQL_BACKUP_KEY"));
        }
        if (location.startsWith(S3)) {
            useBucket(task);
        }
    }

    /** @param passphrase empty for the repository that has no encryption */
    private BackRest(BackRest other, Optional<String> passphrase) {
        this.node = other.node;
        this.programs = other.programs;
        this.location = other.location;
        options.putAll(other.options);
        options.keySet().removeAll(List.of(CIPHER, PASSPHRASE));
        passphrase.ifPresent(this::encrypt);
    }

    private void encrypt(String passphrase) {
        options.put(CIPHER, "aes-256-cbc");
        options.put(PASSPHRASE, passphrase.strip());
    }

    /** Returns the same for the backups of a service with this key. */
    BackRest withKey(String passphrase) {
        return new BackRest(this, Optional.of(passphrase));
    }

    /** Returns this, and the same for the backups from before the service had a key. */
    List<BackRest> repositories() {
        return options.containsKey(CIPHER) ? List.of(this, new BackRest(this, Optional.empty())) : List.of(this);
    }

    /** Returns the backups in all {@link #repositories}. */
    Catalog wholeCatalog(String service) {
        return new Catalog(repositories().stream()
                .flatMap(one -> one.catalog(service).backups().stream())
                .sorted(Comparator.comparing(Catalog.Backup::finished))
                .toList());
    }

    /** Returns those of the {@link #repositories} that have such a backup. */
    List<BackRest> having(String service, Predicate<Catalog.Backup> backup) {
        return repositories().stream()
                .filter(one -> one.catalog(service).last(backup).isPresent())
                .toList();
    }

    private void useBucket(TaskSettings task) throws IOException {
        String[] key = task.text("POSTGRESQL_BACKUP_CREDENTIALS", "").split(":", 2);
        if (key.length == 2) {
            options.put("REPO1_S3_KEY", key[0]);
            options.put(SECRET_KEY, key[1]);
        }
        String region =
                S3Region.of(task.text("POSTGRESQL_BACKUP_ENDPOINT", ""), task.text("POSTGRESQL_BACKUP_REGION", ""));
        URI endpoint = URI.create(task.text("POSTGRESQL_BACKUP_ENDPOINT", "https://s3." + region + ".amazonaws.com"));
        options.put("REPO1_TYPE", "s3");
        options.put("REPO1_S3_BUCKET", location.split("/", -1)[2]);
        options.put("REPO1_S3_REGION", region);
        options.put("REPO1_S3_ENDPOINT", endpoint.getAuthority());
        options.put("REPO1_S3_URI_STYLE", "path");
        String authority = task.text("POSTGRESQL_BACKUP_CA", "");
        if (!authority.isEmpty()) {
            options.put(
                    "REPO1_STORAGE_CA_FILE",
                    Files.writeString(node.file("store-ca.pem"), authority + "\n")
                            .toString());
        }
    }

    boolean isOn() {
        return !location.isEmpty();
    }

    void requireOn() {
        if (!isOn()) {
            throw new IllegalStateException("there is no place for backups. Run: slipway package update postgresql"
                    + " --app-id " + node.service() + " --set backup.location=FOLDER");
        }
    }

    /** @param history empty for all */
    Map<String, String> variables(String service, String history, Path data) {
        Map<String, String> all = new HashMap<>(options);
        // A repository cannot become encrypted later. No service has a name with an underscore.
        String repository = options.containsKey(CIPHER) ? service + "/_encrypted" : service;
        all.put(
                "REPO1_PATH",
                Path.of("/", location.replaceFirst("^s3://[^/]*", ""), repository)
                        .toString());
        all.put("PG1_PATH", data.toString());
        if (!history.isEmpty()) {
            all.put("STANZA", history);
        }
        return all.entrySet().stream()
                .collect(Collectors.toMap(one -> "PGBACKREST_" + one.getKey(), Map.Entry::getValue));
    }

    String run(String service, String history, Path data, String... arguments) {
        requireOn();
        if (location.startsWith(S3) && !options.containsKey(SECRET_KEY)) {
            throw new IllegalStateException(
                    "the secret of backup.credentials must have the form ACCESS-KEY:SECRET-KEY");
        }
        return programs.run(
                Stream.concat(Stream.of("pgbackrest"), Stream.of(arguments)).toList(),
                variables(service, history, data),
                "");
    }

    Catalog catalog(String service) {
        try {
            return Catalog.of(Json.parse(run(service, "", node.volume(), "info", "--output=json")));
        } catch (JsonException e) { // pgBackRest prints what a wrong key has made of a file
            throw new IllegalStateException(
                    "cannot read the backups of " + service + ": they are damaged, or have another key", e);
        }
    }
}

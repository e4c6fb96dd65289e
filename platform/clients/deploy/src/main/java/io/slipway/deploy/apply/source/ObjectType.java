package io.slipway.deploy.apply.source;

import io.slipway.client.Folders;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of objects in a folder. */
public enum ObjectType {
    ACCOUNT("accounts"),
    TEAM("teams"),
    QUOTA("quotas"),
    POLICY("policies"),
    TRUST("trusts"),
    /** It stands for objects of other types, and is never recorded itself. */
    REPOSITORY("repositories"),
    SECRET("secrets"),
    VOLUME("volumes"),
    RECEIVER("receivers"),
    BACKUPS("backups"),
    PACKAGE("packages"),
    TOPIC("topics"),
    USER("users"),
    CONNECTOR("connectors"),
    COMPOSE("compose"),
    APP(""),
    POD(""),
    JOB("");

    /** The id of the one object of {@link #BACKUPS}. */
    public static final String SCHEDULE = "schedule";

    private final String field;

    ObjectType(String field) {
        this.field = field;
    }

    /** Those that are written in files with declarations, and have no files of their own. */
    public static List<ObjectType> sections() {
        return Stream.of(values()).filter(type -> !type.field.isEmpty()).toList();
    }

    /** That of a recorded object; empty if it is from a later release. */
    public static Optional<ObjectType> of(Folders.Item item) {
        return Stream.of(values())
                .filter(type -> type.word().equals(item.kind()))
                .findFirst();
    }

    /** Its name in records, plans and messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Its field in a file with declarations. */
    public String field() {
        return field;
    }

    /** Tells one object from all others, such as {@code app /shop/web}. */
    public String key(String id) {
        return word() + " " + id;
    }

    /** Whether its id is the path of apps or pods, which no two objects can share. */
    public boolean runs() {
        return this == APP || this == POD || this == PACKAGE || this == COMPOSE;
    }

    /** An id as the cluster writes it. */
    String id(String written) {
        return switch (this) {
            case ACCOUNT, QUOTA, TRUST, RECEIVER, BACKUPS -> written;
            case TEAM, SECRET -> written.replaceFirst("^/", "");
            default -> written.startsWith("/") ? written : "/" + written;
        };
    }
}

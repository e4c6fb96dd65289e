package io.slipway.cli.apply.source;

import java.util.Locale;

/** The fields of a file with declarations, each with the kind of its objects. */
public enum Section {
    ACCOUNTS("account"),
    TEAMS("team"),
    QUOTAS("quota"),
    POLICIES("policy"),
    SECRETS("secret"),
    VOLUMES("volume"),
    RECEIVERS("receiver"),
    BACKUPS("backups"),
    PACKAGES("package"),
    TOPICS("topic"),
    USERS("user"),
    CONNECTORS("connector"),
    COMPOSE("compose");

    /** The id of the one object of {@link #BACKUPS}. */
    public static final String SCHEDULE = "schedule";

    private final String kind;

    Section(String kind) {
        this.kind = kind;
    }

    public String kind() {
        return kind;
    }

    /** Its name in files. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** An id as the cluster writes it. */
    String id(String written) {
        return switch (this) {
            case ACCOUNTS, QUOTAS, RECEIVERS, BACKUPS -> written;
            case TEAMS, SECRETS -> written.replaceFirst("^/", "");
            default -> written.startsWith("/") ? written : "/" + written;
        };
    }
}

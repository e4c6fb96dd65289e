package com.example.greeting;

import org.flywaydb.core.Flyway;

/** Applies the new files of {@code db/migration}. Each release runs this once, and fails if it throws. */
public final class Migrate {
    private Migrate() {}

    /** Uses the database of the service. */
    public static void main(String[] arguments) {
        System.setProperty("java.util.logging.SimpleFormatter.format", "%5$s%n");
        int applied = Flyway.configure()
                .dataSource(
                        System.getenv("DATABASE_URL"),
                        System.getenv("DATABASE_USER"),
                        System.getenv("DATABASE_PASSWORD"))
                .connectRetries(4)
                .load()
                .migrate()
                .migrationsExecuted;
        System.out.println("migrations applied: " + applied);
    }
}

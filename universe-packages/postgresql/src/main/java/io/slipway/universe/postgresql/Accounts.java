package io.slipway.universe.postgresql;

import io.slipway.client.ServiceReports;
import io.slipway.client.ServiceUser;
import io.slipway.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Databases and users. A database has an owner of its name, and two roles without login for those who may read and
 * write. The comment of a user names the secret with its password. All changes can be repeated.
 */
record Accounts(NodeSettings node, Sql sql, ServiceSecrets secrets) {
    static final String CAPTURE = "_capture";
    static final String SHELL = "slipway_shell";

    private static final String ADMIN = "admin";
    private static final String COMMENT = "secret ";

    /** PostgreSQL fails one of two changes of a role that happen at the same time. */
    private static final String ALONE = "BEGIN;\nLOCK pg_authid IN SHARE ROW EXCLUSIVE MODE;\n";

    private static final String END_ORPHANS =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usesysid IS NOT NULL AND usename IS NULL;";
    private static final String USERS = """
            SELECT json_build_object('name', rolname, 'super', rolsuper,
              'comment', shobj_description(u.oid, 'pg_authid'),
              'owns', ARRAY(SELECT datname FROM pg_database WHERE datdba = u.oid ORDER BY 1),
              'roles', ARRAY(SELECT r.rolname FROM pg_roles r WHERE pg_has_role(u.oid, r.oid, 'member') ORDER BY 1))
            FROM pg_roles u WHERE rolcanlogin AND rolname NOT IN ('postgres', 'slipway_shell') ORDER BY rolname
            """;

    /** @param secret empty for one that was created with SQL */
    record User(String name, boolean superuser, String secret, List<String> owns, List<String> roles) {
        /** In the form of Kafka's users, so that the same commands show them. */
        ServiceUser response() {
            return new ServiceUser(
                    name,
                    Optional.of(secret),
                    Optional.empty(),
                    new ServiceUser.Authorization(
                            superuser, databases("_read"), databases("_write"), Optional.empty(), Optional.empty()),
                    Optional.empty());
        }

        private List<String> databases(String suffix) {
            Stream<String> granted = roles.stream()
                    .filter(role -> role.endsWith(suffix))
                    .map(role -> role.substring(0, role.length() - suffix.length()));
            return Stream.concat(owns.stream(), granted).distinct().toList();
        }
    }

    List<User> users(ClusterState state) {
        return sql.atPrimary(state, USERS).stream()
                .map(Json::parse)
                .map(row -> {
                    String comment = row.get("comment").text("");
                    return new User(
                            row.get("name").text(""),
                            row.get("super").flag(false),
                            comment.startsWith(COMMENT) ? comment.substring(COMMENT.length()) : "",
                            row.get("owns").texts(),
                            row.get("roles").texts());
                })
                .toList();
    }

    /** Creates what the options name, and gives all users the passwords of their secrets, which a restore needs. */
    void provide(ClusterState state) {
        StringBuilder script = new StringBuilder(role(SHELL, "LOGIN SUPERUSER") + role(ADMIN, "LOGIN SUPERUSER"));
        script.append("ALTER ROLE " + SHELL + " PASSWORD " + Sql.text(sql.password()) + ";\n");
        List<String> closed = sql.atPrimary(state, Sql.CLOSED);
        node.databases().stream()
                .filter(database -> !closed.contains(database))
                .forEach(database -> script.append(database(database)));
        sql.atPrimary(state, script.toString());
        StringBuilder passwords = new StringBuilder(ALONE);
        for (User user : users(state)) {
            boolean own = user.secret.startsWith(node.service() + "/");
            if (!own && (isDeclared(user.name) || !user.secret.isEmpty())) {
                secrets.provide(user.name);
                passwords.append(password(user.name, secrets.pathOf(user.name)).orElse(""));
            } else if (own) {
                passwords.append(password(user.name, user.secret).orElse(""));
            }
        }
        sql.atPrimary(state, passwords + "COMMIT;");
    }

    /** Gives the users of these secrets their present values. */
    void follow(ClusterState state, Set<String> changed) {
        StringBuilder script = new StringBuilder(ALONE);
        for (User user : users(state)) {
            if (changed.contains(user.secret)) {
                // A plan may have given the user another secret meanwhile.
                String moved = "pg_roles WHERE rolname = " + Sql.text(user.name)
                        + " AND shobj_description(oid, 'pg_authid') <> " + Sql.text(COMMENT + user.secret);
                password(user.name, user.secret).ifPresent(change -> script.append(Sql.unless(moved, change)));
            }
        }
        sql.atPrimary(state, script + "COMMIT;");
    }

    /** The report {@code client}: how a user reaches the present primary. */
    Json client(ClusterState state, Map<String, String> values) {
        String name = values.getOrDefault("user", "");
        User user = users(state).stream()
                .filter(one -> one.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no user '" + name + "'"));
        String address = state.requirePrimary().address();
        int colon = address.lastIndexOf(':');
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PGHOST", address.substring(0, colon));
        variables.put("PGPORT", address.substring(colon + 1));
        variables.put("PGDATABASE", user.databases("_read").stream().findFirst().orElse("postgres"));
        variables.put("PGUSER", name);
        String secret = user.secret.isEmpty() ? secrets.pathOf(name) : user.secret;
        return new ServiceReports.ClientSettings(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(secret), variables)
                .json();
    }

    private boolean isDeclared(String user) {
        return user.equals(ADMIN)
                || node.databases().contains(user)
                || node.capture().stream().anyMatch(database -> user.equals(database + CAPTURE));
    }

    private String database(String database) {
        String name = Sql.name(database);
        String capture = Sql.name(database + CAPTURE);
        String publication = node.capture().contains(database)
                ? role(database + CAPTURE, "LOGIN")
                        + "ALTER ROLE %s REPLICATION;\nGRANT %s TO %1$s;\n"
                                .formatted(capture, Sql.name(database + "_read"))
                        + Sql.unless(
                                "pg_publication WHERE pubname = " + Sql.text(database + CAPTURE),
                                "CREATE PUBLICATION " + capture + " FOR ALL TABLES")
                : "DROP PUBLICATION IF EXISTS " + capture + ";\n";
        return role(database, "LOGIN")
                + role(database + "_read", "")
                + role(database + "_write", "")
                + Sql.unless(
                        "pg_database WHERE datname = " + Sql.text(database),
                        "CREATE DATABASE " + name + " OWNER " + name)
                + Sql.connect(database)
                + """
            GRANT CONNECT ON DATABASE "%1$s" TO "%1$s_read";
            REVOKE CONNECT ON DATABASE "%1$s" FROM PUBLIC;
            GRANT "%1$s_read" TO "%1$s_write";
            ALTER ROLE slipway_shell IN DATABASE "%1$s" SET role = "%1$s";
            ALTER DEFAULT PRIVILEGES FOR ROLE "%1$s" GRANT USAGE ON SCHEMAS TO "%1$s_read";
            ALTER DEFAULT PRIVILEGES FOR ROLE "%1$s" GRANT SELECT ON TABLES TO "%1$s_read";
            ALTER DEFAULT PRIVILEGES FOR ROLE "%1$s" GRANT SELECT ON SEQUENCES TO "%1$s_read";
            ALTER DEFAULT PRIVILEGES FOR ROLE "%1$s" GRANT INSERT, UPDATE, DELETE ON TABLES TO "%1$s_write";
            ALTER DEFAULT PRIVILEGES FOR ROLE "%1$s" GRANT USAGE ON SEQUENCES TO "%1$s_write";
            """.formatted(database)
                + publication;
    }

    private static String role(String name, String options) {
        return Sql.unless(
                "pg_roles WHERE rolname = " + Sql.text(name), "CREATE ROLE " + Sql.name(name) + " " + options);
    }

    private Optional<String> password(String user, String secret) {
        return secrets.password(secret)
                .filter(value -> !value.isEmpty())
                .map(value -> "ALTER ROLE " + Sql.name(user) + " PASSWORD " + Sql.text(value) + ";\nCOMMENT ON ROLE "
                        + Sql.name(user) + " IS " + Sql.text(COMMENT + secret) + ";\n");
    }

    /** The plan {@code user-set}. */
    String set(ClusterState state, Map<String, String> values) {
        String user = checked(values);
        String secret = values.getOrDefault("secret", "").replaceFirst("^/", "");
        StringBuilder script = new StringBuilder(ALONE + role(user, "LOGIN"));
        if (!secret.isEmpty()) {
            require(
                    secret.startsWith(node.service() + "/"),
                    "the secret " + secret + " must be below " + node.service() + "/");
            script.append(password(user, secret)
                    .orElseThrow(() -> new IllegalArgumentException("the secret " + secret + " is missing or empty")));
        }
        if (values.containsKey("access")) {
            require(!isDeclared(user), "the options of the package decide what '" + user + "' may do");
            require(
                    Stream.of("producer_rate", "consumer_rate")
                            .allMatch(rate -> values.getOrDefault(rate, "0").equals("0")),
                    "only Kafka has limits for rates");
            List<String> known = sql.atPrimary(
                    state, "SELECT datname FROM pg_database JOIN pg_roles ON rolname = datname || '_read' ORDER BY 1");
            for (String access : List.of("read", "write")) {
                script.append(grants(user, access, NodeSettings.names(values.getOrDefault(access, "")), known));
            }
        }
        sql.atPrimary(state, script + "COMMIT;");
        return "the user " + user + " is set";
    }

    private static String grants(String user, String access, List<String> wanted, List<String> known) {
        wanted.forEach(database -> require(
                known.contains(database),
                "there is no database '" + database + "', only " + known
                        + "; the option postgresql.databases creates them"));
        return known.stream()
                .map(database -> (wanted.contains(database) ? "GRANT %s TO %s;\n" : "REVOKE %s FROM %s;\n")
                        .formatted(Sql.name(database + "_" + access), Sql.name(user)))
                .collect(Collectors.joining());
    }

    /** The plan {@code user-delete}. PostgreSQL refuses it for one who owns something. */
    String delete(ClusterState state, Map<String, String> values) {
        String user = checked(values);
        require(
                !isDeclared(user),
                "the user '" + user + "' comes from the options of the package, and cannot be deleted");
        sql.atPrimary(state, ALONE + "DROP ROLE IF EXISTS " + Sql.name(user) + ";\nCOMMIT;\n" + END_ORPHANS);
        return "the user " + user + " is deleted";
    }

    private static String checked(Map<String, String> values) {
        String user = values.getOrDefault("user", "");
        require(
                user.matches("[A-Za-z0-9][\\w.-]{0,62}"),
                "user is '" + user + "', expected up to 63 letters, digits and . - _");
        require(
                !user.matches("postgres|" + SHELL + "|.*_(read|write)|pg_.*|public|none"),
                "the name '" + user + "' is reserved; choose another one");
        return user;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}

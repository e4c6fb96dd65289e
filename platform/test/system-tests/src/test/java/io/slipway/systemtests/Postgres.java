package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A service of the package {@code postgresql}. Tests with it need {@code Need.POSTGRESQL}. */
record Postgres(Slipway slipway, String name) {
    static final Duration LIMIT = Duration.ofMinutes(4);

    /** @param options such as {@code postgresql.databases=shop} */
    static Postgres install(Slipway slipway, String name, String... options) {
        Postgres service = new Postgres(slipway, name);
        service.deploy(Stream.of("package", "install", "postgresql", "--set=service.name=" + name), options);
        return service;
    }

    void update(String... options) {
        deploy(Stream.of("package", "update", "postgresql", "--app-id=" + name), options);
    }

    private void deploy(Stream<String> command, String... options) {
        cli(Stream.concat(command, Stream.of(options).map(option -> "--set=" + option))
                .toArray(String[]::new));
        awaitDeployment();
    }

    /** A deployment starts up to three nodes, one after the other. */
    void awaitDeployment() {
        await(
                "its deployment",
                LIMIT.multipliedBy(3),
                () -> slipway.json("/v2/apps/" + name).at("/app/deployments").isEmpty());
    }

    /** Runs a command that must succeed, and returns its output. */
    String cli(String... arguments) {
        Slipway.Outcome outcome = slipway.cli(arguments);
        assertThat(outcome.exitCode())
                .as(() -> outcome.out() + outcome.err() + logs())
                .isZero();
        return outcome.out();
    }

    /** Failures of the condition count as "not yet". */
    void await(String what, Supplier<Boolean> condition) {
        await(what, LIMIT, condition);
    }

    private void await(String what, Duration limit, Supplier<Boolean> condition) {
        try {
            Await.despiteErrors(name + ": " + what, limit, () -> {
                try {
                    return condition.get();
                } catch (AssertionError e) {
                    throw new IllegalStateException(e);
                }
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + logs(), e);
        }
    }

    private String logs() {
        return slipway.cli("app", "status", name).out()
                + slipway.cli("app", "log", name, "--stderr", "--lines=40").out();
    }

    JsonNode show(String report) {
        return slipway.json("/service/" + name + "/v1/show/" + report).path(report);
    }

    /** The member that is {@code primary}, {@code synchronous} or another {@code replica}. */
    JsonNode member(String role) {
        return show("members")
                .valueStream()
                .filter(one -> one.path("role").asText().equals(role))
                .findFirst()
                .orElseThrow();
    }

    /** Host and port of the present primary. */
    String address() {
        return member("primary").path("address").asText();
    }

    String password(String user) {
        return slipway.json("/secrets/v1/secret/default/" + name + "/users/" + user)
                .path("value")
                .asText();
    }

    /** Runs statements as the owner of the database, and returns the rows. */
    String sql(String database, String statements) {
        return attempt(address(), database, database, statements).orFail().strip();
    }

    Commands.Outcome attempt(String address, String user, String database, String statements) {
        String url = "postgresql://" + user + "@" + address + "/" + database + "?connect_timeout=30";
        return Commands.attempt(
                List.of("psql", "-XAtqw", "-vON_ERROR_STOP=1", url), statements, Map.of("PGPASSWORD", password(user)));
    }

    /** Runs statements as the superuser. */
    String admin(String statements) {
        return attempt(address(), "admin", "postgres", statements).orFail().strip();
    }

    /** Runs a shell command in the task of a node. */
    String inNode(int index, String script) {
        return cli("app", "exec", name, "--instance=" + index, "--", "sh", "-c", script);
    }
}

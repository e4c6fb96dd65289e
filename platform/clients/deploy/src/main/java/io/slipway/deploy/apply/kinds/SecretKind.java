package io.slipway.deploy.apply.kinds;

import io.slipway.client.Auth;
import io.slipway.client.ClientException;
import io.slipway.client.Secret;
import io.slipway.client.Team;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.runtime.id.Ids;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Secrets. No step has a value: it only says that one changes. */
final class SecretKind extends ObjectKind {
    private static final List<String> SOURCES = List.of("generate", "sops", "tokenOf", "existing");
    private static final int GENERATED_BYTES = 20;
    private static final Duration RENEWAL = Duration.ofDays(60);

    private final Sops sops;
    private final List<String> changed = new ArrayList<>();
    private final Supplier<Auth.Account> login = cluster.reads.of(client.accounts()::whoami);

    SecretKind(Cluster cluster) {
        super(ObjectType.SECRET, cluster);
        sops = new Sops(cluster.caller);
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        cluster.secrets().keySet().forEach(path -> all.put(path, Json.object()));
        return all;
    }

    @Override
    Json wanted(Declared object, Json present) {
        return Json.object();
    }

    private static String source(Declared object) {
        List<String> given = SOURCES.stream()
                .filter(name -> isSet(object.json().get(name))
                        && object.json().get(name).flag(true))
                .toList();
        if (given.size() != 1) {
            throw object.wrong("expected exactly one of " + String.join(", ", SOURCES));
        }
        return given.get(0);
    }

    @Override
    Step plan(Declared object) {
        Step step = super.plan(object);
        boolean exists = step.action() == Step.Action.NONE;
        String source = source(object);
        cluster.note(
                object.key(),
                "source",
                source.equals("tokenOf")
                        ? "tokenOf " + object.json().get(source).text("")
                        : source);
        if (source.equals("existing") && !exists) {
            throw object.wrong("it has to exist; run 'slipway secret create " + object.id() + "' first");
        }
        return switch (source) {
            case "sops" -> withRestarts(encrypted(object, step));
            case "tokenOf" -> withRestarts(permitted(exists ? token(object, step) : step));
            default -> step;
        };
    }

    /** As long as neither the file nor the secret has changed, this needs no key and no right to read the value. */
    private Step encrypted(Declared object, Step step) {
        String state = state(object);
        boolean exists = step.action() == Step.Action.NONE;
        if (exists && cluster.notes(object.key()).getOrDefault("state", "").equals(state)) {
            return step;
        }
        Step changed = exists ? step.with(Step.Action.UPDATE).noting(List.of("its value changes")) : step;
        Optional<String> present;
        try {
            sops.decrypt(file(object));
            present = exists ? client.secrets().find(object.id()) : Optional.empty();
        } catch (DeployException | ClientException e) {
            if (!cluster.isDryRun()) {
                throw object.wrong(String.valueOf(e.getMessage()));
            }
            return Step.unknown(object, changed.action(), String.valueOf(e.getMessage()));
        }
        if (!present.equals(Optional.of(decrypted(object)))) {
            return changed;
        }
        cluster.note(object.key(), "state", state);
        return step;
    }

    private static Path file(Declared object) {
        return object.beside(object.json().get("sops").text(""));
    }

    private String state(Declared object) {
        return Declared.digest(object.digest() + cluster.version(object.id()));
    }

    private String decrypted(Declared object) {
        Json all = sops.decrypt(file(object));
        String key = object.json().get("key").text(object.id().replaceFirst(".*/", ""));
        Json value = all.get(key).isMissing() ? all.at(key.split("\\.")) : all.get(key);
        if (!isSet(value) || value.isObject() || value.isArray()) {
            throw object.wrong(file(object) + " has no single value '" + key + "'; name one of "
                    + String.join(", ", all.fields().keySet()) + " in 'key'");
        }
        return value.text(value.toString());
    }

    /** A secret that somebody else has filled is left alone. */
    private Step token(Declared object, Step step) {
        Map<String, String> notes = cluster.recordedNotes(object.key());
        Optional<Instant> expires = Optional.ofNullable(notes.get("expires")).map(Instant::parse);
        boolean other = expires.isPresent()
                && !Objects.equals(
                        notes.get("source"), cluster.notes(object.key()).get("source"));
        boolean ends = expires.filter(cluster.caller.clock().now().plus(RENEWAL)::isAfter)
                .isPresent();
        return other || ends || isRevoked(object, notes.getOrDefault("token", ""))
                ? step.with(Step.Action.UPDATE).noting(List.of("it gets a new token"))
                : step;
    }

    /** A leaked token must not be able to prolong itself, so the masters give none to an API token. */
    private Step permitted(Step step) {
        if (!step.action().changes() || !login.get().apiToken()) {
            return step;
        }
        String why = "an API token cannot create its token; apply this once after 'slipway auth login'";
        if (!cluster.isDryRun()) {
            throw step.object().wrong(why);
        }
        cluster.warn(step.object().placed(why));
        return step;
    }

    /** Only owners and admins see tokens; for others it counts as valid. */
    private boolean isRevoked(Declared object, String id) {
        String uid = object.json().get("tokenOf").text("");
        try {
            if (id.isEmpty()) {
                return false;
            }
            Optional<Stream<String>> visible = uid.startsWith("ci:")
                    ? client.teams()
                            .get(ownerOf(object))
                            .ciAccounts()
                            .map(all -> all.stream()
                                    .flatMap(account -> account.tokens().stream())
                                    .map(Team.CiToken::id))
                    : Optional.of(client.accounts().tokens(true).stream().map(Auth.Token::id));
            return visible.filter(ids -> ids.noneMatch(id::equals)).isPresent();
        } catch (ClientException e) {
            if (e.status() == 403) {
                return false;
            }
            throw e;
        }
    }

    /** Also those that an interrupted run has left with the old value. */
    private Step withRestarts(Step step) {
        if (step.action() == Step.Action.UPDATE) {
            cluster.changing.add(step.object().id());
        }
        List<String> users = users(step.object().id())
                .filter(user -> step.action() == Step.Action.UPDATE || user.outdated() > 0)
                .map(Secret.User::id)
                .toList();
        return (step.action() == Step.Action.NONE && !users.isEmpty() ? step.with(Step.Action.WAIT) : step)
                .restarting(users);
    }

    private Stream<Secret.User> users(String path) {
        return Stream.ofNullable(cluster.secrets().get(path))
                .flatMap(secret -> secret.users().stream())
                .filter(user -> !user.kind().equals("job") && !user.id().isEmpty() && user.instances() > 0);
    }

    @Override
    void write(Step step) {
        Declared object = step.object();
        if (!step.action().changes()) {
            return;
        }
        String value = switch (source(object)) {
            case "sops" -> decrypted(object);
            case "tokenOf" -> newToken(object);
            default -> Ids.secure().hex(GENERATED_BYTES);
        };
        if (step.action() == Step.Action.CREATE) {
            client.secrets().create(object.id(), value);
        } else {
            client.secrets().change(object.id(), value);
            cluster.changing.remove(object.id());
            changed.add(object.id());
        }
    }

    @Override
    public List<String> staying() {
        return changed.stream()
                .map(path -> "the secret " + path + " keeps its new value; 'slipway secret rollback " + path
                        + " --restart' restores the earlier one")
                .toList();
    }

    @Override
    public void apply(List<Step> steps, Consumer<Step> done) {
        super.apply(steps, done);
        cluster.refresh();
        steps.stream()
                .map(Step::object)
                .filter(object -> source(object).equals("sops"))
                .forEach(object -> cluster.note(object.key(), "state", state(object)));
    }

    private String newToken(Declared object) {
        long now = cluster.caller.clock().now().toEpochMilli();
        Auth.Token token = client.accounts()
                .newToken("apply-" + now, "366d", object.json().get("tokenOf").text());
        cluster.note(object.key(), "token", token.id());
        cluster.note(object.key(), "expires", token.expires().toString());
        return token.token();
    }

    /** At the end, because a release may have replaced the tasks meanwhile. */
    @Override
    public void finish() {
        cluster.refresh();
        for (String id : outdated()) {
            cluster.await(id);
            if (outdated().contains(id)) {
                cluster.caller.note("restarting " + id + ", which has an earlier value of a secret");
                cluster.await(client.apps().restart(id, cluster.force()), List.of(id));
            }
        }
    }

    private List<String> outdated() {
        return cluster.source
                .of(ObjectType.SECRET)
                .filter(one -> source(one).matches("sops|tokenOf"))
                .flatMap(one -> users(one.id()))
                .filter(user -> user.outdated() > 0)
                .map(Secret.User::id)
                .distinct()
                .toList();
    }

    @Override
    public List<String> after(Declared object) {
        // Another name would be taken for the group with the apps that need this secret.
        return Stream.of(ObjectType.TEAM, ObjectType.ACCOUNT)
                .flatMap(cluster.source::of)
                .map(Declared::id)
                .filter(ownerOf(object)::equals)
                .toList();
    }

    /** The team of the CI account whose token it holds, or else that account. */
    private static String ownerOf(Declared object) {
        return object.json().get("tokenOf").text("").replaceFirst("^ci:([^:]*):.*", "$1");
    }

    @Override
    public boolean isChecked() {
        return false;
    }

    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>(all());
        all.replaceAll((path, any) -> {
            String[] source = cluster.notes(ObjectType.SECRET.key(path))
                    .getOrDefault("source", "")
                    .split(" ", 2);
            return source.length == 2
                    ? Json.object().with(source[0], source[1])
                    : Json.object().with(source[0].equals("generate") ? source[0] : "existing", true);
        });
        return all;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.secrets().remove(id);
    }

    @Override
    public boolean isData() {
        return true;
    }
}

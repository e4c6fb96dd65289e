package io.slipway.access.secrets;

import io.slipway.access.users.AuthError;
import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppSize;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import io.slipway.replication.Decision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state of the secret store: strings by path. Changed on its event loop only; {@link #find} and {@link #below} can
 * be called by any thread.
 *
 * <p>Paths have the same form as app ids. A user who can change the apps below a path can use the secrets below it.
 */
final class SecretsCore implements Core<SecretRecord> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the secrets", "version")
            .with("put", SecretRecord.Put.class)
            .with("removed", SecretRecord.Removed.class)
            .with("", Snapshot.class);

    private record Snapshot(Map<String, String> secrets, Optional<Map<String, SecretHistory>> histories) {}

    /** The maximum length of a value in characters. Longer ones would not fit into the environment of a process. */
    static final int VALUE_MAX = 1 << 19;

    /** The maximum number of secrets. */
    static final int SECRETS_MAX = 10_000;

    /** The maximum length of all values together in characters: every master keeps them in memory. */
    static final long TOTAL_LENGTH_MAX = 64L << 20;

    /** The same for earlier values. Above it, the secret with the longest ones loses its oldest. */
    static final long EARLIER_LENGTH_MAX = 16L << 20;

    private static final int PATH_MAX = 512;
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]*(/[A-Za-z0-9_][A-Za-z0-9._-]*)*");

    private final Map<String, String> values = new ConcurrentSkipListMap<>();
    private final SecretCertificates certificates = new SecretCertificates();
    private final Map<String, SecretHistory> histories = new ConcurrentSkipListMap<>();
    private long totalLength;
    private long earlierLength;

    SecretCertificates certificates() {
        return certificates;
    }

    Optional<String> find(String path) {
        return Optional.ofNullable(values.get(path));
    }

    SecretHistory history(String path) {
        return histories.getOrDefault(path, SecretHistory.UNDATED);
    }

    /** @throws AuthError if the secret or this version of it does not exist */
    SecretHistory.Kept version(String path, int number) {
        return history(path)
                .with(find(path).orElseThrow(() -> unknown(path)))
                .filter(kept -> kept.version().number() == number)
                .findFirst()
                .orElseThrow(() -> new AuthError(
                        404,
                        AuthError.Code.ERR_UNKNOWN_VERSION,
                        "the secret '" + path + "' has no " + (number == 0 ? "earlier version" : "version " + number)
                                + "; 'slipway secret show " + path + "' lists those that are kept"));
    }

    /** Makes the new value of a decision the next version. The same value again is none, and pushes none out. */
    Decision<SecretRecord, Void, Boolean> versioned(
            Decision<SecretRecord, Void, Boolean> decision, Instant now, Optional<Integer> restores) {
        SecretRecord.Put put = (SecretRecord.Put) decision.records().get(0);
        String before = values.get(put.path());
        if (put.value().equals(before)) {
            return new Decision<>(List.of(), List.of(), false);
        }
        int number = before == null ? 1 : history(put.path()).current().number() + 1;
        SecretVersion version = new SecretVersion(number, Optional.of(now.truncatedTo(ChronoUnit.MILLIS)), restores);
        return new Decision<>(
                List.of(new SecretRecord.Put(put.path(), put.value(), Optional.of(version))), List.of(), true);
    }

    /** The sorted paths of all secrets below {@code folder}, relative to it; an empty one returns all. */
    List<String> below(String folder) {
        String prefix = folder.isEmpty() ? "" : folder + "/";
        return values.keySet().stream()
                .filter(path -> path.startsWith(prefix))
                .map(path -> path.substring(prefix.length()))
                .toList();
    }

    /** @throws AuthError if the secret exists, or the path or value is not valid */
    Decision<SecretRecord, Void, Boolean> create(String path, String value) {
        if (values.containsKey(path)) {
            throw new AuthError(
                    409,
                    AuthError.Code.ERR_SECRET_EXISTS,
                    "there is a secret '" + path + "' already; change it with PATCH, or 'slipway secret create"
                            + " --replace'");
        }
        if (values.size() >= SECRETS_MAX) {
            throw AuthError.invalid("there are " + SECRETS_MAX + " secrets already, which is the limit");
        }
        return put(path, value);
    }

    /** @throws AuthError if the secret does not exist, or the value is not valid */
    Decision<SecretRecord, Void, Boolean> change(String path, String value) {
        if (!values.containsKey(path)) {
            throw unknown(path);
        }
        return put(path, value);
    }

    private Decision<SecretRecord, Void, Boolean> put(String path, String value) {
        check(path, value);
        String before = values.getOrDefault(path, "");
        if (totalLength - before.length() + value.length() > TOTAL_LENGTH_MAX) {
            throw AuthError.invalid("all secrets together would be longer than " + TOTAL_LENGTH_MAX
                    + " characters, which is the limit; delete some");
        }
        return new Decision<>(List.of(new SecretRecord.Put(path, value)), List.of(), true);
    }

    /** @throws AuthError if the secret does not exist */
    Decision<SecretRecord, Void, Boolean> remove(String path) {
        if (!values.containsKey(path)) {
            throw unknown(path);
        }
        return new Decision<>(List.of(new SecretRecord.Removed(path)), List.of(), true);
    }

    /** @throws AuthError if the decision lets the secrets of a team grow beyond its budget */
    Decision<SecretRecord, Void, Boolean> reviewed(
            Decision<SecretRecord, Void, Boolean> decision, ChangeReview review) {
        for (SecretRecord record : decision.records()) {
            if (record instanceof SecretRecord.Put put) {
                long growth = size(put.value())
                        - find(put.path()).map(SecretsCore::size).orElse(0L);
                if (growth > 0) {
                    checkGrowth(put.path().split("/", 2)[0], growth, review);
                }
            }
        }
        return decision;
    }

    private void checkGrowth(String team, long growth, ChangeReview review) {
        try {
            review.checkGrowth(
                    PathId.ROOT.child(team),
                    "secrets",
                    () -> growth
                            + values.entrySet().stream()
                                    .filter(secret -> (secret.getKey() + "/").startsWith(team + "/"))
                                    .mapToLong(secret -> size(secret.getValue()))
                                    .sum());
        } catch (ApiError e) {
            throw new AuthError(e.status(), AuthError.Code.ERR_FORBIDDEN, String.valueOf(e.getMessage()));
        }
    }

    /** At least four times what a definition counts, because the store has room for far fewer secrets. */
    private static long size(String value) {
        return Math.max(4 * AppSize.OVERHEAD, value.length());
    }

    private static void check(String path, String value) {
        if (path.length() > PATH_MAX || !PATH.matcher(path).matches()) {
            throw AuthError.invalid("the path of a secret '" + path + "': expected parts of letters, digits and . _ -"
                    + " with slashes between, such as shop/db-password, at most " + PATH_MAX + " characters");
        }
        if (value.length() > VALUE_MAX) {
            throw AuthError.invalid("the value has " + value.length() + " characters, at most " + VALUE_MAX
                    + " are possible; store large files elsewhere and only their key here");
        }
        if (value.indexOf('\0') >= 0) {
            throw AuthError.invalid("the value holds a zero byte, which neither variables nor texts can have; encode"
                    + " it, for instance with base64");
        }
    }

    @Override
    public void apply(SecretRecord record) {
        if (record instanceof SecretRecord.Put put) {
            String before = values.put(put.path(), put.value());
            certificates.put(put.path(), put.value());
            put.as().ifPresent(version -> remember(put.path(), version, before));
            totalLength += put.value().length() - (before == null ? 0 : before.length());
        } else if (record instanceof SecretRecord.Removed removed) {
            String before = values.remove(removed.path());
            certificates.remove(removed.path());
            earlierLength -= history(removed.path()).length();
            histories.remove(removed.path());
            totalLength -= before == null ? 0 : before.length();
        } else {
            throw new IllegalStateException("unknown record " + record);
        }
    }

    private void remember(String path, SecretVersion version, @Nullable String before) {
        setHistory(
                path,
                before == null
                        ? new SecretHistory(version, List.of())
                        : history(path).followedBy(version, before));
        while (earlierLength > EARLIER_LENGTH_MAX) {
            Map.Entry<String, SecretHistory> longest = Collections.max(
                    histories.entrySet(),
                    Comparator.comparingLong(entry -> entry.getValue().length()));
            setHistory(longest.getKey(), longest.getValue().withoutOldest());
        }
    }

    private void setHistory(String path, SecretHistory history) {
        earlierLength += history.length() - history(path).length();
        histories.put(path, history);
    }

    @Override
    public byte[] encode(SecretRecord record) {
        return CODEC.encode(record);
    }

    @Override
    public SecretRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, SecretRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(values, Optional.of(histories).filter(all -> !all.isEmpty())));
    }

    @Override
    public void restore(byte[] snapshot) {
        Snapshot read = snapshot.length == 0
                ? new Snapshot(Map.of(), Optional.empty())
                : CODEC.decode(snapshot, Snapshot.class);
        Map<String, String> restored = read.secrets();
        histories.clear();
        earlierLength = 0;
        read.histories().ifPresent(all -> all.forEach(this::setHistory));
        values.clear();
        values.putAll(restored);
        certificates.clear();
        restored.forEach(certificates::put);
        totalLength = restored.values().stream().mapToLong(String::length).sum();
    }

    static AuthError unknown(String path) {
        return new AuthError(
                404,
                AuthError.Code.ERR_UNKNOWN_SECRET,
                "there is no secret '" + path + "'; 'slipway secret list' shows them");
    }
}

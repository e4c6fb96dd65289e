package io.slipway.universe.postgresql;

import io.slipway.client.Secret;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** On the primary, makes new values of secrets the passwords of their users. One thread calls {@link #round}. */
final class Passwords {
    static final Duration EVERY = Duration.ofSeconds(3);

    private final Role role;
    private final Upkeep upkeep;
    private final Accounts accounts;
    private Map<String, List<Secret.Version>> applied = Map.of();

    Passwords(Role role, Upkeep upkeep, Accounts accounts) {
        this.role = role;
        this.upkeep = upkeep;
        this.accounts = accounts;
    }

    void round() {
        if (!role.isPrimary() || !upkeep.isReady()) {
            applied = Map.of();
            return;
        }
        Map<String, List<Secret.Version>> versions = accounts.secrets().versions();
        Set<String> changed = new HashSet<>();
        versions.forEach((path, kept) -> {
            if (!kept.equals(applied.get(path))) {
                changed.add(path);
            }
        });
        if (!changed.isEmpty()) {
            accounts.follow(role.fresh(), changed);
        }
        applied = versions;
    }
}

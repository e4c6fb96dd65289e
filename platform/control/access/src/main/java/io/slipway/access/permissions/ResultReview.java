package io.slipway.access.permissions;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the results of a change against the permissions of the caller, regardless of the form of the request:
 *
 * <ul>
 *   <li>The caller must have the permission to change each app and group that is added, changed or removed.
 *   <li>To change what an app runs, the caller must have access to all secrets of the new definition, because it could
 *       print them. This does not apply to restarts and the number of instances.
 *   <li>Apps use the default role or the one of their top-level group, and {@code enforceRole} of groups cannot be
 *       changed.
 * </ul>
 *
 * <p>The cost depends on the size of the change. Thread-safe.
 *
 * @param who returns the caller with the permissions at the time of the change; empty if the credentials are no longer
 *     valid
 * @param checksSecrets false if another review decides about secrets
 */
public record ResultReview(Supplier<Optional<Identity>> who, boolean checksSecrets) implements ChangeReview {
    private static final int FORBIDDEN = 403;

    /** The role that apps on public agents can use. */
    private static final String PUBLIC_ROLE = "slave_public";

    /** One that checks everything. */
    public ResultReview(Supplier<Optional<Identity>> who) {
        this(who, true);
    }

    /** The same for a caller whose workloads may use secrets that it cannot read itself. */
    public ResultReview leavingSecrets() {
        return new ResultReview(who, false);
    }

    @Override
    public void check(Group before, Group after) {
        Identity present = present();
        if (!present.mayOperate()) {
            new Comparison(present, before, after).check();
        }
    }

    @Override
    public void checkEnding(Set<PathId> apps) {
        refuseUnless(Verdict.change(present(), apps));
    }

    @Override
    public void checkCommand(Set<String> secrets) {
        Identity present = present();
        for (String source : new TreeSet<>(secrets)) {
            if (checksSecrets && !present.mayUseSecret(Owners.ofSecret(source))) {
                throw new ApiError(
                        FORBIDDEN,
                        present.name() + " may not use the secret '" + source
                                + "', so cannot run commands in a task that has it"
                                + ": this needs the role developer for its path, operator or admin");
            }
        }
    }

    private Identity present() {
        return who.get().orElseThrow(() -> new ApiError(401, "the login ended before this was done; log in again"));
    }

    private static void refuseUnless(Verdict verdict) {
        if (!verdict.allows()) {
            throw new ApiError(verdict.status(), verdict.why());
        }
    }

    /** The check of one change by a developer. */
    private final class Comparison {
        private final Identity who;
        private final Group before;
        private final Group after;
        private final Set<PathId> notAllowed = new TreeSet<>();

        Comparison(Identity who, Group before, Group after) {
            this.who = who;
            this.before = before;
            this.after = after;
        }

        void check() {
            groups(before, after);
            refuseUnless(Verdict.change(who, notAllowed));
        }

        /** One of the two may be null, but not both. */
        private void groups(@Nullable Group was, @Nullable Group is) {
            PathId id = is != null ? is.id() : was != null ? was.id() : PathId.ROOT;
            Group old = was != null ? was : Group.empty(id, before.version());
            Group now = is != null ? is : Group.empty(id, before.version());
            boolean appears = was == null || is == null;
            if (!who.mayChange(id)
                    && (!old.dependencies().equals(now.dependencies()) || (appears && !who.mayChangeBelow(id)))) {
                notAllowed.add(id);
            }
            enforcement(id, old, now, is == null);
            eachChange(old.apps(), now.apps(), this::specs);
            eachChange(old.pods(), now.pods(), this::specs);
            eachChange(old.groups(), now.groups(), this::groups);
        }

        private void enforcement(PathId id, Group old, Group now, boolean removed) {
            boolean enforces = Boolean.TRUE.equals(old.enforceRole());
            if (enforces != Boolean.TRUE.equals(now.enforceRole())) {
                throw new ApiError(
                        FORBIDDEN,
                        who.name() + " may not change enforceRole of " + id + ", which is " + enforces
                                + ": it is for operators and admins"
                                + (removed ? ". Remove the contents of the group instead" : ""));
            }
        }

        private void specs(@Nullable RunSpec was, @Nullable RunSpec is) {
            RunSpec one = is != null ? is : was;
            if (one != null && !who.mayChange(one.id())) {
                notAllowed.add(one.id());
            } else if (is != null) {
                secrets(was, is);
                volumes(was, is);
                role(was, is);
            }
        }

        /** A named volume belongs to its group. */
        private void volumes(@Nullable RunSpec was, RunSpec is) {
            for (String name : DataUse.of(is).named().keySet()) {
                PathId group = NamedVolume.groupOf(name);
                if (!who.mayChange(group) && (was == null || !was.hasSameConfigAs(is))) {
                    throw new ApiError(
                            FORBIDDEN,
                            who.name() + " may not mount the volume " + name + " in " + is.id()
                                    + ": this needs the role developer for " + group + ", operator or admin");
                }
            }
        }

        private void secrets(@Nullable RunSpec was, RunSpec is) {
            if (!checksSecrets || (was != null && was.hasSameConfigAs(is))) {
                return;
            }
            for (String source : is.secrets().values()) {
                if (!who.mayUseSecret(Owners.ofSecret(source))) {
                    boolean had = was != null && was.secrets().containsValue(source);
                    throw new ApiError(
                            FORBIDDEN,
                            who.name() + " may not use the secret '" + source + "'"
                                    + (had ? ", so cannot change " + is.id() + ", which uses it," : " in " + is.id())
                                    + ": this needs the role developer for its path, operator or admin"
                                    + (had ? ". Scaling and restarting the app is possible" : ""));
                }
            }
        }

        /** Roles are restricted because quotas apply to them. */
        private void role(@Nullable RunSpec was, RunSpec is) {
            String group = is.id().segments().get(0);
            boolean kept = was != null && was.role().equals(is.role());
            boolean enforced = after.group(PathId.ROOT.child(group))
                    .map(Group::enforceRole)
                    .orElse(false);
            if (enforced && acceptsPublic(is) && (was == null || !acceptsPublic(was))) {
                throw new ApiError(
                        FORBIDDEN,
                        who.name() + " may not give " + is.id() + " the acceptedResourceRoles '" + PUBLIC_ROLE + "': /"
                                + group
                                + " enforces its role, and tasks on public agents would not count for its quota;"
                                + " ask an operator or admin");
            }
            boolean open = is.role().equals("*") || (is.role().equals(PUBLIC_ROLE) && !enforced);
            if (!kept && !open && !is.role().equals(group)) {
                throw new ApiError(
                        FORBIDDEN,
                        who.name() + " may not give " + is.id() + " the role '" + is.role() + "': expected * or '"
                                + group + "', the name of its top-level group; others are for operators and admins");
            }
        }

        private static boolean acceptsPublic(RunSpec spec) {
            List<String> accepted = spec.acceptedResourceRoles();
            return accepted != null && accepted.contains(PUBLIC_ROLE);
        }

        /** Calls {@code change} for each entry that differs, with null for a missing value. */
        private static <T> void eachChange(
                SortedMap<PathId, T> old, SortedMap<PathId, T> now, BiConsumer<@Nullable T, @Nullable T> change) {
            if (old.equals(now)) {
                return;
            }
            now.forEach((id, value) -> {
                T earlier = old.get(id);
                if (!value.equals(earlier)) {
                    change.accept(earlier, value);
                }
            });
            old.forEach((id, value) -> {
                if (!now.containsKey(id)) {
                    change.accept(value, null);
                }
            });
        }
    }
}

package io.slipway.access.permissions;

import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An authenticated caller with its permissions.
 *
 * @param name for the audit log: the id of a user, or the name of a node or task
 * @param kind the kind of caller
 * @param grants the roles of the caller; an owner also gets that of a developer
 * @param preview whether it is a task of a preview or a pull request, or has a token for one preview
 */
public record Identity(String name, Kind kind, List<Grant> grants, boolean preview) {
    private static final String TASK = "task ";

    /** The kind of caller. */
    public enum Kind {
        /** A person. */
        USER,
        /** A program with a service account. */
        SERVICE,
        /** A master or an agent of this cluster. */
        NODE,
        /** A task, as reported by its agent. */
        TASK
    }

    public Identity {
        grants = grants.stream()
                .flatMap(grant -> grant.role() == Role.OWNER
                        ? Stream.of(new Grant(Role.DEVELOPER, grant.path()), grant)
                        : Stream.of(grant))
                .distinct()
                .toList();
    }

    /** A caller outside previews. */
    public Identity(String name, Kind kind, List<Grant> grants) {
        this(name, kind, grants, false);
    }

    /** The same caller with the rights that it has at the path of one preview, and no others. */
    public Identity inPreview(PathId path) {
        Role role = mayChange(path) ? Role.DEVELOPER : Role.VIEWER;
        return new Identity(name, kind, mayReadFiles(path) ? List.of(new Grant(role, path)) : List.of(), true);
    }

    /** The path that a caller of a preview is limited to. */
    public Optional<PathId> previewPath() {
        return grants.stream().filter(any -> preview).map(Grant::path).findFirst();
    }

    /**
     * A node. It can read, and use the paths for nodes. Requests that masters forward are checked with the credentials
     * in the request, not with this identity.
     */
    public static Identity node(String name) {
        return new Identity(name, Kind.NODE, List.of(Grant.of(Role.VIEWER)));
    }

    /** A task. It can read. */
    public static Identity task(String id) {
        return task(id, PathId.ROOT);
    }

    /** A task that is a viewer of one path. */
    public static Identity task(String id, PathId viewed) {
        return new Identity(TASK + id, Kind.TASK, List.of(new Grant(Role.VIEWER, viewed)));
    }

    /** The caller as if it could change all that it views. Only for requests that change and reveal nothing. */
    public Identity asWriter() {
        return !hasAccount()
                ? this
                : new Identity(
                        name,
                        kind,
                        grants.stream()
                                .map(grant -> grant.role() != Role.VIEWER
                                        ? grant
                                        : new Grant(
                                                grant.path().isRoot() ? Role.OPERATOR : Role.DEVELOPER, grant.path()))
                                .toList(),
                        preview);
    }

    /** Whether the caller is a user or a service account. */
    public boolean hasAccount() {
        return kind == Kind.USER || kind == Kind.SERVICE;
    }

    /** Whether the caller is a task of this app, or of an app in this group. */
    boolean isTaskIn(PathId path) {
        return kind == Kind.TASK && Owners.ofTask(name.substring(TASK.length())).isWithin(path);
    }

    /** The id of the task; empty for other callers. */
    public Optional<String> taskId() {
        return kind == Kind.TASK ? Optional.of(name.substring(TASK.length())) : Optional.empty();
    }

    /** Whether the caller has all permissions. */
    public boolean mayAdminister() {
        return has(Role.ADMIN);
    }

    /** Whether the caller can change everything in the cluster but users, keys, the audit log and backups. */
    public boolean mayOperate() {
        return has(Role.ADMIN) || has(Role.OPERATOR);
    }

    /** The names of the teams of which the caller is an owner. */
    public List<String> ownedTeams() {
        return grants.stream()
                .filter(grant -> grant.role() == Role.OWNER)
                .map(grant -> grant.path().name())
                .toList();
    }

    /** Whether the caller can change the members and CI accounts of a team. */
    public boolean mayManage(String team) {
        return mayAdminister() || ownedTeams().contains(team);
    }

    /** Whether the caller can read the state of the cluster. */
    public boolean mayView() {
        return !grants.isEmpty();
    }

    /** Whether the caller can change any app at all. */
    public boolean mayDevelop() {
        return mayOperate() || has(Role.DEVELOPER);
    }

    /** Whether the caller can change the app or group at {@code path} and everything below it. */
    public boolean mayChange(PathId path) {
        return mayOperate() || within(Role.DEVELOPER, path);
    }

    /** Whether the caller may be able to change anything at or below {@code path}. */
    public boolean mayChangeBelow(PathId path) {
        return mayOperate()
                || grants.stream()
                        .anyMatch(grant -> grant.role() == Role.DEVELOPER
                                && (grant.path().isWithin(path) || path.isWithin(grant.path())));
    }

    /**
     * Whether the caller can read, write and use the secret at {@code path}. Tasks can use those below the path of
     * their own app, to store secrets that they generate.
     */
    public boolean mayUseSecret(PathId path) {
        if (kind != Kind.TASK) {
            return mayChange(path);
        }
        PathId app = Owners.ofTask(name.substring(TASK.length()));
        return !app.isRoot() && path.isWithin(app) && (!preview || mayReadFiles(app));
    }

    /** Whether the caller can read the files of the tasks of the app at {@code path}; the root stands for all files. */
    public boolean mayReadFiles(PathId path) {
        return mayChange(path) || within(Role.VIEWER, path);
    }

    /** The paths that a developer can change, for messages. */
    public String paths() {
        return grants.stream()
                .filter(grant -> grant.role() == Role.DEVELOPER)
                .map(grant -> grant.path().toString())
                .collect(Collectors.joining(", "));
    }

    private boolean has(Role role) {
        return grants.stream().anyMatch(grant -> grant.role() == role);
    }

    private boolean within(Role role, PathId path) {
        return grants.stream().anyMatch(grant -> grant.role() == role && path.isWithin(grant.path()));
    }
}

package io.slipway.deploy.apply.kinds;

import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.runtime.id.Ids;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Users and service accounts. Roles for a whole team are left to that team. */
final class AccountKind extends ObjectKind {
    private static final int PASSWORD_BYTES = 20;
    private static final String INSTALLER = "slipway-installer";

    AccountKind(Cluster cluster) {
        super(ObjectType.ACCOUNT, cluster);
    }

    @Override
    Map<String, Json> read() {
        if (!cluster.hasLogins()) {
            return new TreeMap<>();
        }
        Map<String, Json> all = new TreeMap<>();
        for (Auth.User user : client.accounts().users()) {
            if (!user.origin().isRemote() && !user.uid().startsWith("ci:")) {
                all.put(
                        user.uid(),
                        Json.object()
                                .with("description", unlessEmpty(user.description()))
                                .with("publicKey", unlessEmpty(user.publicKey()))
                                .with("roles", sorted(roles(user))));
            }
        }
        return all;
    }

    /** Each installed cluster has its own account for the installer, with its own key. */
    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>(all());
        all.remove(INSTALLER);
        return all;
    }

    private List<String> roles(Auth.User user) {
        return user.grants().stream()
                .map(grant -> role(grant.role().orElse(""), grant.path().orElse("/")))
                .filter(role -> !isOfTeam(role))
                .toList();
    }

    private static String role(String role, String path) {
        String absolute = Member.resolved("/", path);
        return absolute.equals("/") ? role : role + ":" + absolute;
    }

    private boolean isOfTeam(String role) {
        return role.contains(":") && cluster.expectsTeam(role.replaceFirst("^[^:]*:/", ""));
    }

    @Override
    Json wanted(Declared object, Json present) {
        if (!cluster.hasLogins()) {
            throw object.wrong("this cluster has no logins; start 'slipway up' without --no-login, or set auth = true");
        }
        List<String> roles = new ArrayList<>();
        for (String written : object.json().get("roles").texts()) {
            String[] parts = written.split(":", 2);
            String role = role(parts[0], parts.length == 1 ? "/" : parts[1]);
            if (!role.matches("admin|operator|(viewer|developer)(:.*)?") || isOfTeam(role)) {
                throw object.wrong("the role '" + written + "': expected admin, operator, viewer[:PATH] or"
                        + " developer:PATH; a role for a whole team belongs in its 'members'");
            }
            roles.add(role);
        }
        cluster.requireSecret(object, object.json().get("passwordSecret").text(""));
        if (!present.isMissing() && !letters(present).equals(letters(object.json()))) {
            throw object.wrong("the account exists with another public key or none; give the new one another id");
        }
        return only(present.isMissing() ? object.json() : present, "description", "publicKey")
                .with("roles", sorted(roles));
    }

    private static String letters(Json account) {
        return account.get("publicKey").text("").replaceAll("\\s", "");
    }

    @Override
    void write(Step step) {
        String uid = step.object().id();
        String description = step.after().get("description").text("");
        String secret = step.object().json().get("passwordSecret").text("");
        if (step.action() == Step.Action.CREATE && isSet(step.after().get("publicKey"))) {
            client.accounts()
                    .addService(uid, description, step.after().get("publicKey").text(""));
        } else if (step.action() == Step.Action.CREATE && secret.isEmpty()) {
            client.accounts().addPerson(uid, description, Ids.secure().hex(PASSWORD_BYTES));
            cluster.warn(uid + " can log in after 'slipway auth user password " + uid + "'");
        } else if (step.action() == Step.Action.CREATE) {
            client.accounts().addPerson(uid, description, cluster.value(secret));
        }
        each(step.after(), step.before(), (role, path) -> client.accounts().grant(uid, role, path));
        each(step.before(), step.after(), (role, path) -> client.accounts().revoke(uid, role, path));
    }

    /** Calls an action with the role and the path of each grant that {@code except} does not have. */
    static void each(Json account, Json except, BiConsumer<String, String> action) {
        account.get("roles").texts().stream()
                .filter(role -> !except.get("roles").texts().contains(role))
                .map(role -> role.split(":", 2))
                .forEach(parts -> action.accept(parts[0], Member.resolved("/", parts.length == 1 ? "/" : parts[1])));
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.accounts().remove(id);
    }

    @Override
    public String path(String id, Json json) {
        return "/";
    }
}

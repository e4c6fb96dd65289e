package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;
import static io.slipway.universe.kafka.operation.KafkaOperations.calling;

import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.kafka.access.SecretReader;
import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.access.UserAccess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.jspecify.annotations.Nullable;

/**
 * Creates, changes and deletes users. The parameter {@code secret} names the secret with the password, because the
 * parameters of plans are stored.
 */
final class UserOperations {
    static final String PRODUCER_RATE = "producer_byte_rate";
    static final String CONSUMER_RATE = "consumer_byte_rate";

    private static final int ITERATIONS = 8192;

    private final SecretReader secrets;

    private UserOperations(SecretReader secrets) {
        this.secrets = secrets;
    }

    static Map<String, NodeOperation> of(KafkaAdmin admin, boolean authenticates, SecretReader secrets) {
        UserOperations users = new UserOperations(secrets);
        return Map.of(
                "user-set", guarded(authenticates, calling(admin, users::set)),
                "user-delete", guarded(authenticates, calling(admin, UserOperations::delete)),
                "show-users", guarded(authenticates, calling(admin, (client, parameters) -> UserReports.all(client))));
    }

    private static NodeOperation guarded(boolean authenticates, NodeOperation operation) {
        return (parameters, progress) -> {
            if (!authenticates) {
                throw new IllegalArgumentException(
                        "this service has no users: anybody can read and write. Users need the"
                                + " option security.login");
            }
            return operation.run(parameters, progress);
        };
    }

    /**
     * Creates a user, or changes one: the password if {@code secret} is set, and what the user may do if {@code access}
     * is {@code true}. The password comes last, so that a user who can log in is complete.
     */
    private String set(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String user = user(parameters);
        String secret = parameters.getOrDefault("secret", "");
        boolean exists = names(admin).contains(user);
        if (!exists && secret.isEmpty()) {
            throw unknown(user);
        }
        String password = secret.isEmpty() ? "" : secrets.read(secret);
        if (!secret.isEmpty() && password.isBlank()) {
            throw new IllegalArgumentException("the secret '" + secret + "' is empty, and a user needs a password");
        }
        if ("true".equals(parameters.get("access"))) {
            if (user.equals(Security.ADMIN)) {
                throw new IllegalArgumentException("the user " + user + " may do everything, which cannot be changed");
            }
            UserAccess access =
                    new UserAccess(list(parameters, "read"), list(parameters, "write"), list(parameters, "groups"));
            List<ClientQuotaAlteration.Op> quotas = List.of(
                    new ClientQuotaAlteration.Op(PRODUCER_RATE, rate(parameters, "producer_rate")),
                    new ClientQuotaAlteration.Op(CONSUMER_RATE, rate(parameters, "consumer_rate")));
            replaceRules(admin, user, access);
            limit(admin, user, quotas);
        }
        if (!secret.isEmpty()) {
            get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS), password)))
                    .all());
        }
        return (exists ? "changed" : "created") + " the user " + user;
    }

    /** Rules that were made with other tools and give something else stay. */
    private static void replaceRules(Admin admin, String user, UserAccess access) throws InterruptedException {
        Set<AclBinding> wanted = access.rules(user);
        Collection<AclBinding> present = get(admin.describeAcls(rulesOf(user)).values());
        Set<AclBinding> outdated = new HashSet<>(UserAccess.of(present).rules(user));
        outdated.retainAll(present);
        outdated.removeAll(wanted);
        get(admin.createAcls(wanted).all());
        get(admin.deleteAcls(outdated.stream().map(AclBinding::toFilter).toList())
                .all());
    }

    private static AclBindingFilter rulesOf(String user) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY, AclPermissionType.ANY));
    }

    private static void limit(Admin admin, String user, List<ClientQuotaAlteration.Op> quotas)
            throws InterruptedException {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user));
        get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, quotas)))
                .all());
    }

    /** The password goes last, so that an interrupted call can be repeated. */
    private static String delete(Admin admin, Map<String, String> parameters) throws InterruptedException {
        String user = user(parameters);
        if (user.equals(Security.ADMIN)) {
            throw new IllegalArgumentException("the user " + user + " cannot be deleted. Change the password instead");
        }
        if (!names(admin).contains(user)) {
            throw unknown(user);
        }
        get(admin.deleteAcls(List.of(rulesOf(user))).all());
        limit(
                admin,
                user,
                List.of(
                        new ClientQuotaAlteration.Op(PRODUCER_RATE, null),
                        new ClientQuotaAlteration.Op(CONSUMER_RATE, null)));
        get(admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_512)))
                .all());
        return "deleted the user " + user;
    }

    /** The users with a password. */
    static Set<String> names(Admin admin) throws InterruptedException {
        return get(admin.describeUserScramCredentials().all()).keySet();
    }

    private static IllegalArgumentException unknown(String user) {
        return new IllegalArgumentException(
                "there is no user '" + user + "'; 'slipway service SERVICE user list' shows all");
    }

    private static String user(Map<String, String> parameters) {
        return UserAccess.checkUser(parameters.getOrDefault("user", ""));
    }

    private static List<String> list(Map<String, String> parameters, String name) {
        List<String> all =
                new ArrayList<>(Arrays.asList(parameters.getOrDefault(name, "").split(",")));
        all.removeIf(String::isBlank);
        return all;
    }

    private static @Nullable Double rate(Map<String, String> parameters, String name) {
        String value = parameters.getOrDefault(name, "");
        if (!value.matches("[0-9]{0,15}")) {
            throw new IllegalArgumentException(
                    "the parameter '" + name + "' is '" + value + "', expected bytes per second");
        }
        return value.isEmpty() || Long.parseLong(value) == 0 ? null : Double.valueOf(value);
    }
}

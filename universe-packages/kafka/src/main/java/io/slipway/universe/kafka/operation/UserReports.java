package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.client.ServiceUser;
import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.access.UserAccess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Each user with authentication, authorization and quotas in one object, as JSON. Changes nothing. */
final class UserReports {
    private UserReports() {}

    static String all(Admin admin) throws InterruptedException {
        Collection<AclBinding> rules =
                get(admin.describeAcls(AclBindingFilter.ANY).values());
        Map<ClientQuotaEntity, Map<String, Double>> quotas =
                get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
        List<ServiceUser> users = new ArrayList<>();
        for (String name : new TreeSet<>(UserOperations.names(admin))) {
            List<AclBinding> own = rules.stream()
                    .filter(rule -> rule.entry().principal().equals("User:" + name))
                    .toList();
            UserAccess access = UserAccess.of(own);
            long others = own.stream()
                    .filter(rule -> !access.rules(name).contains(rule))
                    .count();
            Map<String, Double> limits =
                    quotas.getOrDefault(new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, name)), Map.of());
            users.add(new ServiceUser(
                    name,
                    Optional.empty(),
                    Optional.of(new ServiceUser.Authentication("scram-sha-512")),
                    new ServiceUser.Authorization(
                            name.equals(Security.ADMIN),
                            access.read(),
                            access.write(),
                            Optional.of(access.groups()),
                            Optional.of(others)),
                    Optional.of(new ServiceUser.Rates(
                            rate(limits, UserOperations.PRODUCER_RATE), rate(limits, UserOperations.CONSUMER_RATE)))));
        }
        return new ServiceUser.Listing(users).json().toString();
    }

    /** 0: no limit. */
    private static long rate(Map<String, Double> limits, String name) {
        return limits.getOrDefault(name, 0.0).longValue();
    }
}

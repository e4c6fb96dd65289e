package io.slipway.deploy.apply.kinds;

import io.slipway.client.ClientException;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rules of paths, and at the root the switches of the cluster. */
final class PolicyKind extends ObjectKind {
    private static final String RULES = "rules";
    private static final String STORAGE = "storageMb";
    private static final List<String> SWITCHES = List.of("enforce", "hideDefinitions");

    PolicyKind(Cluster cluster) {
        super(ObjectType.POLICY, cluster);
    }

    @Override
    Map<String, Json> read() {
        Policies.Listing listing = client.policies().list();
        int usual = client.policies().show("/").storageMb();
        Map<String, Json> all = new TreeMap<>();
        for (Policies.Policy policy : listing.policies()) {
            List<String> rules =
                    policy.rules().reversed().stream().map(Policies.Rule::text).toList();
            boolean ownStorage = policy.path().lastIndexOf('/') == 0 && policy.storageMb() != usual;
            if (!rules.isEmpty() || ownStorage) {
                all.put(
                        policy.path(),
                        Json.object()
                                .with(RULES, Json.texts(rules))
                                .with(STORAGE, ownStorage ? Json.of(policy.storageMb()) : Json.MISSING));
            }
        }
        all.put(
                "/",
                only(listing.json(), SWITCHES.toArray(String[]::new))
                        .with(RULES, all.getOrDefault("/", Json.MISSING).get(RULES))
                        .with(STORAGE, usual));
        return all;
    }

    @Override
    Step plan(Declared object) {
        Step step = super.plan(object);
        return isSet(step.after()) || !step.before().isMissing() ? step : step.with(Step.Action.NONE);
    }

    @Override
    Json wanted(Declared object, Json present) {
        List<String> rules = object.json().get(RULES).texts().stream()
                .map(rule -> rule.strip().replaceFirst(" +", " "))
                .toList();
        if (!rules.equals(present.get(RULES).texts())) {
            check(object, rules);
        }
        Json storage = orPresent(object, present, STORAGE);
        boolean inherited =
                present.get(STORAGE).isMissing() && storage.equals(present("/").get(STORAGE));
        Json policy = Json.object()
                .with(RULES, rules.isEmpty() ? Json.MISSING : Json.texts(rules))
                .with(STORAGE, inherited ? Json.MISSING : storage);
        for (String name : SWITCHES) {
            if (!object.id().equals("/") && isSet(object.json().get(name))) {
                throw object.wrong("'" + name + "' holds for the whole cluster; write it in the policy of /");
            }
            policy = policy.with(name, orPresent(object, present, name));
        }
        return policy;
    }

    /** Only admins may have rules checked; others get the comparison without that. */
    private void check(Declared object, List<String> rules) {
        try {
            for (PolicyReport.Refused one : client.policies()
                    .replace(object.id(), rules, Policies.Existing.DRY_RUN)
                    .refused()) {
                if (!cluster.force()) {
                    throw object.wrong("it would refuse " + one.path() + "; change that first, or add --force");
                }
            }
        } catch (ClientException e) {
            if (e.status() != 403) {
                throw e;
            }
        }
    }

    private Policies.Existing existing() {
        return cluster.force() ? Policies.Existing.FORCE : Policies.Existing.PROTECT;
    }

    @Override
    void write(Step step) {
        String path = step.object().id();
        if (step.changes(RULES)) {
            client.policies().replace(path, step.after().get(RULES).texts(), existing());
        }
        if (step.changes(STORAGE)) {
            client.policies().setStorage(path, (int) step.after().get(STORAGE).number(0));
        }
        if (step.changes("enforce")) {
            client.policies().enforce(step.after().get("enforce").flag(true), existing());
        }
        if (step.changes("hideDefinitions")) {
            client.policies()
                    .hideDefinitions(step.after().get("hideDefinitions").flag(true));
        }
    }

    @Override
    public Map<String, Json> export() {
        return cluster.hasLogins() ? all() : Map.of();
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.policies().replace(id, List.of(), existing());
    }
}

package io.slipway.allocator;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.Map;

/** A copy of what quotas leave, on which changes can be tried out. Amounts are thousandths. Not thread-safe. */
public final class QuotaLedger {
    private final Map<String, Map<String, Long>> belowLimit = new HashMap<>();
    private final Map<String, Map<String, Long>> aboveGuarantee = new HashMap<>();
    private final Map<String, Long> free;

    QuotaLedger(Map<String, Long> free) {
        this.free = new HashMap<>(free);
    }

    void put(String role, Map<String, Long> below, Map<String, Long> above) {
        belowLimit.put(role, below);
        aboveGuarantee.put(role, above);
    }

    /** Counts resources for a role; with {@code sign} -1 no longer. */
    public void charge(String role, Resources resources, int sign) {
        Map<String, Long> below = belowLimit.get(Quota.owner(role));
        Map<String, Long> above = aboveGuarantee.get(Quota.owner(role));
        if (below == null || above == null) {
            return;
        }
        for (Resource resource : resources) {
            if (resource.traits().claim() == null) {
                below.computeIfPresent(resource.name(), (name, left) -> left - sign * resource.milli());
            }
            if (resource.isOpen()) {
                above.computeIfPresent(resource.name(), (name, more) -> more + sign * resource.milli());
            }
        }
    }

    /** Counts resources as free; with {@code sign} -1 no longer. */
    public void free(Resources resources, int sign) {
        for (Resource resource : resources) {
            if (resource.isOpen()) {
                free.merge(resource.name(), sign * resource.milli(), Long::sum);
            }
        }
    }

    /** By how much this amount in addition would exceed the role's limit; 0 or less if it would not. */
    public long overLimit(String role, String name, long amount) {
        Long left = belowLimit.getOrDefault(Quota.owner(role), Map.of()).get(name);
        return left == null ? 0 : amount - left;
    }

    /** How much of this unreserved amount the role cannot have, because other roles' guarantees need what is free. */
    public long keptForOthers(String role, String name, long amount) {
        long kept = 0;
        for (Map.Entry<String, Map<String, Long>> other : aboveGuarantee.entrySet()) {
            if (!other.getKey().equals(Quota.owner(role))) {
                kept += Math.max(0, -other.getValue().getOrDefault(name, 0L));
            }
        }
        return kept == 0 ? 0 : amount - Math.max(0, free.getOrDefault(name, 0L) - kept);
    }

    /** Whether the role has a guarantee for any resource. */
    public boolean hasGuarantee(String role) {
        return !aboveGuarantee.getOrDefault(Quota.owner(role), Map.of()).isEmpty();
    }

    /** Whether the role would still have its guarantee without these resources. */
    public boolean canLose(String role, Resources resources) {
        Map<String, Long> above = aboveGuarantee.getOrDefault(Quota.owner(role), Map.of());
        for (Resource resource : resources) {
            if (resource.isOpen() && resource.milli() > above.getOrDefault(resource.name(), Long.MAX_VALUE)) {
                return false;
            }
        }
        return true;
    }
}

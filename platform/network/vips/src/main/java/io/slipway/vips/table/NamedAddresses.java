package io.slipway.vips.table;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Gives names their addresses: by a hash, or else the next free one. A name keeps the address that it has. */
final class NamedAddresses {
    /** Neither 0 nor 255, so that the form on loopback is none of 127.0.0.0/16, which other programs use. */
    private static final int PER_PART = 254;

    private static final int ALL = PER_PART * PER_PART * PER_PART;

    private final Map<String, String> addresses = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    NamedAddresses(VipTable before) {
        for (Vip vip : before.vips().values()) {
            addresses.put(vip.name(), vip.address());
            taken.add(vip.address());
        }
    }

    String of(String name) {
        return addresses.computeIfAbsent(name, this::free);
    }

    private String free(String name) {
        for (int number = Math.floorMod(name.hashCode(), ALL); ; number = (number + 1) % ALL) {
            String address = Vip.NAMED + (1 + number / PER_PART / PER_PART) + "." + (1 + number / PER_PART % PER_PART)
                    + "." + (1 + number % PER_PART);
            if (taken.add(address)) {
                return address;
            }
        }
    }
}

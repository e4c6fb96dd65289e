package io.slipway.universe.edge;

import io.slipway.runtime.codes.FaultCode;
import io.slipway.universe.edge.floating.FloatingAddress;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.route.Fault;
import io.slipway.universe.edge.tls.Lego;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The options that need more of a node than HAProxy, and what they lack here. Thread-safe.
 *
 * @param floating empty without the option, and if this node cannot have the address
 * @param unfit why it cannot
 */
record Extras(Optional<FloatingAddress> floating, Optional<String> unfit, Lego lego) {
    static Extras of(Front front, Path folder, Lego lego) throws InterruptedException {
        try {
            Optional<FloatingAddress.Setting> setting = Environment.floating(front);
            return new Extras(
                    setting.isEmpty() ? Optional.empty() : Optional.of(new FloatingAddress(setting.get(), folder)),
                    Optional.empty(),
                    lego);
        } catch (IOException e) {
            return new Extras(
                    Optional.empty(),
                    Optional.of(Environment.get("HOST", "this node") + " cannot have the floating address "
                            + Environment.get("EDGE_FLOATING_ADDRESS", "") + ": " + e.getMessage()
                            + ". Then restart edge"),
                    lego);
        }
    }

    /** By their sentences. */
    Map<String, Fault> faults() {
        Map<String, Fault> faults = obstacles();
        floating.flatMap(FloatingAddress::weakness).ifPresent(why -> faults.put(why, new Fault(FaultCode.OTHER, "")));
        floating.ifPresent(address -> {
            List<String> rivals = address.rivals();
            if (!rivals.isEmpty()) {
                faults.put(
                        String.join(" and ", rivals) + " have the floating address "
                                + address.addresses().get(0) + " at the same time; repair the network between them",
                        new Fault(FaultCode.ADDRESS_FAILING, ""));
            }
        });
        return faults;
    }

    private Map<String, Fault> obstacles() {
        Map<String, Fault> faults = new TreeMap<>();
        unfit.or(() -> floating.flatMap(FloatingAddress::problem))
                .ifPresent(why -> faults.put(why, new Fault(FaultCode.ADDRESS_FAILING, "")));
        lego.lack(Environment.acme())
                .ifPresent(why -> faults.put(
                        Environment.get("HOST", "this node") + " cannot order certificates by DNS: " + why,
                        new Fault(FaultCode.CERTIFICATE_FAILING, "")));
        return faults;
    }

    /** Why an update must not go on yet. */
    Optional<String> unready() {
        return obstacles().keySet().stream()
                .findFirst()
                .or(() -> floating.filter(address -> !address.isAdmitted())
                        .map(any -> "it checks whether the floating address is free"));
    }
}

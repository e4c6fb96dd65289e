package io.slipway.placement;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import java.util.List;

/** Whether an instance fits into an offer. */
public sealed interface Match {
    /** The port of a container that has no host port. */
    int NO_HOST_PORT = -1;

    /**
     * The instance fits.
     *
     * @param resources the resources it uses of the offer, including ports, with their reservations
     * @param ports host ports in the order of the app's ports; -1 for one without host port
     * @param disks for each persistent volume its part of the resources: the volume if it is offered, or disk for it
     */
    record Fit(Resources resources, List<Integer> ports, List<Resource> disks) implements Match {
        /** Copies the list. */
        public Fit {
            ports = List.copyOf(ports);
            disks = List.copyOf(disks);
        }

        /** Of an instance without persistent volumes. */
        public Fit(Resources resources, List<Integer> ports) {
            this(resources, ports, List.of());
        }
    }

    /**
     * The instance does not fit.
     *
     * @param rejections all violated rules, at least one, in the order of the rules
     */
    record NoFit(List<Rejection> rejections) implements Match {
        /** @throws IllegalArgumentException if {@code rejections} is empty */
        public NoFit {
            rejections = List.copyOf(rejections);
            if (rejections.isEmpty()) {
                throw new IllegalArgumentException("a mismatch needs at least one rejection");
            }
        }
    }
}

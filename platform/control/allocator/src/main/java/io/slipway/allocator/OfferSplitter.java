package io.slipway.allocator;

import io.slipway.resources.PortRange;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the agents of a small cluster into several offers. Otherwise the first framework would get a large part of
 * the cluster. Only unreserved resources are divided.
 */
final class OfferSplitter {
    /** The maximum number of parts of an agent; most tasks should fit into one part. */
    private static final int MOST = 4;

    /** Parts do not have to be a smaller share of the cluster than this. */
    private static final double FINE = 1 / 16.0;

    private OfferSplitter() {}

    /** The number of parts for an agent that has this {@code share} of the cluster. */
    static int parts(double share) {
        return (int) Math.max(1, Math.min(MOST, Math.ceil(share / FINE)));
    }

    /** One part of an agent's {@code free} resources, when its {@code total} is divided into {@code parts}. */
    static Resources part(Resources free, Resources total, int parts) {
        List<Resource> part = new ArrayList<>();
        for (Resource resource : free) {
            boolean open = resource.isOpen() && resource.traits().isNone();
            part.add(open ? cut(resource, total, parts) : resource);
        }
        return Resources.of(part);
    }

    private static Resource cut(Resource resource, Resources total, int parts) {
        Value value = resource.value();
        if (value instanceof Value.Scalar free) {
            long unit = resource.name().equals(Resources.GPUS) ? 1000 : 1;
            long all = total.ofRole(Resources.UNRESERVED).milli(resource.name());
            long amount = divide(divide(all, unit), parts) * unit;
            value = new Value.Scalar(Math.min(free.milli(), amount));
        } else if (value instanceof Value.Ranges free) {
            long all =
                    total.ofRole(Resources.UNRESERVED).ranges(resource.name()).size();
            value = first(free, divide(all, parts));
        }
        return resource.with(value);
    }

    /** Divides and rounds up. */
    private static long divide(long all, long parts) {
        return (all + parts - 1) / parts;
    }

    private static Value.Ranges first(Value.Ranges free, long count) {
        Value.Ranges first = Value.Ranges.EMPTY;
        for (PortRange range : free.ranges()) {
            long missing = count - first.size();
            if (missing > 0) {
                first = first.plus(Value.Ranges.of(range.begin(), Math.min(range.end(), range.begin() + missing - 1)));
            }
        }
        return first;
    }
}
